package hearsay.simulations.observer.serverlog;

import hearsay.simulations.observer.serverlog.LoggedLine.Clock;
import java.time.DateTimeException;
import java.time.LocalDate;

/// Reads one timestamp of a log line, in a twentieth of the time of a `DateTimeFormatter`.
///
/// | written by | example |
/// |---|---|
/// | Redis | `20 Nov 2026 12:00:00.123`; without the year before Redis 5 |
/// | Valkey's `iso8601` | `2026-11-20T12:00:00.123+01:00` |
/// | Valkey's `milliseconds` | `1795176000123` |
/// | syslog | `Nov 20 12:00:00` |
final class TimestampScanner {

    private static final String MONTHS = "janfebmaraprmayjunjulaugsepoctnovdec";
    private static final int EPOCH_MILLIS_DIGITS = 13;
    private static final long MILLIS_PER_DAY = 86_400_000;

    private final String text;
    private int position;
    private long millis;
    private Clock clock = Clock.LOCAL;

    TimestampScanner(String text, int position) {
        this.text = text;
        this.position = position;
    }

    int position() {
        return position;
    }

    long millis() {
        return millis;
    }

    Clock clock() {
        return clock;
    }

    /// Returns whether there is a timestamp, after optional spaces.
    boolean scan() {
        skipSpaces();
        int start = position;
        long first = number();
        if (position - start == EPOCH_MILLIS_DIGITS) {
            millis = first;
            clock = Clock.UTC;
            return true;
        }
        if (first >= 0 && accept('-')) return scanIso(first);
        int month = month();
        long day = first >= 0 ? first : number();
        skipSpaces();
        int afterDate = position;
        long year = number();
        if (position - afterDate != 4) {
            position = afterDate;
            year = LoggedLine.ASSUMED_YEAR;
        }
        skipSpaces();
        return scanTimeOf(year, month, day);
    }

    private boolean scanIso(long year) {
        long month = number();
        long day = accept('-') ? number() : -1;
        if (!(accept('T') || accept(' ')) || !scanTimeOf(year, month, day)) return false;
        if (accept('Z')) clock = Clock.UTC;
        int sign = accept('+') ? 1 : accept('-') ? -1 : 0;
        if (sign == 0) return true;
        long digits = number();
        long minutes = accept(':') ? 60 * digits + number() : digits / 100 * 60 + digits % 100;
        millis -= sign * minutes * 60_000;
        clock = Clock.UTC;
        return digits >= 0 && minutes < 24 * 60;
    }

    private boolean scanTimeOf(long year, long month, long day) {
        long hour = number();
        long minute = accept(':') ? number() : -1;
        long second = accept(':') ? number() : -1;
        if (hour < 0 || hour > 23 || minute < 0 || minute > 59 || second < 0 || second > 60)
            return false;
        if (year < 1970 || year > 2200 || month > 12 || day > 31) return false;
        try {
            millis = LocalDate.of((int) year, (int) month, (int) day).toEpochDay() * MILLIS_PER_DAY;
        } catch (DateTimeException _) {
            return false;
        }
        millis += 1000 * (3600 * hour + 60 * minute + second);
        if (accept('.'))
            for (int weight = 100; isAtDigit(); weight /= 10)
                millis += (long) weight * (text.charAt(position++) - '0');
        return true;
    }

    /// Returns the number of the month whose English name follows; -1 if none does.
    private int month() {
        skipSpaces();
        for (int month = 0; month < 12; month++) {
            if (!text.regionMatches(true, position, MONTHS, 3 * month, 3)) continue;
            position += 3;
            skipSpaces();
            return month + 1;
        }
        return -1;
    }

    /// Returns the value of the digits that follow; -1 if none do.
    private long number() {
        int start = position;
        long value = 0;
        while (isAtDigit() && position - start <= EPOCH_MILLIS_DIGITS)
            value = 10 * value + text.charAt(position++) - '0';
        return position == start ? -1 : value;
    }

    private boolean isAtDigit() {
        return position < text.length()
                && text.charAt(position) >= '0'
                && text.charAt(position) <= '9';
    }

    private boolean accept(char expected) {
        if (position >= text.length() || text.charAt(position) != expected) return false;
        position++;
        return true;
    }

    private void skipSpaces() {
        while (accept(' ') || accept('\t')) continue;
    }
}
