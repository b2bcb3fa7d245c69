package hearsay.simulations.claims.claim;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigValue;
import hearsay.simulations.claims.claim.metric.MetricCollector;
import hearsay.simulations.claims.measure.Measurements;
import hearsay.simulations.faults.syntax.HoconReader;
import hearsay.simulations.simulator.judge.limit.Bound;
import hearsay.simulations.simulator.run.syntax.OldWords;
import hearsay.simulations.syntax.InvalidScenarioException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/// Parses a [Claim]. Its file is a scenario with a `claim` section, or only that section if the
/// claim is tested another way:
///
/// ```
/// about = "Redis has replied OK. Can the write still be lost?"
/// claim {
///   statement = "Replication is asynchronous: acknowledged writes can be lost at failover."
///   verdict = holds                        or: wrong, or: holds on a condition
///   condition = "if …"                     only for a conditional verdict
///   scenario = kill-master, set { rate = 2000 }, seeds = 100      default: the scenario in this file
///   measure = fsync                        instead of a scenario
///   decides = "most lost acknowledged writes > 0"
///   trials = [{ name = "…", set { … } }]   per-trial overrides of the same keys
///   metrics = [slot-spread]
///   answer = "…"
///   published = [{ theirs = "…", ours = "…", why = "…", source = "https://…" }]
///   fault = "pause = any master, for = 5s"
/// }
/// ```
final class ClaimParser {

    private static final Set<String> TRIAL_KEYS =
            Set.of("name", "scenario", "set", "measure", "decides");
    private static final Set<String> CLAIM_KEYS =
            Set.of(
                    "statement",
                    "verdict",
                    "condition",
                    "trials",
                    "seeds",
                    "fewest",
                    "metrics",
                    "answer",
                    "published",
                    "fault");
    private static final Set<String> PUBLISHED_KEYS = Set.of("theirs", "ours", "why", "source");

    /// Maps the key names of the first release, which remain valid, to their current names.
    private static final Map<String, String> ALIASES =
            Map.of("story", "scenario", "figures", "metrics", "says", "statement");

    private final String fileName;

    private ClaimParser(String fileName) {
        this.fileName = fileName;
    }

    /// @param fileName used in error messages and to derive the claim ID
    /// @throws InvalidScenarioException if the file is invalid
    static Claim parse(String text, String fileName) {
        return new ClaimParser(fileName).parse(text);
    }

    private Claim parse(String text) {
        String id = fileName.substring(fileName.lastIndexOf('/') + 1).replace(".conf", "");
        if (!id.matches("[CGRSPMU][0-9]{2}"))
            throw error(
                    0, "a claim file must be named after its chapter and a number, as in R10.conf");
        try {
            Config root = new HoconReader().parse(OldWords.renameIncludes(text), fileName);

            Config claim = replaceAliases(root.getConfig("claim"));
            Set<String> knownKeys = new TreeSet<>(CLAIM_KEYS);
            knownKeys.addAll(TRIAL_KEYS);
            checkKeys(claim, knownKeys);
            Claim parsed =
                    new Claim(
                            id,
                            requiredText(root, "about"),
                            requiredText(claim, "statement"),
                            parseVerdict(claim),
                            optionalText(claim, "condition"),
                            parseTrials(claim),
                            claim.hasPath("seeds") ? claim.getInt("seeds") : 1,
                            claim.hasPath("fewest") ? claim.getInt("fewest") : 1,
                            parseCollectors(claim),
                            requiredText(claim, "answer"),
                            parsePublished(claim),
                            optionalText(claim, "fault"),
                            fileName,
                            text);
            parsed.placeholders().forEach(parsed::trialOf); // Rejects unknown trials.
            return parsed;
        } catch (ConfigException e) {
            int line = e.origin() == null ? 0 : Math.max(0, e.origin().lineNumber());
            // Strip the file and line prefix from the message, because the new error adds its own.
            String reason = String.valueOf(e.getMessage()).replaceFirst("^.*?: [0-9]+: ", "");
            throw error(line, reason);
        } catch (IllegalArgumentException e) {
            throw error(0, String.valueOf(e.getMessage()));
        }
    }

    private InvalidScenarioException error(int line, String text) {
        return new InvalidScenarioException(
                List.of(new InvalidScenarioException.Problem(fileName, line, text)));
    }

    private Config replaceAliases(Config section) {
        Config renamed = section;
        for (var alias : new TreeMap<>(ALIASES).entrySet()) {
            if (!section.hasPath(alias.getKey())) continue;
            ConfigValue value = section.getValue(alias.getKey());
            if (section.hasPath(alias.getValue()))
                throw error(
                        value.origin().lineNumber(),
                        "'%s' is the old name of '%s'; use only one"
                                .formatted(alias.getKey(), alias.getValue()));
            renamed = renamed.withoutPath(alias.getKey()).withValue(alias.getValue(), value);
        }
        return renamed;
    }

    private static List<MetricCollector> parseCollectors(Config claim) {
        if (!claim.hasPath("metrics")) return List.of();
        return claim.getStringList("metrics").stream().map(MetricCollector::parse).toList();
    }

    private void checkKeys(Config section, Set<String> knownKeys) {
        for (var item : new TreeMap<String, ConfigValue>(section.root()).entrySet())
            if (!knownKeys.contains(item.getKey()))
                throw error(
                        item.getValue().origin().lineNumber(),
                        "unknown key '%s'; expected one of %s"
                                .formatted(item.getKey(), String.join(", ", knownKeys)));
    }

    private List<Claim.PublishedResult> parsePublished(Config claim) {
        if (!claim.hasPath("published")) return List.of();
        List<Claim.PublishedResult> published = new ArrayList<>();
        for (Config item : claim.getConfigList("published")) {
            checkKeys(item, new TreeSet<>(PUBLISHED_KEYS));
            published.add(
                    new Claim.PublishedResult(
                            requiredText(item, "theirs"),
                            requiredText(item, "ours"),
                            requiredText(item, "why"),
                            requiredText(item, "source")));
        }
        return published;
    }

    private List<Trial> parseTrials(Config claim) {
        if (!claim.hasPath("trials")) return List.of(parseTrial(claim));
        List<Trial> trials = new ArrayList<>();
        for (Config rawTrial : claim.getConfigList("trials")) {
            Config item = replaceAliases(rawTrial);
            checkKeys(item, new TreeSet<>(TRIAL_KEYS));
            trials.add(parseTrial(item.withFallback(claim)));
        }
        return trials;
    }

    private static Trial parseTrial(Config config) {
        Trial.Subject subject =
                config.hasPath("measure")
                        ? parseMeasurement(requiredText(config, "measure"))
                        : new Trial.Simulated(
                                optionalText(config, "scenario"), parseSettings(config));
        return new Trial(
                optionalText(config, "name"), subject, parseBound(requiredText(config, "decides")));
    }

    private static Trial.Measured parseMeasurement(String name) {
        if (Measurements.names().contains(name)) return new Trial.Measured(name);
        throw new IllegalArgumentException(
                "measure: '%s' is unknown; expected one of %s"
                        .formatted(name, String.join(", ", new TreeSet<>(Measurements.names()))));
    }

    private static SortedMap<String, String> parseSettings(Config config) {
        SortedMap<String, String> settings = new TreeMap<>();
        if (!config.hasPath("set")) return settings;
        for (String name : config.getConfig("set").root().keySet())
            settings.put(name, config.getConfig("set").getString(name));
        return settings;
    }

    private static ClaimVerdict parseVerdict(Config claim) {
        String text = requiredText(claim, "verdict");
        for (ClaimVerdict item : ClaimVerdict.values())
            if (item.toString().equals(text)) return item;
        throw new IllegalArgumentException(
                "verdict: '%s' is unknown; expected holds, holds on a condition, or wrong"
                        .formatted(text));
    }

    /// Returns a string value with whitespace collapsed, because files wrap lines freely.
    private static String requiredText(Config section, String key) {
        return section.getString(key).strip().replaceAll("\\s+", " ");
    }

    private static String optionalText(Config section, String key) {
        return section.hasPath(key) ? requiredText(section, key) : "";
    }

    private static Bound parseBound(String text) {
        try {
            return Bound.parse(text);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException("decides: " + e.getMessage(), e);
        }
    }
}
