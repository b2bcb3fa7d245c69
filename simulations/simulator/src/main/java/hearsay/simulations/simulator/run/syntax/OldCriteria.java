package hearsay.simulations.simulator.run.syntax;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigValueFactory;
import hearsay.simulations.simulator.judge.limit.Bound;
import hearsay.simulations.simulator.judge.limit.LimitSyntax;
import hearsay.simulations.simulator.world.doubt.Doubt.Kind;
import hearsay.simulations.simulator.world.doubt.Doubt.Level;
import java.util.stream.Stream;

/// Upgrades a saved scenario to format 5, so that its limits keep their meaning.
final class OldCriteria {
    private OldCriteria() {}

    static Config state(Config scenario) {
        return SavedValues.mapLines(
                dropWords(scenario), "limits", limits -> limits.map(OldCriteria::stateLimit));
    }

    /// Removes the keys and the names that format 5 lacks.
    static Config dropWords(Config scenario) {
        // The level true rejected only warnings that no longer exist.
        boolean isStrict = scenario.hasPath("strict") && "all".equals(scenario.getAnyRef("strict"));
        Config stated =
                scenario.withoutPath("strict")
                        .withoutPath("conclusive")
                        .withoutPath("paired-faults");
        if (isStrict) stated = stated.withValue("strict", ConfigValueFactory.fromAnyRef(true));
        return SavedValues.mapLines(
                stated, "accept", names -> names.filter(OldCriteria::isWarning));
    }

    private static boolean isWarning(String name) {
        return Stream.of(Kind.values())
                .anyMatch(kind -> kind.level() == Level.WARNING && kind.keyword().equals(name));
    }

    /// A limit without a statistic was about the median, and one on `failover` about the first.
    private static String stateLimit(String text) {
        Bound bound;
        try {
            bound = Bound.parse(text);
        } catch (IllegalArgumentException _) {
            // The reader of the limits reports it.
            return text;
        }
        LimitSyntax.Parts old = LimitSyntax.split(bound);
        String statistic =
                switch (old.statistic()) {
                    case "" -> "median";
                    case "all" -> "sum";
                    default -> old.statistic();
                };
        String metric = old.metric().matches("failover( time)?") ? "first failover" : old.metric();
        return old.equals(new LimitSyntax.Parts(statistic, metric))
                ? text
                : text.replaceFirst("[^<>=≤≥]+", statistic + " " + metric + " ");
    }
}
