package hearsay.simulations.dev.experiment.compare;

import hearsay.simulations.faults.text.Durations;
import hearsay.simulations.launcher.process.ParallelTasks;
import hearsay.simulations.run.realtime.ElectionCooldown;
import hearsay.simulations.run.realtime.PortRangeAllocator;
import hearsay.simulations.run.realtime.ProcessGroup;
import hearsay.simulations.run.realtime.RealScenarioRun;
import hearsay.simulations.run.realtime.ScenarioLauncher;
import hearsay.simulations.run.realtime.WorldKind;
import hearsay.simulations.simulator.judge.measure.FailoverMetrics;
import hearsay.simulations.simulator.run.RunResult;
import hearsay.simulations.simulator.run.scenario.Scenario;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;

/// Runs several scenarios on real processes, with many clusters at the same time.
///
/// Starting JVMs uses all cores and delays anything measured meanwhile. Each batch of clusters is
/// therefore launched completely before any of them runs:
///
/// ```
///   launch launch launch launch │ run ─────────────
///                               │ run ────────── run ───
///                               │ run ─── run ─── run ─   │ launch …
/// ```
final class FailoverRunner {

    /// Range of the random delay that keeps faults from being synchronized with the Sentinels'
    /// one-second pings.
    private static final int JITTER_MILLIS = 1_000;

    /// Load of a redis-server cluster relative to a JVM cluster of the same size. Its clients and
    /// log readers do the same amount of work.
    private static final double REDIS_LOAD_FACTOR = 0.5;

    private static final int STANDARD_NODE_COUNT = 6;

    /// The runs of one comparison case in one world.
    static final class Job {

        final FailoverCase failoverCase;
        final WorldKind world;
        private final Scenario scenario;
        private final double secondsPerRun;
        private final List<List<Double>> failoverMillis = new ArrayList<>();
        private int remainingRuns;
        private int startedRuns;

        /// @param secondsPerRun estimated duration of one run
        Job(FailoverCase failoverCase, WorldKind world, int runCount, double secondsPerRun) {
            this.failoverCase = failoverCase;
            this.world = world;
            this.secondsPerRun = secondsPerRun;
            scenario = failoverCase.scenario();
            remainingRuns = runCount;
        }

        /// Returns the failover times of each run, in order of completion.
        List<List<Double>> failoverMillis() {
            return failoverMillis;
        }

        private boolean usesSentinels() {
            return !scenario.world().sentinelPlan().isNone();
        }

        /// Returns the load relative to a standard six-node JVM cluster.
        private double load() {
            double size =
                    (double)
                                    (scenario.world().nodeCount()
                                            + scenario.world().sentinelPlan().sentinels())
                            / STANDARD_NODE_COUNT;
            return world == WorldKind.REDIS_SERVER ? REDIS_LOAD_FACTOR * size : size;
        }
    }

    /// A group of processes on which the runs of one case execute.
    ///
    /// @param scenario the case's scenario, adjusted to the group's ports
    private record Deployment(Job job, Scenario scenario, ProcessGroup group) {}

    private final List<Job> jobs;
    private final PortRangeAllocator ports;
    private final int launchTimeoutSeconds;
    private final PrintWriter out;

    FailoverRunner(List<Job> jobs, int firstPort, int launchTimeoutSeconds, PrintWriter out) {
        this.jobs = jobs;
        ports = new PortRangeAllocator(firstPort);
        this.launchTimeoutSeconds = launchTimeoutSeconds;
        this.out = out;
    }

    /// @param maxClusters maximum number of concurrent JVM clusters
    void run(int maxClusters) throws IOException, InterruptedException {
        for (List<Job> batch : splitIntoBatches(sentinelRuns(), maxClusters)) execute(batch);
        for (List<Job> batch : splitIntoBatches(allocateClusters(maxClusters), maxClusters))
            execute(batch);
    }

    /// Returns one entry per Sentinel run. Sentinels remember a failover for twice the failover
    /// timeout, so each run needs new processes.
    private List<Job> sentinelRuns() {
        List<Job> allocated = new ArrayList<>();
        for (Job job : jobs)
            if (job.usesSentinels())
                for (int run = 0; run < job.remainingRuns; run++) allocated.add(job);
        return allocated;
    }

    /// Allocates one cluster per case, then gives the remaining capacity to the cases that would
    /// take longest.
    private List<Job> allocateClusters(int maxClusters) {
        List<Job> allocated =
                new ArrayList<>(jobs.stream().filter(job -> !job.usesSentinels()).toList());
        while (!allocated.isEmpty()) {
            Job longest =
                    allocated.stream()
                            .max(Comparator.comparingDouble(job -> estimateSeconds(job, allocated)))
                            .orElseThrow();
            double load = allocated.stream().mapToDouble(Job::load).sum() + longest.load();
            long clusterCount = allocated.stream().filter(job -> job == longest).count();
            if (load > maxClusters || clusterCount >= longest.remainingRuns) break;
            allocated.add(longest);
        }
        return allocated;
    }

    private static double estimateSeconds(Job job, List<Job> clusters) {
        long clusterCount = clusters.stream().filter(other -> other == job).count();
        return Math.ceil((double) job.remainingRuns / clusterCount) * job.secondsPerRun;
    }

    private static List<List<Job>> splitIntoBatches(List<Job> clusters, int maxClusters) {
        List<List<Job>> batches = new ArrayList<>();
        double load = 0;
        for (Job job : clusters) {
            if (batches.isEmpty() || load + job.load() > maxClusters) {
                batches.add(new ArrayList<>());
                load = 0;
            }
            batches.getLast().add(job);
            load += job.load();
        }
        return batches;
    }

    private void execute(List<Job> batch) throws IOException, InterruptedException {
        List<Deployment> deployments = new ArrayList<>();
        try {
            for (Job job : batch) {
                Scenario scenario =
                        job.scenario.withFirstPort(ports.allocate(job.scenario.world()));
                deployments.add(new Deployment(job, scenario, new ProcessGroup(out)));
            }
            ParallelTasks.forEach(batch.size(), deployments, this::launch);
            ParallelTasks.forEach(batch.size(), deployments, this::execute);
        } finally {
            ParallelTasks.forEach(
                    batch.size(), deployments, deployment -> deployment.group.close());
        }
    }

    private void launch(Deployment deployment) throws InterruptedException {
        new ScenarioLauncher(deployment.job.world, launchTimeoutSeconds)
                .launch(deployment.group, deployment.scenario.world());
    }

    /// Runs the scenario until no runs are left; with Sentinels, only once.
    private void execute(Deployment deployment) throws IOException, InterruptedException {
        Job job = deployment.job;
        RunResult previous = null;
        for (int run = begin(job); run > 0; run = job.usesSentinels() ? 0 : begin(job)) {
            if (previous != null) ElectionCooldown.await(previous);
            Thread.sleep(RandomGenerator.getDefault().nextInt(JITTER_MILLIS));
            previous =
                    new RealScenarioRun(deployment.group, deployment.scenario, run)
                            .until(progress ->
                                    progress.promotionCount() >= job.failoverCase.failoverCount())
                            .withLowOverhead()
                            .run()
                            .result();
            recordRun(job, run, FailoverMetrics.durationsMillis(previous.shards()));
        }
        deployment.group.markSucceeded();
    }

    /// Claims the next run and returns its number, or 0 if none is left.
    private synchronized int begin(Job job) {
        if (job.remainingRuns == 0) return 0;
        job.remainingRuns--;
        return ++job.startedRuns;
    }

    private synchronized void recordRun(Job job, int run, List<Double> failoverMillis) {
        job.failoverMillis.add(failoverMillis);
        String text =
                failoverMillis.stream()
                        .map(millis -> Durations.formatDecimal(millis / 1000, 2))
                        .collect(Collectors.joining(" "));
        out.println(
                "%s, %s, run %s: %s s".formatted(job.failoverCase.title(), job.world, run, text));
        out.flush();
    }
}
