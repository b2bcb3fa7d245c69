package hearsay.simulations.junit;

import hearsay.rules.ProtocolRules;
import hearsay.simulations.testkit.hosting.Hosting;
import java.io.IOException;
import java.net.URL;
import java.util.Collections;
import java.util.Enumeration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The class loader in which nodes run, isolated from the application's. It has its own versions of
/// Akka, Netty and the nodes' other dependencies, and sees nothing of the application's class path
/// except the boundary, [Hosting]'s package, and [ProtocolRules].
final class NodeClassLoader extends ClassLoader {

    static {
        registerAsParallelCapable();
    }

    private static final String BOUNDARY_PREFIX = Hosting.class.getPackageName() + ".";

    /// Package prefix of the flight recorder, which is hidden from the nodes. Netty would register
    /// its events with it, costing 5% of the first start, and works without it.
    private static final String FLIGHT_RECORDER_PREFIX = "jdk.jfr.";

    private final BundledClasses store;

    NodeClassLoader(BundledClasses store) {
        super("hearsay", ClassLoader.getPlatformClassLoader());
        this.store = store;
        // On the module path, the boundary package must be exported explicitly to this loader's
        // module.
        Hosting.class.getModule().addExports(Hosting.class.getPackageName(), getUnnamedModule());
    }

    @Override
    protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
        if (name.equals(ProtocolRules.class.getName())) return ProtocolRules.class;
        if (name.startsWith(BOUNDARY_PREFIX))
            return Class.forName(name, false, Hosting.class.getClassLoader());
        if (name.startsWith(FLIGHT_RECORDER_PREFIX)) throw new ClassNotFoundException(name);
        if (name.startsWith("java.")) return super.loadClass(name, resolve);
        // The JDK comes last, because it would throw an exception for each of our classes.
        synchronized (getClassLoadingLock(name)) {
            Class<?> type = findLoadedClass(name);
            if (type == null) type = defineBundled(name);
            return type != null ? type : super.loadClass(name, resolve);
        }
    }

    private @Nullable Class<?> defineBundled(String name) throws ClassNotFoundException {
        try {
            byte[] original = store.read(name.replace('.', '/') + ".class");
            if (original == null) return null;
            byte[] code = UnsafeRelocator.relocate(name, original);
            return defineClass(name, code, 0, code.length);
        } catch (IOException e) {
            throw new ClassNotFoundException(name, e);
        }
    }

    @Override
    protected @Nullable URL findResource(String name) {
        List<URL> urls = store.urls(name);
        return urls.isEmpty() ? null : urls.get(0);
    }

    @Override
    protected Enumeration<URL> findResources(String name) {
        return Collections.enumeration(store.urls(name));
    }
}
