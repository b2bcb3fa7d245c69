package hearsay.simulations.dev.benchmark;

import static java.nio.charset.StandardCharsets.UTF_8;

import hearsay.node.fault.CommandLog;
import hearsay.node.fault.FaultControl;
import hearsay.node.host.ClientFaultSupport;
import hearsay.node.host.FreePorts;
import hearsay.simulations.claims.measure.MeasuredNode;
import hearsay.simulations.claims.measure.RedisBenchmark;
import hearsay.simulations.console.CommandFailedException;
import hearsay.simulations.console.ProgramName;
import hearsay.simulations.console.Table;
import hearsay.simulations.console.statistics.Sample;
import hearsay.simulations.launcher.process.FaultEndpoint;
import hearsay.simulations.launcher.program.NodeKind;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/// Measures what the command log costs, and how the time to list it grows. The programs are started
/// by the `hearsay` script, so that they have the JVM options that users get.
final class CommandLogMeasurement {

    static final String TITLE =
            "INCRs per second from 50 clients, and the CPU time for each in the process that keeps"
                    + " the log; medians of 5 alternating runs";

    static final String LISTING_TITLE =
            "seconds for `log list` of a proxy's log, with the start of the JVM; medians of 3 runs";

    private static final int RUNS = 5;
    private static final int LISTING_RUNS = 3;
    private static final int CLIENTS = 50;
    private static final int PIPELINE_DEPTH = 16;
    private static final int UNPIPELINED_REQUESTS = 20_000;
    private static final int PIPELINED_REQUESTS = 240_000;
    private static final int SHORT_LOG = 5_000;
    private static final int LONG_LOG = 50_000;

    /// A server whose log can be switched.
    private interface Subject {
        /// Empties the log and switches it, and returns the port for clients.
        int prepare(boolean isLogging) throws IOException;
    }

    private final int scalePercent;
    private final Consumer<String> progress;
    private final Table throughput = new Table("", "log off", "log on", "ratio", "µs off", "µs on");
    private final Table listing = new Table("", "5,000 commands", "50,000 commands", "ratio");

    CommandLogMeasurement(int scalePercent, Consumer<String> progress) {
        this.scalePercent = scalePercent;
        this.progress = progress;
    }

    Table throughput() {
        return throughput;
    }

    Table listing() {
        return listing;
    }

    void run() {
        try {
            measureServe();
            measureNode();
            measureProxy();
        } catch (IOException e) {
            throw new CommandFailedException("Cannot measure the command log: " + e.getMessage());
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw new CommandFailedException("Interrupted.");
        }
    }

    private void measureServe() throws IOException {
        try (var serve = new Program("serve")) {
            String ready = serve.readUntil("\"token\"");
            var api = new ServeApi(field(ready, "url"), field(ready, "token"));
            String off = api.createGroup(0);
            String on = api.createGroup(CommandLog.MAX_CAPACITY);
            compare(
                    "serve",
                    serve,
                    isLogging -> {
                        api.send("DELETE", "/groups/" + field(on, "id") + "/commands", "");
                        return Integer.parseInt(field(isLogging ? on : off, "port"));
                    });
        }
    }

    private void measureNode() throws IOException {
        int port = FreePorts.reserve();
        try (var node =
                new Program("node", "--port", "" + port, "--bind", "127.0.0.1", "--save", "")) {
            node.readUntil("Ready to accept");
            compare("a launched node", node, switchable(port, port));
        } finally {
            FreePorts.release(port);
        }
    }

    private void measureProxy() throws IOException, InterruptedException {
        try (var server = MeasuredNode.start(NodeKind.REDIS_SERVER, List.of());
                var proxy = new Program("proxy", "" + server.port(), "--json")) {
            String ready = proxy.readUntil("\"port\"");
            String control = field(ready, "controlPort");
            var subject =
                    switchable(Integer.parseInt(field(ready, "port")), Integer.parseInt(control));
            compare("proxy", proxy, subject);
            for (var format : List.of(List.<String>of(), List.of("--json"))) {
                progress.accept("listing");
                double few = secondsToList(subject, SHORT_LOG, control, format);
                double many = secondsToList(subject, LONG_LOG, control, format);
                listing.addRow(
                        format.isEmpty() ? "as a table" : "as JSON",
                        decimal(few),
                        decimal(many),
                        decimal(many / few));
            }
        }
    }

    private static Subject switchable(int port, int controlPort) {
        return isLogging -> {
            FaultEndpoint.ofProxy(controlPort)
                    .call(
                            isLogging
                                    ? FaultControl.startLogRequest(CommandLog.MAX_CAPACITY)
                                    : FaultControl.stopLogRequest());
            return port;
        };
    }

    private void compare(String name, Program program, Subject subject) throws IOException {
        for (int depth : new int[] {PIPELINE_DEPTH, 1}) {
            String row = name + ", P=" + depth;
            progress.accept(row);
            int fullSize = depth == 1 ? UNPIPELINED_REQUESTS : PIPELINED_REQUESTS;
            int requests = Math.min(fullSize / 100 * scalePercent, CommandLog.MAX_CAPACITY / 2);
            var rates = new double[2][RUNS];
            var micros = new double[2][RUNS];
            // Run -1 warms the JVM up.
            for (int run = -1; run < RUNS; run++) {
                for (int isOn = 0; isOn <= 1; isOn++) {
                    int port = subject.prepare(isOn == 1);
                    double cpuBefore = program.cpuMicros();
                    rates[isOn][Math.max(run, 0)] = incr(port, requests, CLIENTS, depth);
                    micros[isOn][Math.max(run, 0)] = (program.cpuMicros() - cpuBefore) / requests;
                }
            }
            double off = Sample.of(rates[0]).median();
            double on = Sample.of(rates[1]).median();
            throughput.addRow(
                    row,
                    Long.toString(Math.round(off)),
                    Long.toString(Math.round(on)),
                    decimal(on / off),
                    decimal(Sample.of(micros[0]).median()),
                    decimal(Sample.of(micros[1]).median()));
        }
    }

    private static double incr(int port, int requests, int clients, int depth) {
        var command = List.of("INCR", "counter:__rand_int__");
        return new RedisBenchmark(port, requests, clients, depth, command).run();
    }

    private static double secondsToList(
            Subject proxy, int count, String control, List<String> format)
            throws IOException, InterruptedException {
        incr(proxy.prepare(true), count, 1, 100);
        var command = new ArrayList<>(List.of(ProgramName.NAME, "log", "list", "--proxy", control));
        command.addAll(format);
        var seconds = new double[LISTING_RUNS];
        for (int run = 0; run < LISTING_RUNS; run++) {
            long startNanos = System.nanoTime();
            var list =
                    new ProcessBuilder(command)
                            .redirectOutput(Redirect.DISCARD)
                            .redirectError(Redirect.DISCARD);
            if (list.start().waitFor() != 0)
                throw new IOException(String.join(" ", command) + " failed");
            seconds[run] = (System.nanoTime() - startNanos) / 1e9;
        }
        return Sample.of(seconds).median();
    }

    private static String decimal(double value) {
        return String.format(Locale.ROOT, "%.2f", value);
    }

    /// Returns the first string or number with this name in a JSON text.
    private static String field(String json, String name) throws IOException {
        var value = Pattern.compile("\"" + name + "\"\\s*:\\s*\"?([^\",}\\s]+)").matcher(json);
        if (!value.find())
            throw new IOException("expected the field '%s' in %s".formatted(name, json));
        return value.group(1);
    }

    private record ServeApi(String url, String token) {

        String createGroup(int logCapacity) throws IOException {
            return send(
                    "POST",
                    "/groups",
                    "{\"type\": \"single\", \"commandLog\": %s}".formatted(logCapacity));
        }

        String send(String method, String path, String body) throws IOException {
            var request =
                    (HttpURLConnection)
                            URI.create(url + path).toURL().openConnection(Proxy.NO_PROXY);
            request.setRequestMethod(method);
            request.setRequestProperty("Authorization", "Bearer " + token);
            if (!body.isEmpty()) {
                request.setDoOutput(true);
                request.setRequestProperty("Content-Type", "application/json");
                request.getOutputStream().write(body.getBytes(UTF_8));
            }
            try (var response = request.getInputStream()) {
                return new String(response.readAllBytes(), UTF_8);
            }
        }
    }

    /// A `hearsay` command that runs until it is closed.
    private static final class Program implements AutoCloseable {

        private final Process process;

        Program(String... args) throws IOException {
            var builder = new ProcessBuilder(ProgramName.NAME).redirectError(Redirect.DISCARD);
            builder.command().addAll(List.of(args));
            builder.environment().put(ClientFaultSupport.ENVIRONMENT_VARIABLE, "yes");
            process = builder.start();
        }

        /// Returns the output up to the first line that contains a text.
        String readUntil(String text) throws IOException {
            var output = new StringBuilder();
            while (output.indexOf(text) < 0) {
                String line = process.inputReader(UTF_8).readLine();
                if (line == null) throw new IOException("a server exited at its start: " + output);
                output.append(line).append('\n');
            }
            return output.toString();
        }

        double cpuMicros() {
            return process.info().totalCpuDuration().map(time -> time.toNanos() / 1e3).orElse(0.0);
        }

        @Override
        public void close() {
            process.destroyForcibly().onExit().join();
        }
    }
}
