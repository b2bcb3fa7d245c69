package hearsay.simulations.virtual;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectMethod;

import example.shop.Failing;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.util.Arrays;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledForJreRange;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;

@EnabledForJreRange(minVersion = 25, maxVersion = 25)
class FailureReportsIT {

    @Test
    void the_printed_line_repeats_the_failing_seed() {
        var failure = failureOf(Failing.class, "on_some_seeds");
        assertThat(failure)
                .hasMessageContainingAll(
                        "[the die]", "A second run failed with the same event log", "killed");
        assertThat(failure.getCause()).hasStackTraceContaining("Failing.on_some_seeds");

        var line =
                Pattern.compile("mvn test -Dtest='Failing#on_some_seeds' -D(\\S+)=(\\d+)")
                        .matcher(failure.getMessage());
        assertThat(line.find()).isTrue();
        System.setProperty(line.group(1), line.group(2));
        try {
            assertThat(failureOf(Failing.class, "on_some_seeds")).hasMessage(failure.getMessage());
        } finally {
            System.clearProperty(line.group(1));
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    only_the_first_time                  | THE SEED DOES NOT REPEAT: a second run passed
                    by_waiting_forever                   | Failing.by_waiting_forever
                    with_a_client_fault_that_never_fires | these faults never fired
                    before_its_scheduled_fault           | crash = any node' never took effect
                    before_any_random_fault              | randomFaults' took effect with no seed
                    with_a_random_fault_that_never_matches | INCR' took effect with no seed
                    on_another_thread                    | thread 'checker' ended with
                    after_a_failed_assumption            | [damage]
                    with_a_mutable_argument              | cannot pass a List
                    with_a_misspelt_fault                | unknown word 'crsh'
                    with_tls                             | virtual time has no TLS
                    """)
    void a_failure_names_its_cause(String test, String message) {
        assertThat(failureOf(Failing.class, test)).hasMessageContaining(message);
    }

    @Test
    void a_real_server_is_never_reached() throws IOException {
        try (var server = ServerSocketChannel.open()) {
            server.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
            server.configureBlocking(false);
            System.setProperty("example.shop.port", "" + server.socket().getLocalPort());
            assertThat(failureOf(Failing.class, "by_leaving_the_simulation"))
                    .hasMessageContaining("Failing.by_leaving_the_simulation");
            assertThat(failureOf(Failing.WithStaticConnection.class, "is_refused"))
                    .hasMessageContaining("move that to @BeforeAll");
            assertThat(failureOf(Failing.WithRealTimeSetUp.class, "is_refused"))
                    .hasMessageContaining("@BeforeAll method connect would run outside");
            assertThat(server.accept()).isNull();
        } finally {
            System.clearProperty("example.shop.port");
        }
    }

    @Test
    void a_class_method_that_would_run_in_real_time_is_refused() {
        assertThat(failureOf(Failing.WithRealTimeTearDown.class, "is_refused"))
                .hasMessageContaining("Put @Simulated on the class WithRealTimeTearDown");
    }

    @Test
    void another_extension_is_refused() {
        assertThat(failureOf(Failing.WithAnotherExtension.class, "is_refused"))
                .hasMessageContaining("@Simulated cannot be combined with @TempDir");
    }

    private static Throwable failureOf(Class<?> type, String name) {
        var method =
                Arrays.stream(type.getDeclaredMethods())
                        .filter(candidate -> candidate.getName().equals(name))
                        .findFirst()
                        .orElseThrow();
        var listener = new SummaryGeneratingListener();
        LauncherFactory.create()
                .execute(
                        LauncherDiscoveryRequestBuilder.request()
                                .selectors(selectMethod(type, method))
                                .build(),
                        listener);
        assertThat(listener.getSummary().getFailures()).hasSize(1);
        return listener.getSummary().getFailures().getFirst().getException();
    }
}
