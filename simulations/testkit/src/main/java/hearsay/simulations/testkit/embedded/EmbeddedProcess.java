package hearsay.simulations.testkit.embedded;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.Behaviors;
import hearsay.gossip.eventlog.ClusterLogEvent;
import hearsay.node.config.ConfigException;
import hearsay.node.config.Settings;
import hearsay.node.fault.ClientFaultInterceptor;
import hearsay.node.fault.InternalLinks;
import hearsay.node.link.LinkListener;
import hearsay.node.machine.LocalMachine;
import hearsay.node.net.EventLoops;
import hearsay.node.net.LoopTimers;
import hearsay.node.net.TcpLinks;
import hearsay.node.partition.PartitionedLinks;
import hearsay.node.port.Environment;
import hearsay.node.port.Log;
import hearsay.node.remote.Jvm;
import hearsay.node.server.Server;
import hearsay.simulations.faults.testbed.Route;
import hearsay.simulations.observer.eventlog.LogLine;
import hearsay.simulations.observer.eventlog.MemberEvent;
import hearsay.simulations.testkit.group.KitUser;
import hearsay.simulations.testkit.group.ProcessView;
import io.netty.channel.Channel;
import io.netty.channel.EventLoop;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/// A process inside this JVM, from start to exit: the real actor on its own event loop, so that a
/// pause only has to block that loop.
///
/// @param <M> the message type of its actor
abstract class EmbeddedProcess<M> {

    private static final int BACKLOG = 511;
    private static final long TIMEOUT_SECONDS = 10;
    private static final long CATCH_UP_MILLIS = 2;

    /// Accepting a connection, reading it and running its command may each take a turn of the loop.
    private static final int CATCH_UP_TURNS = 3;

    private final NodeHome home;
    private final GroupContext context;
    private final EventLoop loop;
    private final TcpLinks tcp;
    private final ImpairedLinks impairedLinks;
    private final PartitionedLinks links;
    private final Runnable partitionListener;
    private final StartupClock clock;
    private final ClientInterceptor interceptor;
    private final CompletableFuture<LinkListener> ready = new CompletableFuture<>();
    private final MailboxInterceptor<M> mailboxInterceptor;
    private final M wakeMessage;
    private @Nullable ActorRef<M> actor;
    private @Nullable Channel serverChannel;
    private volatile @Nullable ClientFaultInterceptor faultInterceptor;
    private TcpLinks.TransportLayer clientTransport = TcpLinks.PLAIN;
    private volatile @Nullable ProcessView view;
    private volatile @Nullable CountDownLatch resumeLatch;
    private volatile boolean exited;

    /// @param messageType the message class
    /// @param wakeMessage any message; sent so that the actor notices that it must stop
    EmbeddedProcess(NodeHome home, GroupContext context, Class<M> messageType, M wakeMessage) {
        this.home = home;
        this.context = context;
        clock = new StartupClock(home.clock());
        this.wakeMessage = wakeMessage;
        mailboxInterceptor =
                new MailboxInterceptor<>(
                        messageType, this::refreshView, ready::completeExceptionally);
        interceptor = new ClientInterceptor();
        var group = EventLoops.getOrCreate(home.loopName());
        loop = group.next();
        var tls = context.access().tls();
        tcp = tls == null ? new TcpLinks(group) : new TcpLinks(group, tls.outboundTransport());
        impairedLinks =
                new ImpairedLinks(
                        tcp,
                        home.port(),
                        context.exchange().conditions(),
                        context.exchange().wiretap(),
                        loop);
        links =
                new PartitionedLinks(
                        impairedLinks, to -> context.partitions().isCut(home.port(), to), loop);
        partitionListener = this::retryHeldTraffic;
        context.partitions().onChange(partitionListener);
    }

    /// Retries held traffic on the event loop, unless the loop has terminated.
    private void retryHeldTraffic() {
        try {
            loop.execute(links::applyPartition);
        } catch (RejectedExecutionException _) {
            // The process has exited.
        }
    }

    /// Resets the outbound links on a route. A paused process notices when it resumes.
    void resetLinks(Route route, Runnable onHit) {
        var done = loop.submit(() -> impairedLinks.reset(route, onHit));
        if (!isPaused()) await(done);
    }

    /// Returns the message that SIGTERM becomes.
    abstract M terminateMessage();

    /// Simulates SIGTERM.
    void terminate() {
        if (actor != null) actor.tell(terminateMessage());
    }

    /// Returns the behavior of the process's actor.
    abstract Behavior<M> behavior();

    /// Computes the process's current view, or null before it is initialized. Called on its own
    /// thread.
    abstract @Nullable ProcessView computeView();

    /// Returns whether a message may change the process's view, rather than just the state of its
    /// clients.
    abstract boolean affectsView(M message);

    /// Called for one process after another, once all processes of a new group listen.
    void joinGroup() {}

    /// Notifies peers that the process is gone, as its kernel would.
    void detachFromBus() {}

    /// Configures the TLS of client connections from the settings, now and after a CONFIG SET.
    void configureTls(Settings settings) {
        var tls = context.access().tls();
        if (tls != null) clientTransport = tls.inboundTransport(settings, home);
    }

    void begin() {
        spawn(behavior());
    }

    /// Binds the client port ahead of the start. Clients wait in its backlog until [#listen].
    ///
    /// @return an action that replaces [#begin]
    /// @throws IOException if another process has the port
    Runnable bindBeforeBegin() throws IOException {
        var behavior = behavior(); // Also configures the port's TLS.
        serverChannel = bind();
        return () -> spawn(behavior);
    }

    private void spawn(Behavior<M> behavior) {
        actor =
                context.jvm()
                        .spawnAnonymous(
                                Behaviors.intercept(() -> mailboxInterceptor, behavior),
                                Jvm.loopDispatcher(home.loopName()));
    }

    /// Triggers the process's next tick immediately.
    void tick() {
        if (actor != null) actor.tell(wakeMessage);
    }

    /// Opens the client port.
    ///
    /// @throws IOException if another process has the port
    void listen() throws IOException {
        try {
            interceptor.forwardTo(ready.get(TIMEOUT_SECONDS, TimeUnit.SECONDS));
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted while starting", interrupted);
        } catch (ExecutionException failed) {
            if (failed.getCause() instanceof ConfigException rejected) throw rejected;
            throw new IllegalStateException(home + " did not start: " + failed.getCause(), failed);
        } catch (TimeoutException failed) {
            throw cannotListen(failed);
        }
        if (serverChannel == null) serverChannel = bind();
        serverChannel.config().setAutoRead(true);
    }

    private Channel bind() throws IOException {
        try {
            // The previous process may have exited by itself just now.
            awaitNextSelect();
            var address = new InetSocketAddress(NodeHome.HOST, home.port());
            return tcp.bind(address, BACKLOG, () -> 0, clientTransport, () -> interceptor);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted while starting", interrupted);
        } catch (Exception failed) {
            throw cannotListen(failed);
        }
    }

    private IOException cannotListen(Exception cause) {
        return new IOException("cannot listen on port " + home.port() + ": " + cause, cause);
    }

    NodeHome home() {
        return home;
    }

    GroupContext context() {
        return context;
    }

    StartupClock clock() {
        return clock;
    }

    Environment environment() {
        return new Environment(
                clock,
                System::nanoTime,
                RandomGenerator.of("L64X128MixRandom"),
                InternalLinks.mark(links),
                new EventLogAppender(),
                // With only its share of the open files, a node of a large group would lower
                // maxclients below the number of its links to other nodes.
                new LocalMachine(EventLoops.multiplexingApi(), context.nodeCount(), false),
                home.disk());
    }

    /// Returns the view after the most recent event, or null before the first.
    @Nullable ProcessView view() {
        return view;
    }

    void markReady(Server server, LinkListener clients) {
        var withFaults =
                ClientFaultInterceptor.forNode(
                        context.clientFaults(),
                        home.port(),
                        server,
                        clients,
                        new LoopTimers(loop),
                        _ -> false);
        faultInterceptor = withFaults;
        ready.complete(withFaults);
    }

    /// Handles the process exiting by itself, through SHUTDOWN or a fatal error.
    void onProcessExit(boolean failed) {
        context.eventLog().append(home.name(), failed ? "exited with an error" : "shut down");
        ready.completeExceptionally(new IOException("the process exited with an error"));
        mailboxInterceptor.kill();
        closeConnections();
        detachFromBus();
        if (actor != null) actor.tell(wakeMessage);
        exited = true;
        context.eventLog().signalChange();
    }

    /// Returns whether the process has exited by itself.
    boolean hasExited() {
        return exited;
    }

    /// Returns the user as which the test kit authenticates.
    KitUser kitUser() {
        return KitUser.NONE;
    }

    /// Runs a task on the process's thread, and returns its result.
    <T> T onLoop(Callable<T> task) {
        if (isPaused()) throw new IllegalStateException(home + " is paused");
        var result = loop.submit(task);
        await(result);
        if (!result.isSuccess())
            throw new IllegalStateException("interrupted while waiting for " + home);
        return result.getNow();
    }

    /// Returns an up-to-date view, computed on the process's thread.
    ProcessView freshView() {
        if (isPaused()) throw new IllegalStateException(home + " is paused");
        await(loop.submit(() -> refreshView()));
        var current = view;
        if (current == null) throw new IllegalStateException(home + " has not started yet");
        return current;
    }

    private void refreshView(M message) {
        // Computing a view takes time in proportion to the number of nodes, so in a large group
        // it lags by up to one tick.
        boolean isDue =
                context.isLarge()
                        ? message.equals(wakeMessage)
                        : affectsView(message) || context.eventLog().hasWaiters();
        if (isDue) refreshView();
    }

    private void refreshView() {
        var current = computeView();
        if (current == null || current.equals(view)) return;
        view = current;
        context.eventLog().signalChange();
    }

    /// Simulates SIGSTOP: the thread blocks while the kernel keeps accepting connections and
    /// buffering data.
    synchronized void pause() {
        if (resumeLatch != null) return;
        var resumed = new CountDownLatch(1);
        resumeLatch = resumed;
        blockLoopUntil(resumed);
    }

    /// Lets a paused process handle its waiting input. It counts as paused throughout.
    synchronized void catchUpDuringPause() {
        var previous = resumeLatch;
        if (previous == null) return;
        var resumed = new CountDownLatch(1);
        resumeLatch = resumed;
        previous.countDown();
        catchUp();
        if (exited) resume();
        else blockLoopUntil(resumed);
    }

    private void blockLoopUntil(CountDownLatch resumed) {
        var paused = new CountDownLatch(1);
        loop.execute(() -> {
            paused.countDown();
            awaitLatch(resumed);
        });
        awaitLatch(paused);
    }

    private static void awaitLatch(CountDownLatch latch) {
        try {
            latch.await();
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    synchronized void resume() {
        var resumed = resumeLatch;
        resumeLatch = null;
        if (resumed != null) resumed.countDown();
    }

    /// Gives a resumed process a moment to accept and read what has arrived meanwhile, so that
    /// those commands count as hit by the pause.
    void catchUp() {
        try {
            for (int turn = 0; turn < CATCH_UP_TURNS; turn++)
                loop.submit(() -> loop.schedule(() -> {}, CATCH_UP_MILLIS, TimeUnit.MILLISECONDS))
                        .get(1, TimeUnit.SECONDS)
                        .get(1, TimeUnit.SECONDS);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        } catch (ExecutionException | TimeoutException _) {
            // The process runs a long command.
        }
    }

    boolean isPaused() {
        return resumeLatch != null;
    }

    /// Simulates kill -9: unsent data is lost and all open connections are closed.
    void kill() {
        mailboxInterceptor.kill();
        resume();
        detachFromBus();
        await(loop.submit(this::closeConnections));
        awaitNextSelect();
        if (actor == null) return;
        actor.tell(wakeMessage); // Any message makes the killed actor stop.
        await(mailboxInterceptor.stopped());
    }

    /// The JDK releases the socket of a closed channel only when its selector runs again. A task
    /// that the loop schedules for itself runs after that.
    private void awaitNextSelect() {
        var selected = new CompletableFuture<Boolean>();
        loop.execute(() -> loop.schedule(() -> selected.complete(true), 0, TimeUnit.NANOSECONDS));
        await(selected);
    }

    private void closeConnections() {
        if (serverChannel != null) serverChannel.close();
        if (faultInterceptor != null) faultInterceptor.close();
        interceptor.closeAll();
        context.partitions().removeListener(partitionListener);
        links.closeAll();
    }

    private static void await(Future<?> future) {
        try {
            future.get(TIMEOUT_SECONDS, TimeUnit.SECONDS);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        } catch (ExecutionException | TimeoutException failed) {
            throw new IllegalStateException("a node did not stop", failed);
        }
    }

    /// Sends the process's log to the group's event log, to keep the logs of six nodes out of a
    /// test's output.
    private final class EventLogAppender implements Log {

        @Override
        public void log(Log.Level level, String text) {
            if (level.compareTo(Log.Level.NOTICE) < 0) return;
            context.eventLog().publish(home.port(), new LogLine(text));
            context.eventLog().append(home.name(), text);
        }

        @Override
        public void logEvent(ClusterLogEvent event) {
            context.eventLog().publish(home.port(), new MemberEvent(event));
            if (event.level() == hearsay.gossip.eventlog.Level.VERBOSE) return;
            context.eventLog().append(home.name(), event.line());
        }
    }
}
