package hearsay.simulations.explain.cause;

import hearsay.simulations.explain.read.Event;
import hearsay.simulations.explain.read.ProcessLog;
import java.util.List;
import java.util.stream.Stream;

/// One or two sentences of an explanation, and the lines on which they rest.
public record Statement(Certainty certainty, String text, List<Event> evidence) {

    private static final int MAX_CITATIONS = 3;

    public Statement {
        evidence = evidence.stream().distinct().limit(MAX_CITATIONS).toList();
    }

    static Statement shown(String text, Event... evidence) {
        return new Statement(Certainty.SHOWN, text, List.of(evidence));
    }

    static Statement suggested(String text, Event... evidence) {
        return new Statement(Certainty.SUGGESTED, text, List.of(evidence));
    }

    static Statement cannotTell(String text, Event... evidence) {
        return new Statement(Certainty.CANNOT_TELL, text, List.of(evidence));
    }

    /// Returns the statement for logs of which much was not understood, where absent lines suggest
    /// nothing.
    Statement withoutGuess() {
        return certainty == Certainty.SUGGESTED
                ? new Statement(Certainty.CANNOT_TELL, text, evidence)
                : this;
    }

    /// Returns a statement that needs a line to be absent from a period. It stays shown only if the
    /// log is continuous there.
    Statement restingOnAbsence(ProcessLog process, long fromMillis, long toMillis) {
        return certainty == Certainty.SHOWN && !process.isContinuous(fromMillis, toMillis)
                ? new Statement(Certainty.SUGGESTED, text, evidence)
                : this;
    }

    /// Returns the statement as undecided, and cites the line that contradicts it.
    ///
    /// @param objection a clause that says what the line shows
    Statement contradictedBy(Event line, String objection) {
        return new Statement(
                Certainty.CANNOT_TELL,
                "The logs disagree. %s But %s.".formatted(text, objection),
                Stream.concat(evidence.stream().limit(MAX_CITATIONS - 1), Stream.of(line))
                        .toList());
    }

    /// Returns the statement with more evidence.
    Statement citing(Stream<Event> more) {
        return new Statement(certainty, text, Stream.concat(evidence.stream(), more).toList());
    }

    /// Returns the text, followed by the places of its lines.
    public String withCitations() {
        if (evidence.isEmpty()) return text;
        List<String> places = evidence.stream().map(event -> event.line().location()).toList();
        return text + " [" + String.join(", ", places) + "]";
    }
}
