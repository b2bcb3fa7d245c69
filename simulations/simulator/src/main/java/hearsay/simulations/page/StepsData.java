package hearsay.simulations.page;

import hearsay.simulations.console.JsonObject;
import hearsay.simulations.protocol.Occurrence;
import hearsay.simulations.scenario.RunResult;
import hearsay.simulations.step.StepFormatter;
import hearsay.simulations.step.StepReport;
import hearsay.simulations.syntax.ScenarioSection;
import java.util.List;
import java.util.stream.Stream;

/// Page data for the steps of a run and their sequence diagram.
public final class StepsData {
    private StepsData() {}

    public static JsonObject of(RunResult run) {
        return new JsonObject()
                .put(
                        "nodes",
                        run.steps().trace().stream()
                                .flatMap(each -> Stream.of(each.node(), each.receiver()))
                                .filter(port -> port > 0)
                                .distinct()
                                .sorted()
                                .toList())
                .put("results", results(run.steps()))
                .put("trace", run.steps().trace().stream().map(StepsData::of).toList());
    }

    public static List<JsonObject> results(StepReport report) {
        return report.results().stream()
                .map(result ->
                        new JsonObject()
                                .put("line", result.step().line())
                                .put("text", StepFormatter.summary(result.step()))
                                .put("status", ScenarioSection.keyword(result.status()))
                                .put("isAction", result.step().pattern().isEmpty())
                                .put("t", PageData.millis(result.nanos()))
                                .put("detail", result.detail()))
                .toList();
    }

    private static JsonObject of(Occurrence occurrence) {
        return new JsonObject()
                .put("t", PageData.millis(occurrence.nanos()))
                .put("name", occurrence.name())
                .put("from", occurrence.node())
                .put("to", occurrence.receiver())
                .put("fields", occurrence.fields());
    }
}
