package hearsay.simulations.junit;

import hearsay.simulations.testkit.hosting.Experiments;
import hearsay.simulations.testkit.hosting.Hosting;
import hearsay.simulations.testkit.hosting.IncludedFiles;
import hearsay.simulations.testkit.hosting.Launching;
import hearsay.simulations.testkit.hosting.Simulator;
import java.lang.ref.SoftReference;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Locates the nodes' code: in the test kit's jar, for loading by a separate class loader, or else
/// on the class path, where `hearsay:simulations` puts it. Likewise locates the simulator.
final class HostingLoader {

    /// The cached instance. It is collected if memory is low and no node is running; the classes
    /// are then reloaded.
    private static SoftReference<@Nullable Hosting> cache = new SoftReference<>(null);

    /// The hosting of the simulation to which a thread belongs.
    private static final InheritableThreadLocal<@Nullable Hosting> SIMULATED =
            new InheritableThreadLocal<>();

    /// Never collected, because its agent can be installed only once.
    private static @Nullable Simulator simulator;

    private static @Nullable ClassLoader simulatorLoader;

    private static @Nullable Launching launching;

    private static @Nullable BundledJars jars;

    private HostingLoader() {}

    static Hosting hosting() {
        var simulated = SIMULATED.get();
        return simulated == null ? realHosting() : simulated;
    }

    /// Returns a test's directives with those of the files that they include, and prints what was
    /// left out of these.
    static IncludedFiles.Settings readFiles(List<String> redisConf, Processes processes) {
        if (redisConf.stream().noneMatch(line -> line.matches("(?is)\\s*include\\s.*")))
            return new IncludedFiles.Settings(redisConf, 0, null, "");
        var reader =
                (IncludedFiles)
                        instantiate(
                                IncludedFiles.IMPLEMENTATION, loaderOf(BundledClasses::ofNodes));
        var settings = reader.read(redisConf, processes.hasRealServers());
        if (!settings.changes().isEmpty()) System.err.println("Hearsay: " + settings.changes());
        return settings;
    }

    /// Returns the launcher of separate processes.
    ///
    /// @throws IllegalStateException if this thread or this machine cannot have them
    static Launching launching() {
        if (SIMULATED.get() != null)
            throw new IllegalStateException(
                    "@Simulated cannot be combined with jvms or server, whose processes run in real time. For a real server in virtual time, use @Simulated(server = ...).");
        if (System.getProperty("os.name", "").startsWith("Windows"))
            throw new IllegalStateException("jvms and server need the signals of Linux or macOS");
        return realLaunching();
    }

    private static synchronized Launching realLaunching() {
        if (launching != null) return launching;
        var loaded =
                (Launching) instantiate(Launching.IMPLEMENTATION, loaderOf(BundledClasses::all));
        if (jars != null) loaded.useJarsIn(jars.home());
        launching = loaded;
        return loaded;
    }

    /// Runs an action in which nodes are started by the given hosting.
    static <T> T with(Hosting hosting, Supplier<T> action) {
        SIMULATED.set(hosting);
        try {
            return action.get();
        } finally {
            SIMULATED.remove();
        }
    }

    /// Keeps this thread, and those that it starts, from starting real nodes.
    static void useOnThisThread(Hosting hosting) {
        SIMULATED.set(hosting);
    }

    private static synchronized Hosting realHosting() {
        var cached = cache.get();
        if (cached != null) return cached;
        var hosting =
                (Hosting) instantiate(Hosting.IMPLEMENTATION, loaderOf(BundledClasses::ofNodes));
        cache = new SoftReference<>(hosting);
        return hosting;
    }

    /// @throws IllegalStateException if the simulator is not on the class path
    static synchronized Simulator simulator() {
        if (simulator == null)
            simulator = (Simulator) instantiateInSimulator(Simulator.IMPLEMENTATION, "@Simulated");
        return simulator;
    }

    /// @throws IllegalStateException if the simulator is not on the class path
    static Experiments experiments() {
        return (Experiments) instantiateInSimulator(Experiments.IMPLEMENTATION, "Experiment");
    }

    private static synchronized Object instantiateInSimulator(String className, String feature) {
        if (simulatorLoader == null) simulatorLoader = loaderOf(BundledClasses::all);
        if (simulatorLoader.getResource(className.replace('.', '/') + ".class") == null)
            throw new IllegalStateException(
                    feature
                            + " needs the test dependency hearsay:virtual-time, in the same version as hearsay:testkit");
        return instantiate(className, simulatorLoader);
    }

    private static ClassLoader loaderOf(Function<BundledJars, BundledClasses> selection) {
        if (jars == null) jars = BundledJars.find();
        return jars == null
                ? HostingLoader.class.getClassLoader()
                : new NodeClassLoader(selection.apply(jars));
    }

    /// Instantiates the implementation with `loader` as the context class loader, which new threads
    /// inherit and Akka uses.
    private static Object instantiate(String className, ClassLoader loader) {
        var thread = Thread.currentThread();
        var previousLoader = thread.getContextClassLoader();
        thread.setContextClassLoader(loader);
        try {
            var type = Class.forName(className, true, loader);
            return type.getConstructor().newInstance();
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("Hearsay's jar is incomplete: " + e, e);
        } finally {
            thread.setContextClassLoader(previousLoader);
        }
    }
}
