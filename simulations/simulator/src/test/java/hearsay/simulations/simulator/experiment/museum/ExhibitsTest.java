package hearsay.simulations.simulator.experiment.museum;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.gossip.rules.RuleName;
import hearsay.gossip.rules.RuleVariants;
import hearsay.gossip.rules.Rules;
import hearsay.gossip.version.Difference;
import hearsay.simulations.simulator.run.QuickScenario;
import hearsay.simulations.simulator.run.scenario.Scenario;
import hearsay.simulations.simulator.run.syntax.ScenarioCatalogue;
import hearsay.simulations.simulator.run.syntax.ScenarioFormatter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

@DisplayName("The bug museum")
class ExhibitsTest {

    static List<String> names() {
        return ScenarioCatalogue.knownBugNames();
    }

    static String shortName(KnownBug exhibit) {
        return exhibit.name().substring("museum/".length());
    }

    @ParameterizedTest
    @MethodSource("names")
    void known_bug_scenario_round_trips_through_text(String name) {
        Scenario scenario = ScenarioCatalogue.scenario(name);

        Scenario reparsed =
                QuickScenario.read(ScenarioFormatter.of(scenario), "again.conf", new TreeMap<>());

        assertThat(reparsed.world()).isEqualTo(scenario.world());
        assertThat(reparsed.faults()).isEqualTo(scenario.faults());
    }

    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "REDIS")
    void every_rule_variant_differs_from_redis_rules(RuleName name) {
        boolean changesClusterRules = isClusterVariant(name);
        boolean changesSentinelRules =
                hearsay.sentinel.rules.SentinelRuleVariants.of(name, Set.of()).getClass()
                        != hearsay.sentinel.rules.SentinelRules.class;

        assertThat(changesClusterRules || changesSentinelRules).isTrue();
    }

    @Test
    void manual_lists_each_known_bug_with_issue_and_versions() throws IOException {
        var rows = Files.readAllLines(manualPath());
        for (var exhibit : KnownBug.all()) {
            assertThat(rows)
                    .as(exhibit.name())
                    .anySatisfy(row ->
                            assertThat(row)
                                    .startsWith("| `" + shortName(exhibit) + "` |")
                                    .contains("[" + exhibit.issue() + "]")
                                    .contains(exhibit.url())
                                    .contains(exhibit.affectedVersions())
                                    .contains(exhibit.fixedVersion()));
        }
    }

    static Path manualPath() {
        return Path.of("../../docs/results/bug-museum.md");
    }

    static Scenario scenario(String name, String rule) {
        return ScenarioCatalogue.scenario(
                name, new TreeMap<>(Map.of(KnownBug.RULES_PARAMETER, rule)));
    }

    private static boolean isClusterVariant(RuleName name) {
        var rules = RuleVariants.of(name, Set.of());
        return rules.getClass() != Rules.class
                || Stream.of(Difference.values()).anyMatch(rules::has);
    }
}
