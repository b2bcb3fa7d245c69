package hearsay.simulations.simulator.run;

import hearsay.simulations.faults.fault.Fault;
import hearsay.simulations.faults.fault.ScheduledFault;
import hearsay.simulations.simulator.judge.limit.Limit;
import hearsay.simulations.simulator.judge.measure.ScaledMetrics;
import hearsay.simulations.simulator.load.workload.Workload;
import hearsay.simulations.simulator.run.scenario.Scenario;
import hearsay.simulations.simulator.run.syntax.CapacitySyntax;
import hearsay.simulations.simulator.world.WorldPlan;
import hearsay.simulations.syntax.InvalidScenarioException;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Chooses how many of a scenario's requests each simulated one stands for. The choice depends only
/// on the scenario, so that a seed has the same history on every machine.
final class ScaleFactor {

    /// A pool or a queue keeps at least so many places.
    private static final int MIN_CONCURRENCY = 4;

    /// A load below this rate, or with fewer requests, is simulated in full.
    private static final double MIN_RATE = 5_000;

    private static final double MIN_REQUESTS = 200_000;

    /// Up to this many requests are simulated in full if a limit needs each of them.
    private static final double MAX_EXACT_REQUESTS = 2_000_000;

    private static final double TARGET_RATE = 2_000;

    /// Each shard keeps so many arrivals in a timeout, so that random bursts cause no timeouts.
    private static final double ARRIVALS_PER_TIMEOUT = 50;

    /// A longer timeout does not allow coarser requests, because a wait of 100 ms is a backlog.
    private static final long MAX_TIMEOUT_MILLIS = 500;

    /// Each workload keeps this rate on each shard, which is one request in a tick of the judge.
    private static final double MIN_SHARD_RATE = 10;

    private ScaleFactor() {}

    /// @throws InvalidScenarioException if the scenario states a scale that it cannot have
    static int of(Scenario scenario) {
        Optional<Integer> stated = scenario.world().platform().capacity().scale();
        Optional<String> obstacle = findObstacle(scenario);
        // A step may examine single requests, which only its author knows.
        if (stated.isEmpty())
            return obstacle.isPresent() || scenario.hasSteps() ? 1 : choose(scenario);
        if (stated.get() == 1 || (obstacle.isEmpty() && stated.get() <= largest(scenario)))
            return stated.get();
        String reason =
                obstacle.orElseGet(() ->
                        "a scale above %s leaves too few requests or connections"
                                .formatted(largest(scenario)));
        throw new InvalidScenarioException(
                List.of(
                        new InvalidScenarioException.Problem(
                                scenario.name(),
                                0,
                                "capacity.scale is %s, but %s; expected auto or 1"
                                        .formatted(stated.get(), reason))));
    }

    private static int choose(Scenario scenario) {
        double rate = scenario.workloads().stream().mapToDouble(ScaleFactor::peakRateOf).sum();
        double requests =
                scenario.workloads().stream()
                        .mapToDouble(load -> load.countUntil(scenario.duration()))
                        .sum();
        if (rate < MIN_RATE || requests < MIN_REQUESTS) return 1;
        if (requests <= MAX_EXACT_REQUESTS && limitsRequests(scenario)) return 1;
        return Math.min((int) Math.ceil(rate / TARGET_RATE), largest(scenario));
    }

    /// A sample cannot show that no write was lost, or that hardly any request failed.
    private static boolean limitsRequests(Scenario scenario) {
        return scenario.criteria().limits().stream()
                .map(Limit::metric)
                .anyMatch(ScaledMetrics::isSampled);
    }

    /// Returns the coarsest scale that still has enough requests and connections.
    static int largest(Scenario scenario) {
        int shards = scenario.world().masters();
        double arrivals =
                scenario.workloads().stream()
                                .mapToDouble(load -> peakRateOf(load) / load.pipeline())
                                .sum()
                        / shards;
        double factor = CapacitySyntax.MAX_SCALE;
        for (Workload load : scenario.workloads()) {
            double timeoutSeconds = Math.min(load.timeout().toMillis(), MAX_TIMEOUT_MILLIS) / 1e3;
            factor = Math.min(factor, arrivals * timeoutSeconds / ARRIVALS_PER_TIMEOUT);
            factor = Math.min(factor, load.rates().min().orElseThrow() / shards / MIN_SHARD_RATE);
            factor = Math.min(factor, (double) concurrencyOf(load) / MIN_CONCURRENCY);
        }
        return (int) Math.max(1, factor);
    }

    static double peakRateOf(Workload load) {
        return load.rates().max().orElseThrow();
    }

    /// Returns the most requests that all clients of a workload can have pending at a node.
    private static long concurrencyOf(Workload load) {
        return load.connection().isShared()
                ? load.queue()
                : Math.min(load.queue(), (long) load.clients() * load.connection().poolSize());
    }

    /// Returns the reason why the load cannot be scaled, as a clause.
    static Optional<String> findObstacle(Scenario scenario) {
        WorldPlan world = scenario.world();
        List<Workload> loads = scenario.workloads();
        if (!world.hasCapacity()) return Optional.of("the world has no capacity");
        if (loads.isEmpty() || !loads.stream().allMatch(Workload::hasIndependentArrivals))
            return Optional.of("not all load is from workloads with arrivals = independent");
        if (!scenario.programs().isEmpty() || hasFault(scenario, Fault.Client.class))
            return Optional.of("workers and client faults depend on single requests");
        if (loads.stream()
                .anyMatch(load ->
                        load.waitReplicas() > 0
                                || load.kind() == Workload.Kind.PUBSUB
                                || load.kind() == Workload.Kind.STREAMS))
            return Optional.of("wait, pubsub and streams depend on round trips");
        if (world.managed().isPresent() && loads.size() > 1)
            return Optional.of("several workloads share the relay of a managed primary");
        if (world.hardware().bandwidth() > 0 || hasFault(scenario, Fault.Bandwidth.class))
            return Optional.of("the bandwidth is limited");
        if (grows(scenario) && (world.limitsMemory() || hasMaxmemory(world)))
            return Optional.of("sets and lists fill the limited memory, which counters would not");
        return Optional.empty();
    }

    /// Returns whether the stored data grows with the number of requests.
    static boolean grows(Scenario scenario) {
        return scenario.workloads().stream()
                .anyMatch(load ->
                        load.reads() < 1
                                && (load.kind() == Workload.Kind.SETS
                                        || load.kind() == Workload.Kind.LISTS));
    }

    static boolean hasMaxmemory(WorldPlan world) {
        return IntStream.rangeClosed(world.firstPort(), world.lastPort())
                .anyMatch(port ->
                        !world.directivesOf(port).getOrDefault("maxmemory", "0").equals("0"));
    }

    private static boolean hasFault(Scenario scenario, Class<? extends Fault> type) {
        return scenario.allFaults()
                .map(ScheduledFault::fault)
                .flatMap(fault ->
                        fault instanceof Fault.Random random
                                ? random.choices().stream().map(Fault.Random.Choice::fault)
                                : Stream.of(fault))
                .anyMatch(type::isInstance);
    }
}
