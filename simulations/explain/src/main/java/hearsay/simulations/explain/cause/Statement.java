package hearsay.simulations.explain.cause;

import hearsay.simulations.explain.read.Event;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/// One or two sentences of an explanation, and the lines on which they rest.
public record Statement(Certainty certainty, String text, List<Event> evidence) {

    public Statement {
        if (evidence.isEmpty())
            throw new IllegalArgumentException("A statement must cite a line: " + text);
        evidence = evidence.stream().distinct().toList();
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

    Statement atMostSuggested() {
        return certainty == Certainty.SHOWN
                ? new Statement(Certainty.SUGGESTED, text, evidence)
                : this;
    }

    /// Adds a sentence together with the lines that show it. Without lines it adds nothing, so no
    /// reason can be a default.
    Statement adding(List<Event> lines, Function<List<Event>, String> sentence) {
        return lines.isEmpty()
                ? this
                : new Statement(certainty, text + " " + sentence.apply(lines), evidence)
                        .citing(lines.stream());
    }

    Statement adding(Optional<Event> line, Function<Event, String> sentence) {
        return adding(line.stream().toList(), lines -> sentence.apply(lines.getFirst()));
    }

    /// Returns the statement as undecided, and cites the line that contradicts it.
    ///
    /// @param objection a clause that says what the line shows
    Statement contradictedBy(Event line, String objection) {
        return new Statement(
                Certainty.CANNOT_TELL,
                "The logs disagree. %s But %s.".formatted(text, objection),
                Stream.concat(evidence.stream(), Stream.of(line)).toList());
    }

    /// Returns the statement with more evidence.
    Statement citing(Stream<Event> more) {
        return new Statement(certainty, text, Stream.concat(evidence.stream(), more).toList());
    }

    /// Returns the text, followed by the places of its lines.
    public String withCitations() {

        List<String> places = evidence.stream().map(event -> event.line().location()).toList();
        return text + " [" + String.join(", ", places) + "]";
    }
}
