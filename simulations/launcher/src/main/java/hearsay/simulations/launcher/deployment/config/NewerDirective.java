package hearsay.simulations.launcher.deployment.config;

import hearsay.gossip.version.Release;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/// A directive, or a value of one, that only a release without a parser here has. Add a row for
/// each one that the documentation of a new release names.
///
/// @param redis the releases that have it, as for [Release#isIn]; so is `valkey`
/// @param line matches the name and the value
/// @param harmless matches the values with which a review stays true
/// @param effect says why another value matters
record NewerDirective(String redis, String valkey, String line, String harmless, String effect) {
    private static final String ANY = ".*";

    // spotless:off
    private static final List<NewerDirective> TABLE = List.of(
            new NewerDirective("8.12, 8.6.7, 8.8.3, 8.10.2", "-", "cluster-bus-port-protected-mode .*", "no",
                    "a node then starts only with tls-cluster"),
            new NewerDirective("-", "9.2", "forkless-(infrastructure-enabled|policy) .*", ANY, ""),
            new NewerDirective("-", "9.2", "repl-compression .*|rdbcompression (lz4|zstd)", ANY, ""),
            new NewerDirective("-", "9.2", "repl-throttling-enabled .*", ANY, ""),
            new NewerDirective("-", "9.2", "priority-(subnets|preemptive-poll-interval-us) .*", ANY, ""),
            new NewerDirective("-", "9.2", "(maxmemory-scripts|hotkeys-[a-z-]+) .*", ANY, ""),
            new NewerDirective("-", "9.2", "tls-alt-(cert-file|key-file|key-file-pass) .*", "",
                    "the server then needs another certificate to start"),
            new NewerDirective("-", "9.2", "maxclients-reserved .*", "0",
                    "it leaves fewer connections for replicas and clients"),
            new NewerDirective("-", "9.2", "cluster-replica-priority .*", "0",
                    "it changes which replica is promoted"),
            new NewerDirective("-", "9.2", "cluster-replica-no-failover if-empty", "",
                    "it keeps some replicas from being promoted"));
    // spotless:on

    /// @param release empty if it may be any
    static Optional<NewerDirective> find(ConfigLine line, Optional<Release> release) {
        String text = line.name() + " " + valueOf(line);
        return TABLE.stream()
                .filter(row -> release.map(known -> known.isIn(row.redis, row.valkey)).orElse(true))
                .filter(row -> text.matches(row.line))
                .findFirst();
    }

    boolean isHarmless(ConfigLine line) {
        return valueOf(line).matches(harmless);
    }

    private static String valueOf(ConfigLine line) {
        return String.join(" ", line.arguments()).toLowerCase(Locale.ROOT);
    }
}
