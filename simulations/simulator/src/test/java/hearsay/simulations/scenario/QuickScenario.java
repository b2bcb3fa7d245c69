package hearsay.simulations.scenario;

import java.util.SortedMap;
import java.util.regex.Pattern;

/// Reads the scenarios of tests whose times are written for a node timeout of 2 s.
public final class QuickScenario {
    private static final Pattern HAS_TIMEOUT =
            Pattern.compile("node-timeout|\\blike\\b|\\binclude\\b|^format =", Pattern.MULTILINE);

    private QuickScenario() {}

    /// Adds that timeout as the last line, unless the scenario states or copies its own.
    public static Scenario read(String text, String file, SortedMap<String, String> settings) {
        boolean hasTimeout = HAS_TIMEOUT.matcher(text + settings.keySet()).find();
        return ScenarioFile.read(
                hasTimeout ? text : text + "\nworld.node-timeout = 2s\n", file, settings);
    }
}
