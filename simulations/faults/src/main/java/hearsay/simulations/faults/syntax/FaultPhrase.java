package hearsay.simulations.faults.syntax;

import hearsay.simulations.faults.fault.Fault;
import hearsay.simulations.faults.fault.Quantities;
import hearsay.simulations.faults.fault.ScheduledFault;
import hearsay.simulations.faults.fault.TargetSelectorText;
import hearsay.simulations.faults.fault.When;
import hearsay.simulations.faults.text.CommandRedactor;
import java.util.stream.Collectors;

/// Describes a fault within a sentence, as in `the fault crash on any master at 2s, lasting 30s`.
public final class FaultPhrase {

    private FaultPhrase() {}

    public static String of(ScheduledFault scheduled) {
        String duration =
                scheduled.duration().map(time -> ", lasting " + Quantities.of(time)).orElse("");
        return describeAction(scheduled) + " " + describeTime(scheduled.when()) + duration;
    }

    private static String describeAction(ScheduledFault scheduled) {
        String target = TargetSelectorText.of(scheduled.target());
        return switch (scheduled.fault()) {
            case Fault.Random random ->
                    random.choices().stream()
                            .map(choice -> FaultFormatter.keyword(choice.fault()))
                            .distinct()
                            .collect(Collectors.joining(" or ", "a random ", ""));
            case Fault.Order order ->
                    "the command %s to %s"
                            .formatted(CommandRedactor.ofLine(order.command()), target);
            case Fault.PauseWorker _ -> "a pause of a worker";
            default ->
                    "the fault %s on %s"
                            .formatted(FaultFormatter.keyword(scheduled.fault()), target);
        };
    }

    private static String describeTime(When when) {
        return switch (when) {
            case When.At(var time) -> "at " + Quantities.of(time);
            case When.Every(var gap, var from, var until) ->
                    "every %s from %s until %s"
                            .formatted(
                                    Quantities.of(gap), Quantities.of(from), Quantities.of(until));
            case When.Between(var from, var until, var gap) ->
                    "%s between %s and %s"
                            .formatted(
                                    gap.isZero() ? "once" : "about every " + Quantities.of(gap),
                                    Quantities.of(from),
                                    Quantities.of(until));
            case When.On on -> "after the event " + on.event();
        };
    }
}
