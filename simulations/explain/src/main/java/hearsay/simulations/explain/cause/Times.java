package hearsay.simulations.explain.cause;

import hearsay.simulations.explain.read.Event;
import hearsay.simulations.faults.text.Durations;
import hearsay.simulations.observer.serverlog.LoggedLine;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;

/// Formats times of the common clock as a server logs them.
public final class Times {

    private static final long MINUTE_MILLIS = 60_000;
    private static final long HOUR_MILLIS = 60 * MINUTE_MILLIS;

    private Times() {}

    static String of(Event event) {
        return ofDay(event.millis());
    }

    public static String ofDay(long millis) {
        return format("HH:mm:ss.SSS", millis);
    }

    /// Adds its day to each time of the events that is over 12 hours from a heading's.
    static String addDays(String text, List<Event> events, long headingMillis) {
        String dated = text;
        for (Event event : events) {
            String withDay = format("HH:mm:ss.SSS 'on' dd MMM", event.millis());
            if (Math.abs(event.millis() - headingMillis) > 12 * HOUR_MILLIS
                    && !dated.contains(withDay)) dated = dated.replace(of(event), withDay);
        }
        return dated;
    }

    public static String withDate(long millis) {
        boolean hasYear =
                Instant.ofEpochMilli(millis).atZone(ZoneOffset.UTC).getYear()
                        != LoggedLine.ASSUMED_YEAR;
        return format(hasYear ? "dd MMM yyyy HH:mm:ss" : "dd MMM HH:mm:ss", millis);
    }

    /// Returns a time in ISO 8601, without a zone, because logs name none.
    public static String iso(long millis) {
        return format("yyyy-MM-dd'T'HH:mm:ss.SSS", millis);
    }

    /// Formats a length of time: `250 ms`, `8.7 s`, `12 min`, `2 h 30 min`.
    public static String duration(long millis) {
        if (millis < 5 * MINUTE_MILLIS) return Durations.formatMillis((double) millis);
        String minutes = millis % HOUR_MILLIS / MINUTE_MILLIS + " min";
        return millis < HOUR_MILLIS ? minutes : millis / HOUR_MILLIS + " h " + minutes;
    }

    private static String format(String pattern, long millis) {
        return DateTimeFormatter.ofPattern(pattern, Locale.ENGLISH)
                .format(Instant.ofEpochMilli(millis).atZone(ZoneOffset.UTC));
    }
}
