package hearsay.client;

import hearsay.client.connection.ConnectionSettings;
import hearsay.client.connection.Endpoint;
import hearsay.client.routing.ClusterClient;
import hearsay.client.routing.RetryPolicy;
import hearsay.node.link.Link;
import hearsay.node.link.LinkListener;
import hearsay.node.net.EventLoops;
import hearsay.node.net.TcpLinks;
import java.lang.management.ManagementFactory;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CountDownLatch;

/// Measures the client's cost per request over TCP, in nanoseconds of CPU time on its thread, with
/// 64 requests in flight.
///
/// Apart from CLUSTER SLOTS, the stub server answers every request with `:1`.
public final class TcpCpuBenchmark {

    private static final int IN_FLIGHT = 64;
    private static final byte[] KEY = "key:12345".getBytes(StandardCharsets.US_ASCII);
    private static final byte[] INCR = "INCR".getBytes(StandardCharsets.US_ASCII);

    private final ClusterClient client;
    private final CountDownLatch finished = new CountDownLatch(1);
    private final long totalRequests;
    private long sent;
    private long completed;
    private long cpuNanos;

    private TcpCpuBenchmark(ClusterClient client, long totalRequests) {
        this.client = client;
        this.totalRequests = totalRequests;
    }

    public static void main(String[] arguments) throws Exception {
        var loop = EventLoops.getOrCreate("server");
        var server =
                new TcpLinks(loop)
                        .listen(
                                new InetSocketAddress("127.0.0.1", 0),
                                10,
                                () -> 0,
                                new StubServer());
        var port = ((InetSocketAddress) server.localAddress()).getPort();
        StubServer.port = port;
        var settings = ConnectionSettings.DEFAULT.withProtocol(2);
        var client =
                ClusterClient.open(
                                List.of(new Endpoint("127.0.0.1", port)),
                                settings,
                                RetryPolicy.DEFAULT,
                                new SplittableRandom(1))
                        .toCompletableFuture()
                        .join();
        for (int round = 0; round < 6; round++) {
            var benchmark = new TcpCpuBenchmark(client, 300_000);
            for (int i = 0; i < IN_FLIGHT; i++) benchmark.sendNext();
            benchmark.finished.await();
            System.out.println(benchmark.cpuNanos / benchmark.totalRequests + " ns a request");
        }
        client.close();
        EventLoops.close("server");
    }

    private void sendNext() {
        sent++;
        var _ =
                client.send(INCR, KEY)
                        .thenAccept(_ -> {
                            if (++completed == IN_FLIGHT) cpuNanos = -threadCpuNanos();
                            if (completed == totalRequests) {
                                cpuNanos += threadCpuNanos();
                                finished.countDown();
                            }
                            if (sent < totalRequests) sendNext();
                        });
    }

    private static long threadCpuNanos() {
        return ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
    }

    private static final class StubServer implements LinkListener {

        private static volatile int port;

        @Override
        public void opened(Link link) {}

        @Override
        public void refused(String reason) {}

        @Override
        public void received(Link link, Incoming bytes) {
            var request = new byte[bytes.length()];
            bytes.copyTo(request, 0);
            int requestCount = 0;
            for (byte b : request) if (b == '*') requestCount++;
            if (request[8] == 'C') {
                write(link, FakeServer.singleMasterSlotsReply(new Endpoint("127.0.0.1", port)));
            } else {
                write(link, ":1\r\n".repeat(requestCount));
            }
            link.flush();
        }

        @Override
        public void closed(Link link) {}

        private static void write(Link link, String text) {
            var bytes = text.getBytes(StandardCharsets.US_ASCII);
            link.write(bytes, 0, bytes.length);
        }
    }
}
