package hearsay.simulations.simulator.run.step;

import hearsay.simulations.faults.testbed.Operator;
import hearsay.simulations.observer.protocol.Occurrence;
import hearsay.simulations.observer.protocol.ViewQuery;
import hearsay.simulations.simulator.run.step.StepReport.Status;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/// Watches what nodes believe, by asking them.
final class ViewWatch extends Watch {
    private static final long POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(25);

    private static final long LOCAL_REPLY_NANOS = TimeUnit.MILLISECONDS.toNanos(1);

    private final List<Poller> pollers = new ArrayList<>();
    private long nextNumber;

    ViewWatch(StepContext context, Step step, Consumer<StepReport.Result> onEnd) {
        super(context, step, onEnd);
    }

    @Override
    void start() {
        for (int node : nodes.ports()) {
            var fields =
                    ViewQuery.fieldsOf(
                            context.testbed.topology(),
                            context.isSentinel(node),
                            pattern.others().isEmpty());
            if (!fields.containsAll(pattern.fields())) {
                end(Status.UNDECIDED, "The view of %s does not have these fields.".formatted(node));
                return;
            }
            for (int subject : others.ports()) pollers.add(new Poller(node, subject));
        }
        nextNumber = context.log.count();
        pollers.forEach(Poller::poll);
    }

    /// Asks a node at once when something has happened there, because its view may have changed.
    @Override
    void scan() {
        if (isOver()) return;
        for (var entry : context.log.visibleFrom(nextNumber))
            if (!context.log.isRoutine(entry.occurrence))
                for (Poller poller : pollers)
                    if (poller.query.node() == entry.occurrence.node()) poller.poll();
        nextNumber = context.log.count();
    }

    @Override
    void cancel() {
        if (isOver()) return;
        super.cancel();
        pollers.forEach(poller -> poller.session.close());
    }

    private void expire() {
        if (isNever()) {
            passNever();
            return;
        }
        String answers =
                pollers.stream()
                        .filter(poller -> !poller.isMet)
                        .limit(MAX_LISTED)
                        .map(poller -> "\n" + poller.lastAnswer)
                        .collect(Collectors.joining());
        failExpect(" The last answer:" + answers + listRecent());
    }

    /// Reads one view until it matches or the time is up.
    private final class Poller {
        final Operator.Session session = context.testbed.openForViews();
        final ViewQuery query;
        final int subject;
        String lastAnswer = "";
        long askedNanos;
        long unmetUntilNanos;
        boolean isAsking;

        /// Whether something has occurred at the node since the current question was sent.
        boolean isDue;

        boolean isMet;
        boolean hasFailed;
        boolean isFinished;

        Poller(int node, int subject) {
            this.subject = subject;
            var wanted = new ArrayList<>(pattern.fields());
            if (step.action() instanceof Step.Expect expect) wanted.addAll(expect.saves().values());
            query =
                    new ViewQuery(
                            context.testbed,
                            context.names,
                            node,
                            subject == Matches.NO_NODE ? node : subject,
                            wanted);
        }

        void poll() {
            isDue = isAsking;
            if (isOver() || isAsking || isFinished) return;
            isAsking = true;
            askedNanos = context.testbed.nanos();
            query.ask(session, context.isSentinel(query.node()), this::onView, this::onFailure);
        }

        private void onView(Map<String, String> fields) {
            if (isOver()) return;
            isAsking = false;
            hasFailed = false;
            var view =
                    new Occurrence(
                            context.testbed.nanos(), ViewQuery.VIEW, query.node(), 0, fields);
            lastAnswer = format(view);
            // Real processes are asked one after the other, so a late answer says nothing about its
            // node.
            long answeredNanos =
                    context.testbed.runtime().isSimulated() ? view.nanos() - LOCAL_REPLY_NANOS : 0;
            if (isNever()
                    && answeredNanos > deadlineNanos
                    && (meetsConditions(view)
                            || askedNanos < deadlineNanos - step.timeLimit().toNanos() / 2)) {
                end(
                        Status.UNDECIDED,
                        "%s gave its view only after the step's time was up."
                                .formatted(query.node()));
                return;
            }
            isMet = meetsConditions(view) && answeredNanos <= deadlineNanos;
            if (isMet)
                onMatch(view, subject, Math.max(unmetUntilNanos, answeredNanos - POLL_NANOS));
            next();
        }

        /// A query may fail once, because a Sentinel closes the clients of a node that it
        /// reconfigures.
        private void onFailure(String reason) {
            isAsking = false;
            lastAnswer = "  %s did not give its view: %s".formatted(query.node(), reason);
            if (!isNever()) next();
            else if (hasFailed) end(Status.UNDECIDED, lastAnswer.strip());
            else context.after(0, this::poll);
            hasFailed = true;
        }

        private void next() {
            if (isOver()) return;
            long lastAskedNanos = askedNanos;
            unmetUntilNanos = lastAskedNanos + 1;
            long remainingNanos = deadlineNanos - context.testbed.nanos();
            isFinished = isMet || remainingNanos <= 0;
            if (!isFinished)
                context.after(
                        isDue ? 0 : Math.min(POLL_NANOS, remainingNanos),
                        () -> {
                            if (askedNanos == lastAskedNanos) poll();
                        });
            else if (pollers.stream().allMatch(poller -> poller.isFinished)) expire();
        }
    }
}
