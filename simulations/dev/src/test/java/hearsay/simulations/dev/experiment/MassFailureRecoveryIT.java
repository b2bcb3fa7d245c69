package hearsay.simulations.dev.experiment;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.node.version.ServerVersion;
import hearsay.simulations.helpers.Browser;
import hearsay.simulations.simulator.world.WorldPlan;
import hearsay.tiers.ComputeOnly;
import hearsay.tiers.Soak;
import java.io.PrintWriter;
import java.io.Writer;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/// The cases of [MassFailureRecoveryTest] that need a browser or take seconds.
@ComputeOnly
class MassFailureRecoveryIT {

    /// With a node timeout of a minute, most pairs of 200 nodes exchange heartbeats too seldom.
    @Test
    @Soak
    void failure_reports_expire_before_a_bare_majority_is_heard_unless_a_node_stalls() {
        var timeout = Duration.ofMinutes(1);
        var plan = WorldPlan.of(100, 1, timeout);
        var version = ServerVersion.fromId("valkey-9.0").orElseThrow();
        var undisturbed = new MassFailureRecovery(plan, 49, version, 1, Duration.ZERO);
        var stalled = new MassFailureRecovery(plan, 49, version, 1, Duration.ofSeconds(35));
        undisturbed.run(_ -> {});
        stalled.run(_ -> {});
        assertThat(undisturbed.secondsSinceSuspicion()).isGreaterThan(2.0 * timeout.toSeconds());
        assertThat(stalled.secondsSinceSuspicion()).isLessThan(1.5 * timeout.toSeconds());
    }

    @Test
    void page_shows_published_and_simulated_curves(@TempDir Path directory) {
        Path file = directory.resolve("recovery.html");
        var commandLine =
                new CommandLine(new RecoveryCommand()).setOut(new PrintWriter(Writer.nullWriter()));
        assertThat(commandLine.execute("--masters=10", "--dead=10,40", "--report", file.toString()))
                .isZero();
        try (Browser browser = Browser.start()) {
            browser.open(file.toUri());
            assertThat(browser.texts(".curves th[scope=row]"))
                    .containsExactly(
                            "redis-7.2.11, 20 nodes in virtual time",
                            "valkey-9.0.3, 20 nodes in virtual time",
                            "Valkey 9.0 on 2000 machines (source)");
            assertThat(browser.texts(".curves th[scope=col]"))
                    .containsExactly("dead masters, %", "0.1", "10", "25", "33", "40", "50");
            assertThat(browser.texts(".curves tr:last-child td"))
                    .containsExactly("9", "11", "14", "24", "", "52");
            assertThat(browser.texts(".curves canvas")).hasSize(1);
        }
    }
}
