package hearsay.simulations.simulator.load.workload;

import hearsay.simulations.simulator.judge.history.History;
import hearsay.simulations.simulator.judge.history.Operation;
import hearsay.simulations.simulator.load.workload.Workload.Kind;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/// Finds workloads whose clients were never served. A run's results for them are meaningless.
public final class UnservedWorkloads {

    private UnservedWorkloads() {}

    public static List<Workload> of(List<Workload> workloads, History history) {
        List<Workload> unserved = new ArrayList<>();
        Map<Kind, Integer> countByKind = new EnumMap<>(Kind.class);
        for (var workload : workloads) {
            var keys =
                    OperationGenerators.names(
                            workload, OperationGenerators.nextSuffix(workload, countByKind));
            boolean isServed =
                    history.keys().stream()
                            .anyMatch(key -> keys.owns(key) && isServed(key, history));
            if (!isServed) unserved.add(workload);
        }
        return unserved;
    }

    private static boolean isServed(String key, History history) {
        for (int i : history.positionsOf(key)) {
            boolean succeeded = history.reply(i) != null;
            if (succeeded && history.get(i).client() != Operation.READ_BACK) return true;
        }
        return false;
    }
}
