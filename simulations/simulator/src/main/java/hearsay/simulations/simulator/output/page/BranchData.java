package hearsay.simulations.simulator.output.page;

import static hearsay.simulations.simulator.output.page.PageData.millis;

import hearsay.simulations.console.JsonObject;
import hearsay.simulations.simulator.experiment.branch.Branch;
import hearsay.simulations.simulator.experiment.branch.BranchPoint;
import hearsay.simulations.simulator.experiment.branch.FaultChoice;
import hearsay.simulations.simulator.experiment.branch.FaultMenu;
import hearsay.simulations.simulator.run.syntax.ScenarioFormatter;
import hearsay.simulations.simulator.world.WorldPlan;
import java.util.stream.Stream;

/// Page data for two runs that branch from one seed, and for the faults that a reader can inject
/// next.
public final class BranchData {

    /// The name under which a page offers the scenario of a branch.
    public static final String SCENARIO_FILE = "what-if.conf";

    private BranchData() {}

    /// Returns the data of the changed run, with the run before its last branch point embedded for
    /// comparison.
    ///
    /// @param command reproduces the changed run
    /// @param replayCommand replays its scenario from the [#SCENARIO_FILE]
    public static RunData of(Branch branch, String command, String replayCommand) {
        var branchPoint =
                toJson(branch.point())
                        .put(
                                "earlier",
                                branch.points().stream()
                                        .limit(branch.points().size() - 1L)
                                        .map(BranchData::toJson)
                                        .toList())
                        .put("hash", branch.hashBeforeText())
                        .put(
                                "windows",
                                Stream.of(branch.original(), branch.changed())
                                        .map(run -> millis(run.window().toNanos()))
                                        .toList())
                        .put("scenario", ScenarioFormatter.of(branch.scenario()))
                        .put("file", SCENARIO_FILE)
                        .put("replay", replayCommand);
        return RunData.ofPair(branch.changed(), branch.original(), command)
                .addMember("branch", branchPoint.toString());
    }

    private static JsonObject toJson(BranchPoint point) {
        return new JsonObject()
                .put("at", millis(point.at().toNanos()))
                .put("faults", point.faults());
    }

    /// Returns all selectable faults as JSON.
    public static String paletteJson(WorldPlan world) {
        return JsonObject.format(FaultMenu.of(world).stream().map(BranchData::toJson).toList());
    }

    private static JsonObject toJson(FaultChoice choice) {
        return new JsonObject()
                .put("id", choice.id())
                .put("title", choice.title())
                .put("sentence", choice.description())
                .put("aim", choice.defaultTarget())
                .put("lasts", choice.hasDuration())
                .put("parameters", choice.parameters().stream().map(BranchData::toJson).toList());
    }

    private static JsonObject toJson(FaultChoice.Parameter parameter) {
        return new JsonObject()
                .put("name", parameter.name())
                .put("sentence", parameter.description())
                .put("usual", parameter.defaultValue())
                .put("choices", parameter.choices());
    }
}
