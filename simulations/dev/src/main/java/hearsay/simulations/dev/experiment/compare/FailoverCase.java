package hearsay.simulations.dev.experiment.compare;

import hearsay.simulations.simulator.run.scenario.Scenario;
import hearsay.simulations.simulator.run.syntax.ScenarioCatalogue;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// A comparison case that measures the duration of each of several consecutive or simultaneous
/// failovers.
///
/// @param title a description of the faults
/// @param scenarioName the scenario's name in the catalogue
/// @param settings values for the scenario's parameters
/// @param failoverCount number of failovers in each run
record FailoverCase(
        String title, String scenarioName, Map<String, String> settings, int failoverCount) {

    static final List<FailoverCase> ALL =
            List.of(
                    pauses("3s", "60s"),
                    pauses("6s", "110s"),
                    pauses("15s", "260s"),
                    manualFailovers("7s", "39s", 5),
                    manualFailovers("3.7s", "18s", 3),
                    masterKills("2"),
                    masterKills("5"));

    private static FailoverCase pauses(String timeout, String duration) {
        return new FailoverCase(
                "five pauses in turn, T = " + timeout,
                "pauses-in-turn",
                Map.of("timeout", timeout, "lasts", duration, "rate", "20"),
                5);
    }

    private static FailoverCase manualFailovers(String gap, String until, int count) {
        return new FailoverCase(
                "CLUSTER FAILOVER every %s, T = 3s".formatted(gap),
                "repeated-failover",
                Map.of("gap", gap, "until", until, "lasts", "45s", "rate", "20"),
                count);
    }

    private static FailoverCase masterKills(String masters) {
        return new FailoverCase(
                masters + " masters of the same Sentinels killed",
                "sentinel-two-masters",
                Map.of("masters", masters),
                Integer.parseInt(masters));
    }

    Scenario scenario() {
        return ScenarioCatalogue.scenario(scenarioName, new TreeMap<>(settings));
    }
}
