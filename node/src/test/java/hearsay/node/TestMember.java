package hearsay.node;

import hearsay.gossip.bus.BusMessage;
import hearsay.gossip.member.Event;
import hearsay.gossip.member.Member;
import hearsay.gossip.model.Address;
import hearsay.gossip.rules.Rules;
import hearsay.node.actor.NodeClusterActions;
import hearsay.node.bus.Bus;
import hearsay.node.cluster.GossipSettingsFactory;
import hearsay.node.cluster.Membership;
import hearsay.node.config.Directive;
import hearsay.node.config.Directives;
import hearsay.node.dispatch.Dispatcher;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// The cluster member and bus endpoint of a node in a [TestNetwork]. Messages to a paused or
/// partitioned node are lost.
final class TestMember implements Bus {

    private static final long LATENCY_MILLIS = 1;

    private record PeerLink(TestMember peer, long peerLinkId) {}

    private final TestNetwork network;
    private final TestNetwork.Host host;
    private final Membership membership;
    private final Map<Long, PeerLink> links = new TreeMap<>();
    private long lastInboundLinkId;

    TestMember(TestNetwork network, TestNetwork.Host host, Dispatcher dispatcher) {
        this.network = network;
        this.host = host;
        var server = host.server();
        var member =
                new Member(
                        GossipSettingsFactory.of(server.settings()),
                        GossipSettingsFactory.listenAddress(server.settings()),
                        server.environment().random(),
                        null,
                        Rules.of(server.settings().server().version().differences()),
                        network.nowMillis());
        membership =
                new Membership(
                        member,
                        this,
                        (_, _) -> network.schedule(0, this::onConfigSaved),
                        new NodeClusterActions(
                                host.components(),
                                reason -> {
                                    throw new IllegalStateException(reason);
                                }),
                        server.log());
        server.settings()
                .onChange(
                        Directives.ALL.stream()
                                .map(Directive::name)
                                .filter(name -> name.startsWith("cluster-"))
                                .toList(),
                        newSettings ->
                                membership.applyEffects(
                                        member.configure(
                                                GossipSettingsFactory.of(newSettings),
                                                network.nowMillis())));
        server.settings()
                .onChange(
                        List.of("availability-zone"),
                        changed ->
                                membership.applyEffects(
                                        member.configure(
                                                GossipSettingsFactory.of(changed),
                                                network.nowMillis())));
        host.components().attachMembership(membership);
        dispatcher.enableClusterRouting(member);
        var migrations = host.components().slotMigrations();
        if (migrations != null) {
            migrations.setScheduler(delayMillis ->
                    network.schedule(
                            delayMillis + 1,
                            () -> {
                                server.now();
                                migrations.work();
                                endTurn();
                            }));
        }
        membership.start(network.nowMillis());
    }

    void tick() {
        membership.tick(network.nowMillis());
    }

    @Override
    public void open(long linkId, Address peer) {
        network.schedule(LATENCY_MILLIS, () -> connect(linkId, peer));
    }

    private void connect(long linkId, Address address) {
        var target = network.findHost(address.port());
        if (target == null || network.isUnreachable(host, target)) {
            dispatch(new Event.LinkClosed(linkId));
            return;
        }
        var peer = target.member();
        long inboundLinkId = --peer.lastInboundLinkId;
        links.put(linkId, new PeerLink(peer, inboundLinkId));
        peer.links.put(inboundLinkId, new PeerLink(this, linkId));
        peer.dispatch(new Event.LinkAccepted(inboundLinkId, "127.0.0.1", "127.0.0.1"));
        dispatch(new Event.LinkOpened(linkId));
    }

    @Override
    public void close(long linkId) {
        var link = links.remove(linkId);
        if (link == null || link.peer.links.remove(link.peerLinkId) == null) return;
        network.schedule(
                LATENCY_MILLIS, () -> link.peer.dispatch(new Event.LinkClosed(link.peerLinkId)));
    }

    @Override
    public long unsentBytes(long linkId) {
        return 0;
    }

    @Override
    public void send(long linkId, BusMessage message) {
        var link = links.get(linkId);
        if (link == null) return;
        network.schedule(
                LATENCY_MILLIS,
                () -> {
                    if (network.isUnreachable(host, link.peer.host)) return;
                    if (!link.peer.links.containsKey(link.peerLinkId)) return;
                    link.peer.dispatch(new Event.Received(link.peerLinkId, message));
                });
    }

    private void onConfigSaved() {
        host.server().now();
        membership.onSaved(network.nowMillis());
        endTurn();
    }

    private void dispatch(Event event) {
        host.server().now();
        membership.on(event, network.nowMillis());
        endTurn();
    }

    private void endTurn() {
        host.server().flush();
        membership.endTurn(network.nowMillis());
    }
}
