package hearsay.simulations.junit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import hearsay.gossip.bus.BusMessage;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/// Every fault of the test kit fails a test if it has no effect.
@HearsayCluster(masters = 1, nodeTimeoutMillis = 60_000)
final class IneffectiveFaultsIT {

    private static Stream<Arguments> faults() {
        Consumer<Cluster> kill = cluster -> cluster.kill("all replicas");
        Consumer<Cluster> pause = cluster -> cluster.pause("all replicas");
        Consumer<Cluster> isolate = cluster -> cluster.isolate("master");
        Consumer<Cluster> publish = cluster -> cluster.master(0).call("PUBLISH", "channel", "x");
        return Stream.of(
                row("already down", kill, kill),
                row("already paused", pause, pause),
                row("cut no connection", isolate, isolate),
                row(
                        "cut no connection",
                        kill,
                        cluster ->
                                cluster.partition(
                                        List.of(cluster.nodes().get(0)),
                                        List.of(cluster.nodes().get(1)))),
                row(
                        "no such message",
                        cluster -> {
                            var drop = cluster.bus().drop(BusMessage.Type.PUBLISH);
                            publish.accept(cluster);
                            drop.awaitCaught(1);
                        },
                        cluster -> cluster.bus().drop(BusMessage.Type.VOTE)),
                row(
                        "no such message",
                        publish,
                        cluster ->
                                cluster.bus().delay(BusMessage.Type.VOTE, Duration.ofSeconds(1))),
                row(
                        "already has them",
                        publish,
                        cluster -> cluster.moveSlots(0, 9, cluster.master(0))),
                row("hit nothing", publish, cluster -> cluster.inject(ClientFault.dropReply())),
                row("never ended", publish, Cluster::loseWrites));
    }

    private static Arguments row(
            String reason, Consumer<Cluster> effective, Consumer<Cluster> ineffective) {
        return Arguments.of(reason, effective, ineffective);
    }

    @Test
    void fails_a_test_that_starts_and_closes_its_own_nodes_on_another_thread() {
        var program =
                CompletableFuture.runAsync(() -> {
                    try (var redis = Redis.start()) {
                        redis.inject("full-disk = all");
                    }
                });

        assertThatThrownBy(program::join).hasMessageContaining("never fired");
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("faults")
    void fails_the_test_unless_it_is_optional(
            String reason,
            Consumer<Cluster> effective,
            Consumer<Cluster> ineffective,
            Cluster cluster) {
        effective.accept(cluster);
        assertThat(cluster.takeUnappliedFaults()).isNull();

        ineffective.accept(cluster);
        assertThat(cluster.takeUnappliedFaults()).hasMessageContainingAll(reason, "optional");

        cluster.optionally(() -> ineffective.accept(cluster));
        assertThat(cluster.takeUnappliedFaults()).isNull();
        cluster.acceptDoubt("no-application");
    }
}
