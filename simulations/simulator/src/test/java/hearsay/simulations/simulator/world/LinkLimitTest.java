package hearsay.simulations.simulator.world;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("Cluster bus links")
class LinkLimitTest {

    private static final long SECOND = 1_000_000_000L;
    private static final String MESSAGE = "x".repeat(50_000);

    private final World world = new World(WorldPlan.of(3, 0, Duration.ofSeconds(20)), 1);
    private final SimulatedCli cli = new SimulatedCli(world);
    private final Host publisher = world.host(7000);
    private final Host pausedNode = world.host(7002);

    @AfterEach
    void close() {
        world.close();
    }

    @Test
    @DisplayName(
            "23, 58: to a paused node are closed when published messages exceed cluster-link-sendbuf-limit")
    void closes_link_at_cluster_link_sendbuf_limit() {
        world.runFor(5 * SECOND);
        assertThat(cli.call(publisher, "CONFIG SET cluster-link-sendbuf-limit 1000000"))
                .isEqualTo("+OK");
        pausedNode.pause();
        for (int i = 0; i < 10; i++) cli.call(publisher, "PUBLISH news " + MESSAGE);
        assertThat(cli.call(publisher, "CLUSTER LINKS")).contains("send-buffer-used\r\n:5");
        assertThat(limitExceededCount()).isZero();

        for (int i = 0; i < 20; i++) cli.call(publisher, "PUBLISH news " + MESSAGE);
        world.runFor(SECOND / 5);
        assertThat(limitExceededCount()).isEqualTo(1);
        assertThat(world.eventLog().entries())
                .anySatisfy(entry -> assertThat(entry.type()).isEqualTo("frees-link"));

        pausedNode.resume();
        world.runFor(5 * SECOND);
        assertThat(cli.call(publisher, "CLUSTER LINKS")).doesNotContain("send-buffer-used\r\n:5");
        assertThat(cli.call(publisher, "CLUSTER NODES")).doesNotContain("disconnected", "fail");
    }

    private long limitExceededCount() {
        var name = "total_cluster_links_buffer_limit_exceeded:";
        return cli.call(publisher, "CLUSTER INFO")
                .lines()
                .filter(line -> line.startsWith(name))
                .mapToLong(line -> Long.parseLong(line.substring(name.length())))
                .sum();
    }
}
