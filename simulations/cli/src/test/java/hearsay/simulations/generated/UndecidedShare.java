package hearsay.simulations.generated;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

/// Counts the ordinary runs that leave a limit on outage, availability or lost writes undecided. A
/// run is ordinary if all its faults took effect, and ended while its clients ran.
final class UndecidedShare {

    /// Matches the faults that are over without a `for`.
    private static final Pattern ENDS =
            Pattern.compile(
                    "\\b(for|restart|failover|reset-links|clock-jump|reshard|move-slots|delete-pod|rolling-update|drain|send|times) =");

    private final List<String> undecided = new ArrayList<>();
    private int ordinaryCount;
    private int limitCount;
    private int undecidedLimitCount;

    void add(Run run) {
        if (!isOrdinary(run)) return;
        Answer answer = run.answer();
        // A workload without writes cannot tell whether writes would be lost.
        String metrics =
                run.calls().stream().anyMatch(Call::isWrite)
                        ? Draw.MAIN_METRICS
                        : "outage|availability";
        var limits =
                answer.limits().stream().filter(limit -> limit.metric().matches(metrics)).toList();
        var open =
                limits.stream()
                        .filter(limit -> answer.outcomeOf(limit).equals(Answer.UNDECIDED))
                        .toList();
        ordinaryCount++;
        limitCount += limits.size();
        undecidedLimitCount += open.size();
        if (!open.isEmpty())
            undecided.add(
                    "\n    seed " + run.draft().seed() + ": " + answer.describe(open.getFirst()));
    }

    private double percent() {
        return 100.0 * undecided.size() / Math.max(1, ordinaryCount);
    }

    private static boolean isOrdinary(Run run) {
        Answer answer = run.answer();
        var clients = run.requests().stream().mapToDouble(Call::start).summaryStatistics();
        return answer.haveAllFaultsHit()
                && run.draft().values("fault").stream()
                        .allMatch(fault ->
                                ENDS.matcher(fault).find() && !fault.contains("CONFIG SET"))
                && Answer.objects(answer.result(), "operations").stream()
                        .allMatch(operation -> operation.toMap().containsValue("completed"))
                && run
                        .events(
                                "fault|operator|crash|power-cut|start|restart|pause|resume|partition|heal")
                        .stream()
                        .allMatch(event ->
                                event.time() > clients.getMin() && event.time() < clients.getMax());
    }

    @Override
    public String toString() {
        return String.format(
                Locale.ROOT,
                "%d of %d ordinary runs (%.1f %%) are undecided about outage, availability or lost writes, in %d of %d limits.%s",
                undecided.size(),
                ordinaryCount,
                percent(),
                undecidedLimitCount,
                limitCount,
                String.join("", undecided));
    }
}
