package hearsay.simulations.launcher.hosts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.ConfigFactory;
import hearsay.node.certificate.CertificateAuthority;
import hearsay.node.certificate.Validity;
import hearsay.simulations.console.CommandFailedException;
import hearsay.simulations.launcher.machines.AgentRequest;
import hearsay.simulations.launcher.machines.HostedCluster;
import hearsay.simulations.launcher.process.StateFile;
import hearsay.simulations.launcher.workers.InProcessSimulator;
import hearsay.tiers.Eventually;
import java.io.EOFException;
import java.io.IOException;
import java.net.SocketException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Random;
import javax.net.ssl.SSLException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Runs three agents on three loopback addresses, which they treat as three machines. Outgoing
/// connections never take ports on those addresses.
@DisplayName("Agents")
class AgentsIT {

    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    private final Path directory;
    private final TestGroup group;
    private final KnownHost first;

    AgentsIT(@TempDir Path directory) throws IOException {
        this.directory = directory;
        group = new TestGroup(directory, ConfigFactory.empty(), InProcessSimulator::new);
        first = group.found();
    }

    @AfterEach
    void stopAgents() {
        group.close();
    }

    @Test
    void agent_is_counted_by_all_as_soon_as_it_is_ready() throws IOException {
        JoinToken token = group.token("a");
        KnownHost second = group.add();
        assertThat(second.name()).isEqualTo("b");
        assertThatThrownBy(() -> group.handshake(first, token))
                .isInstanceOf(CommandFailedException.class)
                .hasMessageStartingWith(
                        "This token was already used by b, and each token admits one machine.");

        KnownHost third = group.add();

        for (String name : List.of("a", "b", "c"))
            assertThat(group.hostsCountedBy(name)).containsExactly(first, second, third);
    }

    /// The first agent stops first, so the second has last seen itself alone.
    @Test
    void agents_that_stop_in_turn_find_each_other_again() throws IOException {
        KnownHost second = group.add();
        group.agent("a").close();
        Eventually.holds(() -> assertThat(group.output("b")).contains("Host a is gone"));
        group.agent("b").close();

        group.startAndAwait("a");
        group.startAndAwait("b");

        assertThat(group.hostsCountedBy("a")).containsExactly(first, second);
    }

    /// The first agent does not yet know the machine that joined through the second.
    @Test
    void joins_through_different_agents_get_distinct_names() throws IOException {
        KnownHost second = group.add();

        KnownHost third = group.handshake(second, group.token("b"));
        KnownHost fourth = group.handshake(first, group.token("a"));

        assertThat(List.of(third.name(), fourth.name())).containsExactly("c", "d");
    }

    @Test
    void removed_host_exits_when_it_returns_and_its_name_is_not_reused() throws IOException {
        group.handshake(first, group.token("a"));
        assertThatThrownBy(() -> HostsCommand.remove(group.client("a"), "x"))
                .hasMessage("There is no host 'x'. The hosts are a, b.");

        assertThat(HostsCommand.remove(group.client("a"), "b"))
                .isEqualTo("Host b is removed from the group.");
        group.start("b");

        assertThat(group.agent("b").termination()).succeedsWithin(TIMEOUT);
        assertThat(group.output("b"))
                .contains("was removed from its group")
                .doesNotContain("--token");
        assertThat(directory.resolve("b/ca.key")).doesNotExist();
        assertThat(group.client("a").group().absent()).isEmpty();
        assertThat(group.handshake(first, group.token("a")).name()).isEqualTo("c");
    }

    @Test
    void stranger_gets_nothing_at_either_port() throws IOException {
        var authority = group.directory("a").authority();
        JoinToken unknownToken = JoinToken.create(authority.identity().certificate());
        assertThatThrownBy(() -> group.handshake(first, unknownToken))
                .isInstanceOf(CommandFailedException.class)
                .hasMessageContaining("does not know this token");
        var others =
                CertificateAuthority.create(
                        "others", Validity.of(Instant.now(), Duration.ofDays(1)));
        assertThatThrownBy(() ->
                        group.handshake(first, JoinToken.create(others.identity().certificate())))
                .isInstanceOf(CommandFailedException.class)
                .hasMessageContaining("is not the agent that issued this token");

        // This client trusts the agent, but has no certificate of its own.
        var context = PinningTrustManager.createSslContext(unknownToken);
        var akkaPort = new HostAddress(first.address().ip(), first.address().akkaPort());
        assertThatThrownBy(
                        () -> {
                            try (var connection =
                                    JoinConnection.connect(akkaPort, context, 60_000)) {
                                connection.receive();
                            }
                        })
                .isInstanceOfAny(SSLException.class, EOFException.class, SocketException.class);
    }

    @Test
    void relays_requests_and_reports_their_errors() throws IOException {
        HostAddress second = group.add().address();
        AgentClient client = group.client("a");
        // Larger than Akka's default frame, even when compressed.
        var noise = new byte[400_000];
        new Random(1).nextBytes(noise);
        Map<String, String> files = Map.of("7000/redis.conf", HexFormat.of().formatHex(noise));

        client.call(second, new AgentRequest.WriteFiles(files), 60);

        var paths = List.of("7000/redis.conf", "missing");
        assertThat(client.call(second, new AgentRequest.ReadFiles(paths), 60).files().equals(files))
                .isTrue();
        assertThatThrownBy(() ->
                        client.call(second, new AgentRequest.ReadFiles(List.of("../ca.key")), 60))
                .hasMessageContaining("a file outside the cluster's directory");
    }

    /// While the second machine was down, `down` reached only the first.
    @Test
    void returning_agent_archives_nodes_of_stopped_cluster() throws IOException {
        group.handshake(first, group.token("a"));
        Path nodes = Files.createDirectories(directory.resolve("b/cluster"));
        Files.writeString(
                nodes.resolve(HostedCluster.NODE_LIST_FILE),
                "a 127.0.0.5 7000\nb 127.0.0.6 7001\n");
        writeStoppedNodeState(nodes, "127.0.0.6 7001");
        Files.writeString(nodes.resolve(HostedCluster.IDENTITY_FILE), "one");
        Path next = Files.createDirectories(directory.resolve("a/cluster"));
        Files.writeString(next.resolve(HostedCluster.NODE_LIST_FILE), "a 127.0.0.5 7000\n");
        Files.writeString(next.resolve(HostedCluster.IDENTITY_FILE), "another");
        writeStoppedNodeState(next, "127.0.0.5 7000");
        group.start("b");
        Eventually.holdsWithin(
                TIMEOUT,
                () -> assertThat(group.output("b")).contains("The cluster was stopped while"));
        assertThat(group.output("b")).doesNotContain("Starting the nodes");
        assertThat(nodes).doesNotExist();
        assertThat(directory.resolve("b/ended-1").resolve(StateFile.FILE_NAME)).exists();
    }

    /// While the second machine was down, `remove` reached only the first.
    @Test
    void returning_agent_drops_removed_node() throws IOException {
        group.handshake(first, group.token("a"));
        Path firstCluster = Files.createDirectories(directory.resolve("a/cluster"));
        Path secondCluster = Files.createDirectories(directory.resolve("b/cluster"));
        for (Path nodes : List.of(firstCluster, secondCluster))
            Files.writeString(nodes.resolve(HostedCluster.IDENTITY_FILE), "the same");
        Files.writeString(firstCluster.resolve(HostedCluster.NODE_LIST_FILE), "a 127.0.0.5 7000\n");
        Files.writeString(
                secondCluster.resolve(HostedCluster.NODE_LIST_FILE),
                "a 127.0.0.5 7000\nb 127.0.0.6 7001\n");
        writeStoppedNodeState(firstCluster, "127.0.0.5 7000");
        writeStoppedNodeState(secondCluster, "127.0.0.6 7001");
        group.start("b");
        Eventually.holdsWithin(
                TIMEOUT,
                () ->
                        assertThat(secondCluster.resolve(HostedCluster.IDENTITY_FILE))
                                .doesNotExist());
        assertThat(group.output("b"))
                .contains("Node 7001 was removed from its cluster while this host was away")
                .doesNotContain("Starting the nodes");
    }

    /// Writes the state file that a stopped node leaves behind.
    private static void writeStoppedNodeState(Path cluster, String address) throws IOException {
        Files.writeString(
                cluster.resolve(StateFile.FILE_NAME),
                "hearsay 1\ncluster yes\nnode %s hearsay 0 0\n".formatted(address));
    }
}
