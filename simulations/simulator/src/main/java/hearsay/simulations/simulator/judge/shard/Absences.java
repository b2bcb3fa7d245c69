package hearsay.simulations.simulator.judge.shard;

import hearsay.simulations.simulator.judge.shard.NodeObstacles.Obstacle;
import hearsay.simulations.simulator.judge.shard.ShardHistory.Vacancy;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/// Finds the times for which the peers of a master had lost it, and did not replace it.
///
/// A running master can be lost too: it may be cut off, or have come back with an identity or an
/// address that nobody knows. Its vacancy then names only the symptom that clients see.
///
/// @param failoverNanos the time within which a failover is normally over
/// @param endNanos when the scenario ended
/// @param healedNanos when all faults were healed
record Absences(
        Function<String, List<Obstacle>> logged,
        NodeObstacles obstacles,
        long failoverNanos,
        long endNanos,
        long healedNanos) {

    /// Returns the absences of one shard's masters. Causes that follow each other without a break
    /// are one absence.
    List<Vacancy> of(List<Vacancy> vacancies) {
        List<Vacancy> losses =
                vacancies.stream()
                        .filter(each -> !each.isReplaced() && each.fromNanos() < endNanos)
                        .flatMap(each -> asLoss(each).stream())
                        .sorted(Comparator.comparingLong(Vacancy::fromNanos))
                        .toList();
        List<Vacancy> absences = new ArrayList<>();
        for (Vacancy loss : losses) {
            Vacancy last = absences.isEmpty() ? loss : absences.getLast();
            if (!absences.isEmpty()
                    && last.master().equals(loss.master())
                    && last.untilNanos() >= loss.fromNanos()) {
                long untilNanos = Math.max(last.untilNanos(), loss.untilNanos());
                absences.set(absences.size() - 1, with(last, last.cause(), untilNanos));
            } else absences.add(loss);
        }
        return absences;
    }

    private Optional<Vacancy> asLoss(Vacancy vacancy) {
        if (vacancy.cause().callsForFailover()) return Optional.of(vacancy);
        if (vacancy.cause() != LossCause.CLUSTER_DOWN && vacancy.cause() != LossCause.UNREACHABLE)
            return Optional.empty();
        long fromNanos = vacancy.fromNanos();
        if (obstacles.dropsAllPackets(Integer.parseInt(vacancy.master()), fromNanos))
            return Optional.of(with(vacancy, LossCause.CUT_OFF, vacancy.untilNanos()));
        return logged.apply(vacancy.master()).stream()
                .filter(failure ->
                        failure.fromNanos() <= fromNanos && fromNanos <= failure.untilNanos())
                .flatMap(failure -> causedBy(failure, vacancy).stream())
                .filter(loss ->
                        Math.min(loss.untilNanos(), healedNanos) - fromNanos > failoverNanos)
                .findFirst();
    }

    /// Every master refuses clients for a while after its start, so only one that does so until the
    /// final healing has failed to come back.
    private Optional<Vacancy> causedBy(Obstacle failure, Vacancy vacancy) {
        if (failure.cause() == LossCause.CUT_OFF || failure.cause() == LossCause.UNREACHABLE) {
            long untilNanos = Math.min(failure.untilNanos(), vacancy.untilNanos());
            return Optional.of(with(vacancy, LossCause.CUT_OFF, untilNanos));
        }
        return failure.cause() == LossCause.DOWN && vacancy.untilNanos() >= healedNanos
                ? Optional.of(with(vacancy, LossCause.DOWN, vacancy.untilNanos()))
                : Optional.empty();
    }

    private static Vacancy with(Vacancy vacancy, LossCause cause, long untilNanos) {
        return new Vacancy(
                vacancy.shard(), vacancy.master(), cause, vacancy.fromNanos(), untilNanos, false);
    }
}
