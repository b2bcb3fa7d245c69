package hearsay.simulations.virtual;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import hearsay.simulations.simulator.answer.OutcomeReport;
import hearsay.simulations.simulator.experiment.runner.SeedRuns;
import hearsay.simulations.simulator.run.RunResult;
import hearsay.simulations.simulator.run.scenario.Scenario;
import hearsay.simulations.simulator.run.syntax.ScenarioFile;
import hearsay.simulations.simulator.run.syntax.ScenarioFormatter;
import hearsay.simulations.syntax.InvalidScenarioException;
import hearsay.tiers.ComputeOnly;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledForJreRange;

@EnabledForJreRange(minVersion = 25, maxVersion = 25)
@ComputeOnly
class SandboxedWorkersIT {

    private static final String LOCK =
            "workloads = [{ kind = class, name = example.shop.JedisLock, sandbox = yes }]\n";

    @Test
    void a_paused_worker_loses_its_jedis_lock() {
        var scenario =
                parse(LOCK + "faults = [{ on = worker-begins, pause-worker = it, for = 6s }]");
        RunResult result = SeedRuns.of(scenario, 1);
        assertThat(reportOf(result)).contains("Two workers held the lock at once");

        var copy = ScenarioFile.read(ScenarioFormatter.of(scenario), "test.conf", new TreeMap<>());
        assertThat(SeedRuns.of(copy, 1).hash()).isEqualTo(result.hash());
    }

    @Test
    void without_the_pause_the_lock_holds() {
        RunResult result = SeedRuns.of(parse(LOCK), 1);
        assertThat(result.history().workerRecords().entries()).hasSizeGreaterThan(5);
        assertThat(reportOf(result)).doesNotContain("Violated");
    }

    @Test
    void lettuce_hands_out_a_number_twice_after_its_server_has_lost_the_counter() {
        var scenario =
                parse(
                        """
                        world { replicas = 0, managed {} }
                        workloads = [{ kind = class, name = example.shop.LettuceCounter, sandbox = yes, clients = 2 }]
                        faults = [{ at = 3s, crash = any master, for = 1s }]
                        """);
        assertThat(reportOf(SeedRuns.of(scenario, 1)))
                .contains("INVARIANT VIOLATED: kept-promises");
    }

    @Test
    void an_address_outside_the_world_stops_the_run() throws IOException {
        try (var server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            int port = server.getLocalPort();
            var scenario = parse(LOCK.replace("yes", "yes, with { port = " + port + " }"));
            assertThatThrownBy(() -> SeedRuns.of(scenario, 1))
                    .isInstanceOf(InvalidScenarioException.class)
                    .hasMessageContainingAll(":" + port, "JedisLock");
        }
    }

    @Test
    void a_failed_assertion_on_another_thread_stops_the_run() {
        var scenario = parse(LOCK.replace("JedisLock", "BackgroundCheck"));
        assertThatThrownBy(() -> SeedRuns.of(scenario, 1))
                .hasStackTraceContaining("thread auditor failed")
                .hasRootCauseMessage("the stock is negative");
    }

    @Test
    void a_failed_assertion_in_a_future_fails_the_run() {
        var scenario = parse(LOCK.replace("JedisLock", "UnreadCheck"));

        assertThatThrownBy(() -> SeedRuns.of(scenario, 1))
                .hasRootCauseMessage("the stock is negative");
    }

    @Test
    void settings_of_the_built_in_client_are_refused() {
        assertThatThrownBy(() -> parse(LOCK.replace("yes", "yes, timeout = 1s")))
                .hasMessageContaining("timeout configures Hearsay's client");
    }

    private static Scenario parse(String text) {
        return ScenarioFile.read(
                "about = test, lasts = 10s, settles = 1s\n" + text, "test.conf", new TreeMap<>());
    }

    private static String reportOf(RunResult result) {
        return String.join("\n", OutcomeReport.of(result));
    }
}
