package hearsay.node.host;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.Props;
import akka.actor.typed.Terminated;
import akka.actor.typed.javadsl.Behaviors;
import hearsay.node.config.Settings;
import hearsay.node.disk.FileNames;
import hearsay.node.link.LinkListener;
import hearsay.node.log.NodeLog;
import hearsay.node.net.EventLoops;
import hearsay.node.net.NetworkErrors;
import hearsay.node.net.TcpLinks;
import hearsay.node.remote.Jvm;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import org.jspecify.annotations.Nullable;

/// The resources around the actor of a node or Sentinel: its event loop, ports and pid file, and a
/// watchdog for the loop and the actor. If either fails, the process must exit immediately.
/// Otherwise the node would accept clients without answering them, and nothing would replace it.
public final class HostedProcess {

    private final String name;
    private final String kind;
    private final Settings settings;
    private final NodeLog log;
    private final CompletableFuture<Boolean> terminated = new CompletableFuture<>();
    private final CompletableFuture<Void> fatalError = new CompletableFuture<>();
    private volatile boolean stopping;
    private final TlsManager tlsManager;
    private @Nullable ClientPorts clientPorts;
    private @Nullable ListeningPort busPort;
    private @Nullable Path pidFile;

    /// @param name the name of the event loop and the actor
    /// @param kind the term used in the log: `node` or `Sentinel`
    public HostedProcess(String name, String kind, Settings settings, NodeLog log) {
        this.name = name;
        this.kind = kind;
        this.settings = settings;
        this.log = log;
        tlsManager = new TlsManager(settings, log);
    }

    /// Makes any uncaught error on the event loop fatal for the process.
    public void superviseLoop() {
        EventLoops.onFatalError(name, this::fail);
    }

    /// Makes an unexpected termination of the actor fatal for the process.
    public void superviseActor(Jvm jvm, ActorRef<?> actor) {
        jvm.spawn(watcher(actor), name + "-watcher", Props.empty());
    }

    private Behavior<Void> watcher(ActorRef<?> actor) {
        return Behaviors.setup(context -> {
            context.watch(actor);
            return Behaviors.receive(Void.class)
                    .onSignal(
                            Terminated.class,
                            _ -> {
                                fail(new IllegalStateException("its actor has failed"));
                                return Behaviors.stopped();
                            })
                    .build();
        });
    }

    private void fail(Throwable cause) {
        if (stopping) return;
        try {
            log.warning("This " + kind + " cannot continue: " + cause + ". Exiting...");
        } finally {
            fatalError.complete(null);
        }
    }

    /// Completes when the loop or the actor has failed. The JVM must then exit immediately.
    public CompletableFuture<Void> fatalError() {
        return fatalError;
    }

    /// Binds the client ports. Clients wait in the backlog until [#accept]. Must be called before
    /// the settings are handed to the actor.
    public void bind(TcpLinks tcp) throws StartupException {
        var ports = new ClientPorts(settings, tcp, tlsManager, log);
        clientPorts = ports;
        runOnLoop(() -> {
            tlsManager.begin();
            ports.bind();
            return ports;
        });
    }

    /// Returns the TLS configuration. Its certificates are loaded by [#bind].
    public TlsManager tlsManager() {
        return tlsManager;
    }

    /// Starts accepting clients.
    public void accept(LinkListener listener) throws StartupException {
        var ports = clientPorts;
        if (ports == null) throw new IllegalStateException("no ports for clients");
        runOnLoop(() -> {
            ports.startAccepting(listener);
            return ports;
        });
    }

    /// Binds the cluster bus port, which is unaffected by later changes to the client port.
    void bindBus(int port, ListeningPort.PortBinder binder) throws StartupException {
        if (settings.network().bind().isEmpty()) {
            throw new StartupException(
                    "No bind address is configured, but it is required for the Cluster bus.");
        }
        var busListener = new ListeningPort(binder, log);
        busPort = busListener;
        runOnLoop(() -> {
            try {
                busListener.rebind(settings.network().bind(), port);
                return busListener;
            } catch (IOException _) {
                throw listenFailure(port, "cluster");
            }
        });
    }

    static StartupException listenFailure(int port, String purpose) {
        return new StartupException(
                "Failed listening on port %s (%s), aborting.".formatted(port, purpose));
    }

    private <T> void runOnLoop(Callable<T> task) throws StartupException {
        try {
            var _ = EventLoops.getOrCreate(name).next().submit(task).get();
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw new StartupException("interrupted while starting");
        } catch (ExecutionException failed) {
            if (failed.getCause() instanceof StartupException startFailure) throw startFailure;
            throw new StartupException(NetworkErrors.of(failed));
        }
    }

    public void logReady() {
        if (stopping) return;
        if (clientPorts != null) clientPorts.logReady();
        log.markStarted();
    }

    public void writePidFile() {
        var file = settings.server().pidfile();
        if (file.isEmpty() && Daemon.isChild()) file = Daemon.DEFAULT_PID_FILE;
        if (file.isEmpty()) return;
        try {
            var path = FileNames.toPath(settings.server().resolveInDir(file));
            pidFile = Files.writeString(path, ProcessHandle.current().pid() + "\n");
        } catch (IOException failed) {
            log.warning("Failed to write PID file: " + failed);
        }
    }

    /// Signals that the actor has stopped itself.
    ///
    /// @param failed true if it stopped because of a failure
    public void markTerminated(boolean failed) {
        closePorts();
        terminated.complete(failed);
    }

    /// Completes when the actor has stopped itself, with true if it stopped because of a failure.
    public CompletableFuture<Boolean> terminated() {
        return terminated;
    }

    public void closePorts() {
        stopping = true;
        if (clientPorts != null) clientPorts.close();
        if (busPort != null) busPort.close();
    }

    /// Releases the event loop and deletes the pid file after the actor has stopped.
    public void release() {
        EventLoops.close(name);
        try {
            if (pidFile != null) Files.deleteIfExists(pidFile);
        } catch (IOException failed) {
            log.warning("Could not delete the pid file: " + failed.getMessage());
        }
    }
}
