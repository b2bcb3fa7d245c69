package hearsay.simulations.virtual;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectMethod;

import java.util.Arrays;
import java.util.Map;
import org.junit.platform.engine.DiscoverySelector;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;
import org.junit.platform.launcher.listeners.TestExecutionSummary;

/// Runs a test with a JUnit launcher of its own.
final class Launch {

    private Launch() {}

    static Throwable failureOf(Class<?> type, String name) {
        return failureOf(type, name, Map.of());
    }

    static Throwable failureOf(Class<?> type, String name, Map<String, String> configuration) {
        var failures = run(type, name, configuration).getFailures();
        assertThat(failures).as("failures of %s", name).hasSize(1);
        return failures.getFirst().getException();
    }

    static void assertPasses(Class<?> type, String name, Map<String, String> configuration) {
        var summary = run(type, name, configuration);
        assertThat(summary.getFailures()).map(failure -> failure.getException()).isEmpty();
        assertThat(summary.getTestsSucceededCount()).isOne();
    }

    static TestExecutionSummary runAll(Class<?> type) {
        return execute(selectClass(type), Map.of());
    }

    private static TestExecutionSummary run(
            Class<?> type, String name, Map<String, String> configuration) {
        var method =
                Arrays.stream(type.getDeclaredMethods())
                        .filter(candidate -> candidate.getName().equals(name))
                        .findFirst()
                        .orElseThrow();
        return execute(selectMethod(type, method), configuration);
    }

    private static TestExecutionSummary execute(
            DiscoverySelector selector, Map<String, String> configuration) {
        var listener = new SummaryGeneratingListener();
        LauncherFactory.create()
                .execute(
                        LauncherDiscoveryRequestBuilder.request()
                                .selectors(selector)
                                .enableImplicitConfigurationParameters(false)
                                .configurationParameters(configuration)
                                .build(),
                        listener);
        return listener.getSummary();
    }
}
