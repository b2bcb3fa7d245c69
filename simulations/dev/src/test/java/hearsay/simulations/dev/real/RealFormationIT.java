package hearsay.simulations.dev.real;

import static hearsay.simulations.dev.real.ScriptedServer.bulk;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.gossip.topology.ClusterPlan;
import hearsay.simulations.launcher.process.ClusterFormation;
import hearsay.simulations.launcher.process.LaunchedMember;
import hearsay.simulations.launcher.program.NodeKind;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RealFormationIT {

    private static final String OK = "+OK\r\n";

    @TempDir private Path directory = Path.of("");

    @Test
    void repeats_meet_after_abandoned_handshake() throws Exception {
        try (var first = new ScriptedServer(_ -> OK);
                var second = new ScriptedServer(_ -> OK)) {
            String bothNodes =
                    nodeLine('a', first, "myself,master") + nodeLine('b', second, "master");
            first.setScript(request ->
                    !request.contains("NODES")
                            ? OK
                            : bulk(
                                    receivedMeet(first, second)
                                            ? bothNodes
                                            : nodeLine('a', first, "myself,master")));
            second.setScript(request -> request.contains("NODES") ? bulk(bothNodes) : OK);

            // Each clock read advances time by 500 ms.
            var clock = new AtomicLong();
            try (var formation =
                    new ClusterFormation(
                            directory,
                            new ClusterPlan(2, 0, first.port(), true),
                            List.of(member(first), member(second)),
                            () -> clock.addAndGet(Duration.ofMillis(500).toNanos()),
                            Duration.ofSeconds(60).toNanos())) {
                formation.awaitPong(Map.of());
                formation.meetAll();
            }
            assertThat(second.requests()).contains("CLUSTER MEET 127.0.0.1 " + first.port());
            assertThat(receivedMeet(first, second)).isTrue();
        }
    }

    @Test
    void no_tick_can_fall_between_the_meets_of_a_replica_and_its_new_role() throws Exception {
        try (var master = new ScriptedServer(_ -> OK);
                var replica = new ScriptedServer(_ -> OK);
                var formation =
                        new ClusterFormation(
                                directory,
                                new ClusterPlan(1, 1, replica.port() - 1, true),
                                List.of(member(master), member(replica)),
                                System::nanoTime,
                                Duration.ofSeconds(60).toNanos())) {
            formation.awaitPong(Map.of());
            // The reply to MEET comes only with that to the next command.
            replica.setScript(request -> request.contains("MEET") ? "" : OK + OK);

            formation.attachReplicas();

            assertThat(receivedMeet(replica, master)).isTrue();
            assertThat(replica.requests().getLast()).startsWith("CLUSTER REPLICATE");
        }
    }

    private static boolean receivedMeet(ScriptedServer node, ScriptedServer other) {
        return node.requests().contains("CLUSTER MEET 127.0.0.1 " + other.port());
    }

    private static String nodeLine(char id, ScriptedServer node, String flags) {
        return "%s 127.0.0.1:%d@%d %s - 0 0 1 connected\n"
                .formatted(
                        Character.toString(id).repeat(40),
                        node.port(),
                        node.port() + 10_000,
                        flags);
    }

    /// A Hearsay node would first get a marker, to which a script must not reply.
    private static LaunchedMember member(ScriptedServer node) {
        var process = ProcessHandle.current();
        long startMillis = process.info().startInstant().map(Instant::toEpochMilli).orElseThrow();
        return new LaunchedMember(
                "127.0.0.1", node.port(), NodeKind.REDIS_SERVER, process.pid(), startMillis);
    }
}
