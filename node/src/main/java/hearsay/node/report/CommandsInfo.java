package hearsay.node.report;

import hearsay.node.config.Settings;
import hearsay.node.dispatch.Command;
import hearsay.node.dispatch.CommandTable;
import hearsay.node.info.InfoSections;
import hearsay.node.info.InfoText;
import hearsay.node.resp.Doubles;
import hearsay.node.server.CommandStatistics;
import java.util.List;
import java.util.StringJoiner;
import java.util.function.Consumer;

/// The INFO sections on commands: call counts and latencies.
public final class CommandsInfo {

    private CommandsInfo() {}

    /// Registers the Commandstats and Latencystats sections for the commands in the table.
    public static void registerSections(
            InfoSections info,
            CommandTable table,
            CommandStatistics statistics,
            Settings settings) {
        info.replace("Commandstats", text -> writeCommandStats(text, table, statistics));
        info.replace(
                "Latencystats",
                text -> {
                    var percentiles = settings.server().latencyTrackingInfoPercentiles();
                    writeLatencyStats(text, table, statistics, percentiles);
                });
    }

    private static void writeLatencyStats(
            InfoText text,
            CommandTable table,
            CommandStatistics statistics,
            List<Double> percentiles) {
        forEachCommand(
                table,
                command -> {
                    var micros = statistics.latencyMicros(command.number(), percentiles);
                    if (micros.isEmpty()) return;
                    var line = new StringJoiner(",");
                    for (int i = 0; i < micros.size(); i++) {
                        var label = "p" + Doubles.text(percentiles.get(i));
                        line.add(label + "=" + InfoText.formatDecimal(micros.get(i), 3));
                    }
                    text.line("latency_percentiles_usec_" + command.fullName(), line.toString());
                });
    }

    private static void writeCommandStats(
            InfoText text, CommandTable table, CommandStatistics statistics) {
        forEachCommand(
                table,
                command -> {
                    var line = statistics.of(command.number());
                    if (line.isEmpty()) return;
                    double perCall = line.calls() == 0 ? 0 : (double) line.micros() / line.calls();
                    text.line(
                            "cmdstat_" + command.fullName(),
                            ("calls=" + line.calls())
                                    + (",usec=" + line.micros())
                                    + (",usec_per_call=" + InfoText.formatDecimal(perCall, 2))
                                    + (",rejected_calls=" + line.rejected())
                                    + (",failed_calls=" + line.failed()));
                });
    }

    private static void forEachCommand(CommandTable table, Consumer<Command> visitor) {
        for (var command : table.all()) {
            visitor.accept(command);
            command.subcommands().forEach(visitor);
        }
    }
}
