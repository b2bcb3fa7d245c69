package hearsay.simulations.explain.cause;

import static hearsay.simulations.explain.cause.Statement.cannotTell;
import static hearsay.simulations.explain.cause.Statement.shown;
import static hearsay.simulations.explain.cause.Statement.suggested;
import static hearsay.simulations.explain.read.Signal.DECLARES_FAILED;
import static hearsay.simulations.explain.read.Signal.HEARS_FAILED;
import static hearsay.simulations.explain.read.Signal.MASTER_DOWN;
import static hearsay.simulations.explain.read.Signal.MASTER_LOST;
import static hearsay.simulations.explain.read.Signal.MASTER_SWITCHED;
import static hearsay.simulations.explain.read.Signal.PROMOTION_SENT;
import static hearsay.simulations.explain.read.Signal.QUORUM_REACHED;
import static hearsay.simulations.explain.read.Signal.VOTES;

import hearsay.simulations.explain.align.Timeline;
import hearsay.simulations.explain.cause.Failover.WriteLoss;
import hearsay.simulations.explain.cause.LossFinder.Loss;
import hearsay.simulations.explain.read.Event;
import hearsay.simulations.explain.read.Timeouts;
import hearsay.simulations.explain.state.NodeStates;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Describes what followed the failure of a master.
final class FailoverNarrator {

    private final Timeline timeline;
    private final Failure failure;

    private FailoverNarrator(Timeline timeline, Failure failure) {
        this.timeline = timeline;
        this.failure = failure;
    }

    /// @param hasReturnedEmpty whether the master has lost its data, and no successor still had it
    static Failover narrate(
            Failure failure,
            Finding cause,
            boolean hasReturnedEmpty,
            Timeline timeline,
            NodeStates states,
            Timeouts timeouts) {
        Optional<Comeback> comeback = Comeback.of(failure, timeline, states);
        var narrator = new FailoverNarrator(timeline, failure);
        long endOfLogs =
                timeline.logs().stream()
                        .mapToLong(log -> log.events().getLast().lastMillis())
                        .max()
                        .orElseThrow();
        Optional<TimeWithoutMaster> time =
                TimeWithoutMaster.of(failure, comeback, timeline, timeouts, endOfLogs);
        Loss loss =
                hasReturnedEmpty
                        ? new Loss(
                                WriteLoss.LIKELY,
                                suggested(
                                        "All data that the master had before is probably lost.",
                                        failure.firstSign()))
                        : new LossFinder(failure, timeline, states).find();
        var statements = new ArrayList<Statement>();
        narrator.describeDetection().ifPresent(statements::add);
        narrator.describeEnd(comeback).ifPresent(statements::add);
        time.ifPresent(known -> statements.add(known.statement()));
        failure.clusterOutages.forEach(outage -> statements.add(outage.describe(timeline)));
        Statement checkedLoss = new CrossCheck(timeline).checkNoLoss(loss.statement(), failure);
        if (!loss.isStandard()) statements.add(checkedLoss);
        return new Failover(
                cause,
                failure.signs(MASTER_LOST, MASTER_DOWN, DECLARES_FAILED)
                        .map(timeline::writerOf)
                        .distinct()
                        .toList(),
                Optional.ofNullable(failure.promotion).map(Promotion::winner),
                time,
                checkedLoss.equals(loss.statement()) ? loss.verdict() : WriteLoss.POSSIBLE,
                statements);
    }

    private Optional<Statement> describeDetection() {
        var parts = new ArrayList<String>();
        var evidence = new ArrayList<Event>();
        for (Optional<Event> sign :
                List.of(
                        failure.first(MASTER_LOST),
                        failure.first(MASTER_DOWN),
                        failure.first(QUORUM_REACHED),
                        failure.first(DECLARES_FAILED).or(() -> failure.first(HEARS_FAILED)))) {
            if (sign.isEmpty()) continue;
            String action =
                    switch (sign.get().signal()) {
                        case MASTER_LOST -> "lost its connection";
                        case MASTER_DOWN -> "marked it as down";
                        case QUORUM_REACHED -> "had a quorum for that";
                        case DECLARES_FAILED -> "declared it failed";
                        default -> "heard that it had failed";
                    };
            parts.add(
                    "%s %s at %s"
                            .formatted(
                                    timeline.writerOf(sign.get()), action, Times.of(sign.get())));
            evidence.add(sign.get());
        }
        return parts.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        new Statement(Certainty.SHOWN, String.join("; ", parts) + ".", evidence));
    }

    private Optional<Statement> describeEnd(Optional<Comeback> comeback) {
        Promotion promotion = failure.promotion;
        if (promotion == null)
            return comeback.map(FailoverNarrator::describeComeback)
                    .or(() ->
                            Optional.ofNullable(failure.recovery)
                                    .map(event ->
                                            cannotTell(
                                                    "It answered again at %s, but the logs do not show that it served its shard."
                                                            .formatted(Times.of(event)),
                                                    event)));
        return Optional.of(describePromotion(promotion));
    }

    /// A master that has been replaced logs the same line, until it hears of its successor.
    private static Statement describeComeback(Comeback comeback) {
        String text =
                "It was back as a master at %s, and the logs show no failover."
                        .formatted(Times.of(comeback.event()));
        return comeback.hasKeptRole()
                ? shown(text, comeback.event())
                : suggested(text, comeback.event());
    }

    private Statement describePromotion(Promotion promotion) {
        Event event = promotion.event();
        Optional<Event> seen =
                event.is(PROMOTION_SENT)
                        ? Promotion.findConfirmation(event, timeline)
                        : Optional.empty();
        String when =
                seen.isPresent()
                        ? "after %s and before %s".formatted(Times.of(event), Times.of(seen.get()))
                        : (event.is(MASTER_SWITCHED) ? "before " : "at ") + Times.of(event);
        String text = "%s took over %s".formatted(promotion.winner(), when);
        if (event.is(VOTES)) return suggested(text + ". Its own log would confirm that.", event);
        Statement statement =
                failure.isSuccessorGuessed()
                        ? suggested("%s, probably from %s.".formatted(text, failure.node), event)
                        : shown(text + ".", event);
        return new CrossCheck(timeline).checkPromotion(statement.citing(seen.stream()), promotion);
    }
}
