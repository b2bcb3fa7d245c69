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
import hearsay.gossip.bus.BusMessage.Ping;
import hearsay.gossip.bus.BusMessage.Pong;
import hearsay.gossip.member.Event;
import hearsay.gossip.member.Member;
import hearsay.gossip.member.NodesConf;
import hearsay.gossip.model.Address;
import hearsay.gossip.model.Slot;
import hearsay.gossip.model.SlotSet;
import hearsay.gossip.rules.OtherRules;
import hearsay.gossip.rules.Rules;
import hearsay.gossip.rules.ValkeyRules;
import hearsay.gossip.view.Ease;
import hearsay.node.bus.Bus;
import hearsay.node.bus.BusListener;
import hearsay.node.cluster.MemberSettings;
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
import hearsay.node.parts.Parts;
import hearsay.node.port.Environment;
import hearsay.node.server.Server;
import hearsay.node.server.Shutdown;
import hearsay.node.version.ServerVersion;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import scala.concurrent.ExecutionContext;

/// One Redis process as an actor: a mailbox and a timer around a [Server].
///
/// The actor and the links of its clients share one thread. Links put what arrives straight into
/// the sessions' buffers; the first of them in a turn of the loop sends the actor one
/// [Signal#SERVE], and so all that has come in that turn is served together, and then sent
/// together.
public final class NodeActor {

    public sealed interface Message {}

    /// Messages without a content.
    public enum Signal implements Message {
        /// A client or peer has sent something.
        SERVE,
        /// A tenth of a second has passed.
        CRON,
        /// A snapshot on its way to replicas can go on.
        SNAPSHOT,
        /// What is written to disk, or loaded from it, can go on.
        STORAGE,
        /// The process is asked to end by SIGTERM: as by SHUTDOWN.
        TERMINATE,
        /// By SIGINT, which is Ctrl-C: an operator who presses it twice does not want to wait.
        INTERRUPT
    }

    private record OnBus(Event event) implements Message {}

    /// What was to be done in the background is done.
    private record Done(Runnable then) implements Message {}

    private record Kept(ConfigWriter.Answer answer) implements Message {}

    /// What a node needs to be part of a cluster.
    ///
    /// @param listening where it really listens
    /// @param conf the nodes.conf it had, null at its first start
    /// @param bus makes its bus, once the node can hear
    /// @param file its nodes.conf
    /// @param keeper writes what must be on disk before it is said
    /// @param rules [Rules#REDIS], in whose place the configuration may want others, but for a test
    ///   that wants to see them broken
    public record Clustered(
            Address listening,
            @Nullable NodesConf conf,
            Function<BusListener, Bus> bus,
            AtomicFile file,
            Behavior<ConfigWriter.Command> keeper,
            Rules rules) {

        public Clustered(
                Address listening,
                @Nullable NodesConf conf,
                Function<BusListener, Bus> bus,
                AtomicFile file,
                Behavior<ConfigWriter.Command> keeper) {
            this(listening, conf, bus, file, keeper, Rules.REDIS);
        }
    }

    /// What runs the node. Called on the node's own thread.
    public interface Owner {

        /// The way of messages to the node: its mailbox, unless the owner knows a shorter one.
        ///
        /// @param turn hears a message; on the node's own thread, and never within another turn
        default Consumer<Message> way(ActorRef<Message> mailbox, Consumer<Message> turn) {
            return mailbox::tell;
        }

        /// Whether the node may do less at ticks at which it has nothing to do. Nothing that can be
        /// seen from outside depends on it.
        default boolean letsRest() {
            return false;
        }

        /// Whether the owner writes nodes.conf when the process ends, from [Member#conf]. Else the
        /// node writes it whenever something has changed: in a cluster of thousands, each time
        /// thousands of lines.
        default boolean keepsNodesConf() {
            return false;
        }

        /// See [Member#beTerse].
        default boolean wantsTerseLog() {
            return false;
        }

        /// The node is born: for tests that look inside, on the node's own thread. Called once,
        /// before anything else.
        default void born(Parts parts) {}

        /// The node can be given the links of clients.
        void ready(LinkListener clients);

        /// All data is there that was on disk.
        default void loaded() {}

        /// The node wants to end: by order, or because it cannot go on.
        ///
        /// @param failed as redis-server would exit with 1
        void ended(boolean failed);
    }

    /// What the member must hear of when CONFIG SET changes it.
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

    /// To send a message needs no thread of its own.
    private static final ExecutionContext ON_TIMER = ExecutionContexts.fromExecutor(Runnable::run);

    private final Owner owner;
    private final Consumer<Message> self;
    private final Scheduler scheduler;
    private final Server server;
    private final Parts parts;
    private final Dispatcher dispatcher;
    private final @Nullable Membership membership;
    private final ClientLinks clients;
    private boolean snapshotGoesOn;
    private boolean storageGoesOn;
    private boolean announced;
    private boolean isAtRest;
    private boolean isServerAsked;
    private int restedTicks;
    private boolean over;

    /// @param clustered null for a node that is no part of a cluster
    public static Behavior<Message> create(
            Environment environment,
            LoadedConfig config,
            @Nullable Clustered clustered,
            Owner owner) {
        return Behaviors.setup(context -> {
            var node = new NodeActor(context, environment, config, clustered, owner);
            var cron = node.everyTenthOfASecond(context);
            node.announce();
            return Behaviors.receive(Message.class)
                    .onAnyMessage(node::on)
                    .onSignal(PostStop.class, stopped -> node.stopped(cron))
                    .build();
        });
    }

    private NodeActor(
            ActorContext<Message> context,
            Environment environment,
            LoadedConfig config,
            @Nullable Clustered clustered,
            Owner owner) {
        this.owner = owner;
        self = owner.way(context.getSelf(), this::on);
        scheduler = context.getSystem().scheduler();
        server = new Server(environment, config.settings(), config.file());
        parts = Parts.ofNode(server);
        dispatcher = Commands.serve(parts, Commands.table(config));
        clients =
                new ClientLinks(
                        server,
                        dispatcher::serve,
                        () -> self.accept(Signal.SERVE),
                        this::afterOthers);
        server.eviction().announce();
        server.limits().announce();
        parts.shutdown().whenReady(() -> end(false));
        parts.storage().completeOn(then -> self.accept(new Done(then)));
        // First, for nodes.conf says whether it is a master, who may drop keys.
        membership = clustered == null ? null : join(context, clustered);
        owner.born(parts);
        if (membership != null) membership.loads();
        parts.storage().begin(this::loaded, this::giveUp);
    }

    /// All data is there that was on disk.
    private void loaded() {
        owner.loaded();
        parts.replication().loaded();
        if (membership == null) return;
        if (!server.keyspaces().get(0).isEmpty()) adoptKeys(membership);
        membership.loaded(server.nowMillis());
    }

    /// Keys of slots that no node serves make the node their owner, as nodes.conf may be older than
    /// they are.
    private void adoptKeys(Membership part) {
        var keys = server.keyspaces().get(0).slotKeys();
        var populated = new SlotSet.Builder();
        for (int slot = 0; slot < Slot.COUNT; slot++) {
            if (keys.count(slot) > 0) populated.add(slot);
        }
        part.perform(part.member().adoptKeys(populated.build(), server.nowMillis()));
    }

    /// Straight from the scheduler: Akka's timers ask their actor's log at every tick whether it
    /// wants to hear of it, which costs a node of a simulation a tenth of its time.
    private Cancellable everyTenthOfASecond(ActorContext<Message> context) {
        return context.getSystem()
                .scheduler()
                .scheduleWithFixedDelay(
                        CRON_PERIOD, CRON_PERIOD, () -> self.accept(Signal.CRON), ON_TIMER);
    }

    private Behavior<Message> stopped(Cancellable cron) {
        cron.cancel();
        return Behaviors.same();
    }

    private Membership join(ActorContext<Message> context, Clustered clustered) {
        var member =
                new Member(
                        MemberSettings.of(server.settings()),
                        clustered.listening(),
                        server.environment().random(),
                        clustered.conf(),
                        rules(clustered),
                        server.now());
        if (owner.keepsNodesConf()) member.beKept();
        if (owner.wantsTerseLog()) member.beTerse();
        var part =
                new Membership(
                        member,
                        clustered.bus().apply(new BusMailbox()),
                        nodesConf(context, clustered),
                        new NodeHands(parts, this::giveUp),
                        server.log());
        part.buffers().limit(server.settings().cluster().linkSendbufLimit());
        parts.join(part);
        dispatcher.joined(member);
        server.settings().whenChanged(MEMBER_DIRECTIVES, this::configureMember);
        part.start(server.nowMillis());
        return part;
    }

    private NodesConfWriter nodesConf(ActorContext<Message> context, Clustered clustered) {
        var answers = context.messageAdapter(ConfigWriter.Answer.class, Kept::new);
        if (owner.keepsNodesConf()) return new KeptNodesConf(clustered.file(), answers);
        var keeper =
                context.spawn(clustered.keeper(), "nodes.conf", DispatcherSelector.sameAsParent());
        return new NodesConfFile(clustered.file(), keeper, answers);
    }

    private Rules rules(Clustered clustered) {
        if (clustered.rules() != Rules.REDIS) return clustered.rules();
        var named = OtherRules.of(server.settings().cluster().rules());
        return named == Rules.REDIS ? rulesOf(server.settings().server().version()) : named;
    }

    private static Rules rulesOf(ServerVersion version) {
        return switch (version) {
            case REDIS_7_2, REDIS_7_4, REDIS_8_4 -> Rules.REDIS;
            case VALKEY_8_0 -> ValkeyRules.SINCE_8_0;
            case VALKEY_9_0 -> ValkeyRules.SINCE_9_0;
        };
    }

    private void configureMember(Settings settings) {
        if (membership == null) return;
        membership.buffers().limit(settings.cluster().linkSendbufLimit());
        var member = membership.member();
        membership.perform(member.configure(MemberSettings.of(settings), server.nowMillis()));
    }

    private Behavior<Message> on(Message message) {
        if (over || (message == Signal.CRON && rests())) return Behaviors.same();
        server.now();
        if (restedTicks > 0) server.rested(restedTicks);
        restedTicks = 0;
        switch (message) {
            // Most are of this kind.
            case OnBus(Event event) -> {
                if (!onBus(event)) return Behaviors.same();
            }
            case Signal signal -> on(signal);
            case Kept(var answer) -> kept(answer);
            case Done(var then) -> then.run();
        }
        server.flush();
        if (membership != null) membership.endTurn(server.nowMillis());
        if (!storageGoesOn && parts.storage().hasWork()) {
            storageGoesOn = true;
            afterOthers(() -> self.accept(Signal.STORAGE));
        }
        if (!snapshotGoesOn && parts.replication().hasWork()) {
            snapshotGoesOn = true;
            self.accept(Signal.SNAPSHOT);
        }
        isAtRest = membership != null && owner.letsRest() && membership.isAtRest();
        isServerAsked = false;
        return Behaviors.same();
    }

    /// Apart from the other messages, for the JVM compares constants among types slowly.
    private void on(Signal signal) {
        switch (signal) {
            case SERVE -> clients.serve();
            case CRON -> cron();
            case SNAPSHOT -> snapshot();
            case STORAGE -> {
                storageGoesOn = false;
                parts.storage().advance();
            }
            case TERMINATE -> shutDown("SIGTERM", server.settings().server().shutdownOnSigterm());
            case INTERRUPT -> interrupt();
        }
    }

    /// In a large cluster without clients hardly any tick has more to do than to look when the
    /// other nodes were heard last.
    private boolean rests() {
        // Once for a tick, not for each of the thousand packets that may come between two.
        if (isAtRest && !isServerAsked) isAtRest = server.isAtRest();
        isServerAsked = true;
        if (!isAtRest || membership == null) return false;
        if (!membership.rest(server.environment().clock().millis())) return false;
        restedTicks++;
        return true;
    }

    /// What goes on in slices does not go on at once: many of them would be worked on before a
    /// client is heard.
    private void afterOthers(Runnable task) {
        scheduler.scheduleOnce(Duration.ZERO, task, ON_TIMER);
    }

    /// The node may be given clients. A new member first has its id on disk: it must not have
    /// another one after a crash.
    private void announce() {
        if (announced || (membership != null && membership.isSaving())) return;
        announced = true;
        owner.ready(clients);
    }

    private void cron() {
        server.cron();
        server.log().role(parts.replication().isMaster() ? 'M' : 'S');
        if (membership == null || parts.storage().isLoading()) return;
        membership.tick(server.nowMillis());
    }

    /// @return whether the turn has an end: not where the server rests and has noticed nothing
    private boolean onBus(Event event) {
        if (membership == null) return true;
        int orders = membership.orders();
        membership.on(event, server.nowMillis());
        return !isAtRest
                || !isServerAsked
                || orders != membership.orders()
                || !membership.isAtRest();
    }

    private void kept(ConfigWriter.Answer answer) {
        if (membership == null) return;
        switch (answer) {
            case ConfigWriter.Saved() -> {
                membership.saved(server.nowMillis());
                announce();
            }
            case ConfigWriter.SaveFailed(String reason) -> membership.saveFailed(reason);
        }
    }

    private void interrupt() {
        if (parts.shutdown().isRequested()) {
            giveUp("You insist... exiting now.");
        } else {
            shutDown("SIGINT", server.settings().server().shutdownOnSigint());
        }
    }

    /// @param how the options of SHUTDOWN
    private void shutDown(String signal, Set<String> how) {
        server.log().warning("Received " + signal + " scheduling shutdown...");
        var options = EnumSet.allOf(Shutdown.Option.class);
        options.removeIf(option -> !how.contains(option.name().toLowerCase(Locale.ROOT)));
        parts.shutdown().request(options);
    }

    private void giveUp(String why) {
        server.log().warning(why);
        end(true);
    }

    /// Other nodes of the process may go on. To them this one must be silent from now on, or they
    /// would think that it lives.
    private void end(boolean failed) {
        over = true;
        owner.ended(failed);
    }

    private void snapshot() {
        snapshotGoesOn = false;
        parts.replication().advance();
    }

    /// Puts what the bus reports, on a thread of its own, into the node's mailbox.
    private final class BusMailbox implements BusListener {

        @Override
        public void opened(long linkId) {
            self.accept(new OnBus(new Event.LinkOpened(linkId)));
        }

        @Override
        public void closed(long linkId) {
            self.accept(new OnBus(new Event.LinkClosed(linkId)));
        }

        @Override
        public void accepted(long linkId, String remoteIp) {
            accepted(linkId, remoteIp, "");
        }

        @Override
        public void accepted(long linkId, String remoteIp, String localIp) {
            self.accept(new OnBus(new Event.LinkAccepted(linkId, remoteIp, localIp)));
        }

        @Override
        public void received(long linkId, BusMessage message) {
            self.accept(new OnBus(new Event.Received(linkId, message)));
        }

        @Override
        public @Nullable Pong answer(long linkId, Ping ping) {
            if (over || membership == null) return null;
            return membership.answer(linkId, ping, millis());
        }

        @Override
        public @Nullable Ping greet(long linkId) {
            return Objects.requireNonNull(membership).member().greet(linkId);
        }

        @Override
        public boolean assumed(long linkId) {
            return Objects.requireNonNull(membership).member().assume(linkId);
        }

        @Override
        public @Nullable Pong welcome(long linkId, String remoteIp, Ping greeting) {
            var link = new Event.LinkAccepted(linkId, remoteIp, "");
            return Objects.requireNonNull(membership)
                    .welcome(link, greeting, millis(), then -> self.accept(new Done(then)));
        }

        @Override
        public boolean welcomed(long linkId, Pong answer) {
            var member = Objects.requireNonNull(membership).member();
            member.welcomed(linkId, answer);
            return member.knows(linkId, answer);
        }

        private long millis() {
            return server.environment().clock().millis();
        }

        @Override
        public @Nullable Ease ease() {
            return over || membership == null || !owner.letsRest() ? null : membership.ease();
        }

        @Override
        public BusMessage plainHeartbeat(boolean isAnswer) {
            return Objects.requireNonNull(membership).member().plainHeartbeat(isAnswer);
        }

        @Override
        public boolean hear(long linkId, Pong answer) {
            if (over || membership == null) return false;
            return membership.hear(linkId, answer, millis());
        }
    }
}
