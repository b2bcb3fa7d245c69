package hearsay.simulations.virtual;

import hearsay.simulations.simulator.load.workload.Sandbox;
import hearsay.simulations.simulator.world.LoopbackPlan;
import hearsay.simulations.simulator.world.ManagedService;
import hearsay.simulations.simulator.world.World;
import hearsay.simulations.syntax.InvalidScenarioException;
import hearsay.simulations.virtual.jvm.VirtualJvm;
import hearsay.simulations.virtual.jvm.VirtualProcess;
import hearsay.simulations.virtual.jvm.rewrite.ApplicationLoader;
import hearsay.simulations.virtual.jvm.thread.SimulationEscapeException;
import java.net.URLClassLoader;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;

/// Runs the workers of scenarios with `sandbox = yes`. The simulator finds this class by its name.
public final class ScenarioSandboxes implements Sandbox.Factory {

    private static final String SLF4J_PROVIDER = "slf4j.provider";

    private final ApplicationLoader loader;

    public ScenarioSandboxes(ClassLoader userClasses) {
        loader =
                ApplicationLoader.of(
                        userClasses instanceof URLClassLoader classPath
                                ? new UserLibraries(classPath.getURLs())
                                : userClasses);
    }

    @Override
    public <T> T supervise(Supplier<T> simulation) {
        try {
            return VirtualJvm.supervise(simulation);
        } catch (SimulationEscapeException e) {
            throw new InvalidScenarioException(
                    List.of(
                            new InvalidScenarioException.Problem(
                                    "sandbox", 0, String.valueOf(e.getMessage()))));
        }
    }

    @Override
    public Sandbox open(World world, long seed) {
        var nat = world.network().nat();
        for (var host : world.processes())
            nat.forward(LoopbackPlan.IP, host.port(), host.ip(), host.port());
        if (world.managedService() != null)
            for (int port : List.of(ManagedService.PRIMARY_PORT, ManagedService.READER_PORT))
                nat.forward(LoopbackPlan.IP, port, ManagedService.RELAY_IP, port);
        var jvm = VirtualJvm.open(world, loader, seed);
        // The user's SLF4J cannot load our provider. Closing the JVM restores the property.
        if (System.getProperty(SLF4J_PROVIDER, "").startsWith("hearsay."))
            System.clearProperty(SLF4J_PROVIDER);
        return new WorldSandbox(world, jvm);
    }

    private final class WorldSandbox implements Sandbox {

        private final World world;
        private final VirtualJvm jvm;
        private final Map<Integer, VirtualProcess> processes = new TreeMap<>();

        WorldSandbox(World world, VirtualJvm jvm) {
            this.world = world;
            this.jvm = jvm;
            jvm.onUncaughtException((thread, thrown) -> {
                if (thrown instanceof Error) abort("thread " + thread.getName(), thrown);
            });
        }

        @Override
        public void start(int worker, Runnable task) {
            var _ =
                    processes
                            .computeIfAbsent(worker, jvm::newProcess)
                            .start(
                                    "worker-" + worker,
                                    () -> {
                                        task.run();
                                        return true;
                                    })
                            .whenComplete((_, error) -> {
                                if (error != null) abort("worker " + worker, error);
                            });
        }

        /// An error that a worker or one of its threads does not handle ends the simulation, as it
        /// does without a sandbox.
        private void abort(String culprit, Throwable error) {
            var _ =
                    world.eventQueue()
                            .after(
                                    0,
                                    () -> {
                                        throw new IllegalStateException(culprit + " failed", error);
                                    });
        }

        @Override
        public Class<?> load(String className) throws ClassNotFoundException {
            return loader.loadClass(className);
        }

        @Override
        public void sleep(long nanos) {
            jvm.sleep(nanos);
        }

        @Override
        public void requireNoLostAssertion() {
            jvm.caughtAssertions()
                    .firstUnexpected()
                    .ifPresent(caught -> {
                        throw new IllegalStateException(
                                "an assertion failed in thread %s, and %s caught it"
                                        .formatted(caught.threadName(), caught.catcher()),
                                caught.error());
                    });
        }

        @Override
        public void close() {
            jvm.close();
        }
    }
}
