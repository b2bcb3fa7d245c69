package hearsay.simulations.simulator.load.workload;

import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.net.JarURLConnection;
import java.net.URL;
import java.net.URLClassLoader;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Finds the implementation of [Sandbox], on which the simulator does not depend: beside the
/// simulator, or in a jar among the user's classes.
public final class SandboxLocator {

    /// Has a constructor that takes the loader of the user's classes.
    private static final String FACTORY = "hearsay.simulations.virtual.ScenarioSandboxes";

    private static final String FACTORY_FILE = FACTORY.replace('.', '/') + ".class";

    /// Loaded only once, because its agent can be installed only once.
    private static @Nullable ClassLoader implementation;

    private SandboxLocator() {}

    /// @throws IllegalArgumentException if there is no implementation, or it needs another JDK
    public static synchronized Sandbox.Factory find(ClassLoader userClasses) {
        try {
            if (implementation == null) implementation = findImplementation(userClasses);
            return (Sandbox.Factory)
                    Class.forName(FACTORY, true, implementation)
                            .getConstructor(ClassLoader.class)
                            .newInstance(userClasses);
        } catch (InvocationTargetException e) {
            var cause = Objects.requireNonNullElse(e.getCause(), e);
            throw new IllegalArgumentException(cause.getMessage(), cause);
        } catch (ReflectiveOperationException | IOException | LinkageError e) {
            throw new IllegalArgumentException(
                    "hearsay:virtual-time cannot be loaded (%s); expected the version of this simulator"
                            .formatted(e),
                    e);
        }
    }

    private static ClassLoader findImplementation(ClassLoader userClasses) throws IOException {
        ClassLoader simulator = Sandbox.class.getClassLoader();
        if (simulator.getResource(FACTORY_FILE) != null) return simulator;
        URL file = userClasses.getResource(FACTORY_FILE);
        if (file != null && file.openConnection() instanceof JarURLConnection jar)
            return new URLClassLoader(new URL[] {jar.getJarFileURL()}, simulator);
        throw new IllegalArgumentException(
                "sandbox = yes needs the jar of hearsay:virtual-time; expected it on the class path, beside the client library");
    }
}
