package hearsay.simulations.dev.benchmark;

import hearsay.simulations.claims.measure.MeasuredNode;
import hearsay.simulations.claims.measure.PingLatencyProbe;
import hearsay.simulations.console.CommandFailedException;
import hearsay.simulations.console.statistics.Sample;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;

/// Measures how long one client's expensive request delays other clients.
///
/// An error counts as a reply and is printed. The measurement aborts if the node stops serving
/// afterwards.
final class GreedyClientMeasurement implements InterleavedMeasurement {

    private static final int ROUNDS = 3;

    private final int scalePercent;

    GreedyClientMeasurement(int scalePercent) {
        this.scalePercent = scalePercent;
    }

    @Override
    public String title() {
        return "the longest wait of another client in ms while one client sends this; medians of "
                + ROUNDS;
    }

    @Override
    public List<String> rows() {
        return Arrays.stream(GreedyRequest.values())
                .map(request -> request.describe(scalePercent))
                .toList();
    }

    @Override
    public List<List<Double>> of(List<MeasuredNode> nodes, Consumer<String> progress) {
        List<List<Double>> columns = new ArrayList<>();
        for (var node : nodes) {
            node.call("CONFIG", "SET", "maxclients", "10100");
            columns.add(new ArrayList<>());
        }
        for (var request : GreedyRequest.values()) {
            var waitsMillis = new double[nodes.size()][ROUNDS];
            for (int round = 0; round < ROUNDS; round++) {
                for (int i = 0; i < nodes.size(); i++)
                    waitsMillis[i][round] = measureLongestWait(nodes.get(i), request, progress);
            }
            progress.accept(
                    request.describe(scalePercent) + ": " + formatRounds(nodes, waitsMillis));
            for (int i = 0; i < nodes.size(); i++)
                columns.get(i).add(Sample.of(waitsMillis[i]).median());
        }
        return columns;
    }

    private double measureLongestWait(
            MeasuredNode node, GreedyRequest request, Consumer<String> progress) {
        double longestMillis;
        try (var client = node.connect()) {
            var prepared = request.prepare(client, node.port(), scalePercent);
            try (var probe = new PingLatencyProbe(node.port())) {
                try {
                    prepared.send();
                } catch (IOException rejected) {
                    progress.accept(node.kind() + " rejects it: " + rejected.getMessage());
                }
                longestMillis = probe.takeLongestMillisAfterNextPong();
            }
        } catch (IOException e) {
            throw new CommandFailedException(
                    node.kind() + " does not accept the data: " + e.getMessage());
        }
        node.call("FLUSHALL");
        return longestMillis;
    }

    /// Formats the wait in each round. The first round is the slowest if the JIT compiler has not
    /// compiled the command yet.
    private static String formatRounds(List<MeasuredNode> nodes, double[][] waitsMillis) {
        var parts = new ArrayList<String>();
        for (int i = 0; i < nodes.size(); i++) {
            var rounded = Arrays.stream(waitsMillis[i]).mapToObj(Math::round).toList();
            parts.add(nodes.get(i).kind() + " " + rounded);
        }
        return String.join(", ", parts);
    }
}
