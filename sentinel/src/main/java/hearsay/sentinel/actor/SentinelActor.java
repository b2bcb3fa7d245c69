package hearsay.sentinel.actor;

import akka.actor.Cancellable;
import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.PostStop;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import hearsay.node.actor.ClientLinkHandler;
import hearsay.node.command.Commands;
import hearsay.node.config.LoadedConfig;
import hearsay.node.disk.EffectQueue;
import hearsay.node.durable.ConfigWriter;
import hearsay.node.parts.NodeComponents;
import hearsay.node.server.Server;
import hearsay.sentinel.command.SentinelApi;
import hearsay.sentinel.command.SentinelCommands;
import hearsay.sentinel.member.Sentinel;
import hearsay.sentinel.member.SentinelEffect;
import hearsay.sentinel.member.SentinelEvent;
import hearsay.sentinel.member.SentinelSettings;
import hearsay.sentinel.model.Periods;
import hearsay.sentinel.rules.SentinelRuleVariants;
import hearsay.sentinel.rules.SentinelRules;
import hearsay.sentinel.script.ProgramRunner.ExitStatus;
import hearsay.sentinel.script.ScriptQueue;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/// A Sentinel process as an actor: a mailbox and timers around a [Sentinel] and a [Server], because
/// a Sentinel is a Redis server with a different command table.
///
/// Like Redis, it pauses while sentinel.conf is written. Messages that arrive meanwhile are stashed
/// and handled in order afterwards, and no client sees state that is not yet on disk.
///
/// ```
///   IS-MASTER-DOWN-BY-ADDR … epoch 7   →  vote, Save  →  [ everything else waits ]  →  reply, +vote-for-leader …
/// ```
public final class SentinelActor implements SentinelApi {

    public sealed interface Message {}

    /// Messages without a payload.
    public enum Signal implements Message {
        /// A client has sent something.
        SERVE,
        /// The 100 ms tick.
        CRON,
        /// A request to terminate, handled like SHUTDOWN.
        TERMINATE
    }

    private record EventReceived(SentinelEvent event) implements Message {}

    private record SaveCompleted(ConfigWriter.Response result) implements Message {}

    private record ScriptExited(long scriptId, ExitStatus exit) implements Message {}

    private static final Duration CRON_PERIOD = Duration.ofMillis(100);

    /// Maximum argument length. Most Sentinels have no password and accept commands from anyone who
    /// can reach them; valid arguments are only addresses, names and script paths.
    private static final int MAX_ARGUMENT_LENGTH = 64 * 1024;

    private final ActorContext<Message> context;
    private final ActorRef<Message> self;
    private final SentinelListener listener;
    private final Server server;
    private final NodeComponents components;
    private final Sentinel sentinel;
    private final ScriptQueue scripts;
    private final SentinelConfFile confFile;
    private final EffectQueue<SentinelEffect> effects;
    private final EffectRunner effectRunner;
    private final ClientLinkHandler clients;
    private final Deque<Message> stashed = new ArrayDeque<>();
    private boolean readyReported;
    private boolean isFirstTick = true;

    /// Creates the actor. It first rewrites the file unchanged, for two reasons: the operator
    /// learns immediately if it is not writable, and the first write is slow, which would put an
    /// already ticking Sentinel into TILT.
    ///
    /// @param config the result of [hearsay.node.config.RedisConf#readSentinel]; must have a file
    /// @param settings the Sentinel directives as parsed by [hearsay.sentinel.config.SentinelConf]
    public static Behavior<Message> create(
            SentinelWorld world,
            LoadedConfig config,
            SentinelSettings settings,
            SentinelListener listener) {
        return Behaviors.setup(context -> {
            var replyTo = context.messageAdapter(ConfigWriter.Response.class, SaveCompleted::new);
            var confFile = new SentinelConfFile(context, world, config.settings(), replyTo);
            confFile.checkWritable();
            return Behaviors.receive(Message.class)
                    .onMessage(
                            SaveCompleted.class,
                            completed -> {
                                if (completed.result() instanceof ConfigWriter.SaveFailed)
                                    confFile.handleResult(completed.result());
                                return begin(context, world, config, settings, confFile, listener);
                            })
                    .onMessageEquals(
                            Signal.TERMINATE,
                            () -> {
                                listener.onStopped(false);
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
            SentinelConfFile confFile,
            SentinelListener listener) {
        var actor = new SentinelActor(context, world, config, settings, confFile, listener);
        var cronTimer = actor.scheduleCron();
        actor.effects.add(actor.sentinel.start(actor.server.nowMillis()));
        actor.flushOutput();
        return Behaviors.receive(Message.class)
                .onAnyMessage(actor::onMessage)
                .onSignal(
                        PostStop.class,
                        _ -> {
                            cronTimer.cancel();
                            return Behaviors.same();
                        })
                .build();
    }

    private SentinelActor(
            ActorContext<Message> context,
            SentinelWorld world,
            LoadedConfig config,
            SentinelSettings settings,
            SentinelConfFile confFile,
            SentinelListener listener) {
        this.context = context;
        this.confFile = confFile;
        this.listener = listener;
        self = context.getSelf();
        var environment = world.environment();
        server = new Server(environment, config.settings(), config.file());
        server.limits().limitArgumentLength(MAX_ARGUMENT_LENGTH);
        components = NodeComponents.forSentinel(server);
        server.log().setRole('X');
        components.shutdown().onReadyToExit(() -> listener.onStopped(false));
        sentinel =
                new Sentinel(
                        settings,
                        Periods.DEFAULT,
                        world.machine(),
                        environment.random(),
                        selectRules(world, config),
                        server.now());
        scripts =
                new ScriptQueue(
                        world.programRunner(),
                        (scriptId, exit) -> self.tell(new ScriptExited(scriptId, exit)),
                        () -> sentinel.periods().scriptMaxRuntime(),
                        () -> sentinel.periods().scriptRetryDelay());
        effectRunner =
                new EffectRunner(
                        components,
                        environment.links(),
                        scripts,
                        listener,
                        this::post,
                        this::wakeAfter);
        effects = new EffectQueue<>(this::execute);
        var version = config.settings().server().version();
        var dispatcher =
                Commands.startDispatcher(
                        components, SentinelCommands.table(this, version, config.renames()));
        clients =
                new ClientLinkHandler(
                        server,
                        dispatcher::serve,
                        () -> self.tell(Signal.SERVE),
                        task -> schedule(Duration.ZERO, task));
        SentinelCommands.addInfoSection(this, server);
        listener.onCreated(components, sentinel);
    }

    private static SentinelRules selectRules(SentinelWorld world, LoadedConfig config) {
        if (world.rules() != SentinelRules.REDIS) return world.rules();
        var settings = config.settings();
        return SentinelRuleVariants.of(
                settings.cluster().rules(), settings.server().version().differences());
    }

    private Cancellable scheduleCron() {
        return context.getSystem()
                .scheduler()
                .scheduleWithFixedDelay(
                        CRON_PERIOD,
                        CRON_PERIOD,
                        () -> self.tell(Signal.CRON),
                        context.getExecutionContext());
    }

    private void wakeAfter(long millis) {
        Runnable tick = () -> post(new SentinelEvent.Tick());
        schedule(
                Duration.ofMillis(millis),
                isFirstTick ? () -> listener.onFirstTickDue(tick) : tick);
        isFirstTick = false;
    }

    private void schedule(Duration delay, Runnable task) {
        var _ =
                context.getSystem()
                        .scheduler()
                        .scheduleOnce(delay, task, context.getExecutionContext());
    }

    private void post(SentinelEvent event) {
        self.tell(new EventReceived(event));
    }

    private Behavior<Message> onMessage(Message message) {
        server.now();
        if (message instanceof SaveCompleted(var result)) {
            effects.onSaveComplete(confFile.handleResult(result));
        } else if (isSaving()) {
            stashed.add(message);
        } else {
            handle(message);
        }
        while (!isSaving() && !stashed.isEmpty()) handle(stashed.remove());
        flushOutput();
        return Behaviors.same();
    }

    private void handle(Message message) {
        switch (message) {
            case Signal.SERVE -> clients.serve();
            case Signal.CRON -> cron();
            case Signal.TERMINATE -> terminate();
            case EventReceived(var event) ->
                    effects.add(sentinel.onEvent(event, server.nowMillis()));
            case ScriptExited(long scriptId, var exit) ->
                    scripts.onExit(scriptId, exit, server.nowMillis(), this::publishEvent);
            case SaveCompleted _ -> throw new AssertionError("must be handled before it is queued");
        }
    }

    /// Sends all pending output, unless a save must complete first.
    private void flushOutput() {
        // Resuming the clients that waited for a save may start another save.
        if (!isSaving()) server.resumeUnblocked();
        if (isSaving()) return;
        server.flush();
        effectRunner.flush();
        if (readyReported) return;
        readyReported = true;
        listener.onReady(clients);
    }

    private void cron() {
        server.cron();
        scripts.tick(server.nowMillis(), this::publishEvent);
    }

    /// Executes an effect and returns whether it started a save.
    private boolean execute(SentinelEffect effect) {
        if (effect instanceof SentinelEffect.Save save) {
            confFile.save(save);
            return true;
        }
        effectRunner.execute(effect);
        return false;
    }

    private void publishEvent(SentinelEffect.EmitEvent event) {
        effects.add(List.of(event));
    }

    private void terminate() {
        server.log().warning("Received SIGTERM scheduling shutdown...");
        components.shutdown().begin(Set.of());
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
    public void submitEffects(List<SentinelEffect> newEffects) {
        effects.add(newEffects);
    }

    @Override
    public void afterEffects(Consumer<Boolean> callback) {
        effects.whenDrained(callback);
    }

    @Override
    public boolean isSaving() {
        return effects.isSaving();
    }
}
