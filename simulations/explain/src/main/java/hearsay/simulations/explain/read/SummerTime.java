package hearsay.simulations.explain.read;

import hearsay.simulations.faults.text.InputException;
import java.time.DayOfWeek;
import java.time.Instant;
import java.time.Month;
import java.time.ZoneOffset;
import java.util.Set;

/// Notices that a server's local time has changed to or from summer time. Its lines name no zone.
final class SummerTime {
    private static final long HOUR_MILLIS = 3_600_000;

    /// An event this close to the change belongs to an incident that spans it.
    private static final long NEAR_MILLIS = 300_000;

    private static final Set<Month> MONTHS =
            Set.of(Month.MARCH, Month.APRIL, Month.SEPTEMBER, Month.OCTOBER, Month.NOVEMBER);

    private SummerTime() {}

    static boolean isStepBack(long previousMillis, long millis) {
        return previousMillis - millis > 60_000
                && previousMillis / HOUR_MILLIS == millis / HOUR_MILLIS
                && isNightOfChange(millis);
    }

    /// @throws InputException if the clock changes in the middle of an incident
    static void requireUnambiguous(ProcessLog process, SourceLine next) {
        long previous = process.lastLine().loggedMillis();
        long gap = next.loggedMillis() - previous;
        boolean skipsHour =
                gap > HOUR_MILLIS
                        && gap < HOUR_MILLIS + NEAR_MILLIS
                        && next.loggedMillis() / HOUR_MILLIS - previous / HOUR_MILLIS == 2
                        && isNightOfChange(previous);
        if (!skipsHour && !isStepBack(previous, next.loggedMillis())) return;
        if (process.events().reversed().stream()
                .takeWhile(event -> previous - event.line().loggedMillis() < NEAR_MILLIS)
                .anyMatch(event -> !event.signal().isProgress()))
            throw new InputException(
                    next.file(),
                    "at line %s, the clock seems to change to or from summer time during an incident, so its durations would be wrong. Convert the times to UTC, or choose another day with --since and --until."
                            .formatted(next.number()));
    }

    /// Europe, North America and Oceania change their clocks early on the first, second or last
    /// Sunday of a month.
    private static boolean isNightOfChange(long millis) {
        var time = Instant.ofEpochMilli(millis).atZone(ZoneOffset.UTC);
        return time.getDayOfWeek().equals(DayOfWeek.SUNDAY)
                && time.getHour() <= 3
                && MONTHS.contains(time.getMonth())
                && (time.getDayOfMonth() <= 14 || time.getDayOfMonth() >= 24);
    }
}
