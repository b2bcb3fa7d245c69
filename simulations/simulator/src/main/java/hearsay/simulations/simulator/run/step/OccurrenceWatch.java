package hearsay.simulations.simulator.run.step;

import hearsay.simulations.observer.protocol.Occurrence;
import hearsay.simulations.observer.protocol.Participants;
import hearsay.simulations.simulator.run.step.StepReport.Status;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Stream;

/// Watches for a message or an event.
final class OccurrenceWatch extends Watch {
    /// The logs of real processes are read with a delay.
    private static final long LOG_DELAY_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    private static final String GAP_ADVICE =
            "between two attempts of the send before it, so their order is uncertain. To be sure, replace that send by an expect of an event or a view.";

    private List<Boolean> runningSamples = List.of();
    private long nextNumber;

    OccurrenceWatch(StepContext context, Step step, Consumer<StepReport.Result> onEnd) {
        super(context, step, onEnd);
    }

    @Override
    void start() {
        if (isNever()) runningSamples = context.sample(step.timeLimit(), this::canOccur);
        boolean isSimulated = context.testbed.runtime().isSimulated();
        context.testbed.at(deadlineNanos + (isSimulated ? 0 : LOG_DELAY_NANOS), this::expire);
        if (isSimulated) scanWithGap();
        else {
            context.after(LOG_DELAY_NANOS, this::scanWithGap);
            scan();
        }
    }

    /// Also looks between the last two attempts of a `send`. The order is uncertain there, so a
    /// match does not fail a `never`.
    private void scanWithGap() {
        if (isOver()) return;
        long changedNanos = context.log.changedNanos();
        if (matchesInGap().anyMatch(each -> each.nanos() >= changedNanos)) {
            context.refuse(step.line(), "has a match " + GAP_ADVICE);
            if (!isNever()) context.log.reopenGap();
        }
        if (!isNever()) nextNumber = 0;
        scan();
    }

    private Stream<Occurrence> matchesInGap() {
        return context.log.inGap().stream()
                .filter(this::isAbout)
                .map(context::withPorts)
                .filter(this::meetsConditions);
    }

    private boolean canOccur() {
        return !isOver()
                && Participants.areRunning(
                        pattern.name(), nodes.ports(), others.ports(), context.testbed.processes());
    }

    @Override
    void scan() {
        if (isOver()) return;
        for (var entry : context.log.visibleFrom(nextNumber)) {
            if (isOver() || entry.occurrence.nanos() > deadlineNanos || !isAbout(entry.occurrence))
                continue;
            Occurrence found = context.withPorts(entry.occurrence);
            if (meetsConditions(found) && onMatch(found, found.receiver(), found.nanos()))
                entry.take();
        }
        nextNumber = context.log.count();
    }

    private void expire() {
        scan();
        if (isOver()) return;
        if (nodes.ports().stream()
                .anyMatch(port -> context.testbed.cannotReport(port, pattern.name())))
            end(
                    Status.UNDECIDED,
                    "It was not seen, but the server's executable has no recognized log line for it. A patch has reworded that line, or removed it or the code around it.");
        else if (!isNever()) failExpect(listOthers());
        else if (Participants.haveRun(runningSamples)) passNever();
        else
            end(
                    Status.UNDECIDED,
                    pattern.isMessage()
                            ? "It could not have occurred, because the step selects no running sender with a running receiver."
                            : "It could not have occurred, because each selected node was down or paused. 'node' selects the node that reports an event, and 'with' its subject.");
    }

    private String listOthers() {
        List<Occurrence> unordered = matchesInGap().toList();
        if (!unordered.isEmpty()) return list("The step has a match " + GAP_ADVICE, unordered);
        List<Occurrence> similar = recent(this::isAbout);
        if (similar.isEmpty()) similar = recent(each -> each.name().equals(pattern.name()));
        String evidence = similar.isEmpty() ? listRecent() : list("These came instead:", similar);
        if (!evidence.isEmpty()) return evidence;
        return list(
                "Nothing else came since the previous step. Earlier:",
                context.log.trace(_ -> false).stream().filter(this::involvesNodes).toList());
    }
}
