package hearsay.simulations.clients.report;

import hearsay.node.fault.LoggedCommand;
import hearsay.node.fault.LoggedCommand.Outcome;
import hearsay.simulations.clients.driver.Call;
import hearsay.simulations.clients.driver.Order;
import hearsay.simulations.clients.run.CellResult;
import hearsay.simulations.clients.servers.Mark;
import hearsay.simulations.simulator.output.page.Page;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/// Draws a cell's faults, calls and commands over time, as SVG.
final class Timeline {

    private static final int LEFT = 90;
    private static final int WIDTH = 860;
    private static final int ROW_HEIGHT = 22;
    private static final long LEAD_MILLIS = 2_000;

    private final CellResult result;
    private final long from;
    private final long until;

    /// A set, so that a storm of commands draws each pixel once.
    private final Set<String> shapes = new LinkedHashSet<>();

    private Timeline(CellResult result) {
        this.result = result;
        from = result.faultAt() - LEAD_MILLIS;
        until =
                Stream.of(
                                result.marks().stream().map(Mark::at),
                                result.log().stream().map(LoggedCommand::timeMillis),
                                result.calls().stream()
                                        .map(call ->
                                                call.isAnswered()
                                                        ? call.answeredAt()
                                                        : call.sentAt()))
                        .flatMap(times -> times)
                        .reduce(result.faultAt() + LEAD_MILLIS, Math::max);
    }

    static String draw(CellResult result) {
        return new Timeline(result).draw();
    }

    private String draw() {
        label(0, "faults");
        for (Mark mark : result.marks())
            shapes.add(
                    "<g><title>%s</title>%s</g>"
                            .formatted(
                                    Page.escapeHtml(mark.text()),
                                    bar(0, mark.at(), mark.at(), "mark")));
        label(1, "application");
        for (Call call : result.calls()) {
            if (call.answeredAt() < from || call.is(Order.Op.PING)) continue;
            boolean isEndless = call.is(Order.Op.SUBSCRIBE) || call.is(Order.Op.WORK);
            String style = call.isAnswered() ? "error" : "open";
            shapes.add(
                    bar(
                            1,
                            call.sentAt(),
                            call.answeredAt(),
                            call.succeeded() ? "correct" : isEndless ? "open" : style));
            for (Call.Message message : call.messages())
                if (message.at() >= from) shapes.add(bar(1, message.at(), message.at(), "correct"));
        }
        List<Integer> nodes =
                result.log().stream().map(LoggedCommand::node).distinct().sorted().toList();
        for (int node : nodes) label(2 + nodes.indexOf(node), "node " + node);
        for (LoggedCommand entry : result.log()) {
            boolean isFine = entry.outcome() == Outcome.EXECUTED && entry.faultId() == 0;
            if (entry.timeMillis() >= from)
                shapes.add(
                        bar(
                                2 + nodes.indexOf(entry.node()),
                                entry.timeMillis(),
                                entry.timeMillis(),
                                isFine ? "correct" : "error"));
        }
        markFindings(nodes);
        int axisY = (nodes.size() + 2) * ROW_HEIGHT + 14;
        long stepSeconds = Math.max(1, (until - from) / 10_000);
        for (long second = 0; result.faultAt() + 1000 * second <= until; second += stepSeconds)
            shapes.add(
                    "<text x=\"%s\" y=\"%s\">%s s</text>"
                            .formatted(x(result.faultAt() + 1000 * second), axisY, second));
        return "<svg role=\"img\" aria-label=\"timeline\" viewBox=\"0 0 %s %s\">\n%s\n</svg>\n"
                .formatted(LEFT + WIDTH + 40, axisY + 6, String.join("\n", shapes));
    }

    /// Draws last, so that nothing covers the marks. A call is marked only if no command shows its
    /// finding.
    private void markFindings(List<Integer> nodes) {
        for (var finding : result.judgement().observations()) {
            String title =
                    "<g><title>"
                            + Page.escapeHtml(Transcript.oneLine(finding.example()))
                            + "</title>";
            for (LoggedCommand entry : finding.commands())
                shapes.add(
                        title
                                + bar(
                                        2 + nodes.indexOf(entry.node()),
                                        entry.timeMillis(),
                                        entry.timeMillis(),
                                        "offending")
                                + "</g>");
            if (finding.commands().isEmpty())
                for (Call call : finding.calls().stream().map(result.calls()::get).toList())
                    shapes.add(
                            title
                                    + bar(
                                            1,
                                            Math.max(call.sentAt(), result.faultAt()),
                                            call.answeredAt(),
                                            "offending")
                                    + "</g>");
        }
    }

    private void label(int row, String text) {
        shapes.add("<text x=\"0\" y=\"%s\">%s</text>".formatted(row * ROW_HEIGHT + 14, text));
    }

    private String bar(int row, long start, long end, String style) {
        return "<rect class=\"%s\" x=\"%s\" y=\"%s\" width=\"%s\" height=\"16\"/>"
                .formatted(style, x(start), row * ROW_HEIGHT + 2, Math.max(3, x(end) - x(start)));
    }

    private long x(long time) {
        return LEFT + (Math.clamp(time, from, until) - from) * WIDTH / (until - from);
    }
}
