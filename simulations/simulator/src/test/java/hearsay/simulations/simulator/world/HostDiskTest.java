package hearsay.simulations.simulator.world;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.gossip.member.Member;
import hearsay.gossip.model.NodeId;
import hearsay.simulations.observer.eventlog.WorldEvent;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.TreeSet;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("A node and its disk across restarts")
class HostDiskTest {

    private static final long SECOND = 1_000_000_000L;

    private final World world = new World(WorldPlan.of(3, 1, Duration.ofSeconds(2)), 1);

    @AfterEach
    void close() {
        world.close();
    }

    @Test
    void node_keeps_id_and_rejoins_after_power_cut() {
        var host = world.host(7001);
        world.runFor(SECOND);
        var originalId = idOf(host);
        host.powerCut();
        world.runFor(10 * SECOND);
        host.start();
        assertThat(host.isUp()).isTrue();
        world.runFor(15 * SECOND);
        assertThat(idOf(host)).isEqualTo(originalId);
        assertThat(member(host).isOk()).isTrue();
        for (var peer : world.hosts()) {
            assertThat(member(peer).nodes(false)).doesNotContain("fail");
        }
    }

    @Test
    void cut_end_of_a_renamed_incremental_aof_is_not_a_half_replaced_file() throws IOException {
        var host = world.host(7001);
        var partialFiles = new TreeSet<String>();
        for (int cut = 0; cut < 10; cut++) {
            for (String name : List.of(cut + ".incr.aof", cut + ".base.rdb")) {
                host.disk().create("temp").append(new byte[100]);
                host.disk().rename("temp", name);
            }
            host.disk().syncDirectory(".");
            host.powerCut();
            partialFiles.addAll(host.disk().partiallyReplacedFiles());
        }

        assertThat(partialFiles).anyMatch(name -> name.endsWith(".incr.aof"));
        assertThat(world.eventLog().entries())
                .filteredOn(entry -> entry.is(WorldEvent.HALF_REPLACED))
                .isNotEmpty()
                .allMatch(entry -> entry.text().contains(".base.rdb"));
    }

    @Test
    void election_result_survives_cluster_wide_power_cut() {
        world.runFor(20 * SECOND); // Until the replica has its data, it cannot be elected.
        world.host(7000).crash();
        world.runFor(10 * SECOND);
        long epoch = member(world.host(7003)).myConfigEpoch();
        assertThat(member(world.host(7003)).isMaster()).isTrue();
        assertThat(epoch).isGreaterThan(3);
        world.host(7001).crash();
        for (var host : world.hosts()) host.powerCut();
        world.runFor(SECOND);
        for (var host : world.hosts()) host.start();
        world.runFor(10 * SECOND);
        assertThat(member(world.host(7003)).isMaster()).isTrue();
        assertThat(member(world.host(7003)).myConfigEpoch()).isEqualTo(epoch);
        assertThat(member(world.host(7000)).isMaster()).isFalse();
        assertThat(member(world.host(7000)).isOk()).isTrue();
    }

    @Test
    void node_gets_new_id_after_losing_nodes_conf() throws IOException {
        var host = world.host(7001);
        var originalId = idOf(host);
        host.crash();
        host.disk().deleteDurably(Host.NODES_CONF);
        host.start();
        world.runFor(SECOND);
        assertThat(idOf(host)).isNotEqualTo(originalId);
        assertThat(host.disk().exists(Host.NODES_CONF)).isTrue();
        assertThat(member(world.host(7000)).nodes(false)).doesNotContain(idOf(host).toString());
    }

    @Test
    void node_exits_when_it_cannot_save_nodes_conf() {
        world.runFor(SECOND);
        world.host(7002).disk().setCapacity(0);
        world.host(7000).crash();
        world.runFor(20 * SECOND);
        assertThat(world.host(7001).isUp()).isTrue();
        assertThat(world.host(7002).isUp()).isFalse();
        world.host(7002).disk().heal();
        world.host(7002).start();
        world.runFor(SECOND);
        assertThat(world.host(7002).isUp()).isTrue();
    }

    @Test
    void node_does_not_start_with_unreadable_nodes_conf() {
        var host = world.host(7001);
        host.crash();
        host.disk().makeUnreadable(Host.NODES_CONF);
        host.start();
        assertThat(host.isUp()).isFalse();
        host.disk().heal();
        host.start();
        assertThat(host.isUp()).isTrue();
    }

    private static NodeId idOf(Host host) {
        return member(host).myId();
    }

    private static Member member(Host host) {
        return Objects.requireNonNull(host.member(), host.name() + " is down");
    }
}
