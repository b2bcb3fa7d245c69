package hearsay.simulations.sim;

import hearsay.simulations.runner.RunRow;
import hearsay.simulations.runner.SeedResult;
import hearsay.simulations.report.SweepPoint;
import hearsay.simulations.console.CommandFailedException;
import hearsay.simulations.console.JsonReport;
import hearsay.simulations.limit.Limit;
import hearsay.simulations.scenario.Scenario;
import hearsay.simulations.story.BadStory;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import picocli.CommandLine.Option;

/// The picocli mixin for `--sweep` and `--limit`.
public final class SweepOptions {
    private static final int MAX_POINTS = 200;

    @Option(
            names = "--sweep",
            paramLabel = "NAME=A,B,C",
            description =
                    "Compares these values of a parameter, a directive or the version, with the same seeds. Several make a grid of up to "
                            + MAX_POINTS
                            + " points. With --out, an interrupted sweep continues.")
    private List<String> sweeps = new ArrayList<>();

    @Option(
            names = "--limit",
            paramLabel = "BOUND",
            description =
                    "Exits with 1 unless the runs meet a bound such as \"p99 outage < 8s\"; may be repeated.")
    private List<String> limits = new ArrayList<>();

    public boolean isSweep() {
        return !sweeps.isEmpty();
    }

    public List<String> toArguments() {
        return Stream.concat(
                        sweeps.stream().map("--sweep="::concat),
                        limits.stream().map("--limit="::concat))
                .toList();
    }

    /// Returns the scenario's limits and those of the command line.
    ///
    /// @throws CommandFailedException if one is invalid
    public List<Limit> limitsOf(Scenario scenario) {
        try {
            return Stream.concat(
                            scenario.expectations().limits().stream(),
                            limits.stream().map(Limit::parse))
                    .toList();
        } catch (IllegalArgumentException e) {
            throw error("--limit: " + e.getMessage());
        }
    }

    /// Prints the result of each limit, and returns the exit code for the runs and their limits.
    public int check(Scenario scenario, List<SeedResult> results, PrintWriter out) {
        if (limitsOf(scenario).isEmpty()) return SeedResult.verdictOf(results).exitCode();
        var point =
                new SweepPoint(
                        Map.of(), limitsOf(scenario), results.stream().map(RunRow::of).toList());
        out.println();
        for (var result : point.limitResults()) {
            out.println(result.describe());
            JsonReport.add(out, "limits", result.toJson());
        }
        JsonReport.put(
                out,
                "result",
                SeedResult.verdictOf(results).toJson().put("outcome", point.outcome().label()));
        out.flush();
        return point.outcome().exitCode();
    }

    /// Returns the settings of each point. The last name changes fastest.
    ///
    /// @param fixedNames those of `--set`
    List<Map<String, String>> grid(Set<String> fixedNames) {
        List<Map<String, String>> grid = List.of(Map.of());
        for (String sweep : sweeps) {
            String[] sides = sweep.split("=", 2);
            String name = sides[0].strip();
            List<String> values =
                    sides.length < 2
                            ? List.of("")
                            : Stream.of(sides[1].split(",", -1)).map(String::strip).toList();
            if (name.isEmpty()
                    || values.contains("")
                    || values.stream().distinct().count() < values.size())
                throw error(
                        "--sweep: '%s' needs a name and different values, as in timeout=1s,5s,15s"
                                .formatted(sweep));
            if (fixedNames.contains(name) || grid.getFirst().containsKey(name))
                throw error("--sweep: %s is set twice; remove one of them.".formatted(name));
            if ((long) grid.size() * values.size() > MAX_POINTS)
                throw error(
                        "--sweep: a grid may have at most %s points; use fewer values."
                                .formatted(MAX_POINTS));
            grid =
                    grid.stream()
                            .flatMap(
                                    point -> values.stream().map(value -> with(point, name, value)))
                            .toList();
        }
        return grid;
    }

    static Map<String, String> with(Map<String, String> settings, String name, String value) {
        var copy = new LinkedHashMap<>(settings);
        copy.put(name, value);
        return copy;
    }

    static CommandFailedException error(String text) {
        return new CommandFailedException(BadStory.EXIT_CODE, text);
    }
}
