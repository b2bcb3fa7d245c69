package hearsay.simulations.clients.report;

import hearsay.node.fault.LoggedCommand;
import hearsay.node.fault.LoggedCommand.Delivery;
import hearsay.node.fault.LoggedCommand.Outcome;
import hearsay.simulations.clients.driver.Call;
import hearsay.simulations.clients.driver.Order;
import hearsay.simulations.clients.input.Keywords;
import hearsay.simulations.clients.judge.ConnectionStates;
import hearsay.simulations.clients.run.CellResult;
import hearsay.simulations.clients.servers.Mark;
import hearsay.simulations.clients.situation.Situation;
import hearsay.simulations.clients.verdict.Judgement;
import hearsay.simulations.faults.text.Durations;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// A cell as text: the verdict, then faults, calls and the wire log in order of time.
final class Transcript {

    private static final int HEAD_LINES = 500;
    private static final int TAIL_LINES = 150;
    private static final int MAX_LINE_CHARS = 300;
    private static final int EXCERPT_COMMANDS = 3;
    private static final Pattern HANDSHAKE = Pattern.compile("hello|auth|client\\b.*");

    private record Line(long at, String text) {}

    private Transcript() {}

    static String verdict(CellResult result, String command) {
        Judgement judgement = result.judgement();
        Situation situation = result.cell().situation();
        var text = new StringBuilder(situation.about() + "\n");
        if (!situation.expected().isEmpty())
            text.append("Expected: ").append(situation.expected()).append('\n');
        text.append("\nVerdict: ").append(judgement.verdict().label()).append('\n');
        if (!judgement.reason().isEmpty())
            text.append("Reason: ").append(judgement.reason()).append('\n');
        judgement
                .recoveryMillis()
                .ifPresent(millis ->
                        text.append(
                                "Worked again %s after the servers.\n"
                                        .formatted(Durations.formatMillis((double) millis))));
        for (var each : judgement.observations()) {
            text.append(
                    "%s (%s, %s): %s\n  First case: %s\n"
                            .formatted(
                                    Keywords.of(each.finding()),
                                    each.isTradeOff() ? "trade-off" : "wrong",
                                    each.count() == 1 ? "once" : each.count() + " times",
                                    each.finding().meaning(),
                                    oneLine(each.example())));
            if (!each.note().isEmpty())
                text.append(each.isTradeOff() ? "  Price: " : "  Cause: ")
                        .append(each.note())
                        .append('\n');
        }
        return text.append("\nRepeat it: ").append(command).append('\n').toString();
    }

    /// Returns the few lines that show the main finding: the faults, the first commands that they
    /// hit, the call, and the offending commands with their connection's preceding ones. Empty
    /// without a finding.
    static String excerpt(CellResult result) {
        if (result.judgement().observations().isEmpty()) return "";
        Judgement.Observation main = result.judgement().observations().getFirst();
        var shown = new TreeSet<>(Comparator.comparingLong(LoggedCommand::sequence));
        main.commands().stream().limit(EXCERPT_COMMANDS).forEach(shown::add);
        result.log().stream()
                .filter(entry -> entry.faultId() != 0)
                .limit(EXCERPT_COMMANDS)
                .forEach(shown::add);
        for (LoggedCommand command : List.copyOf(shown)) {
            String connection = ConnectionStates.connectionOf(command);
            result.log().reversed().stream()
                    .filter(entry ->
                            entry.sequence() < command.sequence()
                                    && entry.timeMillis() >= result.faultAt())
                    .filter(entry -> ConnectionStates.connectionOf(entry).equals(connection))
                    .filter(entry -> !HANDSHAKE.matcher(entry.command()).matches())
                    .limit(EXCERPT_COMMANDS)
                    .forEach(shown::add);
        }
        List<Call> calls =
                main.calls().stream()
                        .map(result.calls()::get)
                        .map(call ->
                                new Call(call.order(), call.sentAt(), call.answer(), List.of()))
                        .toList();
        var text = new StringBuilder();
        append(text, lines(result, calls, List.copyOf(shown)), HEAD_LINES, 0, result.faultAt());
        if (calls.stream().anyMatch(call -> !call.isAnswered()))
            text.append("          the call does not return\n");
        return text.toString();
    }

    /// Returns the sequence numbers of the commands that show the findings.
    static Set<Long> offendingCommands(Judgement judgement) {
        return judgement.observations().stream()
                .flatMap(each -> each.commands().stream())
                .map(LoggedCommand::sequence)
                .collect(Collectors.toSet());
    }

    /// Returns the lines with seconds since the start of the faults. A long middle part is left
    /// out.
    static String wireLog(CellResult result) {
        List<Call> calls = result.calls().stream().filter(call -> !call.is(Order.Op.PING)).toList();
        List<Line> lines = lines(result, calls, result.log());
        int firstAfterFault =
                (int) lines.stream().filter(line -> line.at() < result.faultAt()).count();
        var text = new StringBuilder();
        append(
                text,
                lines.subList(0, firstAfterFault),
                TAIL_LINES / 3,
                TAIL_LINES / 3,
                result.faultAt());
        append(
                text,
                lines.subList(firstAfterFault, lines.size()),
                HEAD_LINES,
                TAIL_LINES,
                result.faultAt());
        return text.toString();
    }

    private static List<Line> lines(
            CellResult result, List<Call> calls, List<LoggedCommand> commands) {
        Set<Long> offending = offendingCommands(result.judgement());
        var lines = new ArrayList<Line>();
        for (Mark mark : result.marks()) lines.add(new Line(mark.at(), "=== " + mark.text()));
        for (Call call : calls)
            lines.add(
                    new Line(
                            call.sentAt(),
                            "application calls %s %s"
                                    .formatted(
                                            Keywords.of(call.order().op()),
                                            call.order().fields())));
        for (LoggedCommand entry : commands)
            lines.add(
                    new Line(
                            entry.timeMillis(),
                            describe(entry, offending.contains(entry.sequence()))));
        for (Call call : calls) {
            for (Call.Message message : call.messages())
                lines.add(new Line(message.at(), "application receives " + message.text()));
            Call.Answer answer = call.answer();
            String subject =
                    call.order().writes().isEmpty()
                            ? call.order().subject()
                            : "" + call.order().writes().getFirst().amount();
            if (answer != null)
                lines.add(
                        new Line(
                                answer.at(),
                                "application gets from %s %s: %s %s"
                                        .formatted(
                                                Keywords.of(call.order().op()),
                                                subject,
                                                Keywords.of(answer.kind()),
                                                call.answerText())));
        }
        lines.sort(Comparator.comparingLong(Line::at));
        return lines;
    }

    private static void append(
            StringBuilder text, List<Line> lines, int head, int tail, long origin) {
        for (int i = 0; i < lines.size(); i++) {
            Line line = lines.get(i);
            if (i < head || i >= lines.size() - tail || line.text().startsWith("==="))
                text.append(
                        String.format(
                                Locale.ROOT,
                                "%8.3f  %s\n",
                                (line.at() - origin) / 1000.0,
                                oneLine(line.text())));
            else if (i == head)
                text.append(
                        "          (%s lines left out)\n".formatted(lines.size() - head - tail));
        }
    }

    private static String describe(LoggedCommand entry, boolean isOffending) {
        var remarks = new ArrayList<String>();
        if (entry.outcome() != Outcome.EXECUTED) remarks.add(Keywords.of(entry.outcome()));
        if (entry.delivery() == Delivery.CUT || entry.delivery() == Delivery.LOST)
            remarks.add("reply " + Keywords.of(entry.delivery()));
        if (entry.faultId() != 0) remarks.add("hit by a fault");
        return "%s node %s #%s %s%s -> %s"
                .formatted(
                        isOffending ? ">>>" : "   ",
                        entry.node(),
                        entry.connection(),
                        remarks.isEmpty() ? "" : remarks + " ",
                        String.join(" ", entry.args()),
                        entry.reply());
    }

    /// Removes control characters, which a terminal would obey, and shortens the text.
    static String oneLine(String text) {
        String plain = text.replaceAll("\\p{Cc}+", " ");
        return plain.length() <= MAX_LINE_CHARS ? plain : plain.substring(0, MAX_LINE_CHARS) + "…";
    }
}
