package hearsay.simulations.launcher.process;

import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// A Sentinel's status for a monitored master, parsed from a line of its INFO.
///
/// ```
/// master0:name=mymaster,status=ok,address=127.0.0.1:7000,slaves=2,sentinels=3
/// ```
///
/// @param status `ok`, `sdown` or `odown`
/// @param sentinelCount number of Sentinels that it knows, including itself
public record SentinelStatus(
        String name, String status, int port, int replicaCount, int sentinelCount) {

    private static final Pattern LINE =
            Pattern.compile(
                    "name=(.*),status=([a-z]+),address=.*:([0-9]+),slaves=([0-9]+),sentinels=([0-9]+)");

    static Optional<SentinelStatus> of(Map<String, String> info) {
        return of(info, 0);
    }

    /// Parses the status of the monitored master with this zero-based index.
    public static Optional<SentinelStatus> of(Map<String, String> info, int index) {
        Matcher line = LINE.matcher(info.getOrDefault("master" + index, ""));
        if (!line.matches()) return Optional.empty();
        return Optional.of(
                new SentinelStatus(
                        line.group(1),
                        line.group(2),
                        Integer.parseInt(line.group(3)),
                        Integer.parseInt(line.group(4)),
                        Integer.parseInt(line.group(5))));
    }
}
