package hearsay.sentinel.actor;

import akka.actor.Cancellable;
import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.PostStop;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import hearsay.node.actor.ClientLinks;
import hearsay.node.command.Commands;
import hearsay.node.config.LoadedConfig;
import hearsay.node.disk.EffectQueue;
import hearsay.node.durable.ConfigWriter;
import hearsay.node.parts.Parts;
import hearsay.node.server.Server;
import hearsay.sentinel.command.SentinelApi;
import hearsay.sentinel.command.SentinelCommands;
import hearsay.sentinel.member.Sentinel;
import hearsay.sentinel.member.SentinelEffect;
import hearsay.sentinel.member.SentinelEvent;
import hearsay.sentinel.member.SentinelSettings;
import hearsay.sentinel.model.Periods;
import hearsay.sentinel.rules.OtherSentinelRules;
import hearsay.sentinel.rules.SentinelRules;
import hearsay.sentinel.script.Programs.Exit;
import hearsay.sentinel.script.ScriptQueue;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/// One Sentinel process as an actor: a mailbox and timers around a [Sentinel], and around a
/// [Server], for a Sentinel is a Redis with another table of commands.
///
/// Like Redis it stands still while sentinel.conf is written: what comes meanwhile is heard
/// afterwards, in its order, and no client hears of what is not yet on disk.
///
/// ```
///   IS-MASTER-DOWN-BY-ADDR … epoch 7   →  vote, Save  →  [ everything else waits ]  →  reply, +vote-for-leader …
/// ```
public final class SentinelActor implements SentinelApi {

    public sealed interface Message {}

    /// Messages without a content.
    public enum Signal implements Message {
        /// A client has sent something.
        SERVE,
        /// A tenth of a second has passed.
        CRON,
        /// The process is asked to end: as by SHUTDOWN.
        TERMINATE
    }

    private record Happened(SentinelEvent event) implements Message {}

    private record Kept(ConfigWriter.Answer answer) implements Message {}

    private record Ended(long script, Exit exit) implements Message {}

    private static final Duration CRON_PERIOD = Duration.ofMillis(100);

    /// Most Sentinels have no password, and a stranger who reaches them may speak: addresses, names
    /// and paths of scripts.
    private static final int LONGEST_WORD = 64 * 1024;

    private final ActorContext<Message> context;
    private final ActorRef<Message> self;
    private final SentinelOwner keeper;
    private final Server server;
    private final Parts parts;
    private final Sentinel sentinel;
    private final ScriptQueue scripts;
    private final ConfFile conf;
    private final EffectQueue<SentinelEffect> effects;
    private final EffectRunner hands;
    private final ClientLinks clients;
    private final Deque<Message> stashed = new ArrayDeque<>();
    private boolean announced;

    /// First of all the file is written as it is: the operator is to hear at once if it cannot be,
    /// and what is done for the first time takes long. A Sentinel whose clock ran already would be
    /// in TILT at once.
    ///
    /// @param config what [hearsay.node.config.RedisConf#readSentinel] has read, with a file
    /// @param settings what [hearsay.sentinel.config.SentinelConf] has understood of it
    public static Behavior<Message> create(
            SentinelWorld world,
            LoadedConfig config,
            SentinelSettings settings,
            SentinelOwner keeper) {
        return Behaviors.setup(context -> {
            var answers = context.messageAdapter(ConfigWriter.Answer.class, Kept::new);
            var conf = new ConfFile(context, world, config.settings(), answers);
            conf.tryOut();
            return Behaviors.receive(Message.class)
                    .onMessage(
                            Kept.class,
                            kept -> {
                                if (kept.answer() instanceof ConfigWriter.SaveFailed)
                                    conf.isSavedBy(kept.answer());
                                return begin(context, world, config, settings, conf, keeper);
                            })
                    .onMessageEquals(
                            Signal.TERMINATE,
                            () -> {
                                keeper.ended(false);
                                return Behaviors.stopped();
                            })
                    .build();
        });
    }

    private static Behavior<Message> begin(
            ActorContext<Message> context,
            SentinelWorld world,
            LoadedConfig config,
            SentinelSettings settings,
            ConfFile conf,
            SentinelOwner keeper) {
        var actor = new SentinelActor(context, world, config, settings, conf, keeper);
        var cron = actor.everyTenthOfASecond();
        actor.effects.add(actor.sentinel.start(actor.server.nowMillis()));
        actor.settle();
        return Behaviors.receive(Message.class)
                .onAnyMessage(actor::on)
                .onSignal(
                        PostStop.class,
                        stopped -> {
                            cron.cancel();
                            return Behaviors.same();
                        })
                .build();
    }

    private SentinelActor(
            ActorContext<Message> context,
            SentinelWorld world,
            LoadedConfig config,
            SentinelSettings settings,
            ConfFile conf,
            SentinelOwner keeper) {
        this.context = context;
        this.conf = conf;
        this.keeper = keeper;
        self = context.getSelf();
        var ports = world.ports();
        server = new Server(ports, config.settings(), config.file());
        server.limits().limitWords(LONGEST_WORD);
        parts = Parts.ofSentinel(server);
        server.log().role('X');
        parts.shutdown().whenReady(() -> keeper.ended(false));
        sentinel =
                new Sentinel(
                        settings,
                        Periods.DEFAULT,
                        world.machine(),
                        ports.random(),
                        rules(world, config),
                        server.now());
        scripts =
                new ScriptQueue(
                        world.programs(),
                        (script, exit) -> self.tell(new Ended(script, exit)),
                        () -> sentinel.periods().scriptMaxRuntime(),
                        () -> sentinel.periods().scriptRetryDelay());
        hands =
                new EffectRunner(
                        parts, ports.links(), scripts, keeper, this::tell, this::wakeAfter);
        effects = new EffectQueue<>(this::carryOut);
        var dispatcher = Commands.serve(parts, SentinelCommands.table(this, config.renames()));
        clients =
                new ClientLinks(
                        server,
                        dispatcher::serve,
                        () -> self.tell(Signal.SERVE),
                        task -> after(Duration.ZERO, task));
        SentinelCommands.describe(this, server);
        keeper.born(parts, sentinel);
    }

    private static SentinelRules rules(SentinelWorld world, LoadedConfig config) {
        if (world.rules() != SentinelRules.REDIS) return world.rules();
        return OtherSentinelRules.of(config.settings().cluster().rules());
    }

    private Cancellable everyTenthOfASecond() {
        return context.getSystem()
                .scheduler()
                .scheduleWithFixedDelay(
                        CRON_PERIOD,
                        CRON_PERIOD,
                        () -> self.tell(Signal.CRON),
                        context.getExecutionContext());
    }

    private void wakeAfter(long millis) {
        after(Duration.ofMillis(millis), () -> tell(new SentinelEvent.Tick()));
    }

    private void after(Duration delay, Runnable task) {
        var unused =
                context.getSystem()
                        .scheduler()
                        .scheduleOnce(delay, task, context.getExecutionContext());
    }

    private void tell(SentinelEvent event) {
        self.tell(new Happened(event));
    }

    private Behavior<Message> on(Message message) {
        server.now();
        if (message instanceof Kept(var answer)) {
            effects.saved(conf.isSavedBy(answer));
        } else if (isSaving()) {
            stashed.add(message);
        } else {
            handle(message);
        }
        while (!isSaving() && !stashed.isEmpty()) handle(stashed.remove());
        settle();
        return Behaviors.same();
    }

    private void handle(Message message) {
        switch (message) {
            case Signal.SERVE -> clients.serve();
            case Signal.CRON -> cron();
            case Signal.TERMINATE -> terminate();
            case Happened(var event) -> effects.add(sentinel.on(event, server.nowMillis()));
            case Ended(long script, var exit) ->
                    scripts.ended(script, exit, server.nowMillis(), this::announce);
            case Kept kept -> throw new AssertionError("is heard at once");
        }
    }

    /// Says what there is to be said, unless the disk has to know first.
    private void settle() {
        // Clients that were waiting for the disk go on, and may have something to be saved again.
        if (!isSaving()) server.resumeReleased();
        if (isSaving()) return;
        server.flush();
        hands.flush();
        if (announced) return;
        announced = true;
        keeper.ready(clients);
    }

    private void cron() {
        server.cron();
        scripts.tick(server.nowMillis(), this::announce);
    }

    /// Whether a save was begun.
    private boolean carryOut(SentinelEffect effect) {
        if (effect instanceof SentinelEffect.Save save) {
            conf.save(save);
            return true;
        }
        hands.carryOut(effect);
        return false;
    }

    private void announce(SentinelEffect.Announce event) {
        effects.add(List.of(event));
    }

    private void terminate() {
        server.log().warning("Received SIGTERM scheduling shutdown...");
        parts.shutdown().begin(Set.of());
    }

    @Override
    public Sentinel sentinel() {
        return sentinel;
    }

    @Override
    public ScriptQueue scripts() {
        return scripts;
    }

    @Override
    public void perform(List<SentinelEffect> decided) {
        effects.add(decided);
    }

    @Override
    public void then(Consumer<Boolean> who) {
        effects.then(who);
    }

    @Override
    public boolean isSaving() {
        return effects.isSaving();
    }
}
