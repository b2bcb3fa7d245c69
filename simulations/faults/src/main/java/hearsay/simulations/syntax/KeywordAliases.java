package hearsay.simulations.syntax;

import com.typesafe.config.ConfigObject;
import com.typesafe.config.ConfigOrigin;
import com.typesafe.config.ConfigValue;
import hearsay.simulations.fault.TargetAliases;
import java.net.URL;
import java.util.Collections;
import java.util.Enumeration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Aliases in scenario files: deprecated keywords, and the verbs and spellings of the command line.
public final class KeywordAliases {

    /// Maps each alias to its current name.
    private static final Map<String, String> CURRENT_NAMES =
            new TreeMap<>(
                    Map.of(
                            "troubles", "faults",
                            "laws", "invariants",
                            "tell", "send",
                            "kill", "crash",
                            "partition", "isolate",
                            "with-aimed", "with-targets"));

    /// Matches an unquoted target that contains a colon. Also matches strings and comments, so that
    /// they are skipped.
    private static final Pattern COLON_TARGET =
            Pattern.compile(
                    "(?s:\"\"\".*?\"\"\")|\"(?:[^\"\\\\\\n]++|\\\\.)*+\"|(?:#|//).*"
                            + "|(=[ \t]*)("
                            + TargetAliases.COLON_PREFIX
                            + "[\\w.:-]+)");

    private KeywordAliases() {}

    /// Quotes targets such as `master-of:slot:0`, because HOCON allows a colon only in quotes.
    public static String quoteColonTargets(String text) {
        return COLON_TARGET
                .matcher(text)
                .replaceAll(match -> match.group(1) == null ? "$0" : "$1\"$2\"");
    }

    public static String currentName(String keyword) {
        return CURRENT_NAMES.getOrDefault(keyword, keyword);
    }

    /// Returns the object with each of its keys under its current name.
    public static ConfigObject resolve(ConfigObject object, ScenarioErrors errors) {
        ConfigObject renamed = object;
        for (var alias : CURRENT_NAMES.entrySet())
            renamed = rename(renamed, alias.getKey(), alias.getValue(), errors);
        return renamed;
    }

    /// Returns the class loader for `include`. It also finds the built-in scenarios under the old
    /// name of their directory, as in `include classpath("stories/lock.conf")`.
    static ClassLoader includeLoader() {
        return new ClassLoader(Thread.currentThread().getContextClassLoader()) {
            @Override
            public Enumeration<URL> getResources(String name) {
                String current = name.replaceFirst("^stories/", "scenarios/");
                // The test kit keeps the built-in scenarios off the user's class path.
                List<URL> found =
                        Stream.of(
                                        getParent().resources(name),
                                        getParent().resources(current),
                                        KeywordAliases.class.getClassLoader().resources(current))
                                .map(Stream::toList)
                                .filter(urls -> !urls.isEmpty())
                                .findFirst()
                                .orElse(List.of());
                // Two copies of a built-in scenario cannot be merged, because they use parameters.
                boolean isBuiltIn = current.startsWith("scenarios/") && !found.isEmpty();
                return Collections.enumeration(isBuiltIn ? List.of(found.getFirst()) : found);
            }
        };
    }

    /// Renames an aliased key. If both names are present, the scenario's own value overrides an
    /// included one.
    private static ConfigObject rename(
            ConfigObject scenario, String alias, String name, ScenarioErrors errors) {
        ConfigValue aliasValue = scenario.get(alias);
        if (aliasValue == null) return scenario;
        ConfigObject withoutAlias = scenario.withoutKey(alias);
        ConfigValue currentValue = scenario.get(name);
        if (currentValue == null) return withoutAlias.withValue(name, aliasValue);
        if (isIncluded(aliasValue.origin()) == isIncluded(currentValue.origin())) {
            errors.add(
                    aliasValue.origin(),
                    "'%s' is another name for '%s'; expected only one of them"
                            .formatted(alias, name));
            return withoutAlias;
        }
        return withoutAlias.withValue(
                name,
                isIncluded(aliasValue.origin())
                        ? currentValue.withFallback(aliasValue)
                        : aliasValue.withFallback(currentValue));
    }

    /// The scenario's own text is parsed from a string, so only included values have a URL.
    private static boolean isIncluded(ConfigOrigin origin) {
        return origin.url() != null;
    }
}
