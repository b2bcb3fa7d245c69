package hearsay.simulations.experiment;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.node.version.ServerVersion;
import hearsay.simulations.helpers.Browser;
import java.io.PrintWriter;
import java.io.Writer;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

@DisplayName("A cluster of which many masters die at once")
class RecoveryTest {

    private static final Duration TIMEOUT = Duration.ofSeconds(2);

    @Test
    void a_cluster_serves_every_slot_again_if_a_majority_of_masters_lives() {
        var recovery = new Recovery(7, 3, ServerVersion.REDIS_7_2, TIMEOUT, 1);
        recovery.run(progress -> {});
        assertThat(recovery.secondsSinceSuspicion()).isPositive();
        assertThat(recovery.seconds())
                .isFinite()
                .isGreaterThan(2 + recovery.secondsSinceSuspicion());
    }

    @Test
    void a_cluster_without_a_majority_of_masters_never_recovers() {
        var recovery = new Recovery(5, 3, ServerVersion.REDIS_7_2, TIMEOUT, 1);
        recovery.run(progress -> {});
        assertThat(Recovery.text(recovery.seconds())).isEqualTo("never");
        assertThat(Recovery.text(recovery.secondsSinceSuspicion())).isEqualTo("never");
    }

    @Test
    void the_page_has_the_published_curve_beside_ours(@TempDir Path folder) {
        Path file = folder.resolve("recovery.html");
        var line =
                new CommandLine(new RecoveryCommand()).setOut(new PrintWriter(Writer.nullWriter()));
        assertThat(line.execute("--masters=10", "--dead=10,40", "--report", file.toString()))
                .isZero();
        try (Browser browser = Browser.start()) {
            browser.open(file.toUri());
            assertThat(browser.texts(".curves th[scope=row]"))
                    .containsExactly(
                            "redis-7.2, 20 nodes in virtual time",
                            "valkey-9.0, 20 nodes in virtual time",
                            "Valkey 9.0 on 2000 machines (source)");
            assertThat(browser.texts(".curves th[scope=col]"))
                    .containsExactly("dead masters, %", "0.1", "10", "25", "33", "40", "50");
            assertThat(browser.texts(".curves tr:last-child td"))
                    .containsExactly("9", "11", "14", "24", "", "52");
            assertThat(browser.texts(".curves canvas")).hasSize(1);
        }
    }
}
