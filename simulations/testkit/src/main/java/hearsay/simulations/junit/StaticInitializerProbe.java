package hearsay.simulations.junit;

import hearsay.simulations.testkit.hosting.Simulator;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;
import org.junit.jupiter.api.extension.ExtensionConfigurationException;

/// Keeps the static initializers of a [Simulated] test class from reaching a real server.
///
/// JUnit needs an instance of the class, so they also run once outside the simulation. Before that,
/// they are tried in a world in which any connection is stopped.
final class StaticInitializerProbe {

    /// The port of the world's only node, which no application is configured with.
    private static final Ports UNUSED_PORT = Ports.from(1);

    /// The virtual time for which threads that the initializers start are watched.
    private static final long WATCH_MILLIS = 60_000;

    private static final ClassValue<String> PROBLEMS =
            new ClassValue<>() {
                @Override
                protected String computeValue(Class<?> type) {
                    return probe(type);
                }
            };

    private StaticInitializerProbe() {}

    /// @throws ExtensionConfigurationException if the initializers reach outside the JVM
    static void check(Class<?> testClass) {
        String problem = PROBLEMS.get(testClass);
        if (problem.isEmpty()) return;
        throw new ExtensionConfigurationException(
                "the static initializers of %s also run in real time, so they must not connect; move that to @BeforeAll. In a trial run: %s"
                        .formatted(testClass.getName(), problem));
    }

    private static String probe(Class<?> type) {
        if (type.getName().startsWith("hearsay."))
            throw new ExtensionConfigurationException(
                    "classes in the package hearsay are not simulated; move the test to another");
        var plan =
                new Simulator.Plan(
                        List.of(), false, Duration.ofMinutes(10), type.getClassLoader(), "");
        return HostingLoader.simulator()
                .run(
                        plan,
                        0,
                        hosting -> {
                            HostingLoader.with(hosting, () -> Redis.start(UNUSED_PORT));
                            return copies -> {
                                HostingLoader.useOnThisThread(hosting);
                                initialize(copies, type);
                                return null;
                            };
                        })
                .problem();
    }

    private static void initialize(Function<String, Class<?>> copies, Class<?> type) {
        try {
            var _ = copies.apply(type.getName());
            Thread.sleep(WATCH_MILLIS);
        } catch (LinkageError | InterruptedException _) {
            // The same error occurs in the test itself, which reports it.
        }
    }
}
