package hearsay.simulations.simulator.output.page;

import hearsay.simulations.console.JsonObject;
import hearsay.simulations.simulator.answer.Answer;
import java.util.List;
import java.util.stream.Stream;

/// Page data for an [Answer], in the order in which the terminal shows it.
public final class AnswerData {

    /// The member of a page's data that holds it.
    public static final String MEMBER = "overall";

    private AnswerData() {}

    public static JsonObject of(Answer answer) {
        return of(answer, PodNames.NONE);
    }

    static JsonObject of(Answer answer, PodNames pods) {
        return new JsonObject()
                .put("tone", answer.headline().tone().keyword())
                .put("label", answer.headline().label())
                .put("reason", pods.replacePorts(answer.headline().reason()))
                .put("table", answer.table().stream().map(AnswerData::cellsOf).toList())
                .put(
                        "timeline",
                        pods.replacePorts(
                                Stream.concat(
                                                answer.timelineHeading().lines(),
                                                answer.timeline().format().stream())
                                        .toList()))
                .put("happened", pods.replacePorts(answer.findings().happened()))
                .put("clients", pods.replacePorts(answer.findings().clients()))
                .put("advice", answer.findings().advice())
                .put("warnings", pods.replacePorts(answer.warnings()))
                .put("differences", answer.premises())
                .put("details", pods.replacePorts(answer.details()));
    }

    private static List<JsonObject> cellsOf(Answer.Row row) {
        return row.cells().stream()
                .map(cell ->
                        new JsonObject()
                                .put("text", cell.text())
                                .put("tone", cell.tone().keyword()))
                .toList();
    }
}
