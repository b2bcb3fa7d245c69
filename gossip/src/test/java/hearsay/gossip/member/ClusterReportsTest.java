package hearsay.gossip.member;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import hearsay.gossip.bus.BusMessage.Fail;
import hearsay.gossip.bus.Extensions;
import hearsay.gossip.member.GossipSettings.Announce;
import hearsay.gossip.member.GossipSettings.PreferredEndpoint;
import hearsay.gossip.model.NodeFlags;
import hearsay.gossip.model.NodeId;
import hearsay.gossip.model.SlotRange;
import hearsay.gossip.model.SlotSet;
import hearsay.gossip.rules.Rules;
import hearsay.gossip.version.Difference;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("Cluster introspection commands")
class ClusterReportsTest {

    private static final GossipSettings SETTINGS =
            GossipSettings.DEFAULT.withNodeTimeoutMillis(MemberFixture.T);

    private final MemberFixture fixture =
            new MemberFixture(
                    GossipSettings.DEFAULT.withNodeTimeoutMillis(MemberFixture.T),
                    null,
                    Rules.REDIS.with(Difference.SHARDS_SKIPS_FAILED_MASTER));
    private final List<MemberFixture.Peer> peers = fixture.addPeers(3);
    private final MemberFixture.Peer master = peers.get(0);
    private final MemberFixture.Peer replica = peers.get(1);
    private final NodeId myId = fixture.member.myId();

    /// The member owns slots 0-99 and 16383. One master owns the rest and has a replica; another
    /// master has no slots.
    @BeforeEach
    void setUpCluster() {
        var ownSlots = List.of(new SlotRange(0, 99), new SlotRange(16383, 16383));
        fixture.runCommand(m -> m.addSlots(ownSlots, fixture.now));
        master.slots = SlotSet.range(100, 16382);
        master.configEpoch = 4;
        master.currentEpoch = 5;
        master.offset = 88;
        master.sendPing();
        replica.master = master.id;
        replica.configEpoch = 4;
        replica.slots = master.slots;
        replica.offset = 77;
        replica.extensions = new Extensions("b.example", "", master.id, List.of());
        replica.sendPing();
    }

    @Test
    @DisplayName("55: CLUSTER NODES has one line per node, with the local node first")
    void cluster_nodes_prints_one_line_per_node() {
        long pongTime = fixture.now;
        var expected =
                """
                ME 10.0.0.100:7000@17000 myself,master - 0 0 0 connected 0-99 16383
                A 10.0.0.1:7000@17000 master - 0 HEARD 4 connected 100-16382
                B 10.0.0.2:7000@17000,b.example slave A 0 HEARD 4 connected
                C 10.0.0.3:7000@17000 master - 0 HEARD 0 connected
                """
                        .replace("ME ", myId + " ")
                        .replace("A ", master.id + " ")
                        .replace("B ", replica.id + " ")
                        .replace("C ", peers.get(2).id + " ")
                        .replace("HEARD", Long.toString(pongTime));
        assertThat(fixture.member.nodes(false)).isEqualTo(expected);
        assertThat(fixture.member.replicas(master.id.hex(), false))
                .containsExactly(expected.lines().toList().get(2));
        assertThatThrownBy(() -> fixture.member.replicas(replica.id.hex(), false))
                .hasMessage("ERR The specified node is not a master");
        assertThatThrownBy(() -> fixture.member.replicas("x", false))
                .hasMessage("ERR Unknown node x");
    }

    @Test
    @DisplayName("24, 58: CLUSTER INFO counts slots, nodes, epochs and packets by type")
    void cluster_info_counts_slots_nodes_and_packets() {
        fixture.advance(2_200, peers);
        assertThat(fixture.member.info())
                .startsWith(
                        """
                        cluster_state:ok
                        cluster_slots_assigned:16384
                        cluster_slots_ok:16384
                        cluster_slots_pfail:0
                        cluster_slots_fail:0
                        cluster_known_nodes:4
                        cluster_size:2
                        cluster_current_epoch:5
                        cluster_my_epoch:0
                        """
                                .replace("\n", "\r\n"))
                .contains("\r\ncluster_stats_messages_meet_sent:3\r\n")
                .contains("\r\ncluster_stats_messages_ping_received:5\r\n")
                .doesNotContain("fail_received", "module");
        replica.send(new Fail(replica.header(0), master.id));
        assertThat(fixture.member.info())
                .contains("cluster_state:fail\r\n", "cluster_slots_fail:16283\r\n")
                .contains("cluster_stats_messages_fail_received:1\r\n");
    }

    @Test
    @DisplayName(
            "56: CLUSTER SLOTS lists each range with its master, then the replicas that have data")
    void cluster_slots_lists_each_range_with_master_and_replicas() {
        var rows = fixture.member.slots();
        assertThat(rows).extracting(SlotsRow::range).hasToString("[0-99, 100-16382, 16383]");
        assertThat(rows.get(1).servers())
                .extracting(SlotsRow.Server::id)
                .containsExactly(master.id, replica.id);
        var last = rows.get(1).servers().get(1);
        assertThat(last.endpoint()).isEqualTo("10.0.0.2");
        assertThat(last.metadata()).hasToString("{hostname=b.example}");
        replica.offset = 0;
        replica.sendPing();
        assertThat(fixture.member.slots().get(1).servers()).hasSize(1);
        replica.offset = 1;
        replica.sendPing();
        master.send(new Fail(master.header(0), replica.id));
        assertThat(fixture.member.slots().get(1).servers()).hasSize(1);
    }

    @Test
    @DisplayName("56, 59: CLUSTER SLOTS returns the preferred endpoint, and the others as metadata")
    void cluster_slots_uses_preferred_endpoint() {
        setPreferredEndpoint(PreferredEndpoint.HOSTNAME);
        assertThat(servers())
                .extracting(SlotsRow.Server::endpoint)
                .containsExactly("?", "b.example");
        assertThat(servers().get(1).metadata()).hasToString("{ip=10.0.0.2}");
        setPreferredEndpoint(PreferredEndpoint.UNKNOWN_ENDPOINT);
        assertThat(servers()).extracting(SlotsRow.Server::endpoint).containsExactly(null, null);
        assertThat(servers().get(1).metadata()).hasToString("{ip=10.0.0.2, hostname=b.example}");
    }

    @Test
    @DisplayName("57: CLUSTER SHARDS groups masters with their replicas and shows their health")
    void cluster_shards_groups_masters_with_their_replicas() {
        var shards = fixture.member.shards();
        assertThat(shards).extracting(Shard::slots).hasToString("[[0-99, 16383], [100-16382], []]");
        var secondShardNodes = shards.get(1).nodes();
        assertThat(secondShardNodes)
                .containsExactly(
                        new Shard.Server(
                                master.id,
                                7000,
                                0,
                                "10.0.0.1",
                                "10.0.0.1",
                                "",
                                "master",
                                88,
                                "online",
                                ""),
                        new Shard.Server(
                                replica.id,
                                7000,
                                0,
                                "10.0.0.2",
                                "10.0.0.2",
                                "b.example",
                                "replica",
                                77,
                                "online",
                                ""));
        replica.offset = 0;
        replica.sendPing();
        replica.send(new Fail(replica.header(0), master.id));
        assertThat(fixture.member.shards().get(1).nodes())
                .extracting(Shard.Server::health)
                .containsExactly("fail", "loading");
    }

    @Test
    @DisplayName("57: CLUSTER SHARDS shows the slots of a shard whose former master is still down")
    void cluster_shards_lists_slots_after_failover() {
        replica.send(new Fail(replica.header(0), master.id));
        replica.master = null;
        replica.configEpoch = 6;
        replica.currentEpoch = 6;
        replica.sendPing();
        var shard = fixture.member.shards().get(1);
        assertThat(shard.nodes())
                .extracting(Shard.Server::health)
                .containsExactly("fail", "online");
        assertThat(shard.slots()).hasToString("[100-16382]");
    }

    @Test
    @DisplayName("30: COUNT-FAILURE-REPORTS")
    void count_failure_reports_counts_only_masters() {
        master.sendPing(replica.gossip(NodeFlags.REPLICA | NodeFlags.PFAIL, fixture.now));
        // A replica's report does not count.
        replica.sendPing(master.gossip(NodeFlags.MASTER | NodeFlags.PFAIL, fixture.now));
        assertThat(fixture.member.countFailureReports(replica.id.hex(), fixture.now)).isEqualTo(1);
        assertThat(fixture.member.countFailureReports(master.id.hex(), fixture.now)).isZero();
        assertThatThrownBy(() -> fixture.member.countFailureReports("x", fixture.now))
                .hasMessage("ERR Unknown node x");
    }

    @Test
    @DisplayName("23: CLUSTER LINKS has two links per peer")
    void cluster_links_lists_two_links_per_peer() {
        assertThat(fixture.member.links())
                .extracting(row -> row.direction() + " " + row.node().hex().charAt(0))
                .containsExactly("to a", "from a", "to b", "from b", "to c", "from c");
    }

    private List<SlotsRow.Server> servers() {
        return fixture.member.slots().get(1).servers();
    }

    private void setPreferredEndpoint(PreferredEndpoint endpoint) {
        var settings = SETTINGS.withAnnounce(endpoint, Announce.NONE);
        fixture.runCommand(m -> m.configure(settings, fixture.now));
    }
}
