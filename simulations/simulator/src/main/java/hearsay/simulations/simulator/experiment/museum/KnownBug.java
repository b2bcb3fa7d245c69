package hearsay.simulations.simulator.experiment.museum;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import hearsay.simulations.simulator.run.syntax.ScenarioCatalogue;
import java.util.List;

/// A former bug of Redis or Valkey, reproduced by a scenario that runs under two rules. This is the
/// `exhibit` section of its file in the resource directory `scenarios/museum`.
///
/// @param name such as `museum/data-age`
/// @param description a one-line description of the bug
/// @param issue the bug report, such as `redis/redis#5081`
/// @param affectedVersions the affected versions: `Redis before 4.0.11`
/// @param fixedVersion the version with the fix: `Redis 4.0.11`
/// @param oldRule the value of `hearsay-rules` under which the bug occurs
/// @param newRule the value under which it does not
/// @param symptom how the bug is detected
/// @param oldBehavior describes the behaviour under the old rule
/// @param now describes the behaviour under the new rule
public record KnownBug(
        String name,
        String description,
        String issue,
        String affectedVersions,
        String fixedVersion,
        String oldRule,
        String newRule,
        BugSymptom symptom,
        BehaviorTemplate oldBehavior,
        BehaviorTemplate now) {

    /// The scenario parameter that selects the rule.
    public static final String RULES_PARAMETER = "rules";

    /// @param name one of [ScenarioCatalogue#knownBugNames]
    public static KnownBug of(String name) {
        Config scenario = ConfigFactory.parseString(ScenarioCatalogue.readSource(name));
        Config exhibit = scenario.getConfig("exhibit");
        return new KnownBug(
                name,
                scenario.getString("about"),
                exhibit.getString("reported"),
                exhibit.getString("had"),
                exhibit.getString("mended"),
                scenario.getString("parameters." + RULES_PARAMETER),
                exhibit.getString("mended-by"),
                BugSymptom.parse(exhibit.getString("sign")),
                new BehaviorTemplate(exhibit.getString("then")),
                new BehaviorTemplate(exhibit.getString("now")));
    }

    public static List<KnownBug> all() {
        return ScenarioCatalogue.knownBugNames().stream().map(KnownBug::of).toList();
    }

    /// Returns the URL of the GitHub issue or pull request.
    public String url() {
        return "https://github.com/" + issue.replace("#", "/issues/");
    }
}
