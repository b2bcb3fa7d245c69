package hearsay.simulations.simulator.judge.shard;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.simulations.simulator.command.sim.ServerOption;
import hearsay.simulations.simulator.experiment.runner.SeedRuns;
import hearsay.simulations.simulator.run.QuickScenario;
import hearsay.simulations.simulator.run.RunResult;
import hearsay.simulations.simulator.run.scenario.Scenario;
import hearsay.simulations.simulator.run.syntax.RealServers;
import hearsay.tiers.ComputeOnly;
import hearsay.tiers.ExternalTools;
import hearsay.tiers.Soak;
import java.time.LocalTime;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Compares the failovers of drawn scenarios with those that a person would read from the servers'
/// own logs, knowing only the scenario.
@ComputeOnly
class ShardHistoryOnRealServersIT {

    private static final Pattern LINE = Pattern.compile("\\d+:[MS] \\d+ \\w+ \\d+ (\\S+) . (.*)");
    private static final Pattern FOLLOWS =
            Pattern.compile("(?:Connecting|Reconnecting) to (?:MASTER|PRIMARY) .*:(\\d+).*");
    private static final Pattern ELECTION =
            Pattern.compile("Starting a failover election for epoch (\\d+).*");
    private static final Pattern PROMOTED =
            Pattern.compile("Failover election won.*|(?:MASTER|PRIMARY) MODE enabled.*");

    private record Promotion(long millis, long epoch, String master, String successor) {}

    static LongStream fewSeeds() {
        return LongStream.rangeClosed(1, 8);
    }

    static LongStream manySeeds() {
        return LongStream.range(0, Integer.getInteger("hearsay.shards.count", 200))
                .map(index -> index + Long.getLong("hearsay.shards.seed", 1001));
    }

    @ParameterizedTest
    @MethodSource("fewSeeds")
    void failovers_agree_with_the_logs(long seed) {
        compare(seed);
    }

    @Test
    void partition_of_another_node_does_not_shorten_the_failover_of_a_delayed_master() {
        compare(1108);
    }

    @Soak
    @ParameterizedTest
    @MethodSource("manySeeds")
    void failovers_of_many_scenarios_agree_with_the_logs(long seed) {
        compare(seed);
    }

    private static void compare(long seed) {
        var _ = ExternalTools.require("cc");
        var random = new SplittableRandom(seed);
        int masters = List.of(1, 3, 4, 5).get(random.nextInt(4));
        Map<String, Integer> faultMillis = new TreeMap<>();
        String text = draw(random, masters, faultMillis);
        var server =
                ServerOption.find(
                        ExternalTools.requireServer(seed % 2 == 0 ? "redis-7.2" : "valkey-9.1")
                                .toString());
        Scenario scenario =
                RealServers.apply(
                        QuickScenario.read(text, "drawn.conf", new TreeMap<>()), List.of(server));

        RunResult run = SeedRuns.of(scenario, seed);

        long startMillis = (run.shards().endNanos() - scenario.duration().toNanos()) / 1_000_000;
        List<Promotion> logged = inSuccession(readPromotions(run), masters);
        var measured = run.shards().failovers();
        assertThat(measured.stream().map(each -> each.master() + " to " + each.successor()))
                .as(text)
                .containsExactlyInAnyOrderElementsOf(
                        logged.stream()
                                .map(each -> each.master + " to " + each.successor)
                                .toList());
        for (var failover : measured) {
            // A Sentinel sees a promotion with its next INFO, which comes once a second.
            long toleranceMillis = masters == 1 ? 1200 : 2;
            assertThat(logged)
                    .as(text)
                    .anyMatch(each ->
                            each.successor.equals(failover.successor())
                                    && Math.abs(failover.electedNanos() / 1_000_000 - each.millis)
                                            <= toleranceMillis);
            assertThat(Math.round(failover.shard() * masters / 16384.0))
                    .as(text)
                    .isEqualTo((Integer.parseInt(failover.master()) - 7000) % masters);
            // A master is sometimes replaced without a fault of its own. Such a failover has no
            // start, or
            // that of a partition in which another node came to suspect it.
            var failedMillis =
                    failover.failedNanos().stream()
                            .mapToObj(nanos -> (int) (nanos / 1_000_000 - startMillis))
                            .findFirst();
            Integer ownFaultMillis = faultMillis.remove(failover.master());
            if (ownFaultMillis != null)
                assertThat(failedMillis).as(text + failover).contains(ownFaultMillis);
            else
                failedMillis.ifPresent(millis ->
                        assertThat(text)
                                .as("%s", failover)
                                .contains("at = %sms, isolate".formatted(millis)));
        }
    }

    /// Each node gets at most one fault, so that the cause of its replacement is known.
    private static String draw(
            SplittableRandom random, int masters, Map<String, Integer> faultMillis) {
        int replicas = random.nextInt(1, 3);
        List<String> faults = new ArrayList<>();
        for (int i = random.nextInt(1, 5); i > 0; i--) {
            String port =
                    Integer.toString(
                            7000
                                    + random.nextInt(
                                            faults.size() < 2
                                                    ? masters
                                                    : masters * (1 + replicas)));
            int at = random.nextInt(200, faults.size() < 2 ? 3000 : 8000);
            String kind =
                    List.of(
                                    "crash = %s",
                                    "crash = %s",
                                    "pause = %s",
                                    "isolate = %s",
                                    "delay = %s, latency = 2s")
                            .get(random.nextInt(5));
            if (faultMillis.putIfAbsent(port, at) == null)
                faults.add(
                        "{ at = %sms, %s, for = %sms }"
                                .formatted(at, kind.formatted(port), random.nextInt(800, 9000)));
        }
        return """
        about = drawn, lasts = 14s, settles = 3s
        world { masters = %s, replicas = %s, node-timeout = 1s, sentinels { count = %s, failover-timeout = 3s } }
        world.redis-conf { repl-diskless-sync-delay = 0, cluster-allow-replica-migration = no }
        faults = %s
        """
                .formatted(masters, replicas, masters == 1 ? 3 : 0, faults);
    }

    /// A replica that missed the promotion of its sibling replaces that sibling, although its log
    /// names the old master. Within one millisecond, the epochs give the order.
    private static List<Promotion> inSuccession(List<Promotion> logged, int masters) {
        Map<Integer, String> lastByShard = new TreeMap<>();
        List<Promotion> promotions = new ArrayList<>();
        for (var each :
                logged.stream()
                        .sorted(
                                Comparator.comparingLong(Promotion::millis)
                                        .thenComparingLong(Promotion::epoch))
                        .toList()) {
            String last =
                    lastByShard.put(Integer.parseInt(each.successor) % masters, each.successor);
            promotions.add(
                    last == null
                            ? each
                            : new Promotion(each.millis, each.epoch, last, each.successor));
        }
        return promotions;
    }

    private static List<Promotion> readPromotions(RunResult run) {
        List<Promotion> promotions = new ArrayList<>();
        run.eventLog()
                .serverLogs()
                .forEach((node, log) -> {
                    String master = "";
                    long epoch = 0;
                    for (var line : LINE.matcher(log).results().toList()) {
                        var follows = FOLLOWS.matcher(line.group(2));
                        if (follows.matches()) master = follows.group(1);
                        var election = ELECTION.matcher(line.group(2));
                        if (election.matches()) epoch = Long.parseLong(election.group(1));
                        if (PROMOTED.matcher(line.group(2)).matches())
                            promotions.add(
                                    new Promotion(
                                            LocalTime.parse(line.group(1)).toNanoOfDay()
                                                    / 1_000_000,
                                            epoch,
                                            master,
                                            node));
                    }
                });
        return promotions;
    }
}
