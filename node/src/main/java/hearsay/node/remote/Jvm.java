package hearsay.node.remote;

import akka.actor.Address;
import akka.actor.BootstrapSetup;
import akka.actor.setup.ActorSystemSetup;
import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.Behavior;
import akka.actor.typed.DispatcherSelector;
import akka.actor.typed.Props;
import akka.actor.typed.javadsl.AskPattern;
import akka.actor.typed.javadsl.Behaviors;
import akka.cluster.typed.Cluster;
import akka.cluster.typed.Leave;
import akka.cluster.typed.SelfRemoved;
import akka.cluster.typed.Subscribe;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import hearsay.node.bus.BusListener;
import hearsay.node.certificate.CertificateAuthority;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/// The actor system of one JVM, either standalone or one of several that host a Redis cluster.
///
/// The JVMs form an Akka cluster for launching and monitoring; see [NodeDirectory]. The Redis nodes
/// do not depend on it: JVMs that never joined each other can still exchange bus messages by
/// address.
public final class Jvm {

    public static final String NAME = "hearsay";

    /// The system property with which a launcher announces that the nodes use the Akka bus.
    public static final String REMOTING_PROPERTY = "hearsay.remoting";

    private static final ClassLoader FULL_LOADER = Jvm.class.getClassLoader();
    private static final ClassLoader LOCAL_LOADER = new LocalOnlyClassLoader(FULL_LOADER);

    /// Overrides for a JVM without remoting: nothing is serialized, and errors that occur before
    /// logging starts are thrown.
    private static final Map<String, Object> WITHOUT_REMOTING =
            Map.of("akka.library-extensions", List.of(), "akka.stdout-loglevel", "off");

    /// @param credentials those with which JVMs authenticate each other, see [MemberTls]; null for
    ///   a standalone JVM, which has no port, bus or directory
    /// @param host the numeric IP address to bind and advertise
    /// @param port the remoting port, which local nodes announce as their bus port; 0 for any free
    ///   port
    /// @param loops names of the event loops that local nodes run on, see [#loopDispatcher]
    /// @param exitOnFatalError whether fatal errors such as OutOfMemoryError exit the process, as
    ///   in Redis, and actor threads keep the JVM alive; undesirable in a user's own tests
    public record Options(
            @Nullable MemberCredentials credentials,
            String host,
            int port,
            List<String> loops,
            boolean exitOnFatalError) {

        public static Options clustered(MemberCredentials credentials, String host, int port) {
            return new Options(credentials, host, port, List.of(), true);
        }

        public static Options clustered(CertificateAuthority authority, String host, int port) {
            return clustered(MemberCredentials.issuedBy(authority), host, port);
        }

        public static Options standalone() {
            return new Options(null, "127.0.0.1", 0, List.of(), true);
        }

        boolean isClustered() {
            return credentials != null;
        }

        public Options withLoops(List<String> names) {
            return new Options(credentials, host, port, List.copyOf(names), exitOnFatalError);
        }

        public Options withoutExitOnFatalError() {
            return new Options(credentials, host, port, loops, false);
        }
    }

    /// The default dispatcher has one thread, which an observer of the [NodeDirectory] may block
    /// while waiting for a caller of [#spawn]. To avoid a deadlock, the guardian runs on Akka's
    /// internal dispatcher.
    private static final Props GUARDIAN_DISPATCHER =
            DispatcherSelector.fromConfig("akka.actor.internal-dispatcher");

    /// Upper bound for the guardian's reply, which takes microseconds unless the JVM is paused.
    private static final Duration SPAWN_TIMEOUT = Duration.ofMinutes(5);

    private final ActorSystem<Guardian.Command> system;
    private final Options options;

    /// Null in a standalone JVM.
    private final @Nullable ActorRef<EndpointFinder.Command> finder;

    private Jvm(ActorSystem<Guardian.Command> system, Options options) {
        this.system = system;
        this.options = options;
        finder =
                options.isClustered()
                        ? spawn(EndpointFinder.create(), EndpointFinder.NAME, Props.empty())
                        : null;
    }

    /// Starts to parse Akka's default settings on another thread, which takes a tenth of a node's
    /// startup time. The configuration library caches the result for [#start].
    public static void preloadDefaults() {
        Thread.ofPlatform()
                .daemon()
                .name("akka-defaults")
                .start(() -> ConfigFactory.defaultReference(LOCAL_LOADER));
    }

    /// Starts the actor system and blocks until its port is bound.
    ///
    /// @throws RuntimeException if the port cannot be bound
    public static Jvm start(Options options) {
        // The Java API has no overload that takes both a setup and the guardian's Props.
        var system =
                ActorSystem.apply(
                        Guardian.create(), NAME, createSetup(options), GUARDIAN_DISPATCHER);
        return new Jvm(system, options);
    }

    private static ActorSystemSetup createSetup(Options options) {
        var credentials = options.credentials;
        var loader = credentials == null ? LOCAL_LOADER : FULL_LOADER;
        var bootstrap =
                BootstrapSetup.create(
                        Optional.of(loader), Optional.of(buildConfig(options)), Optional.empty());
        if (credentials == null) return ActorSystemSetup.create(bootstrap);
        return ActorSystemSetup.create(bootstrap, MemberTls.createSetup(credentials));
    }

    static Config buildConfig(Options options) {
        var baseSettings =
                Map.of(
                        "akka.actor.provider", options.isClustered() ? "cluster" : "local",
                        "akka.remote.artery.canonical.hostname", options.host,
                        "akka.remote.artery.canonical.port", options.port,
                        "akka.jvm-exit-on-fatal-error", options.exitOnFatalError,
                        "akka.daemonic", !options.exitOnFatalError);
        var loops = new LinkedHashMap<String, Object>();
        loops.put(
                SleepingScheduler.LOOP_CONFIG_PATH,
                options.loops.size() == 1 ? options.loops.getFirst() : "");
        for (var loop : options.loops) {
            var path = "hearsay.loops." + loop;
            loops.put(path + ".type", "Dispatcher");
            loops.put(path + ".executor", "hearsay.node.net.LoopExecutor");
            loops.put(path + ".loop", loop);
            loops.put(path + ".throughput", 1);
        }
        return ConfigFactory.parseMap(baseSettings, "options of this JVM")
                .withFallback(ConfigFactory.parseMap(loops, "event loops of this JVM"))
                .withFallback(
                        ConfigFactory.parseMap(options.isClustered() ? Map.of() : WITHOUT_REMOTING))
                .withFallback(
                        ConfigFactory.parseResources(FULL_LOADER, "hearsay/node/remote/jvm.conf"))
                .withFallback(
                        ConfigFactory.defaultReference(
                                options.isClustered() ? FULL_LOADER : LOCAL_LOADER))
                .resolve();
    }

    /// Returns the dispatcher that runs an actor on one of the loops named in the options.
    public static DispatcherSelector loopDispatcher(String name) {
        return DispatcherSelector.fromConfig("hearsay.loops." + name);
    }

    public ActorSystem<?> system() {
        return system;
    }

    /// Starts a top-level actor. Blocks until it exists, but not until it has initialized.
    ///
    /// @throws akka.actor.InvalidActorNameException if the name is taken
    public <T> ActorRef<T> spawn(Behavior<T> behavior, String name, Props props) {
        return askGuardian(behavior, name, props);
    }

    /// Starts a top-level actor with a generated name; see [#spawn].
    public <T> ActorRef<T> spawnAnonymous(Behavior<T> behavior, Props props) {
        return askGuardian(behavior, null, props);
    }

    private <T> ActorRef<T> askGuardian(Behavior<T> behavior, @Nullable String name, Props props) {
        CompletionStage<ActorRef<T>> child =
                AskPattern.askWithStatus(
                        system,
                        replyTo -> new Guardian.Spawn<>(behavior, name, props, replyTo),
                        SPAWN_TIMEOUT,
                        system.scheduler());
        try {
            return child.toCompletableFuture().join();
        } catch (CompletionException error) {
            throw error.getCause() instanceof RuntimeException cause ? cause : error;
        }
    }

    /// Stops a top-level actor, asynchronously.
    public void stop(ActorRef<?> actor) {
        system.tell(new Guardian.Stop(actor));
    }

    public String host() {
        return options.host;
    }

    /// Returns the actual remoting port, even if port 0 was requested; 0 for a standalone JVM.
    public int port() {
        return system.address().getPort().orElse(0);
    }

    /// Starts the bus of a node in this JVM; see [ArteryBus#start].
    public ArteryBus startBus(int nodePort, RandomGenerator random, BusListener listener) {
        if (finder == null) throw new IllegalStateException("a standalone JVM has no bus");
        return ArteryBus.start(this, finder, nodePort, random, listener);
    }

    /// Returns the directory of nodes in all JVMs that this one has joined.
    public NodeDirectory directory() {
        return new NodeDirectory(this);
    }

    /// Joins the Akka cluster of `seeds` (`ip:port` of other JVMs' remoting) in the background, or
    /// founds it; see [ClusterBootstrap]. Call only once.
    public void join(List<String> seeds) {
        var _ = join(seeds, List.of());
    }

    /// @param others further JVMs to connect to
    /// @return completes when messages pass between this JVM and all those that respond
    public CompletableFuture<Void> join(List<String> seeds, List<String> others) {
        if (finder == null)
            throw new IllegalStateException("a standalone JVM cannot join a cluster");
        var connected = new CompletableFuture<Void>();
        var bootstrap =
                spawn(
                        ClusterBootstrap.create(
                                seeds.stream().map(Jvm::toAddress).toList(),
                                others.stream().map(Jvm::toAddress).toList(),
                                connected),
                        "bootstrap",
                        Props.empty());
        finder.tell(new EndpointFinder.Register(ClusterBootstrap.PORT, bootstrap.narrow()));
        return connected;
    }

    static Address toAddress(String hostAndPort) {
        int colon = hostAndPort.lastIndexOf(':');
        return Address.apply(
                "akka",
                NAME,
                hostAndPort.substring(0, colon),
                Integer.parseInt(hostAndPort.substring(colon + 1)));
    }

    static String toText(Address address) {
        return address.getHost().orElse("") + ":" + address.getPort().orElse(0);
    }

    /// Leaves the Akka cluster gracefully, so that the other JVMs need not detect the exit.
    ///
    /// @return completes when this JVM has been removed
    public CompletionStage<?> leave() {
        var terminated = system.getWhenTerminated();
        if (terminated.toCompletableFuture().isDone()) return terminated;
        var cluster = Cluster.get(system);
        var removal = new CompletableFuture<Boolean>();
        ActorRef<SelfRemoved> subscriber =
                spawnAnonymous(
                        Behaviors.receiveMessage(_ -> {
                            removal.complete(true);
                            return Behaviors.stopped();
                        }),
                        Props.empty());
        cluster.subscriptions().tell(Subscribe.create(subscriber, SelfRemoved.class));
        cluster.manager().tell(Leave.create(system.address()));
        return removal;
    }

    /// Runs a task after a delay, unless the actor system has terminated by then.
    public void schedule(Duration delay, Runnable action) {
        system.scheduler().scheduleOnce(delay, action, system.executionContext());
    }

    /// Stops all actors and closes the port. The other JVMs remove this one when their connections
    /// are refused.
    public CompletionStage<?> stop() {
        system.terminate();
        return system.getWhenTerminated();
    }
}
