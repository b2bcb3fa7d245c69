package hearsay.simulations.simulator.command.specification;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.gossip.version.Release;
import hearsay.node.version.ServerVersion;
import hearsay.simulations.simulator.run.scenario.Expectations;
import hearsay.simulations.simulator.run.step.KnownFailure;
import hearsay.simulations.simulator.run.step.Step;
import hearsay.simulations.simulator.run.syntax.ScenarioCatalogue;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class SourceTableTest {

    @Test
    void each_entry_has_existing_tests_or_a_reason() {
        List<SourceTable.Entry> entries =
                SourceTable.loadAll().stream().flatMap(table -> table.entries().stream()).toList();

        assertThat(entries).isNotEmpty().doesNotHaveDuplicates();
        assertThat(entries)
                .filteredOn(entry -> entry.tests().isEmpty() == entry.reason().isBlank())
                .isEmpty();
        assertThat(entries.stream().map(SourceTable.Entry::harm).distinct())
                .isSubsetOf("", "data-loss", "outage", "crash", "wrong-state");
        List<String> names = ScenarioCatalogue.protocolNames();
        assertThat(entries).filteredOn(entry -> !names.containsAll(entry.tests())).isEmpty();
    }

    @Test
    void each_known_difference_has_a_test_of_what_those_releases_do() throws IOException {
        Map<String, Expectations> tests = new TreeMap<>();
        for (ProtocolTest test : ProtocolTest.load(List.of(), new TreeMap<>(), true))
            tests.put(test.name(), test.scenario().expectations());
        List<String> problems = new ArrayList<>();

        tests.forEach((name, test) -> {
            for (KnownFailure mark : differencesOf(test)) {
                Expectations instead = tests.get("protocol/" + mark.instead().orElse(""));
                if (instead == null) problems.add(name + " names no existing test with instead");
                else
                    releases()
                            .filter(release ->
                                    mark.appliesTo(release)
                                            && runsOn(test, release)
                                            && !states(instead, release))
                            .findFirst()
                            .ifPresent(
                                    release -> problems.add(name + " has no test for " + release));
            }
        });

        assertThat(problems).isEmpty();
    }

    /// Returns the modelled releases, and others that can be simulated.
    private static Stream<Release> releases() {
        return Stream.concat(
                Stream.of(ServerVersion.values()).map(ServerVersion::release),
                Stream.of("6.2.14", "7.0.15", "8.0.0", "8.2.0", "8.8.0").map(Release::redis));
    }

    private static boolean runsOn(Expectations test, Release release) {
        return test.requirements().stream().allMatch(each -> each.isMetBy(release, true));
    }

    private static boolean states(Expectations test, Release release) {
        return runsOn(test, release)
                && differencesOf(test).stream().noneMatch(mark -> mark.appliesTo(release));
    }

    private static List<KnownFailure> differencesOf(Expectations test) {
        return test.steps().stream()
                .flatMap(Step::flatten)
                .flatMap(step -> step.knownFailure().stream())
                .filter(mark -> !mark.isBug())
                .toList();
    }
}
