package hearsay.simulations.observer.serverlog;

import java.util.List;
import java.util.regex.Pattern;

/// Translates the cluster log messages of Valkey 8.0 to 9.1 into the wording of Redis 7.2, from
/// which events are parsed.
final class ValkeyLogWording {

    private record Rewrite(Pattern pattern, String replacement) {
        Rewrite(String regex, String replacement) {
            this(Pattern.compile(regex), replacement);
        }
    }

    /// Applied in order. Most of them remove details that Redis does not log.
    // spotless:off
    private static final List<Rewrite> REWRITES = List.of(
            new Rewrite(", primary rank #\\d+", ""),
            new Rewrite(", node config epoch is \\d+$", "."),
            new Rewrite(" in shard \\w{40}$", ""),
            new Rewrite(" \\((user|primary) request from '.*'\\)\\.$", "."),
            new Rewrite("^NODE (\\w{40}) \\([^)]*\\) possibly failing\\.$", "*** NODE $1 possibly failing"),
            new Rewrite("^(Failover auth denied to .*) for epoch \\d+:", "$1:"),
            new Rewrite("^Forced failover primary request", "Forced failover user request"),
            new Rewrite("^Lost my last slot during slot migration(.* replica of) ", "Configuration change detected$1 "),
            new Rewrite("^(Configuration change detected.* replica of) node ", "$1 "),
            new Rewrite("^(I'm a sub-replica! .* replica of) (\\w{40}) from \\w{40}$", "$1 grandmaster $2 ()"),
            new Rewrite("^(Clear FAIL state .*:) (replica|primary without)", "$1$2"),
            new Rewrite("^(Migrating to orphaned primary \\w{40}) .*", "$1"),
            new Rewrite("^Taking over the primary\\.$", "Taking over the master (user request)."),
            new Rewrite("^configEpoch collision", "WARNING: configEpoch collision"),
            new Rewrite("^ConfigEpoch", "configEpoch"),
            new Rewrite("\\bprimary\\b", "master"));
    // spotless:on

    private ValkeyLogWording() {}

    static String toRedis(String message) {
        String text = message;
        for (var rewrite : REWRITES)
            text = rewrite.pattern.matcher(text).replaceAll(rewrite.replacement);
        return text;
    }
}
