package hearsay.simulations.faults.syntax;

import com.typesafe.config.ConfigObject;
import com.typesafe.config.ConfigValue;
import java.util.Map;
import java.util.TreeMap;

/// The verbs of the command line that a scenario accepts in place of a fault's keyword.
public final class KeywordAliases {

    private static final Map<String, String> KEYWORDS =
            new TreeMap<>(Map.of("kill", "crash", "partition", "isolate"));

    private KeywordAliases() {}

    public static String keywordOf(String word) {
        return KEYWORDS.getOrDefault(word, word);
    }

    /// Returns the entry of a fault with the keyword in place of its alias.
    static ConfigObject resolve(ConfigObject entry, ScenarioErrors errors) {
        ConfigObject resolved = entry;
        for (var alias : KEYWORDS.entrySet()) {
            ConfigValue target = entry.get(alias.getKey());
            if (target == null) continue;
            resolved = resolved.withoutKey(alias.getKey());
            if (entry.containsKey(alias.getValue()))
                errors.add(
                        target.origin(),
                        "'%s' is another name for '%s'; expected only one of them"
                                .formatted(alias.getKey(), alias.getValue()));
            else resolved = resolved.withValue(alias.getValue(), target);
        }
        return resolved;
    }
}
