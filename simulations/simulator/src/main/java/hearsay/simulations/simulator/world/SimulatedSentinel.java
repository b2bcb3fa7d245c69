package hearsay.simulations.simulator.world;

import akka.actor.typed.ActorRef;
import akka.actor.typed.javadsl.Behaviors;
import hearsay.node.config.CommandLine;
import hearsay.node.config.LoadedConfig;
import hearsay.node.config.RedisConf;
import hearsay.node.disk.AtomicFile;
import hearsay.node.durable.ConfigWriter;
import hearsay.node.fault.ClientFaults;
import hearsay.node.link.LinkListener;
import hearsay.node.parts.NodeComponents;
import hearsay.node.port.DataObserver;
import hearsay.node.port.DeclaredData;
import hearsay.node.port.Environment;
import hearsay.rules.ProtocolRules;
import hearsay.sentinel.actor.SentinelActor;
import hearsay.sentinel.actor.SentinelListener;
import hearsay.sentinel.config.SentinelConf;
import hearsay.sentinel.member.Sentinel;
import hearsay.sentinel.member.SentinelMachine;
import hearsay.sentinel.model.Milestone;
import hearsay.sentinel.rules.CustomSentinelRules;
import hearsay.sentinel.rules.SentinelRuleVariants;
import hearsay.sentinel.rules.SentinelRules;
import hearsay.sentinel.script.ProgramRunner;
import hearsay.simulations.observer.eventlog.PlatformEvents.Cause;
import hearsay.simulations.observer.eventlog.WorldEvent;
import hearsay.simulations.simulator.world.disk.ProcessDisk;
import hearsay.simulations.simulator.world.network.Dns;
import hearsay.simulations.simulator.world.network.Network;
import hearsay.simulations.simulator.world.network.NetworkEndpoint;
import hearsay.simulations.simulator.world.scheduler.Simulation;
import java.io.IOException;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/// A Sentinel process from start to exit: the real actor on simulated ports, as [SimulatedNode] is
/// for a node.
final class SimulatedSentinel implements SimulatedProcess, SentinelListener {

    private static final int FIRST_PID = 1000;

    /// Shorter lookups would fill the event log, because a Sentinel makes several a second.
    private static final long MIN_LOGGED_LOOKUP_NANOS = 100_000_000;

    /// A simulated machine has no executables to run.
    private static final ProgramRunner NO_PROGRAMS =
            (_, _) -> {
                throw new IOException("No such file or directory");
            };

    private final Host host;
    private final Consumer<Milestone> onMilestone;
    private final ProcessDisk disk;
    private final NetworkEndpoint endpoint;
    private final ClientGate clientGate;
    private final ProcessLoop<SentinelActor.Message> loop;
    private final PausableMailbox<SentinelActor.Message> pausableMailbox =
            new PausableMailbox<>(SentinelActor.Message.class, SentinelActor.Signal.CRON);
    private final ActorRef<SentinelActor.Message> actor;
    private @Nullable NodeComponents parts;
    private @Nullable Sentinel sentinel;
    private boolean exited;

    /// @param onMilestone receives the Sentinel's milestones
    SimulatedSentinel(
            Host host,
            Simulation simulation,
            Network network,
            @Nullable Dns dns,
            ClientFaults clientFaults,
            SentinelRules rules,
            Optional<ProtocolRules> customRules,
            RandomGenerator rng,
            Consumer<Milestone> onMilestone) {
        this.host = host;
        this.onMilestone = onMilestone;
        disk = host.disk().newProcess();
        endpoint = network.attach(host.ip());
        clientGate = new ClientGate(clientFaults, simulation.eventQueue());
        var file = new AtomicFile(disk, Host.SENTINEL_CONF);
        var config =
                RedisConf.readSentinel(
                        new CommandLine(
                                Optional.of(Host.SENTINEL_CONF), false, host.lastDirectives()),
                        new SimulatedConfigFiles(disk),
                        _ -> true);
        var machine = dns == null ? SentinelMachine.NONE : new ResolvingMachine(host, dns);
        var environment =
                new Environment(
                        host.clock(),
                        host.clock()::nanos,
                        rng,
                        endpoint.links(),
                        host.log(),
                        new SimulatedMachine(
                                FIRST_PID + host.startCount(),
                                _ -> {},
                                (_, _) -> {},
                                DeclaredData.NONE,
                                () -> DataObserver.NONE),
                        disk);
        var sentinelWorld =
                new hearsay.sentinel.actor.SentinelWorld(
                        environment,
                        machine,
                        NO_PROGRAMS,
                        file,
                        () -> ConfigWriter.of(file, disk),
                        customRules.map(custom -> rulesOf(config, custom)).orElse(rules));
        var behavior =
                SentinelActor.create(
                        sentinelWorld, config, SentinelConf.read(config, machine), this);
        actor =
                simulation.spawn(
                        Behaviors.intercept(() -> pausableMailbox, behavior),
                        "sentinel-" + host.name() + "-" + host.startCount());
        loop =
                new ProcessLoop<>(
                        simulation.eventQueue(),
                        pausableMailbox,
                        actor::tell,
                        disk,
                        endpoint,
                        clientGate,
                        host.refusals());
    }

    private static SentinelRules rulesOf(LoadedConfig config, ProtocolRules custom) {
        var settings = config.settings();
        var standard =
                SentinelRuleVariants.of(
                        settings.cluster().rules(), settings.server().version().differences());
        return new CustomSentinelRules(standard, custom);
    }

    /// Resolves names as Redis does: the Sentinel stalls until it has the answer.
    private record ResolvingMachine(Host host, Dns dns) implements SentinelMachine {

        @Override
        public @Nullable String resolve(String hostname) {
            long nanos = dns.delayNanos(hostname);
            if (nanos >= MIN_LOGGED_LOOKUP_NANOS && host.isUp())
                host.logStall(nanos, Cause.LOOKUP, "to resolve " + hostname);
            if (nanos > 0) host.stall(nanos, () -> {});
            return dns.resolve(hostname);
        }

        @Override
        public boolean isExecutable(String path) {
            return false;
        }
    }

    @Override
    public @Nullable NodeComponents components() {
        return parts;
    }

    @Override
    public @Nullable Sentinel sentinel() {
        return sentinel;
    }

    @Override
    public void onCreated(NodeComponents components, Sentinel core) {
        parts = components;
        sentinel = core;
    }

    @Override
    public void onMilestone(Milestone milestone) {
        if (!exited) onMilestone.accept(milestone);
    }

    @Override
    public void onReady(LinkListener clients) {
        if (exited) return;
        endpoint.listen(
                host.port(),
                clientGate.intercept(host.port(), Objects.requireNonNull(parts), clients));
    }

    @Override
    public void onStopped(boolean failed) {
        exit(
                failed
                        ? WorldEvent.of(WorldEvent.FATAL_ERROR, "the process gave up")
                        : WorldEvent.of(WorldEvent.EXITED, "the process was shut down"));
    }

    @Override
    public void onCrash(int exitStatus) {
        exit(WorldEvent.of(WorldEvent.FATAL_ERROR, "the process exited with status " + exitStatus));
    }

    private void exit(WorldEvent event) {
        if (exited) return;
        host.logEvent(event);
        kill(false);
        host.onProcessExit(this);
    }

    @Override
    public void kill(boolean abruptly) {
        exited = true;
        loop.kill(abruptly);
        actor.tell(SentinelActor.Signal.CRON); // Any message makes the killed actor stop.
    }

    @Override
    public void terminate() {
        actor.tell(SentinelActor.Signal.TERMINATE);
    }

    @Override
    public void pause() {
        loop.pause();
    }

    @Override
    public void resume() {
        loop.resume();
    }
}
