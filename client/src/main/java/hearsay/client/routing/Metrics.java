package hearsay.client.routing;

import java.util.Collections;
import java.util.EnumMap;
import java.util.Map;

/// A client's counters since it was opened.
///
/// @param requests requests started, each counted once however often it was sent
/// @param redirects requests forwarded because of MOVED or ASK
/// @param retries requests sent again after a pause
/// @param refreshes topology queries
/// @param failures requests that ended in a [RequestFailed]
/// @param errors occurrences of each kind of error; kinds that never occurred are omitted
/// @param millisAfterErrors total time that requests took after their first error
public record Metrics(
        long requests,
        long redirects,
        long retries,
        long refreshes,
        long failures,
        Map<ErrorKind, Long> errors,
        long millisAfterErrors) {

    public Metrics {
        var copy = new EnumMap<ErrorKind, Long>(ErrorKind.class);
        copy.putAll(errors);
        errors = Collections.unmodifiableMap(copy);
    }

    /// Returns the number of occurrences of this kind of error.
    public long met(ErrorKind errorKind) {
        return errors.getOrDefault(errorKind, 0L);
    }
}
