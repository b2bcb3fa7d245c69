package hearsay.simulations.virtual;

import hearsay.simulations.eventlog.EventLogFormatter;
import hearsay.simulations.eventlog.Excerpt;
import hearsay.simulations.hosting.Hosting;
import hearsay.simulations.hosting.Simulator;
import hearsay.simulations.jvm.VirtualJvm;
import hearsay.simulations.jvm.rewrite.ApplicationLoader;
import hearsay.simulations.jvm.rewrite.StaticState;
import hearsay.simulations.jvm.thread.SimulationEscapeException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/// Runs one seed of a test: its group as a world, and its code as that world's only worker.
public final class VirtualSimulator implements Simulator {

    private static final int EXCERPT_EVENTS = 40;

    private final Function<ClassLoader, ApplicationLoader> loaders;

    public VirtualSimulator() {
        this(ApplicationLoader::of);
    }

    /// @param loaders returns the loader that simulates the classes of a plan
    VirtualSimulator(Function<ClassLoader, ApplicationLoader> loaders) {
        this.loaders = loaders;
    }

    @Override
    public Outcome run(Plan plan, long seed, Function<Hosting, Body> setUp) {
        var loader = loaders.apply(plan.classes());
        return VirtualJvm.supervise(() -> {
            // Akka and the simulator find their resources through the context class loader.
            Thread.currentThread().setContextClassLoader(VirtualSimulator.class.getClassLoader());
            var faults = new FaultSchedule(plan);
            try (var hosting = new VirtualHosting(seed, loader, faults::stop)) {
                return run(plan, hosting, faults, loader, setUp.apply(hosting));
            }
        });
    }

    private static Outcome run(
            Plan plan,
            VirtualHosting hosting,
            FaultSchedule faults,
            ApplicationLoader loader,
            Body body) {
        var world = hosting.world();
        var jvm = hosting.jvm();
        long startNanos = world.nanos();
        // Completes with the problem, or with "" when the body has finished.
        var end = new CompletableFuture<String>();
        jvm.onUncaughtException((thread, thrown) ->
                end.complete("thread '" + thread.getName() + "' ended with " + traceOf(thrown)));
        var test =
                jvm.newProcess(0)
                        .start(
                                "main",
                                () -> {
                                    body.run(name -> load(loader, name));
                                    return true;
                                });
        var unused =
                test.whenComplete((result, failure) -> {
                    if (failure == null) end.complete("");
                    else end.completeExceptionally(failure);
                });
        faults.begin(world);
        String problem;
        try {
            problem =
                    jvm.runUntilDone(end, startNanos + plan.timeLimit().toNanos())
                            ? end.join()
                            : "the test has not finished; raise timeLimitSeconds if it needs longer. Its threads:\n"
                                    + jvm.threadDump();
        } catch (SimulationEscapeException e) {
            problem = traceOf(e);
        }
        var log = world.eventLog();
        var formatter = new EventLogFormatter(log.names());
        return new Outcome(
                problem,
                faults.findMissed(),
                faults.findIdle(),
                faults.injectedCount(),
                Duration.ofNanos(world.nanos() - startNanos),
                log.hash() ^ world.network().fingerprint(),
                formatter.of(log.entries()),
                formatter.of(Excerpt.around(log.entries(), world.nanos(), EXCERPT_EVENTS, 0)));
    }

    private static Class<?> load(ApplicationLoader loader, String name) {
        try {
            Class<?> type = loader.loadClass(name);
            StaticState.initialize(type);
            return type;
        } catch (ClassNotFoundException e) {
            throw new IllegalStateException("the simulation cannot load " + name, e);
        }
    }

    private static String traceOf(Throwable thrown) {
        var text = new StringWriter();
        thrown.printStackTrace(new PrintWriter(text));
        return text.toString().stripTrailing();
    }
}
