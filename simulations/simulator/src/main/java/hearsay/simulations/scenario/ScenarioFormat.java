package hearsay.simulations.scenario;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigRenderOptions;
import com.typesafe.config.ConfigValue;
import hearsay.simulations.syntax.ScenarioErrors;

/// The number with which a saved scenario states the meaning of its words. Files of 8fc7ff73a and
/// earlier have none; see [OldQuantifiers].
final class ScenarioFormat {
    static final String KEY = "format";

    /// Raise this when a saved text changes its meaning, and convert the earlier formats.
    static final int CURRENT = 1;

    private ScenarioFormat() {}

    /// Refuses another format at once, because the errors about its keys would mislead.
    static void requireKnown(Config scenario, ScenarioErrors errors) {
        ConfigValue value = scenario.root().get(KEY);
        if (value == null) return;
        String text = value.render(ConfigRenderOptions.concise()).replace("\"", "");
        if (text.equals(Integer.toString(CURRENT))) return;
        errors.add(
                value.origin(),
                text.matches("[1-9]\\d*")
                        ? "this scenario has format %s, but this release reads only format %s; use a newer Hearsay"
                                .formatted(text, CURRENT)
                        : "format: '%s' is not a format number; expected %s"
                                .formatted(text, CURRENT));
        errors.throwIfAny();
    }
}
