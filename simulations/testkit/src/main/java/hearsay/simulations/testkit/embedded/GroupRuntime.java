package hearsay.simulations.testkit.embedded;

import akka.dispatch.MessageDispatcher;
import hearsay.node.fault.ClientFaults;
import hearsay.node.net.EventLoops;
import hearsay.node.remote.Jvm;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;

/// The runtime of a group's nodes: an actor system, an event loop per node, and a bus.
final class GroupRuntime implements AutoCloseable {

    private static final long SHUTDOWN_TIMEOUT_SECONDS = 10;
    private static final long FAST_TICK_NANOS = TimeUnit.MILLISECONDS.toNanos(30);

    private final List<EmbeddedNode> nodes;
    private final GroupEventLog eventLog;
    private final Timer timer;
    private final Jvm jvm;
    private final GroupContext context;

    GroupRuntime(
            List<EmbeddedNode> nodes,
            PartitionTable partitions,
            GroupEventLog eventLog,
            ClientFaults clientFaults,
            AccessSettings access) {
        this.nodes = nodes;
        this.eventLog = eventLog;
        Complaints.register(eventLog);
        for (var loop : loopNames()) EventLoops.getOrCreateDaemon(loop);
        timer = new Timer("hearsay-bus-" + nodes.getFirst().port());
        jvm = Jvm.start(Jvm.Options.standalone().withLoops(loopNames()).withoutExitOnFatalError());
        ClassPreloader.await();
        var exchange = new BusExchange(partitions, timer, System::nanoTime);
        context =
                new GroupContext(
                        jvm, nodes.size(), exchange, partitions, eventLog, clientFaults, access);
    }

    private List<String> loopNames() {
        return nodes.stream().map(EmbeddedNode::loopName).toList();
    }

    BusExchange exchange() {
        return context.exchange();
    }

    /// Starts several nodes together.
    ///
    /// @param fresh true if the whole group is new, false if the nodes are rejoining it
    /// @throws IOException if a port is taken
    void start(List<EmbeddedNode> toStart, boolean fresh) throws IOException {
        var processes = toStart.stream().map(node -> node.begin(context, fresh)).toList();
        for (var process : processes) process.listen();
    }

    /// Starts the Sentinels of a new group once all their ports are bound. Otherwise the first ones
    /// would keep reconnecting to the later ones, and that load would delay each further bind.
    ///
    /// @throws IOException if a port is taken
    void startSentinels(List<EmbeddedNode> sentinels) throws IOException {
        var processes = sentinels.stream().map(node -> node.createProcess(context, true)).toList();
        var starts = new ArrayList<Runnable>();
        for (var process : processes) starts.add(process.bindBeforeBegin());
        starts.forEach(Runnable::run);
        for (var process : processes) process.listen();
        for (var process : processes) process.joinGroup();
    }

    /// Ticks the nodes faster than their usual ten times a second while a test waits for them to
    /// find each other.
    void tickFastWhile(BooleanSupplier condition) {
        if (context.isLarge() || !condition.getAsBoolean()) return;
        for (var node : nodes) {
            var process = node.process();
            if (process != null) process.tick();
        }
        timer.schedule(FAST_TICK_NANOS, () -> tickFastWhile(condition));
    }

    @Override
    public void close() {
        for (var node : nodes) node.kill();
        timer.close();
        try {
            jvm.stop().toCompletableFuture().get(SHUTDOWN_TIMEOUT_SECONDS, TimeUnit.SECONDS);
            // Otherwise the default dispatcher's thread stays until it has been idle for a minute.
            if (jvm.system().executionContext() instanceof MessageDispatcher dispatcher)
                dispatcher.shutdown();
            EventLoops.close(loopNames(), SHUTDOWN_TIMEOUT_SECONDS * 1000);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        } catch (ExecutionException | TimeoutException e) {
            throw new IllegalStateException("the actor system did not terminate", e);
        } finally {
            Complaints.leave(eventLog);
        }
    }
}
