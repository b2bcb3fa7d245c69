package hearsay.simulations.dev.experiment.histories.runner;

import hearsay.simulations.launcher.process.ParallelTasks;
import hearsay.simulations.run.realtime.WorldKind;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;

/// Runs histories, sequentially or concurrently, and reports the differences found.
public final class HistoryRunner {

    /// Number of seeds tried in virtual time for each run on real servers, which takes far longer.
    private static final int VIRTUAL_BATCH_SIZE = 8;

    /// @param worlds the Hearsay worlds to compare with the real servers
    /// @param reruns the maximum number of further real runs of a history that differs
    /// @param shrink true to reduce each difference to the fewest steps
    /// @param directory the directory for [Runs]; empty to save nothing
    public record Settings(
            List<WorldKind> worlds, int reruns, boolean shrink, Optional<Path> directory) {}

    /// @param title the prefix printed before the steps
    private record History(String title, List<Step> steps) {}

    private record Result(WorldKind world, Comparison.Verdict verdict) {}

    private final Side.Factory sideFactory;
    private final Settings settings;
    private final PrintWriter out;
    private final List<History> histories = new ArrayList<>();
    private final AtomicInteger nextIndex = new AtomicInteger();
    private final List<Result> results = new CopyOnWriteArrayList<>();
    private final List<Difference> differences = new CopyOnWriteArrayList<>();

    public HistoryRunner(Side.Factory sideFactory, Settings settings, PrintWriter out) {
        this.sideFactory = sideFactory;
        this.settings = settings;
        this.out = out;
    }

    public void add(String title, List<Step> steps) {
        histories.add(new History(title, steps));
    }

    /// Runs all histories.
    ///
    /// @param concurrency number of histories to run concurrently
    /// @return the number of reproducible differences
    public int run(int concurrency) throws IOException, InterruptedException {
        int count = Math.min(concurrency, histories.size());
        ParallelTasks.forEach(count, Collections.nCopies(count, sideFactory), this::runWorker);
        printSummary();
        return differences.size();
    }

    private void runWorker(Side.Factory factory) throws IOException, InterruptedException {
        Map<WorldKind, Side> sides = new EnumMap<>(WorldKind.class);
        try (Side real = factory.create(WorldKind.REDIS_SERVER)) {
            for (WorldKind world : settings.worlds()) sides.put(world, factory.create(world));
            for (int i = nextIndex.getAndIncrement();
                    i < histories.size();
                    i = nextIndex.getAndIncrement()) run(histories.get(i), real, sides);
            real.markSucceeded();
            sides.values().forEach(Side::markSucceeded);
        } finally {
            sides.values().forEach(Side::close);
        }
    }

    private void run(History history, Side real, Map<WorldKind, Side> sides)
            throws IOException, InterruptedException {
        Runs realRuns = loadRuns(real, history.steps());
        for (var entry : sides.entrySet()) {
            WorldKind world = entry.getKey();
            Comparison comparison = compare(realRuns, entry.getValue(), world);
            results.add(new Result(world, comparison.verdict()));
            print(describe(history, world, comparison));
            if (comparison.verdict() != Comparison.Verdict.DIFFERENT) continue;
            Difference difference = comparison.difference().orElseThrow();
            var reducer =
                    new ScheduleReducer(steps ->
                            Optional.of(compare(loadRuns(real, steps), entry.getValue(), world))
                                    .filter(result ->
                                            result.verdict() == Comparison.Verdict.DIFFERENT)
                                    .flatMap(Comparison::difference));
            differences.add(settings.shrink() ? reducer.reduce(difference) : difference);
        }
    }

    private Runs loadRuns(Side real, List<Step> steps) throws IOException {
        var runs = new Runs(real, steps, settings.directory());
        runs.loadSaved();
        return runs;
    }

    private Comparison compare(Runs realRuns, Side side, WorldKind world)
            throws IOException, InterruptedException {
        var runs = new Runs(side, realRuns.steps(), settings.directory());
        ParallelTasks.forEach(2, List.of(realRuns, runs), first -> first.extendTo(1));
        int batchSize = world == WorldKind.VIRTUAL ? VIRTUAL_BATCH_SIZE : 1;
        return Comparison.of(realRuns, runs, settings.reruns(), batchSize);
    }

    private String describe(History history, WorldKind world, Comparison comparison) {
        var text = new StringBuilder(history.title()).append(Step.format(history.steps()));
        text.append(
                switch (comparison.verdict()) {
                    case SAME -> ": no difference";
                    case RACE -> ": a race, in which the real servers give both outcomes";
                    case UNCONFIRMED_RACE -> ": a race, but only Hearsay gave both outcomes";
                    case DIFFERENT -> ": found a difference";
                });
        if (settings.worlds().size() > 1) text.append(" (").append(world).append(')');
        if (comparison.difference().isEmpty()) return text.toString();
        text.append("\nAfter ")
                .append(comparison.difference().get())
                .append(comparison.frequencies());
        if (settings.directory().isPresent())
            text.append(" Files: ").append(Runs.keyOf(history.steps())).append("-*");
        return text.append('\n').toString();
    }

    private synchronized void print(String text) {
        out.println(text);
        out.flush();
    }

    private void printSummary() {
        out.println();
        for (WorldKind world : settings.worlds())
            out.println(
                    ("%s histories: %s with a difference, %s with a race, %s with a race that the"
                                    + " real servers did not show (%s).")
                            .formatted(
                                    histories.size(),
                                    count(world, Comparison.Verdict.DIFFERENT),
                                    count(world, Comparison.Verdict.RACE),
                                    count(world, Comparison.Verdict.UNCONFIRMED_RACE),
                                    world.displayName()));
        for (Difference difference : differences) out.print("\n" + difference);
        out.flush();
    }

    private int count(WorldKind world, Comparison.Verdict verdict) {
        return Collections.frequency(results, new Result(world, verdict));
    }
}
