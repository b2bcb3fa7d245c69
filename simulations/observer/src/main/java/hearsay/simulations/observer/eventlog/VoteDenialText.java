package hearsay.simulations.observer.eventlog;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.regex.Pattern;

/// Rewords a master's reasons for denying a vote, which Redis logs in terms of its source code.
public final class VoteDenialText {

    private static final Map<Pattern, String> REWORDINGS = new LinkedHashMap<>();

    static {
        addRewording(
                "reqEpoch \\((\\d+)\\) < curEpoch\\((\\d+)\\)",
                "it asks in epoch $1, and $2 has begun");
        addRewording("already voted for epoch (\\d+)", "it has voted in epoch $1 already");
        addRewording(
                "can't vote about this master before (\\d+) milliseconds",
                "it voted about that master not long ago, and may again in $1 ms");
        addRewording(
                "slot (\\d+) epoch \\((\\d+)\\) > reqEpoch \\((\\d+)\\)",
                "it knows only epoch $3 of slot $1, not $2");
    }

    private VoteDenialText() {}

    private static void addRewording(String redisPattern, String replacement) {
        REWORDINGS.put(Pattern.compile(redisPattern), replacement);
    }

    /// Returns the reason in plain words, or unchanged if there is no rewording for it.
    public static String reword(String reason) {
        for (Map.Entry<Pattern, String> entry : REWORDINGS.entrySet()) {
            var matcher = entry.getKey().matcher(reason);
            if (matcher.matches()) return matcher.replaceAll(entry.getValue());
        }
        return reason;
    }
}
