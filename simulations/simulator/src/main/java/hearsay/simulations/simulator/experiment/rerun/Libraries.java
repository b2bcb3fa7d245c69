package hearsay.simulations.simulator.experiment.rerun;

import hearsay.simulations.simulator.answer.Harm;
import hearsay.simulations.simulator.answer.LimitResult;
import hearsay.simulations.simulator.answer.Outcome;
import hearsay.simulations.simulator.answer.Suggestion;
import hearsay.simulations.simulator.experiment.runner.SeedResult;
import hearsay.simulations.simulator.experiment.runner.VariantResults;
import hearsay.simulations.simulator.judge.metric.MetricId;
import hearsay.simulations.simulator.load.workload.ConnectionOptions;
import hearsay.simulations.simulator.load.workload.Library;
import hearsay.simulations.simulator.load.workload.Workload;
import hearsay.simulations.simulator.run.scenario.Scenario;
import hearsay.simulations.simulator.run.scenario.Study;
import hearsay.simulations.simulator.world.doubt.Doubt;
import hearsay.simulations.simulator.world.doubt.Doubt.Kind;
import hearsay.simulations.simulator.world.doubt.Settlement;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/// Tries the common client libraries in place of the ideal client, which leaves a failed master at
/// once and so can hide the worst of an outage.
///
/// A limit that a library exceeds is undecided until the scenario names a client. A study names the
/// ideal one, so its limits stand, but its answer still says how the libraries fare.
record Libraries(VariantResults first) {
    private static final String KEY = "workloads.connection.library";
    private static final List<Library> TRIED =
            List.of(Library.JEDIS, Library.LETTUCE, Library.REDIS_PY);
    private static final Doubt IDEAL = Kind.IDEAL_CLIENT.of("");

    /// A cure is tried on this many of the seeds that the library has run.
    private static final int CURE_SEEDS = 3;

    /// Returns none if the user has chosen the client, or if nothing could tell clients apart.
    List<Trial> trials() {
        Scenario scenario = first.scenario();
        boolean isCalm = scenario.faults().isEmpty() && first.verdict().limits().isEmpty();
        boolean isChosen =
                connections().anyMatch(each -> each.library().isPresent())
                        || (isNamed() && Study.of(scenario).isEmpty());
        if (scenario.workloads().isEmpty() || isCalm || isChosen) return List.of();
        return TRIED.stream()
                .map(library -> trialOf(library, new TreeMap<>(), first.runs()))
                .toList();
    }

    /// Returns the trials of the settings that might help the library that has fared worst.
    List<Trial> cures(SecondRuns tried) {
        Optional<SecondRuns.Result> worst = worstOf(tried);
        if (worst.isEmpty()) return List.of();
        Comparison runs = worst.get().runs().orElseThrow();
        List<SeedResult> seeds = runs.before().stream().limit(CURE_SEEDS).toList();
        Library library = libraryOf(worst.get());
        return runs.after().stream()
                .flatMap(run -> run.runSummary().stream())
                .flatMap(run -> run.suggestions().stream())
                .map(Suggestion::settings)
                .filter(settings -> settings.firstKey().startsWith("workloads."))
                .distinct()
                .map(settings -> trialOf(library, settings, seeds))
                .toList();
    }

    Settlement settle(SecondRuns tried, SecondRuns cures) {
        Optional<SecondRuns.Result> worst = worstOf(tried);
        if (worst.isPresent()) {
            Doubt line =
                    Kind.WORSE_LIBRARY.about(
                            libraryOf(worst.get()).title(),
                            "The client is ideal. "
                                    + worst.get().finding().sentence()
                                    + describeCure(cures));
            return new Settlement(List.of(IDEAL), List.of(line), objections(tried));
        }
        boolean isRefuted =
                tried.isComplete()
                        && !tried.results().isEmpty()
                        && tried.results().stream()
                                .allMatch(each -> each.runs().orElseThrow().decidesAsMuch());
        return isRefuted ? new Settlement(List.of(IDEAL), List.of(), Map.of()) : Settlement.NONE;
    }

    private Map<String, String> objections(SecondRuns tried) {
        if (isNamed()) return Map.of();
        Map<String, List<String>> titlesByLimit = new TreeMap<>();
        for (SecondRuns.Result result : tried.results())
            for (LimitResult limit : result.runs().orElseThrow().turned(Libraries::isLost))
                titlesByLimit
                        .computeIfAbsent(limit.limit(), _ -> new ArrayList<>())
                        .add(libraryOf(result).title());
        Map<String, String> objections = new TreeMap<>();
        titlesByLimit.forEach((limit, titles) ->
                objections.put(
                        limit,
                        "it is exceeded with %s, so name your client in connection.library"
                                .formatted(String.join(" and ", titles))));
        return objections;
    }

    private static String describeCure(SecondRuns cures) {
        for (SecondRuns.Result cure : cures.results()) {
            if (cure.finding().matters() || !cure.runs().orElseThrow().decidesAsMuch()) continue;
            var settings = new TreeMap<>(cure.trial().settings());
            settings.remove(KEY);
            return " %s cures that.".formatted(Trial.describe(settings));
        }
        return "";
    }

    /// An exceeded limit is worst. Otherwise the longest outage of a client decides.
    private static Optional<SecondRuns.Result> worstOf(SecondRuns tried) {
        var outage = new Symptom.Amount(MetricId.CLIENT_OUTAGE);
        Comparator<Comparison> severity =
                Comparator.<Comparison>comparingInt(runs -> runs.turned(Libraries::isLost).size())
                        .thenComparingDouble(runs -> Symptom.mean(runs.after(), outage::least));
        return tried.results().stream()
                .filter(result -> result.finding().matters())
                .max(Comparator.comparing(result -> result.runs().orElseThrow(), severity));
    }

    private static Trial trialOf(
            Library library, SortedMap<String, String> further, List<SeedResult> seeds) {
        var settings = new TreeMap<>(further);
        settings.put(KEY, library.keyword());
        String condition = "With %s (%s)".formatted(library.title(), Trial.describe(settings));
        return new Trial(
                Trial.Purpose.LIBRARY, settings, seeds, 1, 1, runs -> judge(condition, runs));
    }

    private static Trial.Finding judge(String condition, Comparison runs) {
        if (!runs.isConclusive())
            return new Trial.Finding(false, condition + ", a run is undecided.");
        List<String> changes =
                Stream.of(runs.turnedLimits(Libraries::isLost), runs.newDamage(), runs.increases())
                        .flatMap(List::stream)
                        .limit(2)
                        .toList();
        if (!changes.isEmpty())
            return new Trial.Finding(true, "%s, %s.".formatted(condition, Harm.join(changes)));
        String result = runs.decidesAsMuch() ? "nothing is much worse" : "a limit is undecided";
        return new Trial.Finding(
                false, "%s, %s in seeds %s.".formatted(condition, result, runs.seeds()));
    }

    private static boolean isLost(LimitResult was, LimitResult is) {
        return is.outcome() == Outcome.VIOLATED && was.outcome() != Outcome.VIOLATED;
    }

    private static Library libraryOf(SecondRuns.Result result) {
        return Library.parse(result.trial().settings().getOrDefault(KEY, ""));
    }

    private boolean isNamed() {
        return connections().anyMatch(ConnectionOptions::namesIdealClient);
    }

    private Stream<ConnectionOptions> connections() {
        return first.scenario().workloads().stream().map(Workload::connection);
    }
}
