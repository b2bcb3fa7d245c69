package hearsay.simulations.simulator.load.workload;

import hearsay.simulations.simulator.judge.history.History;
import hearsay.simulations.simulator.world.World;
import hearsay.simulations.simulator.world.WorldPlan;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.List;

/// Benchmarks a world of 3+3 nodes, idle and with clients, in virtual seconds per second of this
/// thread's CPU time.
///
/// Arguments: operations per virtual second, clients, virtual seconds.
public final class WorkloadBenchmark {

    private static final long SECOND = 1_000_000_000;

    private WorkloadBenchmark() {}

    public static void main(String[] arguments) {
        double rate = Double.parseDouble(arguments[0]);
        int clients = Integer.parseInt(arguments[1]);
        int seconds = Integer.parseInt(arguments[2]);
        for (int round = 0; round < 6; round++) {
            long setupStartNanos = cpuNanos();
            try (var world = new World(WorldPlan.of(3, 1, Duration.ofSeconds(2)), round)) {
                world.runFor(8 * SECOND);
                System.out.printf("began in %.3f s; ", (cpuNanos() - setupStartNanos) / 1e9);
                var history = new History();
                if (rate > 0) {
                    var runner =
                            new WorkloadRunner(
                                    List.of(workload(rate, clients, seconds)),
                                    WorkloadRunnerTest.clientEnvironment(world),
                                    world.simulation()::nextRandom,
                                    history);
                    runner.begin();
                }
                long eventsBefore = world.eventQueue().executedCount();
                long deliveriesBefore = world.network().deliveryCount();
                long start = cpuNanos();
                world.runFor(seconds * SECOND);
                double cpuSeconds = (cpuNanos() - start) / 1e9;
                System.out.printf(
                        "%.0f virtual seconds per second; per virtual second %d operations,"
                                + " %d appointments, %d deliveries%n",
                        seconds / cpuSeconds,
                        history.size() / seconds,
                        (world.eventQueue().executedCount() - eventsBefore) / seconds,
                        (world.network().deliveryCount() - deliveriesBefore) / seconds);
            }
        }
    }

    private static long cpuNanos() {
        return ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
    }

    private static Workload workload(double rate, int clients, int seconds) {
        return new Workload(
                Workload.Kind.COUNTERS,
                clients,
                rate,
                100,
                new KeyDistribution.Uniform(),
                1,
                0.5,
                0,
                Duration.ZERO,
                Workload.DEFAULT_TIMEOUT,
                16,
                Duration.ZERO,
                Duration.ofSeconds(seconds));
    }
}
