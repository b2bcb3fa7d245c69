package hearsay.simulations.simulator.load.workload;

import hearsay.client.connection.Connection;
import hearsay.client.connection.ConnectionSettings;
import hearsay.client.connection.Endpoint;
import hearsay.client.connection.Ports;
import hearsay.client.connection.Reply;
import hearsay.client.routing.ClusterClient;
import hearsay.client.routing.Outcome;
import hearsay.client.routing.RequestFailed;
import hearsay.client.routing.RequestOptions;
import hearsay.client.routing.RetryPolicy;
import hearsay.node.link.Link;
import hearsay.node.link.LinkListener;
import hearsay.simulations.simulator.world.scheduler.EventQueue;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.SplittableRandom;

/// Benchmarks the client's cost per request in virtual time, one request at a time: scheduled,
/// sent, answered. The second column is the baseline without the client: two deliveries over the
/// fake network.
public final class ClientBenchmark implements Outcome, LinkListener {

    private static final byte[] SLOTS_REPLY =
            "*1\r\n*3\r\n:0\r\n:16383\r\n*3\r\n$8\r\n10.0.0.1\r\n:7000\r\n$2\r\nid\r\n"
                    .getBytes(StandardCharsets.US_ASCII);
    private static final byte[] INTEGER_REPLY = ":1\r\n".getBytes(StandardCharsets.US_ASCII);
    private static final byte[] INCR = "INCR".getBytes(StandardCharsets.US_ASCII);
    private static final byte[] KEY = "key:12345".getBytes(StandardCharsets.US_ASCII);
    private static final byte[] REQUEST =
            "*2\r\n$4\r\nINCR\r\n$9\r\nkey:12345\r\n".getBytes(StandardCharsets.US_ASCII);
    private static final int REQUESTS_PER_ROUND = 1_000_000;

    private final EventQueue eventQueue = new EventQueue();
    private final FakeNetwork network = new FakeNetwork(eventQueue, 100_000);
    private final byte[] received = new byte[4096];
    private long replyCount;

    public static void main(String[] arguments) {
        var benchmark = new ClientBenchmark();
        benchmark.network.listen(7000, benchmark);
        var client =
                ClusterClient.open(
                                List.of(new Endpoint("10.0.0.1", 7000)),
                                ConnectionSettings.DEFAULT.withProtocol(2),
                                RetryPolicy.DEFAULT,
                                new SplittableRandom(1),
                                new Ports(
                                        benchmark.network,
                                        new SimulatedEventLoop(benchmark.eventQueue)))
                        .toCompletableFuture();
        while (!client.isDone()) benchmark.eventQueue.runNext();
        var rawClient = new RawClient();
        benchmark.network.open("10.0.0.1", 7000, 1, rawClient);
        for (int i = 0; i < 2; i++) benchmark.eventQueue.runNext();
        for (int round = 0; round < 6; round++) {
            long clientNanos =
                    benchmark.measureNanos(
                            () -> client.join().send(benchmark, RequestOptions.NONE, INCR, KEY));
            long allocated = -allocatedBytes();
            benchmark.measureNanos(
                    () -> client.join().send(benchmark, RequestOptions.NONE, INCR, KEY));
            allocated += allocatedBytes();
            long baselineNanos = benchmark.measureNanos(rawClient::send);
            System.out.printf(
                    "%d ns with the client, %d ns without; %d bytes%n",
                    clientNanos, baselineNanos, allocated / REQUESTS_PER_ROUND);
        }
        System.out.println(benchmark.replyCount + " answered");
    }

    private static long allocatedBytes() {
        return ((com.sun.management.ThreadMXBean) ManagementFactory.getThreadMXBean())
                .getCurrentThreadAllocatedBytes();
    }

    private long measureNanos(Runnable request) {
        long startNanos = System.nanoTime();
        for (int i = 0; i < REQUESTS_PER_ROUND; i++) {
            var _ = eventQueue.after(2_000_000, request);
            while (eventQueue.runNextUntil(eventQueue.nanos() + 2_000_000)) {}
        }
        return (System.nanoTime() - startNanos) / REQUESTS_PER_ROUND;
    }

    @Override
    public void answered(Connection from, Reply reply) {
        replyCount++;
    }

    @Override
    public void failed(RequestFailed failure) {
        throw failure;
    }

    @Override
    public void opened(Link link) {}

    @Override
    public void refused(String reason) {}

    @Override
    public void received(Link link, Incoming bytes) {
        bytes.copyTo(received, 0);
        var reply = received[8] == 'C' ? SLOTS_REPLY : INTEGER_REPLY;
        link.write(reply, 0, reply.length);
        link.flush();
    }

    @Override
    public void closed(Link link) {}

    private static final class RawClient implements LinkListener {

        private @org.jspecify.annotations.Nullable Link link;

        void send() {
            if (link == null) return;
            link.write(REQUEST, 0, REQUEST.length);
            link.flush();
        }

        @Override
        public void opened(Link opened) {
            link = opened;
        }

        @Override
        public void refused(String reason) {}

        @Override
        public void received(Link from, Incoming bytes) {}

        @Override
        public void closed(Link closed) {}
    }
}
