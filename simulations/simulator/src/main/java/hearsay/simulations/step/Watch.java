package hearsay.simulations.step;

import hearsay.simulations.fault.Quantities;
import hearsay.simulations.protocol.Occurrence;
import hearsay.simulations.protocol.ViewQuery;
import hearsay.simulations.step.StepReport.Status;
import hearsay.simulations.testbed.Operator;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.StringJoiner;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// An `expect` or a `never` in progress.
final class Watch {

    private static final long POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(25);

    /// The logs of real processes are read with a delay.
    private static final long LOG_DELAY_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    private static final int MAX_LISTED = 10;

    private final StepContext context;
    private final Step step;
    private final OccurrencePattern pattern;
    private final Consumer<StepReport.Result> onEnd;
    private final List<Integer> nodes;
    private final List<Integer> others;
    private final long deadlineNanos;
    private final List<Poller> pollers = new ArrayList<>();
    private int nextIndex;
    private long unmetUntilNanos;
    private boolean isOver;

    Watch(StepContext context, Step step, Consumer<StepReport.Result> onEnd) {
        this.context = context;
        this.step = step;
        this.onEnd = onEnd;
        pattern = step.pattern().orElseThrow();
        nodes = context.resolve(pattern.nodes());
        others = context.resolve(pattern.others().orElse(NodeFilter.ANY));
        deadlineNanos = context.testbed.nanos() + step.timeLimit().toNanos();
        nextIndex = context.firstVisible();
    }

    void begin() {
        if (isOver) return;
        if (nodes.isEmpty() || others.isEmpty()) {
            end(Status.UNDECIDED, "It selects no node.");
            return;
        }
        if (!pattern.isView()) {
            context.testbed.at(
                    deadlineNanos + (context.testbed.runtime().isSimulated() ? 0 : LOG_DELAY_NANOS),
                    () -> {
                        scan();
                        expire();
                    });
            scan();
            return;
        }
        for (int node : nodes)
            for (int subject : pattern.others().isPresent() ? others : List.of(node))
                pollers.add(new Poller(node, subject));
        pollers.forEach(Poller::poll);
    }

    /// Returns the time from which the next step looks.
    long unmetUntilNanos() {
        return unmetUntilNanos;
    }

    boolean isAbout(Occurrence occurrence) {
        return occurrence.name().equals(pattern.name())
                && nodes.contains(occurrence.node())
                && (!occurrence.isMessage() || others.contains(occurrence.receiver()));
    }

    private boolean matches(Occurrence occurrence) {
        return isAbout(occurrence)
                && pattern.conditions().stream()
                        .allMatch(each -> each.holdsFor(occurrence, context.saved));
    }

    /// Examines the messages and events that are new.
    void scan() {
        for (; !isOver && nextIndex < context.size(); nextIndex++) {
            var found =
                    context.get(nextIndex, pattern.name()::equals)
                            .filter(each -> each.nanos() <= deadlineNanos && matches(each));
            if (found.isEmpty()) continue;
            context.markMatched(nextIndex);
            unmetUntilNanos = found.get().nanos();
            onMatch(found.get());
        }
    }

    private void onMatch(Occurrence match) {
        if (!(step.action() instanceof Step.Expect expect)) {
            end(
                    Status.FAILED,
                    "It occurred:\n"
                            + format(match)
                            + describeSaved()
                            + list(
                                    "Since the previous step:",
                                    recent(name -> !StepContext.isRoutine(name))));
            return;
        }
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

    private void expire() {
        if (isOver) return;
        unmetUntilNanos = deadlineNanos;
        if (step.action() instanceof Step.Never) {
            end(Status.PASSED, "");
            return;
        }
        var text =
                new StringBuilder(
                        "It did not occur within "
                                + Quantities.of(step.timeLimit())
                                + "."
                                + describeSaved());
        if (pattern.isView()) text.append(" The last answer:");
        pollers.stream()
                .filter(poller -> !poller.isMet)
                .limit(MAX_LISTED)
                .forEach(poller -> text.append('\n').append(poller.lastAnswer));
        List<Occurrence> similar = recent(pattern.name()::equals);
        if (similar.stream().anyMatch(this::isAbout))
            similar = similar.stream().filter(this::isAbout).toList();
        String evidence =
                similar.isEmpty()
                        ? list(
                                "Since the previous step:",
                                recent(name -> !StepContext.isRoutine(name)))
                        : list("These came instead:", similar);
        if (evidence.isEmpty() && !pattern.isView())
            evidence =
                    list(
                            "Nothing came since the previous step. Before it:",
                            context.trace(each -> false).stream()
                                    .filter(this::involvesNodes)
                                    .toList());
        end(Status.FAILED, text + evidence);
    }

    private List<Occurrence> recent(Predicate<String> hasName) {
        return IntStream.range(context.firstVisible(), context.size())
                .boxed()
                .flatMap(index -> context.get(index, hasName).stream())
                .filter(each -> each.name().equals(pattern.name()) || involvesNodes(each))
                .toList();
    }

    private String list(String heading, List<Occurrence> occurrences) {
        if (occurrences.isEmpty()) return "";
        int omitted = Math.max(0, occurrences.size() - MAX_LISTED);
        return "\n"
                + heading
                + (omitted == 0 ? "" : "\n  … " + omitted + " earlier")
                + occurrences.stream()
                        .skip(omitted)
                        .map(each -> "\n" + format(each))
                        .collect(Collectors.joining());
    }

    private boolean involvesNodes(Occurrence occurrence) {
        return nodes.contains(occurrence.node()) || nodes.contains(occurrence.receiver());
    }

    private String describeSaved() {
        var text = new StringJoiner(", ", " (", ")").setEmptyValue("");
        context.saved.forEach((name, value) -> text.add(name + " = " + value));
        return text.toString();
    }

    /// Of a message, shows the first field, those that the step is about, and that it is held.
    private String format(Occurrence occurrence) {
        var shown = new ArrayList<>(pattern.fields());
        occurrence.fields().keySet().stream().findFirst().ifPresent(shown::add);
        if ("yes".equals(occurrence.fields().get("held"))) shown.add("held");
        return String.format(
                Locale.ROOT,
                "%8.3f s  %s",
                occurrence.nanos() / 1e9,
                occurrence.describe(field -> !occurrence.isMessage() || shown.contains(field)));
    }

    private void end(Status status, String detail) {
        if (isOver) return;
        cancel();
        onEnd.accept(new StepReport.Result(step, status, context.testbed.nanos(), detail));
    }

    void cancel() {
        if (isOver) return;
        isOver = true;
        pollers.forEach(poller -> poller.session.close());
    }

    /// Reads one view until the step ends. An `expect` needs all its views to match, and a `never`
    /// fails if one does.
    private final class Poller {
        final Operator.Session session = context.testbed.operator().open();
        final ViewQuery query;
        String lastAnswer = "";
        boolean isMet;
        boolean hasFailed;
        boolean isFinished;

        Poller(int node, int subject) {
            var wanted = new ArrayList<>(pattern.fields());
            if (step.action() instanceof Step.Expect expect) wanted.addAll(expect.saves().values());
            query = new ViewQuery(context.testbed, context.names, node, subject, wanted);
        }

        void poll() {
            if (isOver) return;
            boolean isSentinel = context.isSentinel(query.node());
            if (!ViewQuery.fieldsOf(
                            context.testbed.topology(), isSentinel, pattern.others().isEmpty())
                    .containsAll(pattern.fields())) {
                end(
                        Status.UNDECIDED,
                        "The view of %s does not have these fields.".formatted(query.node()));
                return;
            }
            long askedNanos = context.testbed.nanos();
            query.ask(
                    session,
                    isSentinel,
                    fields ->
                            onView(
                                    new Occurrence(
                                            context.testbed.nanos(),
                                            ViewQuery.VIEW,
                                            query.node(),
                                            0,
                                            fields),
                                    askedNanos),
                    this::onFailure);
        }

        private void onView(Occurrence view, long askedNanos) {
            if (isOver) return;
            hasFailed = false;
            lastAnswer = format(view);
            isMet = matches(view);
            if (!isMet) unmetUntilNanos = Math.max(unmetUntilNanos, askedNanos);
            if (isMet
                    && (step.action() instanceof Step.Never
                            || pollers.stream().allMatch(poller -> poller.isMet))) onMatch(view);
            else next();
        }

        /// One failure is normal, because a Sentinel closes the clients of a node that it
        /// reconfigures.
        private void onFailure(String reason) {
            isMet = false;
            lastAnswer = "  %s did not give its view: %s".formatted(query.node(), reason);
            if (step.action() instanceof Step.Expect) next();
            else if (hasFailed) end(Status.UNDECIDED, lastAnswer.strip());
            else context.after(0, this::poll);
            hasFailed = true;
        }

        private void next() {
            long remainingNanos = deadlineNanos - context.testbed.nanos();
            isFinished = remainingNanos <= 0;
            if (!isFinished) context.after(Math.min(POLL_NANOS, remainingNanos), this::poll);
            else if (pollers.stream().allMatch(poller -> poller.isFinished)) expire();
        }
    }
}
