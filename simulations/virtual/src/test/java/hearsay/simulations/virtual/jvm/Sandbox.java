package hearsay.simulations.virtual.jvm;

import hearsay.simulations.simulator.world.World;
import hearsay.simulations.virtual.jvm.rewrite.ApplicationLoader;
import java.lang.reflect.InvocationTargetException;
import java.time.Duration;
import java.util.concurrent.CompletionException;
import java.util.function.Supplier;

/// Runs a static method of a class in `example.runtime` as a simulated application. The method gets
/// the sandbox as its argument.
///
/// @param argument any object that the test hands to the application
public record Sandbox(World world, VirtualJvm jvm, Object argument) {

    static final ApplicationLoader LOADER = ApplicationLoader.of(Sandbox.class.getClassLoader());

    private static final long LIMIT_NANOS = Duration.ofHours(1).toNanos();

    /// @param program the simple name of the class and the name of the method, as in `Threads.join`
    static Object run(String program) {
        return run(program, "");
    }

    static Object run(String program, Object argument) {
        return run(LOADER, () -> Topology.SINGLE.start(1), 1, program, argument);
    }

    static Object run(
            ApplicationLoader loader,
            Supplier<World> worlds,
            long seed,
            String program,
            Object argument) {
        return VirtualJvm.supervise(() -> {
            try (var world = worlds.get();
                    var jvm = VirtualJvm.open(world, loader, seed)) {
                var sandbox = new Sandbox(world, jvm, argument);
                var result = jvm.newProcess(0).start("main", () -> sandbox.call(loader, program));
                if (!jvm.runUntilDone(result, LIMIT_NANOS))
                    throw new AssertionError(program + " hangs:\n" + jvm.threadDump());
                return result.join();
            }
        });
    }

    private Object call(ApplicationLoader loader, String program)
            throws ReflectiveOperationException {
        int dot = program.indexOf('.');
        var type = loader.loadClass("example.runtime." + program.substring(0, dot));
        try {
            return type.getMethod(program.substring(dot + 1), Sandbox.class).invoke(null, this);
        } catch (InvocationTargetException e) {
            throw new CompletionException(e.getCause());
        }
    }

    /// Returns the IP of the first node.
    public String ip() {
        return world.hosts().getFirst().ip();
    }

    public int port() {
        return world.hosts().getFirst().port();
    }

    /// Changes the world, from an application thread.
    public void inject(Runnable fault) {
        var _ =
                jvm.call(() -> {
                    fault.run();
                    return "";
                });
    }

    /// Returns the whole seconds of virtual time that an action takes.
    public long secondsOf(Action action) throws Exception {
        long start = jvm.nanos();
        action.run();
        return Duration.ofNanos(jvm.nanos() - start).toSeconds();
    }

    public interface Action {
        void run() throws Exception;
    }
}
