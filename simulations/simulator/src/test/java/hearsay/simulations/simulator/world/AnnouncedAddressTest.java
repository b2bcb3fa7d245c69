package hearsay.simulations.simulator.world;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/// 7000 owns slot 0 and 7002 owns slot 16383; 7003 is a replica of 7000. All settings are changed
/// at runtime.
@DisplayName("Announced addresses")
class AnnouncedAddressTest {

    private static final long SECOND = 1_000_000_000L;

    private final World world = new World(WorldPlan.of(3, 1, Duration.ofSeconds(2)), 1);
    private final SimulatedCli cli = new SimulatedCli(world);
    private final Host announcer = world.host(7000);
    private final Host observer = world.host(7002);
    private final Host replica = world.host(7003);

    /// Waits until the replicas are synchronized.
    @BeforeEach
    void begin() {
        world.runFor(10 * SECOND);
    }

    @AfterEach
    void close() {
        world.close();
    }

    @Test
    @DisplayName(
            "22, 59: a changed announced IP reaches all nodes, and the replica reconnects to it")
    void announced_ip_change_propagates_to_all_nodes() {
        world.network().nat().forward("192.168.9.9", 7000, announcer.ip(), 7000);
        world.network().nat().forward("192.168.9.9", 17000, announcer.ip(), 17000);
        set(announcer, "cluster-announce-ip", "192.168.9.9");
        world.runFor(8 * SECOND);
        for (var host : world.hosts()) {
            assertThat(clusterNodes(host)).as(host.name()).contains(" 192.168.9.9:7000@17000 ");
            assertThat(member(host).isOk()).isTrue();
        }
        assertThat(cli.call(observer, "GET b")).isEqualTo("-MOVED 3300 192.168.9.9:7000");
        assertThat(cli.call(replica, "INFO replication"))
                .contains("master_host:192.168.9.9")
                .contains("master_link_status:up");
        set(announcer, "cluster-announce-ip", "");
        world.runFor(8 * SECOND);
        assertThat(cli.call(observer, "GET b"))
                .isEqualTo("-MOVED 3300 " + announcer.ip() + ":7000");
    }

    @Test
    @DisplayName("59: announced ports are reported to clients and nodes")
    void announced_ports_propagate_to_clients_and_nodes() {
        world.network().nat().forward(announcer.ip(), 5000, announcer.ip(), 7000);
        world.network().nat().forward(announcer.ip(), 6000, announcer.ip(), 17000);
        set(announcer, "cluster-announce-port", "5000");
        set(announcer, "cluster-announce-bus-port", "6000");
        world.runFor(8 * SECOND);
        for (var host : world.hosts()) {
            assertThat(clusterNodes(host))
                    .as(host.name())
                    .contains(" " + announcer.ip() + ":5000@6000 ");
        }
        assertThat(cli.call(observer, "GET b"))
                .isEqualTo("-MOVED 3300 " + announcer.ip() + ":5000");
        assertThat(cli.call(replica, "INFO replication")).contains("master_port:5000");
    }

    @Test
    @DisplayName(
            "4, 56, 57, 59: hostnames are the endpoints if preferred, with \"?\" for an unknown one")
    void uses_hostname_as_endpoint_when_preferred() {
        set(announcer, "cluster-announce-hostname", "first.example.com");
        world.runFor(4 * SECOND);
        assertThat(clusterNodes(observer)).contains(":7000@17000,first.example.com ");
        assertThat(cli.call(observer, "CLUSTER SLOTS"))
                .contains("$" + announcer.ip().length() + "\r\n" + announcer.ip() + "\r\n:7000")
                .contains("*2\r\n$8\r\nhostname\r\n$17\r\nfirst.example.com");
        assertThat(cli.call(observer, "CLUSTER SHARDS"))
                .contains("$8\r\nhostname\r\n$17\r\nfirst.example.com");

        set(observer, "cluster-preferred-endpoint-type", "hostname");
        assertThat(cli.call(observer, "GET b")).isEqualTo("-MOVED 3300 first.example.com:7000");
        assertThat(cli.call(observer, "GET c")).isEqualTo("-MOVED 7365 ?:7001");
        assertThat(cli.call(observer, "CLUSTER SLOTS"))
                .contains("*4\r\n$17\r\nfirst.example.com\r\n:7000")
                .contains("*4\r\n$1\r\n?\r\n:7001")
                .contains(
                        "*2\r\n$2\r\nip\r\n$" + announcer.ip().length() + "\r\n" + announcer.ip());
        assertThat(cli.call(observer, "CLUSTER SHARDS"))
                .contains("$8\r\nendpoint\r\n$17\r\nfirst.example.com")
                .contains("$8\r\nendpoint\r\n$1\r\n?");
        set(announcer, "cluster-announce-hostname", "");
        world.runFor(4 * SECOND);
        assertThat(cli.call(observer, "GET b")).isEqualTo("-MOVED 3300 ?:7000");
    }

    @Test
    @DisplayName("4, 56, 57, 59: an unknown endpoint is NULL in lists and empty in MOVED")
    void unknown_endpoint_is_null_in_slots_and_empty_in_moved() {
        set(announcer, "cluster-announce-hostname", "first.example.com");
        set(observer, "cluster-preferred-endpoint-type", "unknown-endpoint");
        world.runFor(4 * SECOND);
        assertThat(cli.call(observer, "GET b")).isEqualTo("-MOVED 3300 :7000");
        assertThat(cli.call(observer, "CLUSTER SLOTS"))
                .contains("*4\r\n$-1\r\n:7000")
                .contains("$2\r\nip\r\n")
                .contains("$8\r\nhostname\r\n$17\r\nfirst.example.com");
        assertThat(cli.call(observer, "CLUSTER SHARDS")).contains("$8\r\nendpoint\r\n$0\r\n\r\n");
    }

    @Test
    @DisplayName("59: a human node name appears in logs and nodes.conf, but not in client replies")
    void human_nodename_appears_only_in_logs_and_nodes_conf() {
        set(announcer, "cluster-announce-human-nodename", "anna-1");
        world.runFor(4 * SECOND);
        assertThat(clusterNodes(observer)).doesNotContain("anna-1");
        assertThat(member(observer).conf().text()).contains("nodename=anna-1");
        announcer.crash();
        world.runFor(8 * SECOND);
        assertThat(world.eventLog().entries())
                .anySatisfy(entry ->
                        assertThat(entry.toString()).contains("MarkedFailed").contains("anna-1"));
    }

    @Test
    @DisplayName("59: announced values are validated")
    void rejects_invalid_announce_settings() {
        assertThat(cli.call(announcer, "CONFIG SET cluster-announce-hostname under_score"))
                .startsWith("-ERR CONFIG SET failed")
                .contains("Hostnames may only contain alphanumeric characters, hyphens or dots");
        assertThat(cli.call(announcer, "CONFIG SET cluster-announce-human-nodename not;this"))
                .startsWith("-ERR CONFIG SET failed");
        for (var name : List.of("cluster-announce-port", "cluster-announce-bus-port")) {
            assertThat(cli.call(announcer, "CONFIG SET " + name + " 65536"))
                    .startsWith("-ERR CONFIG SET failed");
        }
        assertThat(cli.call(announcer, "CONFIG SET cluster-preferred-endpoint-type none"))
                .startsWith("-ERR CONFIG SET failed");
    }

    private void set(Host host, String directive, String value) {
        var argument = value.isEmpty() ? "\"\"" : value;
        assertThat(cli.call(host, "CONFIG SET " + directive + " " + argument)).isEqualTo("+OK");
    }

    private String clusterNodes(Host host) {
        return cli.call(host, "CLUSTER NODES");
    }

    private static hearsay.gossip.member.Member member(Host host) {
        return Objects.requireNonNull(host.member());
    }
}
