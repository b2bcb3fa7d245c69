package hearsay.simulations.simulator.run;

import hearsay.simulations.simulator.run.scenario.Scenario;
import hearsay.simulations.simulator.run.syntax.ScenarioFile;
import java.util.Map;
import java.util.SortedMap;
import java.util.regex.Pattern;

/// Reads the scenarios of tests that are written for a node timeout of 2 s, and for nodes without
/// snapshots.
public final class QuickScenario {
    private static final Pattern HAS_OTHER_SOURCE =
            Pattern.compile("\\blike\\b|\\binclude\\b|^format =", Pattern.MULTILINE);

    private static final Map<String, String> LINES_BY_SETTING =
            Map.of(
                    "node-timeout", "world.node-timeout = 2s",
                    "save", "world.redis-conf.save = \"\"",
                    "rdb-del-sync-files", "world.redis-conf.rdb-del-sync-files = yes");

    private QuickScenario() {}

    /// Adds those settings as the last lines, unless the scenario states or copies its own.
    public static Scenario read(String text, String file, SortedMap<String, String> settings) {
        String stated = text + settings.keySet();
        // Lines cannot follow the closing brace of a rendered configuration.
        var completed = new StringBuilder(text.replaceFirst("^\\{(.*)}$", "$1"));
        if (!HAS_OTHER_SOURCE.matcher(stated).find())
            LINES_BY_SETTING.forEach((name, line) -> {
                if (!stated.matches("(?s).*(?<![\\w-])" + name + "(\"? *[=:]|[,\\]]).*"))
                    completed.append('\n').append(line);
            });
        return ScenarioFile.read(completed.toString(), file, settings);
    }
}
