package hearsay.simulations.contract;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import hearsay.simulations.junit.Cluster;
import hearsay.simulations.junit.ClusterBus;
import hearsay.simulations.junit.ClusterOptions;
import hearsay.simulations.junit.HearsayCluster;
import hearsay.simulations.junit.MessageType;
import hearsay.simulations.junit.Ports;
import hearsay.simulations.junit.Processes;
import hearsay.simulations.junit.Protection;
import hearsay.simulations.junit.SentinelOptions;
import hearsay.simulations.junit.Sentinels;
import hearsay.simulations.launcher.process.Signal;
import hearsay.simulations.launcher.program.RespConnection;
import hearsay.tiers.ExternalTools;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;

/// The methods of the test kit on separate processes: each has its effect, or is refused.
final class KitProcessesIT {
    @Test
    @HearsayCluster(jvms = 3, nodeTimeoutMillis = 3000, version = "valkey-9.0")
    void signals_hit_all_nodes_of_a_jvm(Cluster cluster) throws IOException {
        // The client only shows that commands are counted.
        cluster.acceptDoubt("missed-fault");
        var master = cluster.master(0);
        var replica = cluster.replica(0);
        var neighbour = cluster.nodes().getLast();
        var process = ProcessHandle.of(master.pid()).orElseThrow();
        assertThat(neighbour.pid()).isEqualTo(master.pid()).isNotEqualTo(replica.pid());
        assertRefused(() -> master.call("SHUTDOWN"), "one JVM for each node");
        assertRefused(master::akkaMembers, "bus = AKKA");

        int slot = Cluster.slot("a");
        assertThat(master.call("GET", "a").text()).endsWith(cluster.master(slot).address());
        cluster.moveSlots(slot, slot, master);
        var commands = cluster.recordCommands();
        try (var client = RespConnection.to(master.host(), master.port(), 30_000)) {
            client.call("INCR", "a");
        }
        assertThat(commands.command("INCR").executions()).isOne();
        cluster.awaitReplicated(slot);

        var elections = cluster.protocol().events("elected");
        master.pause();
        assertThat(Signal.isStopped(process)).isTrue();
        assertThat(neighbour.isPaused()).isTrue();
        master.kill();
        assertThat(process.isAlive()).isFalse();
        assertThat(neighbour.isUp()).isFalse();
        assertThat(cluster.awaitFailover(0)).isEqualTo(replica);
        assertThat(replica.call("GET", "a").text()).isEqualTo("1");
        assertThatThrownBy(() -> elections.never(Duration.ZERO)).isInstanceOf(AssertionError.class);
        var election = elections.next();
        assertThat(election.from()).isEqualTo(replica.port());
        assertRefused(() -> elections.after(election), "exact order");

        master.restart();
        assertThat(neighbour.isUp()).isTrue();
        cluster.awaitHealthy();
        cluster.isolate(replica);
        assertThat(cluster.awaitFailover(0)).isEqualTo(master);
        cluster.heal();
        cluster.awaitHealthy();
    }

    @Test
    void sentinels_in_jvms_replace_a_killed_master() {
        var options = new SentinelOptions(1, 1, "shop", 2000, List.of());
        try (var group = Sentinels.start(options, Processes.jvms(2, ClusterBus.AKKA))) {
            var sentinel = group.sentinels().getFirst();
            assertThat(group.awaitAkkaMembers(3))
                    .anyMatch(member -> member.ports().equals(List.of(sentinel.port())));
            var switches = group.protocol().events("+switch-master");
            group.killMaster();
            String successor = Integer.toString(group.awaitFailover().port());
            assertThat(switches.next().text("master")).isEqualTo(successor);
            assertThat(group.protocol().view(sentinel, sentinel).text("master"))
                    .isEqualTo(successor);
        }
    }

    @Test
    void real_servers_refuse_what_cannot_be_done_or_observed() {
        var server = Processes.server(ExternalTools.require("redis-server").toString());
        try (var cluster = Cluster.start(new ClusterOptions(1, 1, 5000, List.of()), server)) {
            var master = cluster.master(0);
            var protocol = cluster.protocol();
            assertRefused(() -> cluster.inject("full-disk = all"), "control of the disks");
            assertRefused(() -> cluster.bus().drop(MessageType.PING), "cannot be reached");
            assertRefused(() -> protocol.messages(MessageType.PING), "do not pass through");
            assertRefused(() -> protocol.events("epoch-collision"), "cannot be observed");
            assertRefused(
                    () -> master.call("CLUSTER", "MEET", master.host(), "" + master.port()),
                    "no cluster bus");

            var elections = protocol.events("elected");
            master.call("CONFIG", "SET", "loglevel", "warning");
            assertRefused(() -> elections.never(Duration.ZERO), "loglevel notice");
        }
    }

    @Test
    void real_replica_misses_writes_while_it_is_isolated() {
        var server = Processes.server(ExternalTools.require("redis-server").toString());
        try (var cluster = Cluster.start(new ClusterOptions(1, 1, 5000, List.of()), server)) {
            var master = cluster.master(0);
            var replica = cluster.replica(0);
            cluster.isolate(replica);
            master.call("SET", "k", "v");
            assertThat(master.call("WAIT", "1", "200").text()).isEqualTo("0");

            cluster.heal();
            cluster.awaitReplicated(0);
            assertThat(replica.call("DBSIZE").text()).isEqualTo("1");
        }
    }

    @Test
    void invalid_requests_start_nothing() {
        var options = ClusterOptions.DEFAULT;
        assertRefused(() -> Processes.jvms(0), "at least 1");
        assertRefused(() -> Cluster.start(options, Processes.jvms(7)), "at most 6");
        assertRefused(
                () -> Cluster.start(options, Processes.server("no-such-server")), "no-such-server");
        assertRefused(
                () -> Cluster.start(options, Ports.ANY, Protection.TLS, Processes.jvms(1)),
                "tls does not work");
    }

    private static void assertRefused(ThrowingCallable call, String reason) {
        assertThatThrownBy(call)
                .isInstanceOfAny(IllegalArgumentException.class, IllegalStateException.class)
                .hasMessageContaining(reason);
    }
}
