package hearsay.simulations.simulator.output.report;

import hearsay.simulations.console.Table;
import hearsay.simulations.simulator.experiment.runner.SeedResult;
import hearsay.simulations.simulator.judge.invariant.InvariantResult;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/// A table of the invariants that were violated or undecided in a campaign, with the affected
/// seeds.
public final class ViolationTable {

    private static final int MAX_SHOWN = 10;

    private final Map<String, List<Long>> violated = new LinkedHashMap<>();
    private final Map<String, List<Long>> unknown = new LinkedHashMap<>();

    public ViolationTable(List<SeedResult> summaries) {
        for (SeedResult summary : summaries)
            for (InvariantResult verdict : summary.failedVerdicts())
                (verdict instanceof InvariantResult.Violated ? violated : unknown)
                        .computeIfAbsent(verdict.invariant().name(), _ -> new ArrayList<>())
                        .add(summary.seed());
    }

    public boolean isEmpty() {
        return violated.isEmpty() && unknown.isEmpty();
    }

    @Override
    public String toString() {
        var table = new Table("invariant", "", "runs", "seeds");
        violated.forEach((invariant, seeds) ->
                table.addRow(invariant, "VIOLATED", formatCount(seeds), formatSeeds(seeds)));
        unknown.forEach((invariant, seeds) ->
                table.addRow(invariant, "unknown", formatCount(seeds), formatSeeds(seeds)));
        return table.toString();
    }

    private static String formatCount(List<Long> seeds) {
        return Integer.toString(seeds.size());
    }

    private static String formatSeeds(List<Long> seeds) {
        String listedSeeds =
                seeds.stream()
                        .limit(MAX_SHOWN)
                        .map(String::valueOf)
                        .collect(Collectors.joining(" "));
        return seeds.size() > MAX_SHOWN ? listedSeeds + " …" : listedSeeds;
    }
}
