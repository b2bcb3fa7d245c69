package hearsay.simulations.launcher.hosts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import hearsay.simulations.console.CommandFailedException;
import hearsay.simulations.console.ProgramVersion;
import java.io.IOException;
import java.net.ConnectException;
import java.net.SocketTimeoutException;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("A machine that joins other machines")
class JoinHandshakeTest {

    @Test
    void rejects_clock_skew_above_five_seconds() {
        assertThat(JoinHandshake.clockSkewError(100_000, 105_000, 105_100, "a")).isEmpty();
        assertThat(JoinHandshake.clockSkewError(100_000, 142_000, 142_100, "a").orElseThrow())
                .startsWith("The clock of this machine is 42 s ahead of that of host a.");
        assertThat(JoinHandshake.clockSkewError(160_000, 100_000, 100_100, "a").orElseThrow())
                .startsWith("The clock of this machine is 59 s behind that of host a.");
    }

    @Test
    void slow_reply_does_not_count_as_clock_skew() {
        assertThat(JoinHandshake.clockSkewError(130_000, 100_000, 160_000, "a")).isEmpty();
    }

    @Test
    void version_mismatch_error_shows_both_versions() throws IOException {
        JoinHandshake.checkVersion(hello(ProgramVersion.fullVersion()));
        assertThatThrownBy(() -> JoinHandshake.checkVersion(hello("Hearsay 0.0.1 (abc)")))
                .isInstanceOf(CommandFailedException.class)
                .hasMessage(
                        """
                        Host a runs a different version of Hearsay than this machine:
                          there: Hearsay 0.0.1 (abc)
                          here:  %s
                        Install the same on both; in a checkout: git checkout COMMIT\
                        """
                                .formatted(ProgramVersion.fullVersion()));
    }

    private static JoinMessage hello(String version) {
        return JoinMessage.of(JoinHandshake.NAME, "a", JoinHandshake.VERSION, version);
    }

    @Test
    void connection_errors_name_ports_and_remedy() {
        var self = new HostAddress("10.0.0.2", 7900);
        var closed = JoinMessage.of(JoinHandshake.UNREACHABLE_PORT, "7900");
        assertThatThrownBy(() -> JoinHandshake.checkPortsReachable(closed, "a", self))
                .isInstanceOf(CommandFailedException.class)
                .hasMessage(
                        "Host a cannot connect to port 7900 of this machine. Open 7900 and 7901 in the firewall, or give another address with --bind.");
        var seed = new HostAddress("10.0.0.1", 7900);
        assertThat(JoinHandshake.describeError(new ConnectException("refused"), seed))
                .startsWith("No agent listens at 10.0.0.1:7900. Start it on that machine: ");
        assertThat(JoinHandshake.describeError(new SocketTimeoutException(), seed))
                .isEqualTo(
                        "10.0.0.1:7900 does not answer. Open ports 7900 and 7901 in the firewall of that machine.");
    }

    @Test
    void assigns_first_free_host_name() {
        assertThat(KnownHost.firstUnusedName(List.of())).isEqualTo("a");
        assertThat(KnownHost.firstUnusedName(List.of("a", "c"))).isEqualTo("b");
        List<String> alphabet =
                "abcdefghijklmnopqrstuvwxyz".chars().mapToObj(Character::toString).toList();
        assertThat(KnownHost.firstUnusedName(alphabet)).isEqualTo("aa");
    }

    @Test
    void parses_agent_address_and_port() {
        assertThat(HostAddress.parse("10.0.0.1")).isEqualTo(new HostAddress("10.0.0.1", 7900));
        assertThat(HostAddress.parse("10.0.0.1:80")).isEqualTo(new HostAddress("10.0.0.1", 80));
        assertThat(HostAddress.parse("[::1]:80")).hasToString("[::1]:80");
        for (String invalid :
                List.of("db1", "10.0.0.1:", "10.0.0.1:0", "10.0.0.1:65535", "10.0.0:1"))
            assertThatThrownBy(() -> HostAddress.parse(invalid))
                    .isInstanceOf(CommandFailedException.class)
                    .hasMessageStartingWith("'" + invalid + "' is not an agent");
    }

    @Test
    void expired_token_error_says_where_to_get_a_new_one() {
        assertThatThrownBy(() ->
                        JoinHandshake.checkTokenValid(JoinMessage.of(JoinHandshake.EXPIRED, "")))
                .hasMessageStartingWith("This token has expired: it was valid for 60 minutes.")
                .hasMessageEndingWith("hearsay host list");
    }
}
