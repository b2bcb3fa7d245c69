package hearsay.simulations.simulator.experiment.runner;

import hearsay.simulations.simulator.run.HeapExhaustedError;
import hearsay.simulations.simulator.run.MemoryEstimate;
import hearsay.simulations.simulator.run.RunPlan;
import hearsay.simulations.simulator.run.RunResult;
import hearsay.simulations.simulator.run.scenario.Scenario;
import java.io.IOException;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongConsumer;
import java.util.function.Predicate;

/// Runs the seeds of some variants, once. A campaign has one variant, an exhibit has two, and a
/// sweep has a grid.
///
/// The results depend neither on the number of threads nor on interruptions. Simulated variants
/// share the cores, and the others then run one after the other.
public final class Experiment {

    /// Follows the progress. It is called by one thread at a time.
    public interface Listener {
        default void onMessage(String text) {}

        /// Called before a variant's first run, with the number of runs that no journal has.
        default void onStart(int variant, int missingCount) {}

        /// Called for saved runs too.
        default void onRun(SeedResult run) {}

        /// Called in the order of the variants.
        default void onFinish(int variant, VariantResults results) {}
    }

    /// The usual size of a [SeedResult].
    private static final long BYTES_PER_RESULT = 10_000;

    private final List<Variant> variants;
    private boolean isChoice;
    private boolean keepsRuns = true;
    private Predicate<SeedResult> isLast = _ -> false;
    private int maxThreads = WorldPool.CORES;
    private Listener listener = new Listener() {};
    private Optional<RunJournal> journal = Optional.empty();

    // Guarded by this.
    private final List<SortedMap<Long, SeedResult>> runs = new ArrayList<>();
    private final List<VariantResults> finished = new ArrayList<>();
    private final BitSet started = new BitSet();
    private long lastSeed = Long.MAX_VALUE;

    public Experiment(List<Variant> variants) {
        this.variants = List.copyOf(variants);
        variants.forEach(_ -> runs.add(new TreeMap<>()));
    }

    /// Runs one seed of each scenario, and returns all that was recorded. [Verdict#of(RunResult)]
    /// judges such a run.
    public static List<RunResult> record(List<Scenario> scenarios, long seed)
            throws IOException, InterruptedException {
        return runEach(scenarios.stream().map(each -> RunPlan.of(each, seed).recorded()).toList());
    }

    /// Makes single runs side by side, and keeps their whole results.
    public static List<RunResult> runEach(List<RunPlan> plans)
            throws IOException, InterruptedException {
        SortedMap<Integer, RunResult> results = new ConcurrentSkipListMap<>();
        List<Variant> variants = new ArrayList<>();
        for (RunPlan plan : plans) {
            int index = variants.size();
            variants.add(
                    Variant.of(plan.scenario().written(), SeedRange.of(plan.seed(), 1))
                            .simulatedBy(_ -> {
                                RunResult run = SeedRuns.of(plan);
                                results.put(index, run);
                                return SeedResult.of(run);
                            }));
        }
        // The user's classes may keep state in static fields.
        boolean hasUserCode = !variants.getFirst().scenario().programs().isEmpty();
        new Experiment(variants).threads(hasUserCode ? 1 : WorldPool.CORES).run();
        return List.copyOf(results.values());
    }

    /// Makes it enough that one variant meets the limits.
    public Experiment asChoice() {
        isChoice = true;
        return this;
    }

    public Experiment threads(int count) {
        maxThreads = count;
        return this;
    }

    public Experiment listener(Listener newListener) {
        listener = newListener;
        return this;
    }

    public Experiment journal(Optional<RunJournal> newJournal) {
        journal = newJournal;
        return this;
    }

    /// Frees the runs of each variant once the listener has seen them.
    public Experiment keepingOnlyVerdicts() {
        keepsRuns = false;
        return this;
    }

    /// Starts no seed beyond that of a run that meets the condition.
    public Experiment until(Predicate<SeedResult> condition) {
        isLast = condition;
        return this;
    }

    public Results run() throws IOException, InterruptedException {
        if (journal.isPresent())
            journal.get().open(variants, this::add).forEach(listener::onMessage);
        runLocalVariants();
        for (int index = 0; index < variants.size(); index++)
            if (variants.get(index).executor() instanceof Variant.External external)
                runExternal(index, external.runner());
        return results();
    }

    /// Ends the experiment from another thread, and returns the runs so far.
    public synchronized Results interrupt() {
        lastSeed = Long.MIN_VALUE;
        return results();
    }

    private synchronized Results results() {
        List<VariantResults> all = new ArrayList<>(finished);
        for (int i = all.size(); i < variants.size(); i++)
            all.add(new VariantResults(variants.get(i), runs.get(i).values()));
        return isChoice ? Results.ofChoice(all) : Results.ofEach(all);
    }

    private void runLocalVariants() throws InterruptedException {
        // The runs of all variants are numbered, so that no core waits at the end of one.
        NavigableMap<Long, Integer> variantByFirstRun = new TreeMap<>();
        int runCount = 0;
        int threads = maxThreads;
        for (int i = 0; i < variants.size(); i++) {
            Variant variant = variants.get(i);
            if (!(variant.executor() instanceof Variant.Local)) continue;
            variantByFirstRun.put((long) runCount, i);
            runCount = Math.addExact(runCount, variant.seeds().count());
            threads = WorldPool.maxParallelism(variant.scenario(), threads);
        }
        LongConsumer task =
                number -> {
                    var entry = Objects.requireNonNull(variantByFirstRun.floorEntry(number));
                    runLocal(entry.getValue(), number - entry.getKey());
                };
        if (threads > 1 && runCount > 1 && tryInParallel(task, runCount, threads)) return;
        try (var pool = new WorldPool(1)) {
            pool.forEachSeed(0, runCount, task);
        } catch (OutOfMemoryError e) {
            throw blameResults(runCount).orElseThrow(() -> e);
        }
    }

    /// Returns false if the runs have filled the heap together. Each may still fit by itself.
    private boolean tryInParallel(LongConsumer task, int runCount, int threads)
            throws InterruptedException {
        var isCrowded = new AtomicBoolean();
        try (var pool = new WorldPool(threads)) {
            pool.forEachSeed(
                    0,
                    runCount,
                    number -> {
                        try {
                            if (!isCrowded.get()) task.accept(number);
                        } catch (OutOfMemoryError _) {
                            isCrowded.set(true);
                        }
                    });
        }
        if (isCrowded.get())
            listener.onMessage(
                    "The concurrent runs filled the heap, so the rest run one at a time.");
        return !isCrowded.get();
    }

    /// Returns another error than that of the last run, if the finished runs take much of the heap.
    private synchronized Optional<HeapExhaustedError> blameResults(int runCount) {
        if (keptCount() * BYTES_PER_RESULT < Runtime.getRuntime().maxMemory() / 4)
            return Optional.empty();
        String name = variants.getFirst().scenario().name();
        return Optional.of(
                new HeapExhaustedError(
                        MemoryEstimate.forCurrentJvm()
                                .describeExhaustion(name, keptCount(), runCount)));
    }

    private long keptCount() {
        return finished.stream().mapToLong(each -> each.runs().size()).sum()
                + runs.stream().mapToLong(Map::size).sum();
    }

    private void runLocal(int index, long offset) {
        Variant variant = variants.get(index);
        long seed = variant.seeds().from() + offset;
        start(index);
        if (isMissing(index, seed))
            complete(index, ((Variant.Local) variant.executor()).simulation().apply(seed));
    }

    /// Hands each stretch of missing seeds to the runner.
    private void runExternal(int index, SeedRunner runner)
            throws IOException, InterruptedException {
        start(index);
        SeedRange seeds = variants.get(index).seeds();
        int stretch = 0;
        for (int offset = 0; offset <= seeds.count(); offset++) {
            if (offset < seeds.count() && isMissing(index, seeds.from() + offset)) {
                stretch++;
            } else if (stretch > 0) {
                runner.run(
                        SeedRange.of(seeds.from() + offset - stretch, stretch),
                        run -> complete(index, run));
                stretch = 0;
            }
        }
    }

    private synchronized void start(int index) {
        if (started.get(index) || lastSeed == Long.MIN_VALUE) return;
        started.set(index);
        listener.onStart(index, missingCount(index));
    }

    private synchronized boolean isMissing(int index, long seed) {
        return index >= finished.size() && seed <= lastSeed && !runs.get(index).containsKey(seed);
    }

    private int missingCount(int index) {
        return index < finished.size()
                ? 0
                : variants.get(index).seeds().count() - runs.get(index).size();
    }

    private synchronized void complete(int index, SeedResult run) {
        if (!isMissing(index, run.seed())) return;
        journal.ifPresent(file -> file.append(index, run));
        add(index, run);
    }

    private synchronized void add(int index, SeedResult run) {
        runs.get(index).put(run.seed(), run);
        if (isLast.test(run)) lastSeed = Math.min(lastSeed, run.seed());
        listener.onRun(run);
        for (int next = finished.size();
                next < variants.size() && missingCount(next) == 0;
                next++) {
            var results = new VariantResults(variants.get(next), runs.get(next).values());
            runs.get(next).clear();
            finished.add(keepsRuns ? results : results.withoutRuns());
            listener.onFinish(next, results);
        }
    }
}
