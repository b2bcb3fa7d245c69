package hearsay.simulations.observer.serverlog;

import hearsay.node.port.Log;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.Optional;
import java.util.regex.Pattern;

/// A log line of a Hearsay, Redis or Valkey server or Sentinel.
///
/// ```
/// redis-1  | 4711:M 20 Nov 2026 12:00:00.123 * Ready to accept connections
/// ```
///
/// @param prefix the text that a collector of logs has put before the line
/// @param role `M` for a master, `S` for a replica, `X` for a Sentinel, `C` during startup and in a
///   child, [#UNKNOWN_ROLE] if the format has none
/// @param millis the timestamp in milliseconds since 1970, on the clock that `clock` names
public record LoggedLine(
        String prefix,
        long pid,
        char role,
        long millis,
        Clock clock,
        Log.Level level,
        String text) {

    public static final char UNKNOWN_ROLE = '?';

    /// The year of a timestamp that has none. It is a leap year, so that every date exists.
    public static final int ASSUMED_YEAR = 2000;

    private static final Pattern CLOSED_LINK =
            Pattern.compile("Connection with .* lost\\.|Caching the disconnected .*");

    /// The meaning of a timestamp.
    public enum Clock {
        /// The server's local time, in a zone that the line does not name.
        LOCAL,
        UTC,

        /// UTC in whole seconds, which a signal handler writes whatever the format of other lines.
        UTC_SECONDS
    }

    /// Parses a line in any [format][LogLineFormats], returning empty if it is in none.
    public static Optional<LoggedLine> parse(String line) {
        return Optional.ofNullable(LogLineFormats.parse(line));
    }

    /// Returns whether the role may be wrong. A replica that changes its master has none while it
    /// closes the old link, and so logs that as a master.
    public boolean hasTransientRole() {
        return role == 'M' && CLOSED_LINK.matcher(text).matches();
    }

    /// Returns the milliseconds since the Unix epoch, if the server runs in this zone.
    public long epochMillis(ZoneId zone) {
        if (clock != Clock.LOCAL) return millis;
        var local = LocalDateTime.ofEpochSecond(Math.floorDiv(millis, 1000), 0, ZoneOffset.UTC);
        return millis - 1000L * local.atZone(zone).getOffset().getTotalSeconds();
    }
}
