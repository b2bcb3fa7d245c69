package hearsay.simulations.testkit.embedded;

import akka.actor.typed.Behavior;
import hearsay.gossip.member.Member;
import hearsay.gossip.member.NodesConf;
import hearsay.node.actor.NodeActor;
import hearsay.node.cluster.GossipSettingsFactory;
import hearsay.node.command.Commands;
import hearsay.node.config.CommandLine;
import hearsay.node.config.LoadedConfig;
import hearsay.node.config.RedisConf;
import hearsay.node.disk.AtomicFile;
import hearsay.node.link.LinkListener;
import hearsay.node.parts.NodeComponents;
import hearsay.simulations.testkit.group.KitUser;
import hearsay.simulations.testkit.group.MemberView;
import hearsay.simulations.testkit.group.ProcessView;
import hearsay.simulations.testkit.group.ServerView;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// A Redis process, in cluster mode or standalone.
final class NodeProcess extends EmbeddedProcess<NodeActor.Message> implements NodeActor.Owner {

    private final boolean clustered;
    private final boolean fresh;
    private BusExchange.@Nullable Endpoint busEndpoint;
    private @Nullable LinkListener pendingListener;
    private @Nullable NodeComponents parts;
    private @Nullable Member member;
    private volatile KitUser kitUser = KitUser.NONE;

    /// @param fresh true if the whole cluster is new, false if the node is rejoining it
    NodeProcess(NodeHome home, GroupContext context, boolean clustered, boolean fresh) {
        super(home, context, NodeActor.Message.class, NodeActor.Signal.CRON);
        this.clustered = clustered;
        this.fresh = fresh;
        if (!fresh || !clustered) clock().set();
    }

    @Override
    Behavior<NodeActor.Message> behavior() {
        return NodeActor.create(
                environment(), loadConfig(), clustered ? clusterDependencies() : null, this);
    }

    @Override
    NodeActor.Message terminateMessage() {
        return NodeActor.Signal.TERMINATE;
    }

    private LoadedConfig loadConfig() {
        var config =
                RedisConf.read(
                        new CommandLine(Optional.of(NodeHome.REDIS_CONF), false, ""),
                        new MemoryFiles(home().disk()),
                        Commands::isKnown);
        configureTls(config.settings());
        return config;
    }

    private NodeActor.ClusterDependencies clusterDependencies() {
        var file = new AtomicFile(home().disk(), NodeHome.NODES_CONF);
        return new NodeActor.ClusterDependencies(
                home().address(context().access().hasTls()),
                readNodesConf(file),
                listener -> {
                    busEndpoint =
                            context().exchange().attach(home().port(), home().busPort(), listener);
                    return busEndpoint;
                },
                file,
                InMemoryConfigWriter.of(file));
    }

    /// @return null if the file has been lost, so that this is a new node
    private static @Nullable NodesConf readNodesConf(AtomicFile file) {
        try {
            String text = InMemoryConfigWriter.load(file);
            return text.isEmpty() ? null : NodesConf.parse(text);
        } catch (NodesConf.CorruptFileException e) {
            throw new IllegalStateException(e);
        }
    }

    @Override
    public void onCreated(NodeComponents components) {
        parts = components;
        var server = components.server();
        var user = context().access().user();
        // Take the password from the server, which has already parsed any quotes.
        kitUser =
                user.name().isEmpty()
                        ? new KitUser("", server.settings().network().requirepass())
                        : user;
        var membership = components.membership();
        if (membership == null) return;
        member = membership.member();
        if (!fresh) return;
        // Evaluate the cluster state once before the clock catches up, so that the next evaluation
        // is two seconds later by the node's clock.
        var settings = GossipSettingsFactory.of(server.settings());
        membership.applyEffects(membership.member().configure(settings, server.nowMillis()));
        clock().set();
    }

    /// Runs a function on the node's own thread.
    <T> T apply(Function<NodeComponents, T> function) {
        return onLoop(() -> function.apply(Objects.requireNonNull(parts)));
    }

    @Override
    KitUser kitUser() {
        return kitUser;
    }

    @Override
    public void onReady(LinkListener clients) {
        pendingListener = clients;
        markReadyIfLoaded();
    }

    /// Reports the node as ready once its data is loaded, so that a test that restarts it continues
    /// only then.
    private void markReadyIfLoaded() {
        var clients = pendingListener;
        if (clients == null || parts == null || parts.storage().isLoading()) return;
        pendingListener = null;
        markReady(parts.server(), clients);
    }

    @Override
    public void onExit(boolean failed) {
        onProcessExit(failed);
    }

    @Override
    @Nullable ProcessView computeView() {
        markReadyIfLoaded();
        if (parts == null) return null;
        return member == null ? ServerView.of(parts) : MemberView.of(parts, member);
    }

    @Override
    boolean affectsView(NodeActor.Message message) {
        return message != NodeActor.Signal.SERVE;
    }

    @Override
    void detachFromBus() {
        if (busEndpoint != null) busEndpoint.detach();
    }
}
