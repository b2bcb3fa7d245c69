package hearsay.node.actor;

import akka.actor.Cancellable;
import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.DispatcherSelector;
import akka.actor.typed.PostStop;
import akka.actor.typed.Scheduler;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.dispatch.ExecutionContexts;
import hearsay.gossip.bus.BusMessage;
import hearsay.gossip.member.Event;
import hearsay.gossip.member.FastPath;
import hearsay.gossip.member.Member;
import hearsay.gossip.member.NodesConf;
import hearsay.gossip.model.Address;
import hearsay.gossip.rules.RuleVariants;
import hearsay.gossip.rules.Rules;
import hearsay.node.bus.Bus;
import hearsay.node.bus.BusListener;
import hearsay.node.cluster.GossipSettingsFactory;
import hearsay.node.cluster.Membership;
import hearsay.node.cluster.NodesConfWriter;
import hearsay.node.command.Commands;
import hearsay.node.config.Directive;
import hearsay.node.config.Directives;
import hearsay.node.config.LoadedConfig;
import hearsay.node.config.Settings;
import hearsay.node.disk.AtomicFile;
import hearsay.node.dispatch.Dispatcher;
import hearsay.node.durable.ConfigWriter;
import hearsay.node.link.LinkListener;
import hearsay.node.parts.NodeComponents;
import hearsay.node.port.Environment;
import hearsay.node.server.Server;
import hearsay.node.server.Shutdown;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import scala.concurrent.ExecutionContext;

/// One Redis process as an actor: a mailbox and a timer around a [Server].
///
/// The actor and its client links share one thread. Links write incoming bytes directly into the
/// sessions' buffers, and the first link to do so in an event loop iteration sends the actor one
/// [Signal#SERVE]. All requests of that iteration are therefore served, and their replies flushed,
/// as one batch.
public final class NodeActor {

    public sealed interface Message {}

    /// Messages without a payload.
    public enum Signal implements Message {
        /// A client or peer has sent data.
        SERVE,
        /// The 100 ms timer has fired.
        CRON,
        /// A snapshot transfer to replicas can continue.
        SNAPSHOT,
        /// Saving to or loading from disk can continue.
        STORAGE,
        /// The process received SIGTERM, which acts like SHUTDOWN.
        TERMINATE,
        /// The process received SIGINT (Ctrl-C). A second one exits without waiting.
        INTERRUPT
    }

    private record BusEvent(Event event) implements Message {}

    /// A background task has completed; `callback` runs in the actor's turn.
    public record TaskCompleted(Runnable callback) implements Message {}

    private record SaveResult(ConfigWriter.Response response) implements Message {}

    /// The dependencies of a node in cluster mode.
    ///
    /// @param listenAddress the address that the node actually listens on
    /// @param conf the existing nodes.conf, or null on the first start
    /// @param busFactory creates the cluster bus once the node can receive events
    /// @param file the node's nodes.conf file
    /// @param configWriter the actor that persists state that must be on disk before it is
    ///   announced
    /// @param rules normally [Rules#REDIS], which the configuration may override; a test may pass
    ///   deliberately broken rules
    public record ClusterDependencies(
            Address listenAddress,
            @Nullable NodesConf conf,
            Function<BusListener, Bus> busFactory,
            AtomicFile file,
            Behavior<ConfigWriter.Command> configWriter,
            Rules rules) {

        public ClusterDependencies(
                Address listenAddress,
                @Nullable NodesConf conf,
                Function<BusListener, Bus> busFactory,
                AtomicFile file,
                Behavior<ConfigWriter.Command> configWriter) {
            this(listenAddress, conf, busFactory, file, configWriter, Rules.REDIS);
        }
    }

    /// The host that runs the node. All methods are called on the node's thread.
    public interface Owner {

        /// Returns the sink for messages to the node: its mailbox, unless the owner has a faster
        /// path.
        ///
        /// @param turn processes one message; must be called on the node's thread, and never
        ///   reentrantly
        default Consumer<Message> messageSink(ActorRef<Message> mailbox, Consumer<Message> turn) {
            return mailbox::tell;
        }

        /// Returns the shortcuts that a cluster node may take.
        default FastPath fastPath() {
            return FastPath.NONE;
        }

        /// Returns whether the owner imitates Redis' event loop. It then sends [Signal#CRON]
        /// itself, and sends nothing while the node waits for its disk.
        default boolean simulatesEventLoop() {
            return false;
        }

        /// Called once, before any other method, when the node has been created. Lets tests inspect
        /// its components on the node's thread.
        default void onCreated(NodeComponents components) {}

        /// Called when the node is ready to accept client links.
        void onReady(LinkListener clients);

        /// Called when the dataset has been loaded from disk.
        default void onLoaded() {}

        /// Called when the node wants to exit, on request or after a fatal error.
        ///
        /// @param failed true if redis-server would exit with status 1
        void onExit(boolean failed);
    }

    /// Directives whose change by CONFIG SET must be passed on to the member.
    private static final List<String> MEMBER_DIRECTIVES =
            Directives.ALL.stream()
                    .map(Directive::name)
                    .filter(name ->
                            name.startsWith("cluster-")
                                    || name.equals("port")
                                    || name.equals("tls-port")
                                    || name.equals("repl-ping-replica-period"))
                    .toList();

    private static final Duration CRON_PERIOD = Duration.ofMillis(100);

    /// The delay of a real server's first cron. It decides when heartbeats fall, and so how soon a
    /// fault at a fixed time is detected.
    private static final Duration FIRST_CRON_DELAY = Duration.ofMillis(1);

    /// Runs tasks on the timer's thread, since they only send a message.
    private static final ExecutionContext SAME_THREAD =
            ExecutionContexts.fromExecutor(Runnable::run);

    private final Owner owner;
    private final Consumer<Message> self;
    private final Scheduler scheduler;
    private final Server server;
    private final NodeComponents components;
    private final Dispatcher dispatcher;
    private final @Nullable Membership membership;
    private final NodeClusterActions clusterActions;
    private final ClientLinkHandler clients;
    private boolean isSnapshotScheduled;
    private boolean isStorageScheduled;
    private boolean readyAnnounced;
    private boolean isIdle;
    private boolean isServerIdleChecked;
    private int idleTicks;
    private boolean isTerminated;
    private boolean hasAborted;
    private boolean hasLoggedRole;

    /// @param clusterDeps null if cluster mode is disabled
    public static Behavior<Message> create(
            Environment environment,
            LoadedConfig config,
            @Nullable ClusterDependencies clusterDeps,
            Owner owner) {
        return Behaviors.setup(context -> {
            var node = new NodeActor(context, environment, config, clusterDeps, owner);
            var cron = node.startCronTimer(context);
            node.announceReady();
            return Behaviors.receive(Message.class)
                    .onAnyMessage(node::on)
                    .onSignal(PostStop.class, _ -> node.onStop(cron))
                    .build();
        });
    }

    private NodeActor(
            ActorContext<Message> context,
            Environment environment,
            LoadedConfig config,
            @Nullable ClusterDependencies clusterDeps,
            Owner owner) {
        this.owner = owner;
        self = owner.messageSink(context.getSelf(), this::on);
        scheduler = context.getSystem().scheduler();
        server = new Server(environment, config.settings(), config.file());
        components = NodeComponents.forDataNode(server);
        clusterActions = new NodeClusterActions(components, this::abort);
        dispatcher = Commands.startDispatcher(components, Commands.table(config));
        clients =
                new ClientLinkHandler(
                        server, dispatcher::serve, () -> self.accept(Signal.SERVE), this::defer);
        server.eviction().logLimits();
        server.limits().warnIfLimitReduced();
        components.shutdown().onReadyToExit(() -> exit(false));
        components
                .storage()
                .setCallbackExecutor(callback -> self.accept(new TaskCompleted(callback)));
        // Join before loading: nodes.conf records whether this is a master, which may drop keys.
        membership = clusterDeps == null ? null : joinCluster(context, clusterDeps);
        owner.onCreated(components);
        if (membership != null) membership.onLoadingStarted();
        if (!hasAborted) components.storage().begin(this::onLoaded, this::abort);
    }

    /// Called when the dataset has been loaded from disk.
    private void onLoaded() {
        owner.onLoaded();
        components.replication().onDataLoaded();
        if (membership == null) return;
        var migrations = components.slotMigrations();
        if (migrations != null && membership.member().isMaster())
            migrations.abortMirrored("Process restarted");
        // nodes.conf may be older than the data.
        clusterActions.checkKeys();
        membership.onLoaded(server.nowMillis());
    }

    /// Starts the cron timer directly on the scheduler. Akka's timers check the actor's log level
    /// on every tick, which costs a simulated node a tenth of its time.
    private Cancellable startCronTimer(ActorContext<Message> context) {
        if (owner.simulatesEventLoop()) return Cancellable.alreadyCancelled();
        return context.getSystem()
                .scheduler()
                .scheduleWithFixedDelay(
                        FIRST_CRON_DELAY, CRON_PERIOD, () -> self.accept(Signal.CRON), SAME_THREAD);
    }

    private Behavior<Message> onStop(Cancellable cron) {
        cron.cancel();
        return Behaviors.same();
    }

    private Membership joinCluster(ActorContext<Message> context, ClusterDependencies clusterDeps) {
        var member =
                new Member(
                        GossipSettingsFactory.of(server.settings()),
                        clusterDeps.listenAddress(),
                        server.environment().random(),
                        clusterDeps.conf(),
                        selectRules(clusterDeps),
                        server.now());
        var clusterMembership =
                new Membership(
                        member,
                        clusterDeps.busFactory().apply(new BusMailbox()),
                        createNodesConfWriter(context, clusterDeps),
                        clusterActions,
                        server.log());
        clusterMembership.attach(owner.fastPath());
        if (owner.simulatesEventLoop() && !owner.fastPath().writesNodesConfOnExit())
            clusterMembership.saveLikeRedis(
                    task -> defer(() -> self.accept(new TaskCompleted(task))));
        clusterMembership.buffers().setLimit(server.settings().cluster().linkSendbufLimit());
        components.attachMembership(clusterMembership);
        dispatcher.enableClusterRouting(member);
        var migrations = components.slotMigrations();
        if (migrations != null) {
            Runnable requestTurn = () -> self.accept(new TaskCompleted(migrations::work));
            migrations.setScheduler(delayMillis ->
                    scheduler.scheduleOnce(
                            Duration.ofMillis(delayMillis), requestTurn, SAME_THREAD));
        }
        server.settings().onChange(MEMBER_DIRECTIVES, this::configureMember);
        server.settings().onChange(List.of("availability-zone"), this::configureMember);
        clusterMembership.start(server.nowMillis());
        return clusterMembership;
    }

    private NodesConfWriter createNodesConfWriter(
            ActorContext<Message> context, ClusterDependencies clusterDeps) {
        var replyTo = context.messageAdapter(ConfigWriter.Response.class, SaveResult::new);
        if (owner.fastPath().writesNodesConfOnExit())
            return new DeferredNodesConfWriter(clusterDeps.file(), replyTo);
        var configWriter =
                context.spawn(
                        clusterDeps.configWriter(),
                        "nodes.conf",
                        DispatcherSelector.sameAsParent());
        return new NodesConfFileWriter(clusterDeps.file(), configWriter, replyTo);
    }

    private Rules selectRules(ClusterDependencies clusterDeps) {
        if (clusterDeps.rules() != Rules.REDIS) return clusterDeps.rules();
        var settings = server.settings();
        return RuleVariants.of(
                settings.cluster().rules(), settings.server().version().differences());
    }

    private void configureMember(Settings settings) {
        if (membership == null) return;
        membership.buffers().setLimit(settings.cluster().linkSendbufLimit());
        var member = membership.member();
        membership.applyEffects(
                member.configure(GossipSettingsFactory.of(settings), server.nowMillis()));
    }

    private Behavior<Message> on(Message message) {
        if (isTerminated || (message == Signal.CRON && tryIdleTick())) return Behaviors.same();
        server.now();
        if (idleTicks > 0) server.recordIdleTicks(idleTicks);
        idleTicks = 0;
        switch (message) {
            // The most frequent message.
            case BusEvent(Event event) -> {
                if (!onBusEvent(event)) return Behaviors.same();
            }
            case Signal signal -> on(signal);
            case SaveResult(var response) -> onSaveResult(response);
            case TaskCompleted(var callback) -> callback.run();
        }
        // A late role would let the observer sample a promoted node as if it were a replica.
        if (hasLoggedRole) logRole();
        server.flush();
        if (membership != null) membership.endTurn(server.nowMillis());
        if (!isStorageScheduled && components.storage().hasWork()) {
            isStorageScheduled = true;
            defer(() -> self.accept(Signal.STORAGE));
        }
        if (!isSnapshotScheduled && components.replication().hasWork()) {
            isSnapshotScheduled = true;
            self.accept(Signal.SNAPSHOT);
        }
        isIdle = membership != null && membership.canSkipTicks();
        isServerIdleChecked = false;
        return Behaviors.same();
    }

    /// Handles signals in a separate switch, because the JVM is slow to match constants in a type
    /// switch.
    private void on(Signal signal) {
        switch (signal) {
            case SERVE -> clients.serve();
            case CRON -> cron();
            case SNAPSHOT -> continueSnapshotTransfer();
            case STORAGE -> {
                isStorageScheduled = false;
                components.storage().runSlice();
            }
            case TERMINATE -> shutDown("SIGTERM", server.settings().server().shutdownOnSigterm());
            case INTERRUPT -> onSigint();
        }
    }

    /// Tries the idle fast path for a tick and returns true if it applied. In a large cluster
    /// without clients, most ticks only check when each peer last sent a packet.
    private boolean tryIdleTick() {
        // Checked once per tick, not for each of the thousand packets that may arrive between
        // ticks.
        if (isIdle && !isServerIdleChecked) isIdle = server.isIdle();
        isServerIdleChecked = true;
        if (!isIdle || membership == null) return false;
        if (!membership.tryIdleTick(server.environment().clock().millis())) return false;
        idleTicks++;
        return true;
    }

    /// Defers the next slice of incremental work. Running it immediately would process many slices
    /// before any client is served.
    private void defer(Runnable task) {
        scheduler.scheduleOnce(Duration.ZERO, task, SAME_THREAD);
    }

    /// Reports the node as ready for clients. A new member first waits until its id is on disk, so
    /// that it keeps the id after a crash.
    private void announceReady() {
        if (readyAnnounced || (membership != null && membership.isSaving())) return;
        readyAnnounced = true;
        owner.onReady(clients);
    }

    private void cron() {
        server.cron();
        // A shutdown may have completed. A further PING would be pending in nodes.conf, and after a
        // slow load the restarted node would declare its recipient failed.
        if (isTerminated) return;
        logRole();
        if (membership == null || components.storage().isLoading()) return;
        // Redis answers packets during a busy script, but runs no timers.
        if (components.scriptRunner().isHeld()) return;
        membership.tick(server.nowMillis());
    }

    /// @return true if the end-of-turn work is needed; false if the server is idle and was not
    ///   affected
    private boolean onBusEvent(Event event) {
        if (membership == null) return true;
        int effectCount = membership.effectCount();
        membership.on(event, server.nowMillis());
        return !isIdle
                || !isServerIdleChecked
                || effectCount != membership.effectCount()
                || !membership.canSkipTicks();
    }

    private void onSaveResult(ConfigWriter.Response response) {
        if (membership == null) return;
        switch (response) {
            case ConfigWriter.Saved() -> {
                membership.onSaved(server.nowMillis());
                announceReady();
            }
            case ConfigWriter.SaveFailed(String reason) -> membership.onSaveFailed(reason);
        }
    }

    private void logRole() {
        hasLoggedRole = true;
        server.log().setRole(components.replication().isMaster() ? 'M' : 'S');
    }

    private void onSigint() {
        if (components.shutdown().isRequested()) {
            abort("You insist... exiting now.");
        } else {
            shutDown("SIGINT", server.settings().server().shutdownOnSigint());
        }
    }

    /// @param optionNames the SHUTDOWN options
    private void shutDown(String signal, Set<String> optionNames) {
        server.log().warning("Received " + signal + " scheduling shutdown...");
        var options = EnumSet.allOf(Shutdown.Option.class);
        options.removeIf(option -> !optionNames.contains(option.name().toLowerCase(Locale.ROOT)));
        components.shutdown().request(options);
    }

    private void abort(String reason) {
        hasAborted = true;
        server.log().warning(reason);
        exit(true);
    }

    /// Stops the node. Other nodes in the process may keep running, so it must ignore all further
    /// messages, or they would consider it alive.
    private void exit(boolean failed) {
        isTerminated = true;
        owner.onExit(failed);
    }

    private void continueSnapshotTransfer() {
        isSnapshotScheduled = false;
        components.replication().sendSlice();
    }

    /// Forwards bus events from the bus's thread to the node's mailbox.
    private final class BusMailbox implements BusListener {

        @Override
        public void opened(long linkId) {
            self.accept(new BusEvent(new Event.LinkOpened(linkId)));
        }

        @Override
        public void closed(long linkId) {
            self.accept(new BusEvent(new Event.LinkClosed(linkId)));
        }

        @Override
        public void accepted(long linkId, String remoteIp) {
            accepted(linkId, remoteIp, "");
        }

        @Override
        public void accepted(long linkId, String remoteIp, String localIp) {
            self.accept(new BusEvent(new Event.LinkAccepted(linkId, remoteIp, localIp)));
        }

        @Override
        public void received(long linkId, BusMessage message) {
            self.accept(new BusEvent(new Event.Received(linkId, message)));
        }
    }
}
