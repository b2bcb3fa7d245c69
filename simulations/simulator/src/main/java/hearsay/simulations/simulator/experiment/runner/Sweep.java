package hearsay.simulations.simulator.experiment.runner;

import hearsay.simulations.simulator.run.scenario.Scenario;
import hearsay.simulations.simulator.run.scenario.Schedule;
import hearsay.simulations.syntax.InvalidScenarioException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/// A grid of settings, at each point of which the same seeds run.
///
/// @param axes the last one changes fastest
/// @param fixed the settings that all points share
public record Sweep(List<Axis> axes, Map<String, String> fixed) {

    public static final int MAX_POINTS = 200;

    private static final int MAX_RUNS = 200_000;

    public record Axis(String name, List<String> values) {

        public Axis {
            name = name.strip();
            values = values.stream().map(String::strip).toList();
            if (name.isEmpty()
                    || values.isEmpty()
                    || values.contains("")
                    || values.stream().distinct().count() < values.size())
                throw error(
                        "'%s=%s' needs a name and different values, as in timeout=1s,5s,15s"
                                .formatted(name, String.join(",", values)));
        }

        /// Parses `timeout=1s,5s`.
        public static Axis parse(String text) {
            String[] sides = text.split("=", 2);
            return new Axis(
                    sides[0], sides.length < 2 ? List.of() : List.of(sides[1].split(",", -1)));
        }
    }

    /// Returns a variant for each point, or one for each of its cases if the scenario has an `each`
    /// target.
    ///
    /// @param loader reads the scenario with some settings
    /// @param hasRealServers whether a node runs a real server, in virtual or in real time
    /// @throws InvalidScenarioException if the grid is invalid, or a swept value would not reach
    ///   the runs
    public List<Variant> variants(
            Function<SortedMap<String, String>, Scenario> loader,
            SeedRange seeds,
            boolean hasRealServers) {
        List<Map<String, String>> grid = grid();
        Map<SortedMap<String, String>, Scenario> loaded = new HashMap<>(); // never iterated
        Function<SortedMap<String, String>, Scenario> cached =
                settings -> loaded.computeIfAbsent(settings, loader);
        List<SortedMap<String, String>> points = grid.stream().map(this::complete).toList();

        for (Axis axis : axes) {
            Optional<String> problem =
                    new SweptSetting(axis.name, axis.values, cached, hasRealServers)
                            .whyUnused(points);
            if (problem.isPresent()) throw error(problem.get());
        }
        Optional<String> replaced = ReplacedSetting.find(points.stream().map(cached).toList());
        if (replaced.isPresent())
            throw error(
                    "a command of the scenario sets %s, which would replace the swept value. Use a parameter in that command and sweep it, or remove the command."
                            .formatted(replaced.get()));
        List<Map<String, String>> cases =
                grid.stream()
                        .flatMap(point -> casesOf(point, cached.apply(complete(point))))
                        .toList();
        if ((long) cases.size() * seeds.count() > MAX_RUNS)
            throw error(
                    "a sweep may have at most %s runs; use fewer seeds or values."
                            .formatted(MAX_RUNS));
        return cases.stream()
                .map(point -> Variant.of(cached.apply(complete(point)), seeds).withSettings(point))
                .toList();
    }

    private static Stream<Map<String, String>> casesOf(
            Map<String, String> point, Scenario scenario) {
        List<String> cases = scenario.schedule().cases();
        return cases.isEmpty()
                ? Stream.of(point)
                : cases.stream().map(each -> with(point, Schedule.EACH, each));
    }

    private static Map<String, String> with(Map<String, String> point, String name, String value) {
        Map<String, String> copy = new LinkedHashMap<>(point);
        copy.put(name, value);
        return copy;
    }

    /// Returns the settings with which a campaign has the runs of one of the variants.
    public SortedMap<String, String> settingsOf(Variant variant) {
        return complete(variant.settings());
    }

    private SortedMap<String, String> complete(Map<String, String> point) {
        SortedMap<String, String> settings = new TreeMap<>(fixed);
        settings.putAll(point);

        return settings;
    }

    private List<Map<String, String>> grid() {
        List<Map<String, String>> grid = List.of(Map.of());
        for (Axis axis : axes) {
            if (fixed.containsKey(axis.name) || grid.getFirst().containsKey(axis.name))
                throw error("%s is set twice; remove one of them.".formatted(axis.name));
            if ((long) grid.size() * axis.values.size() > MAX_POINTS)
                throw error(
                        "a grid may have at most %s points; use fewer values."
                                .formatted(MAX_POINTS));
            List<Map<String, String>> larger = new ArrayList<>();
            for (Map<String, String> point : grid)
                for (String value : axis.values) larger.add(with(point, axis.name, value));
            grid = larger;
        }
        return grid;
    }

    private static InvalidScenarioException error(String text) {
        return new InvalidScenarioException(
                List.of(new InvalidScenarioException.Problem("--sweep", 0, text)));
    }
}
