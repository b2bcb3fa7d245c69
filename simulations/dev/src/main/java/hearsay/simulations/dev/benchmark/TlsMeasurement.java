package hearsay.simulations.dev.benchmark;

import hearsay.node.certificate.CertificateAuthority;
import hearsay.node.certificate.CertificateDirectory;
import hearsay.node.certificate.Validity;
import hearsay.node.host.FreePorts;
import hearsay.simulations.claims.measure.MeasuredNode;
import hearsay.simulations.claims.measure.RedisBenchmark;
import hearsay.simulations.console.CommandFailedException;
import hearsay.simulations.console.statistics.Sample;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;

/// Measures requests and new connections per second over TLS 1.3, with 50 clients that use the same
/// cipher. Also reports the node's CPU time for each, which barely depends on other load on the
/// machine.
final class TlsMeasurement implements InterleavedMeasurement {

    private static final String CIPHER = "TLS_AES_128_GCM_SHA256";
    private static final int CLIENT_COUNT = 50;

    /// Number of unpipelined warm-up requests, regardless of the scale. Until then the JIT
    /// compilers use up to a tenth of the CPU time, which is not part of a request's cost.
    private static final int WARM_UP_REQUESTS = 300_000;

    /// Number of measured runs per row and node, after one warm-up run. The median is reported.
    private static final int ROUNDS = 7;

    private static final List<String> GET = List.of("get", "key:__rand_int__");
    private static final List<String> SET = List.of("set", "key:__rand_int__", "x".repeat(64));

    /// @param requestCount number of requests per run
    private record Row(String name, int requestCount, int pipelineDepth, List<String> args) {}

    private static final List<Row> ROWS =
            List.of(
                    new Row("GET, P=1", 100_000, 1, GET),
                    new Row("GET, P=16", 600_000, 16, GET),
                    new Row("GET, P=64", 1_500_000, 64, GET),
                    new Row("SET, P=1", 100_000, 1, SET),
                    new Row("SET, P=16", 600_000, 16, SET),
                    new Row("SET, P=64", 1_500_000, 64, SET),
                    new Row(
                            "connections, each for one PING",
                            1_000,
                            1,
                            List.of("-k", "0", "ping")));

    private final int scalePercent;

    TlsMeasurement(int scalePercent) {
        this.scalePercent = scalePercent;
    }

    @Override
    public String title() {
        return "requests per second over TLS 1.3 ("
                + CIPHER
                + "), and the node's CPU time for each in microseconds; P: pipeline depth of the 50 clients";
    }

    @Override
    public List<String> rows() {
        return ROWS.stream()
                .flatMap(row -> Stream.of(row.name(), row.name() + ": CPU time"))
                .toList();
    }

    @Override
    public List<List<Double>> of(List<MeasuredNode> nodes, Consumer<String> progress) {
        var directory = createCertificates();
        try {
            var servers = new ArrayList<Server>();
            for (var node : nodes) {
                var server = new Server(node, enableTls(node, directory), directory);
                server.warmUp();
                servers.add(server);
            }
            for (var row : ROWS) {
                progress.accept(row.name());
                int requestCount =
                        Math.max(
                                row.requestCount() * scalePercent / 100,
                                CLIENT_COUNT * row.pipelineDepth());
                for (var server : servers) server.begin(row, requestCount);
                for (int i = 0; i < ROUNDS; i++) servers.forEach(Server::run);
                servers.forEach(Server::finishRow);
            }
            return servers.stream().map(Server::metrics).toList();
        } finally {
            deleteRecursively(directory);
        }
    }

    /// A node and its measurements.
    private static final class Server {

        private final MeasuredNode node;
        private final int port;
        private final Path directory;
        private final List<Double> metrics = new ArrayList<>();
        private final List<Double> rates = new ArrayList<>();
        private final List<Double> cpuMicros = new ArrayList<>();
        private RedisBenchmark benchmark;

        Server(MeasuredNode node, int port, Path directory) {
            this.node = node;
            this.port = port;
            this.directory = directory;
            benchmark = benchmark(1_000_000, 64, SET);
        }

        void warmUp() {
            benchmark.run();
            benchmark(WARM_UP_REQUESTS, 1, GET).run();
        }

        void begin(Row row, int requestCount) {
            benchmark = benchmark(requestCount, row.pipelineDepth(), row.args());
            benchmark.run();
            rates.clear();
            cpuMicros.clear();
        }

        void run() {
            double before = node.cpuSeconds();
            rates.add(benchmark.run());
            cpuMicros.add((node.cpuSeconds() - before) / benchmark.requestCount() * 1e6);
        }

        void finishRow() {
            metrics.add(Sample.of(rates).median());
            metrics.add(Sample.of(cpuMicros).median());
        }

        List<Double> metrics() {
            return metrics;
        }

        private RedisBenchmark benchmark(
                int requestCount, int pipelineDepth, List<String> request) {
            var args = new ArrayList<>(List.of("--tls", "--tls-ciphersuites", CIPHER));
            args.addAll(List.of("--cacert", directory.resolve("authority.crt").toString()));
            args.addAll(request);
            return new RedisBenchmark(port, requestCount, CLIENT_COUNT, pipelineDepth, args);
        }
    }

    private static Path createCertificates() {
        try {
            var directory = Files.createTempDirectory("hearsay-tls");
            var validity = Validity.of(Instant.now(), Duration.ofDays(1));
            var authority = CertificateAuthority.create("authority", validity);
            var files = new CertificateDirectory(directory);
            files.write("authority", authority.identity());
            files.write("node", authority.issue("node", List.of("127.0.0.1"), validity));
            return directory;
        } catch (IOException e) {
            throw CommandFailedException.ofIo(e);
        }
    }

    /// Enables TLS on the node and returns its TLS port.
    private static int enableTls(MeasuredNode node, Path directory) {
        int port = FreePorts.reserve();
        node.call(
                "CONFIG",
                "SET",
                "tls-cert-file",
                directory.resolve("node.crt").toString(),
                "tls-key-file",
                directory.resolve("node.key").toString(),
                "tls-ca-cert-file",
                directory.resolve("authority.crt").toString(),
                "tls-auth-clients",
                "no",
                "tls-port",
                "" + port);
        return port;
    }

    private static void deleteRecursively(Path directory) {
        try (var files = Files.walk(directory)) {
            for (var file : files.sorted(Comparator.reverseOrder()).toList()) Files.delete(file);
        } catch (IOException _) {
            // The system eventually cleans up its temporary directory anyway.
        }
    }
}
