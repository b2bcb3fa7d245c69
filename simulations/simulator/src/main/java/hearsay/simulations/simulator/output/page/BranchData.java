package hearsay.simulations.simulator.output.page;

import static hearsay.simulations.simulator.output.page.PageData.millis;

import hearsay.simulations.console.JsonObject;
import hearsay.simulations.simulator.experiment.branch.Branch;
import hearsay.simulations.simulator.experiment.branch.FaultChoice;
import hearsay.simulations.simulator.experiment.branch.FaultMenu;
import hearsay.simulations.simulator.run.syntax.ScenarioFormatter;
import hearsay.simulations.simulator.world.WorldPlan;
import java.util.List;

/// Page data for two runs that branch from one seed, and for the faults that a reader can inject
/// next.
public final class BranchData {

    private BranchData() {}

    /// Returns the data of the changed run, with the original run embedded for comparison.
    ///
    /// @param faults the faults as the reader chose them
    /// @param command the command that reproduces the changed run
    public static RunData of(Branch branch, List<String> faults, String command) {
        var branchPoint =
                new JsonObject()
                        .put("at", millis(branch.at().toNanos()))
                        .put("hash", branch.hashBeforeText())
                        .put("scenario", ScenarioFormatter.of(branch.scenario()))
                        .put("faults", faults);
        return new RunData(branch.changed(), command)
                .addMember("original", new RunData(branch.original(), command).json())
                .addMember("branch", branchPoint.toString());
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
