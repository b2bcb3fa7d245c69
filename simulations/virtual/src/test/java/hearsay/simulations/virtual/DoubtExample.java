package hearsay.simulations.virtual;

import hearsay.rules.ProtocolRules;
import hearsay.simulations.simulator.world.doubt.Doubt.Kind;
import hearsay.tiers.ExternalTools;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/// A small scenario whose answer has a doubt of one kind.
///
/// @param server the value of `--server`
/// @param isSwept whether only a sweep has the doubt
record DoubtExample(String text, int seeds, Optional<String> server, boolean isSwept) {
    /// The file `nodes.txt`.
    private static final String NODES =
            """
            0000000000000000000000000000000000000001 10.0.0.1:7001@17001 myself,master - 0 0 1 connected 0-16000
            0000000000000000000000000000000000000002 10.0.0.2:7005@17005 slave 0000000000000000000000000000000000000001 0 0 1 connected
            """;

    private static final String CLIENT = "workloads = [{ kind = sets, clients = 1, rate = 20 }], ";
    private static final String PAIR = "world { standalone = yes, replicas = 1 }, ";
    private static final String SHARD = "world { masters = 1, replicas = 1, node-timeout = 1s }, ";
    private static final String EVICTION =
            "world.redis-conf.maxmemory-policy = allkeys-lru, workloads = [{ kind = counters, rate = 20, keys = 1 }], faults = [{ at = 1s, send = 7000, command = CONFIG SET maxmemory 1 }, { at = 1200ms, send = 7000, command = CONFIG SET maxmemory 0 }]";
    private static final String COPY = "world.like = nodes.txt, ";
    private static final String RULES = "world.rules = \"%s\"".formatted(TwoRules.class.getName());

    static class TwoRules implements ProtocolRules {
        @Override
        public int gossipCount(int nodes, int standard) {
            return standard;
        }

        @Override
        public long sentinelPingPeriodMillis(long standard) {
            return standard;
        }
    }

    /// Has no `default`, so that a kind without an example does not compile.
    static DoubtExample of(Kind kind) {
        return switch (kind) {
            case NO_RESULT ->
                    of(
                            PAIR
                                    + "world.capacity { commands = 10, queue-limit = 5 }, workloads = [{ kind = sets, rate = 100, arrivals = independent }]");
            case MISSING_FAULT -> of(SHARD + "faults = [{ at = 1s, failover = 7000 }]");
            case MISSING_LOAD -> of(PAIR + CLIENT + "world.redis-conf.min-replicas-to-write = 2");
            case REJECTED_COMMAND ->
                    of(
                            PAIR
                                    + "steps = [{ send = 7000, client = a, command = BLPOP, pending = yes }, { wait = 1s }, { send = 7000, command = PING, reply = PONG }]");
            case UNEXERCISED_INVARIANT -> of(SHARD + "invariants.votes-suffice = on");
            case UNUSED_RULES -> of("world { masters = 1, replicas = 0 }, " + RULES);
            case UNDECIDED_LIMIT -> of(PAIR + CLIENT + "limits = [\"p90 outage < 1s\"]");
            case UNDECIDED_CHECK ->
                    of(
                            SHARD
                                    + "steps = [{ crash = 7001 }, { never = elected, node = 7001, for = 1s }]");
            case UNOBSERVED_FAULT ->
                    of(
                            PAIR
                                    + "workloads = [{ kind = sets, until = 1s }], faults = [{ at = 500ms, pause = 7001, for = 10ms }, { at = 1500ms, pause = 7000, for = 10ms }]");
            case INCOMPLETE_OPERATION ->
                    of(
                            SHARD
                                    + "world.kubernetes.budget.max-unavailable = 0, faults = [{ at = 1s, drain = 7000 }]");
            case INCOMPLETE_COPY, COPIED_INPUT -> of(COPY);
            case HIDDEN_LOSS -> onRealServer(PAIR + EVICTION);
            case UNCHECKED_INVARIANT -> of(PAIR + EVICTION);
            case UNTESTED_RULE, CUSTOM_RULES -> of(SHARD + RULES);
            case IDENTICAL_RUNS -> swept(PAIR + CLIENT);
            case NARROW_MARGIN ->
                    of(
                            PAIR
                                    + "lasts = 18s, world.capacity = 100, workloads = [{ kind = sets, reads = 0, clients = 1, rate = 94, arrivals = independent }], steps = [{ send = 7000, command = PING, reply = PONG }, { wait = 16s }]");
            case SCALED_LOAD ->
                    of(
                            PAIR
                                    + "world.capacity { commands = 10000, scale = 10 }, workloads = [{ kind = sets, reads = 0, rate = 1000, arrivals = independent }]");
            case UNUSED_DURATION ->
                    of(
                            PAIR
                                    + "world.capacity.durations.dbsize = 1s, workloads = [{ kind = sets, rate = 20, arrivals = independent }]");
            case BUSY_NODE ->
                    of(
                            SHARD
                                    + "world.capacity.durations.dbsize = 500ms, faults = [{ at = 1s, send = 7000, command = DBSIZE }]");
            case MISSED_PEAK, MEMORY_MODEL -> of(PAIR + "world { data = 100mb, memory = 1gb }");
            case IGNORED_DIRECTIVE -> of(PAIR + "world.redis-conf.tcp-keepalive = 5");
            case REAL_SERVERS -> onRealServer(PAIR);
            case ADDITION -> of(PAIR + "world.redis-conf.user = [\"app on nopass\"]");
            case IDEAL_CLIENT -> of(PAIR + CLIENT);
            case CLIENT_LIBRARY ->
                    of(PAIR + "workloads = [{ kind = sets, clients = 1, rate = 20, retry {} }]");
            case UNLIKE_COPY -> of(PAIR + "world.origins.replaced.appendonly = yes");
            case SIMPLIFICATION -> of(PAIR);
            case FEW_SEEDS, WORSE_LIBRARY ->
                    throw new IllegalArgumentException(
                            kind + " belongs to one command, and has a test of its own");
        };
    }

    private static DoubtExample of(String text) {
        return new DoubtExample(text, 1, Optional.empty(), false);
    }

    private static DoubtExample swept(String text) {
        return new DoubtExample(text, 1, Optional.empty(), true);
    }

    private static DoubtExample onRealServer(String text) {
        return new DoubtExample(
                text, 1, Optional.of(ExternalTools.require("redis-server").toString()), false);
    }

    /// Writes the scenario. Its default steps make it a protocol test too.
    Path writeTo(Path directory) throws IOException {
        Files.writeString(directory.resolve("nodes.txt"), NODES);
        Files.writeString(
                directory.resolve("defaults.conf"),
                """
                about = example, lasts = 3s, world.redis-conf.repl-diskless-sync-delay = 0
                steps = [{ send = all, command = PING, reply = PONG }, { wait = 2s }]
                """);
        return Files.writeString(
                directory.resolve("example.conf"), "include \"defaults.conf\"\n" + text);
    }
}
