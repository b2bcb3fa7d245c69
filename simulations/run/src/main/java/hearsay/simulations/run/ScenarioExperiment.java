package hearsay.simulations.run;

import hearsay.simulations.faults.fault.Quantities;
import hearsay.simulations.launcher.command.LaunchProgress;
import hearsay.simulations.launcher.process.ParallelTasks;
import hearsay.simulations.observer.eventlog.EventLog;
import hearsay.simulations.observer.eventlog.EventLogEntry;
import hearsay.simulations.observer.eventlog.EventLogFormatter;
import hearsay.simulations.observer.eventlog.Excerpt;
import hearsay.simulations.observer.eventlog.NodeNames;
import hearsay.simulations.observer.eventlog.ScenarioClock;
import hearsay.simulations.run.realtime.ElectionCooldown;
import hearsay.simulations.run.realtime.PortRangeAllocator;
import hearsay.simulations.run.realtime.ProcessGroup;
import hearsay.simulations.run.realtime.RealRunOutcome;
import hearsay.simulations.run.realtime.RealScenarioRun;
import hearsay.simulations.run.realtime.ScenarioLauncher;
import hearsay.simulations.run.realtime.ScenarioProgressBar;
import hearsay.simulations.simulator.answer.Verdict;
import hearsay.simulations.simulator.judge.invariant.InvariantResult;
import hearsay.simulations.simulator.judge.metric.Metric;
import hearsay.simulations.simulator.judge.metric.MetricId;
import hearsay.simulations.simulator.run.RunResult;
import hearsay.simulations.simulator.run.scenario.Scenario;
import hearsay.simulations.simulator.world.WorldPlan;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.Writer;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;

/// Runs a scenario on real processes: launches the nodes that it requires, and runs it the
/// requested number of times.
public final class ScenarioExperiment {

    private static final List<MetricId> PER_RUN_METRICS =
            List.of(
                    MetricId.FAILOVER,
                    MetricId.OUTAGE,
                    MetricId.ACKNOWLEDGED_WRITES,
                    MetricId.LOST_WRITES);

    /// Delay from the failover to the restart, which gives the clients time to find the new master.
    private static final Duration RESTART_DELAY = Duration.ofMillis(500);

    private static final int EXCERPT_LINES_BEFORE = 16;
    private static final int EXCERPT_LINES_AFTER = 4;

    private final Scenario scenario;
    private final ScenarioLauncher launch;
    private final PortRangeAllocator ports;
    private final PrintWriter out;
    private Predicate<RealScenarioRun.Progress> stopCondition = _ -> false;
    private boolean mayEndEarly;

    /// Receives each run's outcome as soon as it is known. Concurrent clusters call it from their
    /// own threads.
    public interface Listener {
        /// @param run the zero-based number of the run
        void onOutcome(int run, RealRunOutcome outcome) throws IOException;
    }

    public ScenarioExperiment(
            Scenario scenario, ScenarioLauncher launch, PortRangeAllocator ports, PrintWriter out) {
        this.scenario = scenario;
        this.launch = launch;
        this.ports = ports;
        this.out = out;
    }

    /// Ends each run shortly after all nodes know the successor of a crashed master.
    public ScenarioExperiment untilFailover() {
        stopCondition = progress -> progress.sinceFailover().compareTo(RESTART_DELAY) >= 0;
        mayEndEarly = true;
        return this;
    }

    public void checkPrerequisites() {
        launch.checkPrerequisites(scenario);
    }

    /// Executes all runs, prints their progress, and returns their outcomes in seed order.
    ///
    /// @param clusterCount number of concurrent clusters that share the runs
    public List<RealRunOutcome> run(int runCount, long seed, int clusterCount, Listener listener)
            throws IOException, InterruptedException {
        if (Math.min(clusterCount, runCount) == 1)
            return execute(runCount, seed, 1, true, listener);
        // The clusters' output would interleave, so print only each run's result.
        return runQuietly(
                runCount,
                seed,
                clusterCount,
                (run, outcome) -> {
                    listener.onOutcome(run, outcome);
                    out.println(
                            "%s, run %s of %s, seed %s: %s"
                                    .formatted(
                                            launch.world(),
                                            run + 1,
                                            runCount,
                                            seed + run,
                                            summary(outcome.result())));
                    out.flush();
                });
    }

    /// Like [#run], but prints nothing.
    public List<RealRunOutcome> runQuietly(
            int runCount, long seed, int clusterCount, Listener listener)
            throws IOException, InterruptedException {
        return execute(runCount, seed, Math.min(clusterCount, runCount), false, listener);
    }

    private List<RealRunOutcome> execute(
            int runCount, long seed, int clusterCount, boolean isVerbose, Listener listener)
            throws IOException, InterruptedException {
        var outcomes = new ConcurrentSkipListMap<Integer, RealRunOutcome>();
        var nextRun = new AtomicInteger();
        boolean isReusable = !RealScenarioRun.changesMembers(scenario) && !scenario.hasSteps();
        ParallelTasks.forEach(
                clusterCount,
                Collections.nCopies(clusterCount, scenario.world()),
                plan -> {
                    int run = nextRun.getAndIncrement();
                    while (run < runCount)
                        try (var group = new ProcessGroup(out)) {
                            int port = launch(group, plan, isVerbose);
                            RealRunOutcome previous = null;
                            do {
                                if (previous != null) ElectionCooldown.await(previous.result());
                                var execution =
                                        new RealScenarioRun(
                                                        group,
                                                        scenario.withFirstPort(port),
                                                        seed + run)
                                                .until(stopCondition);
                                String title =
                                        "run %s of %s, seed %s"
                                                .formatted(run + 1, runCount, seed + run);
                                previous =
                                        isVerbose ? runAndPrint(execution, title) : execution.run();
                                outcomes.put(run, previous);
                                listener.onOutcome(run, previous);
                                run = nextRun.getAndIncrement();
                            } while (run < runCount && isReusable);
                            group.markSucceeded();
                        }
                });
        return List.copyOf(outcomes.values());
    }

    /// @return the first node's port
    private int launch(ProcessGroup group, WorldPlan plan, boolean isVerbose)
            throws InterruptedException {
        WorldPlan relocatedPlan = plan.withFirstPort(ports.allocate(plan));
        String sentinels =
                plan.sentinelPlan().isNone()
                        ? ""
                        : " and %s Sentinels".formatted(plan.sentinelPlan().sentinels());
        new LaunchProgress(isVerbose ? out : new PrintWriter(Writer.nullWriter()))
                .step(
                        "Starting %s nodes%s (%s)"
                                .formatted(plan.nodeCount(), sentinels, launch.world()),
                        () -> launch.launch(group, relocatedPlan));
        return relocatedPlan.firstPort();
    }

    private RealRunOutcome runAndPrint(RealScenarioRun execution, String title)
            throws IOException, InterruptedException {
        out.println(
                "%s: %s%s, and up to %s to settle"
                        .formatted(
                                title,
                                mayEndEarly ? "up to " : "",
                                Quantities.of(scenario.duration()),
                                Quantities.of(scenario.settleTime())));
        out.flush();
        RealRunOutcome outcome;
        try (var bar = ScenarioProgressBar.of(scenario.name(), scenario.duration())) {
            outcome = execution.withProgress(this::printFault, bar).run();
        }
        for (InvariantResult verdict : outcome.result().verdicts())
            print(verdict, outcome.result().eventLog());
        out.println(summary(outcome.result()));
        out.flush();
        return outcome;
    }

    private void printFault(EventLogEntry entry) {
        out.println(new EventLogFormatter(new NodeNames(), ScenarioClock.ZERO).formatLine(entry));
        out.flush();
    }

    private void print(InvariantResult verdict, EventLog eventLog) {
        switch (verdict) {
            case InvariantResult.Satisfied _ -> {}
            case InvariantResult.NotExercised _ -> {}
            case InvariantResult.NotObservable _ -> {}
            case InvariantResult.Unknown(var invariant, String reason) ->
                    out.println("UNKNOWN  %s\n         %s".formatted(invariant.name(), reason));
            case InvariantResult.Violated(
                            var invariant,
                            String text,
                            long nanos,
                            String source) -> {
                out.println(
                        "VIOLATED %s, at %s s, %s\n         %s\n         %s"
                                .formatted(
                                        invariant.name(),
                                        ScenarioClock.ZERO.format(nanos),
                                        source,
                                        invariant.description(),
                                        eventLog.names().replaceIds(text)));
                var excerpt =
                        Excerpt.around(
                                eventLog.entries(),
                                nanos,
                                EXCERPT_LINES_BEFORE,
                                EXCERPT_LINES_AFTER);
                out.print(new EventLogFormatter(eventLog).of(excerpt));
            }
        }
    }

    private static String summary(RunResult result) {
        Verdict verdict = Verdict.of(result);
        var line = new StringBuilder(verdict.hasGap() ? "undecided" : verdict.counts());
        for (Metric metric : result.metrics())
            if (metric.wasSeen() && PER_RUN_METRICS.contains(metric.id()))
                line.append("; ").append(metric);
        return line.toString();
    }
}
