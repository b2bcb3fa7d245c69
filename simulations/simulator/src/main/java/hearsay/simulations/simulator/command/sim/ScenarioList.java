package hearsay.simulations.simulator.command.sim;

import hearsay.simulations.console.JsonObject;
import hearsay.simulations.console.JsonReport;
import hearsay.simulations.console.ProgramName;
import hearsay.simulations.simulator.run.scenario.Scenario;
import hearsay.simulations.simulator.run.syntax.ScenarioCatalogue;
import hearsay.simulations.simulator.run.syntax.ScenarioSubject;
import java.io.PrintWriter;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Collectors;

/// `hearsay sim --list`: the built-in scenarios with their parameters.
final class ScenarioList {

    private static final List<String> FIRST_SCENARIOS =
            List.of(
                    "kill-master",
                    "pause-master",
                    "partition-minority",
                    "zone-outage",
                    "choose-node-timeout",
                    "reshard",
                    "rolling-restart",
                    "master-returns-empty",
                    "aof-everysec-crash",
                    "sentinel-failover",
                    "sentinel-split",
                    "lock-failover");

    private ScenarioList() {}

    /// @param showAll true for every scenario. The JSON report always has them all.
    static void print(boolean showAll, PrintWriter out) {
        if (showAll || JsonReport.isRequested(out)) printAll(out);
        else printFirst(out);
        if (JsonReport.isRequested(out)) addToJson(out);
        out.flush();
    }

    private static void printFirst(PrintWriter out) {
        out.println("Scenarios to start from");
        FIRST_SCENARIOS.forEach(name -> printScenario(name, out));
        out.printf(
                "%nRun one: %1$s sim kill-master --set timeout=5s%nList all %2$s: %1$s sim --list --all%n",
                ProgramName.NAME,
                ScenarioCatalogue.names().size() + ScenarioCatalogue.knownBugNames().size());
    }

    private static void printAll(PrintWriter out) {
        for (ScenarioSubject subject : ScenarioSubject.values()) {
            out.println(subject.heading());
            subject.scenarios().forEach(name -> printScenario(name, out));
            out.println();
        }
        out.println("The museum: former bugs of Redis and Valkey, each run under the old rule");
        out.println("and under the rule that fixed it");
        out.println();
        KnownBugRunner.printAll(out);
        out.println();
        out.println("Invariants: " + String.join(", ", Scenario.allInvariants()));
    }

    private static void printScenario(String name, PrintWriter out) {
        Scenario scenario = ScenarioCatalogue.scenario(name);
        out.println("  " + name);
        out.println("      " + scenario.description());
        if (scenario.parameters().isEmpty()) return;
        out.println(
                scenario.parameters().entrySet().stream()
                        .map(entry -> entry.getKey() + "=" + entry.getValue())
                        .collect(Collectors.joining(" ", "      --set ", "")));
    }

    private static void addToJson(PrintWriter out) {
        var entries = new TreeMap<String, JsonObject>();
        for (ScenarioSubject subject : ScenarioSubject.values())
            for (String name : subject.scenarios()) entries.put(name, toJson(name, subject));
        entries.values().forEach(entry -> JsonReport.add(out, "scenarios", entry));
        JsonReport.put(out, "invariants", Scenario.allInvariants());
    }

    private static JsonObject toJson(String name, ScenarioSubject subject) {
        Scenario scenario = ScenarioCatalogue.scenario(name);
        return new JsonObject()
                .put("name", name)
                .put("description", scenario.description())
                .put("parameters", scenario.parameters())
                .put("subject", subject.heading());
    }
}
