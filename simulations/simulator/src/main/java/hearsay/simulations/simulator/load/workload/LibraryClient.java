package hearsay.simulations.simulator.load.workload;

import hearsay.client.connection.Endpoint;
import hearsay.client.routing.ErrorKind;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Sends the operations of one workload client as a [Library] would. Hearsay's own client cannot
/// stand in for one: it fails fast while it is disconnected, and looks for a new master after every
/// timeout, so it recovers where they do not.
final class LibraryClient {

    /// The default `maxIdle` of Jedis.
    private static final int MAX_WARM_CONNECTIONS = 8;

    private final Workload workload;
    private final LibraryContext context;
    private final MasterLookup masters;
    private final Map<Endpoint, NodeChannel> channels = new LinkedHashMap<>();

    LibraryClient(LibraryContext context, ClientEnvironment environment, int number) {
        this.context = context;
        workload = context.workload();
        masters = new MasterLookup(context, environment, number, this::onMasterReplaced);
    }

    /// Finds the masters, retrying indefinitely, and begins to connect to them.
    void connect(Runnable onReady) {
        masters.discover(() -> {
            for (Endpoint node : masters.nodes()) channelTo(node).warmUp();
            onReady.run();
        });
    }

    void send(
            LibraryCall.Caller operation,
            byte[][][] commands,
            byte @Nullable [][] scriptWithSource) {
        new LibraryCall(
                        context,
                        masters,
                        (node, call) -> channelTo(node).send(call),
                        operation,
                        commands,
                        scriptWithSource)
                .begin();
    }

    private NodeChannel channelTo(Endpoint node) {
        return channels.computeIfAbsent(node, this::newChannel);
    }

    private NodeChannel newChannel(Endpoint node) {
        if (workload.connection().isShared()) return new SharedChannel(context, masters, node);
        // A healthy service is taken to answer within a quarter of the timeout.
        double ratePerPool =
                workload.rate() / workload.clients() / Math.max(1, masters.nodes().size());
        long overlapping = (long) Math.ceil(ratePerPool * workload.timeout().toMillis() / 4_000);
        return new PooledChannel(
                context,
                masters,
                node,
                Math.max(workload.pipeline(), Math.clamp(overlapping, 1, MAX_WARM_CONNECTIONS)));
    }

    /// @param node identifies the channel that has led to the former master
    private void onMasterReplaced(Endpoint node, Endpoint formerMaster) {
        var channel = channels.get(node);
        if (channel != null) channel.leave(formerMaster);
    }

    Map<ErrorKind, Long> handledErrors() {
        return context.handledErrors();
    }

    LibraryConnector connector() {
        return context.connector();
    }

    void close() {
        context.close();
        masters.close();
        channels.values().forEach(NodeChannel::close);
    }
}
