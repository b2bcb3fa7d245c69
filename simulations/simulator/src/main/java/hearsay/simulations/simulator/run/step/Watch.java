package hearsay.simulations.simulator.run.step;

import hearsay.simulations.faults.fault.Quantities;
import hearsay.simulations.observer.protocol.Occurrence;
import hearsay.simulations.observer.protocol.Participants;
import hearsay.simulations.simulator.run.step.StepReport.Status;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.StringJoiner;
import java.util.function.Consumer;
import java.util.function.Predicate;

/// An `expect` or a `never` in progress.
abstract sealed class Watch permits OccurrenceWatch, ViewWatch {
    static final int MAX_LISTED = 10;

    /// The order in which the steps of a group look at an occurrence. An `expect` must neither hide
    /// it from a `never`, nor take it from a narrower `expect`.
    static final Comparator<Watch> PRIORITY =
            Comparator.comparing((Watch watch) -> !watch.isNever())
                    .thenComparingInt(watch -> watch.nodes.spareCount() + watch.others.spareCount())
                    .thenComparingInt(watch -> -watch.pattern.conditions().size());

    final StepContext context;
    final Step step;
    final OccurrencePattern pattern;
    final NodeSelection nodes;
    final NodeSelection others;
    final long deadlineNanos;
    private final Matches matches;
    private final Consumer<StepReport.Result> onEnd;
    private long metNanos;
    private boolean isOver;

    Watch(StepContext context, Step step, Consumer<StepReport.Result> onEnd) {
        this.context = context;
        this.step = step;
        this.onEnd = onEnd;
        pattern = step.pattern().orElseThrow();
        String name = pattern.name();
        nodes =
                select(pattern.nodes())
                        .filter(port -> Participants.canCause(name, context.isSentinel(port)));
        others =
                pattern.isMessage()
                        ? select(pattern.others().orElse(NodeFilter.ANY))
                                .filter(port ->
                                        Participants.canReceive(name, context.isSentinel(port)))
                        : pattern.others()
                                .map(this::select)
                                .orElse(new NodeSelection(List.of(Matches.NO_NODE), 1));
        matches = new Matches(nodes, others, pattern.isMessage());
        deadlineNanos = context.testbed.nanos() + step.timeLimit().toNanos();
    }

    static Watch of(StepContext context, Step step, Consumer<StepReport.Result> onEnd) {
        return step.pattern().orElseThrow().isView()
                ? new ViewWatch(context, step, onEnd)
                : new OccurrenceWatch(context, step, onEnd);
    }

    private NodeSelection select(NodeFilter filter) {
        NodeSelection selection = filter.select(context, pattern.isView() ? NodeSelection.EACH : 1);
        if (!isNever()
                && filter.refersToEarlierStep()
                && !selection.needsEach()
                && selection.ports().size() > 1)
            context.refuse(step.line(), filter.describeMissingQuantifier());
        return selection;
    }

    final void begin() {
        if (isOver) return;
        if (nodes.ports().isEmpty() || others.ports().isEmpty())
            end(
                    Status.UNDECIDED,
                    pattern.isView()
                            ? "It selects no node."
                            : "It selects no node at which %s can occur."
                                    .formatted(pattern.name()));
        else if (isNever()
                && !pattern.conditions().stream().allMatch(each -> each.canHold(context.saved)))
            end(Status.UNDECIDED, "One of its conditions can never hold." + describeSaved());
        else start();
    }

    abstract void start();

    /// Examines the messages and events that are new.
    abstract void scan();

    final boolean isNever() {
        return step.action() instanceof Step.Never;
    }

    final boolean isOver() {
        return isOver;
    }

    /// Returns the time from which the next step looks.
    final long metNanos() {
        return metNanos;
    }

    final boolean isAbout(Occurrence occurrence) {
        return occurrence.name().equals(pattern.name())
                && nodes.ports().contains(occurrence.node())
                && (!occurrence.isMessage() || others.ports().contains(occurrence.receiver()));
    }

    final boolean meetsConditions(Occurrence occurrence) {
        return pattern.conditions().stream()
                .allMatch(each -> each.holdsFor(occurrence, context.saved));
    }

    /// Counts a match, and returns whether the step needed it.
    ///
    /// @param other the receiver, the subject of a view, or [Matches#NO_NODE]
    /// @param sinceNanos the earliest time at which it can have become true
    final boolean onMatch(Occurrence match, int other, long sinceNanos) {
        if (!(step.action() instanceof Step.Expect expect)) {
            end(Status.FAILED, "It occurred:\n" + format(match) + describeSaved() + listRecent());
            return true;
        }
        if (!matches.add(match.node(), other)) return false;
        metNanos = Math.max(metNanos, sinceNanos);
        if (matches.isComplete()) pass(expect, match);
        return true;
    }

    private void pass(Step.Expect expect, Occurrence match) {
        for (var save : expect.saves().entrySet()) {
            String value =
                    switch (save.getValue()) {
                        case "node", "from" -> Integer.toString(match.node());
                        case "to" -> Integer.toString(match.receiver());
                        default -> match.fields().get(save.getValue());
                    };
            if (value == null) {
                end(
                        Status.FAILED,
                        "There is no %s to save:\n%s".formatted(save.getValue(), format(match)));
                return;
            }
            context.saved.put(save.getKey(), value);
        }
        context.setIt(List.of(match.node()));
        end(Status.PASSED, format(match).strip());
    }

    final void passNever() {
        metNanos = deadlineNanos;
        end(Status.PASSED, "");
    }

    final void failExpect(String evidence) {
        end(
                Status.FAILED,
                "It did not occur within %s.".formatted(Quantities.of(step.timeLimit()))
                        + matches.describeMissing()
                        + describeSaved()
                        + evidence);
    }

    final String listRecent() {
        return list(
                "Since the previous step:",
                recent(each -> !context.log.isRoutine(each) && involvesNodes(each)));
    }

    final List<Occurrence> recent(Predicate<Occurrence> isWanted) {
        return context.log.visibleFrom(0).stream()
                .map(entry -> entry.occurrence)
                .filter(isWanted)
                .toList();
    }

    final String list(String heading, List<Occurrence> occurrences) {
        if (occurrences.isEmpty()) return "";
        int omitted = Math.max(0, occurrences.size() - MAX_LISTED);
        var text = new StringBuilder("\n" + heading + (omitted == 0 ? "" : "\n  …"));
        for (Occurrence each : occurrences.subList(omitted, occurrences.size()))
            text.append('\n').append(format(context.withPorts(each)));
        return text.toString();
    }

    final boolean involvesNodes(Occurrence occurrence) {
        return nodes.ports().contains(occurrence.node())
                || nodes.ports().contains(occurrence.receiver());
    }

    private String describeSaved() {
        var text = new StringJoiner(", ", " (", ")").setEmptyValue("");
        context.saved.forEach((name, value) -> text.add(name + " = " + value));
        return text.toString();
    }

    /// Of a message, shows the first field, those that the step is about, and that it is held.
    final String format(Occurrence occurrence) {
        var shown = new ArrayList<>(pattern.fields());
        occurrence.fields().keySet().stream().findFirst().ifPresent(shown::add);
        if ("yes".equals(occurrence.fields().get("held"))) shown.add("held");
        return String.format(
                Locale.ROOT,
                "%8s s  %s",
                context.clock.format(occurrence.nanos()),
                occurrence.describe(field -> !occurrence.isMessage() || shown.contains(field)));
    }

    final void end(Status status, String detail) {
        if (isOver) return;
        cancel();
        onEnd.accept(new StepReport.Result(step, status, context.testbed.nanos(), detail));
    }

    void cancel() {
        isOver = true;
    }
}
