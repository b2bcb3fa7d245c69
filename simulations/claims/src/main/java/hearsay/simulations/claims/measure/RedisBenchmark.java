package hearsay.simulations.claims.measure;

import hearsay.simulations.console.CommandFailedException;
import hearsay.simulations.console.statistics.Sample;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.DoubleStream;

/// A run of `redis-benchmark`, which must be on the PATH.
///
/// @param pipelineDepth the pipeline depth of each client
/// @param args any additional options, followed by the command
public record RedisBenchmark(
        int port, int requestCount, int clientCount, int pipelineDepth, List<String> args) {

    /// Returns the median requests per second over several runs.
    double medianRate(int runCount) {
        return Sample.of(DoubleStream.generate(this::run).limit(runCount).toArray()).median();
    }

    /// Runs the benchmark and returns requests per second, the second field of the last output
    /// line: `"set a b","35354.12","0.5",…`.
    public double run() {
        try {
            var process = new ProcessBuilder(command()).redirectErrorStream(true).start();
            var lines =
                    new String(process.getInputStream().readAllBytes()).strip().lines().toList();
            boolean succeeded = process.waitFor() == 0 && !lines.isEmpty();
            var fields = succeeded ? lines.getLast().split("\",\"", -1) : new String[0];
            if (fields.length < 3)
                throw new CommandFailedException("redis-benchmark failed: " + lines);
            return Double.parseDouble(fields[fields.length - 7]);
        } catch (IOException e) {
            throw new CommandFailedException(
                    "redis-benchmark is not on the PATH: install redis-tools. (%s)"
                            .formatted(e.getMessage()));
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw new CommandFailedException("Interrupted.");
        }
    }

    private List<String> command() {
        var command = new ArrayList<>(List.of("redis-benchmark", "-p", "" + port));
        command.addAll(List.of("-n", "" + Math.max(requestCount, clientCount * pipelineDepth)));
        command.addAll(List.of("-c", "" + clientCount, "-P", "" + pipelineDepth));
        command.addAll(List.of("-r", "100000", "--csv"));
        command.addAll(args);
        return command;
    }
}
