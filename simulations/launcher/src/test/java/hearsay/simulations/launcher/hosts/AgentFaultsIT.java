package hearsay.simulations.launcher.hosts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import akka.cluster.Member;
import akka.cluster.MemberStatus;
import akka.cluster.typed.Cluster;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import hearsay.simulations.launcher.workers.InProcessSimulator;
import hearsay.simulations.launcher.workers.Simulator;
import hearsay.simulations.simulator.command.sim.Machines;
import hearsay.simulations.simulator.command.sim.RemoteCampaignOptions;
import hearsay.simulations.simulator.experiment.runner.SeedRange;
import hearsay.simulations.simulator.experiment.runner.SeedResult;
import hearsay.simulations.simulator.experiment.runner.SeedRunner;
import hearsay.tiers.Eventually;
import hearsay.tiers.Soak;
import java.io.IOException;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Kills, restarts and partitions three agents at random while they run a campaign. [Blackholes]
/// describes the faults; a restart is a new [HostAgent] on the same directory and ports. The
/// command runs on host a, and has no cores of its own.
///
/// The seed decides the order of the faults and their durations, but not the timing of threads.
/// `-Dhearsay.schedules=7..7` repeats one schedule.
@DisplayName("Agents under random faults")
class AgentFaultsIT {

    private static final List<String> HOSTS = List.of("a", "b", "c");
    private static final int SEEDS_PER_STEP = 5;

    /// Failures are detected after 2 s and resolved 1 s later. Steps last up to 5 s, so some faults
    /// end unnoticed, some while a member is unreachable, and some after the cluster has split.
    private static final int MAX_STEP_MILLIS = 5_000;

    private static final Config CONFIG =
            ConfigFactory.parseString(
                            """
                            hearsay.agent.greeting-interval = 1 s
                            akka.coordinated-shutdown.phases.cluster-exiting.timeout = 3 s
                            akka.cluster {
                              seed-node-timeout = 2 s
                              failure-detector { heartbeat-interval = 500 ms, acceptable-heartbeat-pause = 1500 ms }
                              split-brain-resolver.stable-after = 1 s
                            }
                            """)
                    .withFallback(Blackholes.CONFIG);

    @TempDir private Path directory = Path.of("");

    @Test
    @Soak
    void one_schedule_ends_with_one_cluster_and_the_local_report() throws Exception {
        runSchedule(1, 4, localReport(4));
    }

    @Test
    @Soak
    void fifty_schedules_end_with_one_cluster_and_the_local_report() throws Exception {
        String[] bounds = System.getProperty("hearsay.schedules", "1..50").split("\\.\\.", -1);
        String expected = localReport(6);
        for (long seed = Long.parseLong(bounds[0]); seed <= Long.parseLong(bounds[1]); seed++)
            runSchedule(seed, 6, expected);
    }

    /// If a partition interrupts a join, the cluster may down and quarantine the new member, which
    /// has had no welcome and forms a cluster of its own.
    @Test
    void quarantined_agent_in_a_cluster_of_its_own_rejoins() throws Exception {
        try (var group = new TestGroup(directory, CONFIG, InProcessSimulator::new)) {
            KnownHost first = group.found();
            KnownHost second = group.handshake(first, group.token("a"));
            Blackholes.isolate(second.address().ip());
            group.startAndAwait("b");
            Blackholes.quarantine(group.agent("a"), group.agent("b"));

            Blackholes.isolate("");

            Eventually.holdsWithin(
                    TestGroup.TIMEOUT,
                    () -> assertThat(group.output("a")).contains("Host b has come"));
        } finally {
            Blackholes.isolate("");
        }
    }

    private static SeedRange seeds(int steps) {
        return new SeedRange(0, (steps + 1) * SEEDS_PER_STEP - 1);
    }

    private static String localReport(int steps) throws Exception {
        return TestGroup.report(
                seeds(steps), Optional.empty(), Optional.empty(), new StringWriter());
    }

    private void runSchedule(long seed, int steps, String expected) throws Exception {
        // Each step releases some seeds just before its fault, so the campaign outlasts the faults.
        var gates = Stream.generate(CompletableFuture<Void>::new).limit(steps + 1).toList();
        var counted = new CopyOnWriteArrayList<Long>();
        var log = new StringBuilder("schedule " + seed + ":");
        long startNanos = System.nanoTime();
        try (var group =
                new TestGroup(
                        directory.resolve("" + seed),
                        CONFIG,
                        spec -> new GatedSimulator(new InProcessSimulator(spec), gates))) {
            group.found();
            group.add();
            group.add();
            Machines counting =
                    (scenario, threads, resume, bar) -> {
                        SeedRunner runner =
                                group.machines().createRunner(scenario, threads, resume, bar);
                        return (range, onComplete) ->
                                runner.run(
                                        range,
                                        onComplete.andThen(result -> counted.add(result.seed())));
                    };
            var remote = Optional.of(new RemoteCampaignOptions(counting, false));
            var report =
                    new FutureTask<>(() ->
                            TestGroup.report(
                                    seeds(steps), remote, Optional.empty(), new StringWriter()));
            Thread.ofPlatform().daemon().start(report);
            gates.getFirst().complete(null);
            Eventually.holdsWithin(TestGroup.TIMEOUT, () -> assertThat(counted).isNotEmpty());

            var faults = new Faults(group, new SplittableRandom(seed));
            for (int step = 0; step < steps; step++) {
                gates.get(step).complete(null);
                log.append(" ").append(faults.next()).append(",");
                int millis = faults.random.nextInt(MAX_STEP_MILLIS);
                assertThatThrownBy(() -> report.get(millis, TimeUnit.MILLISECONDS))
                        .isInstanceOf(TimeoutException.class);
            }
            faults.end();
            gates.getLast().complete(null);

            assertThat(report.get(TestGroup.TIMEOUT.toSeconds(), TimeUnit.SECONDS))
                    .isEqualTo(expected);
            assertThat(counted)
                    .containsExactlyInAnyOrderElementsOf(
                            LongStream.rangeClosed(0, seeds(steps).to()).boxed().toList());
            Eventually.holdsWithin(TestGroup.TIMEOUT, () -> assertOneCluster(group));
            log.append(
                    " passed in %s s".formatted((System.nanoTime() - startNanos) / 1_000_000_000));
        } finally {
            Blackholes.isolate("");
            System.out.println(log);
        }
    }

    private static void assertOneCluster(TestGroup group) throws IOException {
        Set<Object> incarnations = new HashSet<>();
        var views = new StringBuilder();
        for (String name : HOSTS) {
            var cluster = Cluster.get(group.agent(name).system());
            incarnations.add(cluster.selfMember().uniqueAddress());
            views.append(
                    "%n%s: %s"
                            .formatted(
                                    name, cluster.isTerminated() ? "terminated" : cluster.state()));
        }
        for (String name : HOSTS) {
            var state = Cluster.get(group.agent(name).system()).state();
            assertThat(state.getUnreachable()).as("%s", views).isEmpty();
            assertThat(state.getMembers())
                    .as("%s", views)
                    .allMatch(member -> member.status().equals(MemberStatus.up()))
                    .<Object>extracting(Member::uniqueAddress)
                    .containsExactlyInAnyOrderElementsOf(incarnations);
            assertThat(group.hostsCountedBy(name)).extracting(KnownHost::name).isEqualTo(HOSTS);
        }
    }

    private static final class Faults {

        private final TestGroup group;
        private final SplittableRandom random;
        private final Set<String> stopped = new TreeSet<>();
        private boolean partitioned;

        Faults(TestGroup group, SplittableRandom random) {
            this.group = group;
            this.random = random;
        }

        /// Applies a random fault, or ends one, and returns its description.
        String next() throws IOException {
            String name = HOSTS.get(random.nextInt(HOSTS.size()));
            int kind = random.nextInt(10);
            if (kind < 4) {
                partitioned = !partitioned;
                Blackholes.isolate(partitioned ? group.host(name).address().ip() : "");
                return partitioned ? "isolate " + name : "heal";
            }
            if (stopped.remove(name)) {
                group.start(name);
                return "restart " + name;
            }
            stopped.add(name);
            if (kind < 9) Blackholes.kill(group.agent(name));
            else group.agent(name).stop();
            group.agent(name).termination().join();
            return (kind < 9 ? "kill " : "stop ") + name;
        }

        void end() throws IOException {
            for (String name : stopped) group.start(name);
            Blackholes.isolate("");
        }
    }

    /// Holds each seed back until its step begins. To save CPU time, a seed is simulated only once
    /// for all agents and schedules.
    private record GatedSimulator(Simulator simulator, List<CompletableFuture<Void>> gates)
            implements Simulator {

        private static final Map<List<Long>, List<SeedResult>> CACHE = new ConcurrentHashMap<>();

        @Override
        public CompletionStage<Integer> threads() {
            return simulator.threads();
        }

        @Override
        public CompletionStage<List<SeedResult>> run(List<Long> seeds, String probeText) {
            return gates.get((int) (Collections.max(seeds) / SEEDS_PER_STEP))
                    .thenCompose(_ -> simulate(seeds));
        }

        private CompletionStage<List<SeedResult>> simulate(List<Long> seeds) {
            List<SeedResult> cached = CACHE.get(seeds);
            if (cached != null) return CompletableFuture.completedStage(cached);
            return simulator
                    .run(seeds, null)
                    .thenApply(results -> CACHE.merge(seeds, results, (first, _) -> first));
        }

        @Override
        public void close() {
            simulator.close();
        }
    }
}
