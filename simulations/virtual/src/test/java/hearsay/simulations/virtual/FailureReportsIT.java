package hearsay.simulations.virtual;

import static hearsay.simulations.virtual.Launch.failureOf;
import static org.assertj.core.api.Assertions.assertThat;

import example.shop.Failing;
import example.shop.LostAssertions;
import hearsay.tiers.ComputeOnly;
import java.io.IOException;
import java.lang.reflect.Method;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.util.Arrays;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledForJreRange;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

@EnabledForJreRange(minVersion = 25, maxVersion = 25)
@ComputeOnly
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
                    with_a_scheduled_disk_fault_and_no_files  | no node wrote to the disk
                    with_a_scheduled_command_that_is_refused  | no node accepted the command
                    with_an_injected_disk_fault_and_no_files  | no node wrote to the disk
                    on_another_thread                    | thread 'checker' ended with
                    after_a_failed_assumption            | [damage]
                    with_a_mutable_argument              | cannot pass a List
                    with_a_misspelt_fault                | unknown word 'crsh'
                    by_generating_a_shared_class         | would carry over to the next seed
                    with_tls                             | virtual time has no TLS
                    """)
    void a_failure_names_its_cause(String test, String message) {
        assertThat(failureOf(Failing.class, test)).hasMessageContaining(message);
    }

    @ParameterizedTest
    @MethodSource("lostAssertions")
    void an_assertion_in_any_task_fails_the_test(String test) {
        assertThat(failureOf(LostAssertions.class, test))
                .hasMessageContainingAll(
                        "the stock is negative", "A second run failed with the same event log");
    }

    static Stream<String> lostAssertions() {
        return Arrays.stream(LostAssertions.class.getDeclaredMethods())
                .filter(method -> method.isAnnotationPresent(Test.class))
                .map(Method::getName)
                .sorted();
    }

    @Test
    void a_report_shows_commands_and_faults_in_order_and_on_the_clock_of_its_headline() {
        String report = failureOf(Failing.class, "by_losing_a_write").getMessage();
        assertThat(report)
                .containsSubsequence(
                        "0.000  world",
                        "the test starts",
                        "SET stock 7 -> OK [connection",
                        "seller]",
                        "killed",
                        "DBSIZE -> 0 [the test's call]",
                        "GET stock -> (nil) [connection")
                .doesNotContain("PING");
        double failed = secondsIn(report, "failed after (\\S+) s");
        assertThat(secondsIn(report, "(\\S+) +7000 +command +is sent GET"))
                .isBetween(failed - 0.01, failed);
    }

    private static double secondsIn(String report, String pattern) {
        var match = Pattern.compile(pattern).matcher(report).results().findFirst().orElseThrow();
        return Double.parseDouble(match.group(1));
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

    @Test
    void attempts_to_reach_a_dead_node_are_no_effect_of_a_partition() {
        assertThat(failureOf(Failing.WithPartitionOfDeadNode.class, "cuts_nothing"))
                .hasMessageContainingAll("isolate = 7003", "it cut no connection");
    }
}
