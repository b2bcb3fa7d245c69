package hearsay.simulations.search;

import hearsay.gossip.version.Release;
import hearsay.simulations.simulator.run.step.ReleaseRanges;
import java.util.ArrayList;
import java.util.List;
import java.util.random.RandomGenerator;

/// The directives that choose how data is replicated and stored.
final class DataDirectives {

    static final String SYNC_DELAY = "repl-diskless-sync-delay = 1";
    static final String DUAL_CHANNEL = "dual-channel-replication-enabled = yes";
    static final String CLUSTER_DATABASES = "cluster-databases = 16";

    private static final String ALL = "redis, valkey";

    /// @param releases those that know the directive
    /// @param oneIn a trial has it with this chance
    private record Choice(String line, String releases, int oneIn) {
        String name() {
            return line.substring(0, line.indexOf(' '));
        }
    }

    // spotless:off
    private static final List<Choice> CHOICES =
            List.of(
                    new Choice("repl-diskless-sync = no", ALL, 4),
                    new Choice(SYNC_DELAY, ALL, 8),
                    new Choice("repl-diskless-load = swapdb", ALL, 4),
                    new Choice("repl-diskless-load = on-empty-db", ALL, 8),
                    new Choice("repl-diskless-load = flush-before-load", "valkey >= 8.1", 8),
                    new Choice(DUAL_CHANNEL, "valkey >= 8.0", 2),
                    new Choice("repl-rdb-channel = no", "redis >= 8.0", 4),
                    new Choice("repl-backlog-size = 16kb", ALL, 8),
                    new Choice("repl-backlog-ttl = 1", ALL, 8),
                    new Choice("save = 1 1", ALL, 6),
                    new Choice(CLUSTER_DATABASES, "valkey >= 9.0", 2));

    // spotless:on

    private DataDirectives() {}

    /// Adds some that all releases know to a setting.
    static Setting addTo(Setting setting, List<Release> releases, RandomGenerator random) {
        List<String> lines = new ArrayList<>(setting.directives());
        for (Choice choice : CHOICES)
            if (random.nextInt(choice.oneIn) == 0
                    && releases.stream().allMatch(new ReleaseRanges(choice.releases)::contains)
                    && (setting.isCluster() || !choice.name().startsWith("cluster-"))
                    && lines.stream().noneMatch(line -> line.startsWith(choice.name() + " ")))
                lines.add(choice.line);
        return setting.withDirectives(lines);
    }

    static List<String> of(Setting setting) {
        return CHOICES.stream().map(Choice::line).filter(setting.directives()::contains).toList();
    }
}
