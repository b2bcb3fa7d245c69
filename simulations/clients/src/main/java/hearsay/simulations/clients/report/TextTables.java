package hearsay.simulations.clients.report;

import hearsay.simulations.clients.driver.Settings;
import hearsay.simulations.clients.input.Keywords;
import hearsay.simulations.clients.run.Client;
import hearsay.simulations.clients.situation.Situation;
import hearsay.simulations.clients.verdict.Judgement;
import hearsay.simulations.console.Table;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/// The table for terminals and for Markdown, one for each configuration.
public final class TextTables {

    public static final String LEGEND =
            "A time: correct, and working again that soon after the servers. In capitals: wrong. In brackets: a trade-off. -: not supported. ?: not measured.";

    private TextTables() {}

    public static String forTerminal(Results results) {
        return format(results, Table::toString, "", label -> label.toUpperCase(Locale.ROOT));
    }

    public static String forMarkdown(Results results) {
        return format(
                results,
                table -> table.toMarkdown().replace("<", "&lt;"),
                "## ",
                label -> "**" + label + "**");
    }

    private static String format(
            Results results,
            Function<Table, String> layout,
            String headingPrefix,
            UnaryOperator<String> emphasis) {
        var text = new StringBuilder();
        for (Settings settings : Settings.values()) {
            List<Client> clients = results.clients(settings);
            if (clients.isEmpty()) continue;
            var table =
                    new Table(
                            row(
                                    "situation",
                                    clients.stream().map(client -> client.manifest().name())));
            for (Situation situation : results.situations())
                table.addRow(
                        row(
                                situation.name(),
                                clients.stream()
                                        .map(client ->
                                                results.find(client, situation)
                                                        .map(entry ->
                                                                label(entry.judgement(), emphasis))
                                                        .orElse(""))));
            text.append(
                    "%s%s\n\n%s\n"
                            .formatted(headingPrefix, heading(settings), layout.apply(table)));
        }
        return text.toString();
    }

    static String heading(Settings settings) {
        return settings == Settings.DEFAULTS ? "Default settings" : "Tuned settings";
    }

    private static String[] row(String first, Stream<String> rest) {
        return Stream.concat(Stream.of(first), rest).toArray(String[]::new);
    }

    private static String label(Judgement judgement, UnaryOperator<String> emphasis) {
        return switch (judgement.verdict()) {
            case WRONG -> emphasis.apply(judgement.label());
            case TRADE_OFF -> "(" + judgement.label() + ")";
            case CORRECT, NOT_SUPPORTED, NOT_MEASURED -> judgement.label();
        };
    }

    /// Returns a verdict and its main ground on one line.
    public static String summarize(Judgement judgement) {
        String ground =
                switch (judgement.verdict()) {
                    case CORRECT -> judgement.label();
                    case TRADE_OFF, WRONG ->
                            Keywords.of(judgement.observations().getFirst().finding())
                                    + ": "
                                    + judgement.observations().getFirst().example();
                    case NOT_SUPPORTED, NOT_MEASURED -> judgement.reason();
                };
        return judgement.verdict().label() + ", " + Transcript.oneLine(ground);
    }
}
