package hearsay.simulations.virtual;

import hearsay.simulations.observer.eventlog.EventLogEntry;
import hearsay.simulations.observer.eventlog.WorldEvent;
import hearsay.simulations.simulator.world.QueueOverflow;
import hearsay.simulations.simulator.world.World;
import hearsay.simulations.testkit.hosting.Simulator.Body;
import hearsay.simulations.testkit.hosting.Simulator.Outcome;
import hearsay.simulations.testkit.hosting.Simulator.Plan;
import hearsay.simulations.virtual.jvm.VirtualJvm;
import hearsay.simulations.virtual.jvm.rewrite.ApplicationLoader;
import hearsay.simulations.virtual.jvm.rewrite.StaticState;
import hearsay.simulations.virtual.jvm.thread.CaughtAssertions;
import hearsay.simulations.virtual.jvm.thread.SimulationEscapeException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/// One seed of a test whose group has started: the test's own thread, and then the threads that
/// outlive it.
final class SeedRun {

    /// The longest time for which threads may outlive the test. One that never ends costs this much
    /// with every seed.
    private static final long MAX_AFTERMATH_NANOS = Duration.ofMinutes(2).toNanos();

    private static final long FIRST_CHECK_NANOS = 1_000_000;
    private static final long MAX_CHECK_NANOS = 1_000_000_000;

    private final Plan plan;
    private final World world;
    private final VirtualJvm jvm;
    private final TestEventLog log;
    private final FaultSchedule faults;
    private final ApplicationLoader loader;

    /// Completes with the problem, or with "" when the body has finished.
    private final CompletableFuture<String> end = new CompletableFuture<>();

    private boolean hasBodyThrown;
    private String lateProblem = "";
    private List<String> unfinishedThreads = List.of();

    SeedRun(Plan plan, VirtualHosting hosting, FaultSchedule faults, ApplicationLoader loader) {
        this.plan = plan;
        this.faults = faults;
        this.loader = loader;
        world = hosting.world();
        jvm = hosting.jvm();
        log = hosting.log();
    }

    Outcome run(Body body) {
        long startNanos = world.nanos();
        log.begin();
        jvm.onUncaughtException(this::onUncaught);
        world.onQueueOverflow(overflow -> end.complete(overflow.describe()));
        var _ = world.eventLog().subscribe(WorldEvent.FATAL_ERROR, this::onServerFailed);
        var _ =
                jvm.newProcess(0)
                        .start("main", () -> runBody(body))
                        .whenComplete((_, failure) -> {
                            if (failure == null) end.complete("");
                            else end.completeExceptionally(failure);
                        });
        faults.begin(world);
        String problem = awaitBody(startNanos + plan.timeLimit().toNanos());

        // A fault that comes after the test has not been exercised by it.
        String missedFault = faults.findMissed();
        Map<String, String> idleFaults = new LinkedHashMap<>(faults.findIdle());
        for (String name : world.unusedDurations())
            idleFaults.put("duration of " + name, "no node ran that command or script");
        int faultCount = faults.injectedCount();
        long endNanos = world.nanos();
        if (problem.isEmpty() && !hasBodyThrown) problem = awaitOtherThreads();
        String lostAssertion =
                jvm.caughtAssertions().firstUnexpected().map(SeedRun::describe).orElse("");
        if (!problem.isEmpty() || !lostAssertion.isEmpty()) endNanos = world.nanos();
        var report = log.snapshot();
        return new Outcome(
                problem,
                lostAssertion,
                missedFault,
                idleFaults,
                faultCount,
                unfinishedThreads,
                Duration.ofNanos(endNanos - startNanos),
                world.eventLog().hash() ^ world.network().fingerprint(),
                report::text,
                report::excerpt);
    }

    /// A cluster may hide the crash of a real server from the test, which must fail anyway.
    private void onServerFailed(EventLogEntry entry) {
        if (entry.isServerCrash()) end.complete(entry.source() + ": " + entry.text());
    }

    private boolean runBody(Body body) {
        @Nullable Throwable thrown = body.run(this::load);
        hasBodyThrown = thrown != null;
        if (thrown != null) jvm.caughtAssertions().expect(thrown);
        return true;
    }

    private Class<?> load(String name) {
        try {
            Class<?> type = loader.loadClass(name);
            jvm.caughtAssertions().declareTest(type);
            StaticState.initialize(type);
            return type;
        } catch (ClassNotFoundException e) {
            throw new IllegalStateException("the simulation cannot load " + name, e);
        }
    }

    /// After the test, only assertions count: other exceptions are to be expected once it has
    /// closed its clients.
    private void onUncaught(Thread thread, Throwable thrown) {
        if (!end.isDone())
            end.complete("thread '%s' ended with %s".formatted(thread.getName(), traceOf(thrown)));
        else if (thrown instanceof AssertionError && lateProblem.isEmpty())
            lateProblem =
                    "thread '%s' outlived the test, and ended with %s"
                            .formatted(thread.getName(), traceOf(thrown));
        else {
            jvm.caughtAssertions().record(thrown, "its thread");
            return;
        }
        jvm.caughtAssertions().expect(thrown);
    }

    private String awaitBody(long limitNanos) {
        try {
            return jvm.runUntilDone(end, limitNanos)
                    ? end.join()
                    : "the test has not finished; raise timeLimitSeconds if it needs longer. Its threads:\n"
                            + jvm.threadDump();
        } catch (QueueOverflow.StoppedException e) {
            return String.valueOf(e.getMessage());
        } catch (SimulationEscapeException e) {
            return traceOf(e);
        }
    }

    /// Lets the threads that outlive the test go on, without faults, so that their assertions run.
    private String awaitOtherThreads() {
        long limitNanos = world.nanos() + MAX_AFTERMATH_NANOS;
        var work = jvm.pendingWork();
        if (hasFailed() || !work.existsBefore(limitNanos)) return lateProblem;
        log.markEnd();
        faults.stop();
        try {
            long stepNanos = FIRST_CHECK_NANOS;
            do {
                world.runFor(Math.min(stepNanos, limitNanos - world.nanos()));
                stepNanos = Math.min(2 * stepNanos, MAX_CHECK_NANOS);
            } while (!hasFailed() && world.nanos() < limitNanos && work.existsBefore(limitNanos));
        } catch (QueueOverflow.StoppedException e) {
            return String.valueOf(e.getMessage());
        } catch (SimulationEscapeException e) {
            return traceOf(e);
        }
        unfinishedThreads = work.unfinishedThreads();
        return lateProblem;
    }

    private boolean hasFailed() {
        return !lateProblem.isEmpty() || jvm.caughtAssertions().firstUnexpected().isPresent();
    }

    private static String describe(CaughtAssertions.Caught caught) {
        return """
        an assertion failed in thread '%s', and %s kept it from the test: %s
        If it is meant to fail, catch it as an AssertionError, or read its future inside assertThrows.\
        """
                .formatted(caught.threadName(), caught.catcher(), traceOf(caught.error()));
    }

    private static String traceOf(Throwable thrown) {
        var text = new StringWriter();
        thrown.printStackTrace(new PrintWriter(text));
        return text.toString().stripTrailing();
    }
}
