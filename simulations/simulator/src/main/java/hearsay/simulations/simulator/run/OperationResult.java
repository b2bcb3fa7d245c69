package hearsay.simulations.simulator.run;

import hearsay.simulations.console.JsonObject;
import hearsay.simulations.faults.fault.Fault;
import hearsay.simulations.faults.fault.ScheduledFault;
import hearsay.simulations.faults.nemesis.FaultScheduler;
import hearsay.simulations.faults.syntax.FaultFormatter;
import hearsay.simulations.faults.testbed.OperationState;
import hearsay.simulations.simulator.world.doubt.Doubt;
import hearsay.simulations.simulator.world.doubt.Doubt.Kind;
import hearsay.simulations.simulator.world.memory.MemoryReport;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// The result of a rolling restart, an upgrade, a rolling update, a drain or a reshard.
///
/// @param kind one of those words
/// @param fault the operation in the words of the scenario
/// @param count how often it had this status
public record OperationResult(String kind, String fault, OperationState state, int count) {

    /// Leaves out optional operations, and those that random faults begin, which may come at any
    /// time.
    public static List<OperationResult> of(FaultScheduler scheduler) {
        List<OperationResult> results = new ArrayList<>();
        scheduler
                .operations()
                .forEach((attempt, state) -> {
                    ScheduledFault scheduled = attempt.scheduled();
                    if (!scheduled.isOptional() && !(scheduled.fault() instanceof Fault.Random))
                        results.add(
                                new OperationResult(
                                        kindOf(scheduled.fault()),
                                        FaultFormatter.summary(scheduled),
                                        state,
                                        1));
                });
        return merge(results);
    }

    private static String kindOf(Fault fault) {
        if (fault instanceof Fault.RollingRestart restart && restart.version().isPresent())
            return "upgrade";
        return fault instanceof Fault.Reshard
                ? "reshard"
                : FaultFormatter.keyword(fault).replace('-', ' ');
    }

    /// Counts the results of one operation with one status together, and keeps the detail of the
    /// first.
    public static List<OperationResult> merge(List<OperationResult> results) {
        Map<List<?>, OperationResult> merged = new LinkedHashMap<>();
        for (OperationResult result : results)
            merged.merge(
                    List.of(result.fault, result.state.status()),
                    result,
                    (first, next) ->
                            new OperationResult(
                                    first.kind,
                                    first.fault,
                                    first.state,
                                    first.count + next.count));
        return List.copyOf(merged.values());
    }

    /// Adds the first kill to the detail of an unfinished operation.
    OperationResult withKillsOf(MemoryReport memory) {
        if (state.status() != OperationState.Status.UNFINISHED || memory.kills().isEmpty())
            return this;
        String kill = "node " + memory.kills().getFirst().node() + " ran out of memory";
        String detail = state.detail().isEmpty() ? kill : state.detail() + "; " + kill;
        return new OperationResult(
                kind,
                fault,
                new OperationState(state.status(), detail, /* outOfMemory= */ true),
                count);
    }

    public boolean isCompleted() {
        return state.status() == OperationState.Status.COMPLETED;
    }

    /// Returns a clause such as `the upgrade was stopped`.
    public String summary() {
        return "the %s was %s".formatted(kind, state.status().label());
    }

    public String describe() {

        return summary()
                + (state.detail().isEmpty()
                        ? ""
                        : (isCompleted() ? ", but " : ": ") + state.detail())
                + ".";
    }

    /// Returns the doubt about an operation that was not completed.
    public Doubt toDoubt() {
        return Kind.INCOMPLETE_OPERATION.about(
                fault,
                "In a run, "
                        + describe()
                        + " Remove that cause to test the rest of it, or add optional = yes if it is expected.");
    }

    public JsonObject toJson() {
        return new JsonObject()
                .put("kind", kind)
                .put("fault", fault)
                .put("status", state.status().label())
                .put("detail", state.detail())
                .put("count", count);
    }
}
