package hearsay.simulations.launcher.hosts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import hearsay.simulations.console.ProgramVersion;
import hearsay.simulations.simulator.command.sim.SeedProgressBar;
import hearsay.simulations.simulator.experiment.runner.SeedRange;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The hosts of a campaign")
class CampaignProgressTest {

    private static final HostInfo A = host("a", "one");
    private static final HostInfo B = host("b", "one");
    private static final HostInfo C = host("c", "two");

    private final StringWriter messages = new StringWriter();
    private final CampaignProgress progress =
            new CampaignProgress(
                    new SeedRange(1, 9),
                    _ -> {},
                    new SeedProgressBar("", 9, new PrintWriter(messages, true)));

    @Test
    void hosts_sharing_cores_run_one_simulator_at_a_time() {
        assertThat(progress.choose(List.of(A, B, C))).containsExactly(A, C);
        assertThat(progress.choose(List.of(B, C))).containsExactly(B, C);
        assertThat(progress.choose(List.of(A, B, C))).containsExactly(B, C);
        assertThat(messages.toString().lines())
                .containsExactly("Host a was lost; the others run its seeds.");
    }

    @Test
    void host_of_another_version_is_excluded() {
        assertThat(progress.choose(List.of(new HostInfo(A.host(), "0.0.1", "one"), B)))
                .containsExactly(B);
        assertThat(messages.toString())
                .startsWith("Host a is excluded: it runs Hearsay 0.0.1")
                .contains("Install the same");
    }

    @Test
    void campaign_fails_when_the_last_simulator_has_failed_three_times_in_a_row() {
        progress.onHostFailure("a", "killed");
        progress.onResults("a", List.of());
        progress.onHostFailure("a", "too large");
        progress.onHostFailure("a", "too large");
        assertThat(progress.choose(List.of(A))).containsExactly(A);

        progress.onHostFailure("a", "too large");

        assertThatThrownBy(() -> progress.choose(List.of(A)))
                .hasMessage("No host can run it: {a=too large}");
    }

    private static HostInfo host(String name, String cpuId) {
        return new HostInfo(
                new KnownHost(name, new HostAddress("10.0.0.1", name.charAt(0))),
                ProgramVersion.fullVersion(),
                cpuId);
    }
}
