package hearsay.simulations.runner;

import hearsay.simulations.binary.ServerException;
import hearsay.simulations.check.Invariant;
import hearsay.simulations.check.InvariantResult;
import hearsay.simulations.scenario.RunResult;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.LongFunction;

/// Runs seeds on the local CPU cores, with one world per thread at a time.
///
/// @param run runs one seed on the calling thread
/// @param threadCount at least one
public record LocalSeedRunner(LongFunction<RunResult> run, int threadCount) implements SeedRunner {

    static final Invariant RUNS_TO_COMPLETION =
            new Invariant("runs-to-its-end", "The simulator itself does not fail.");

    @Override
    public void run(SeedRange seeds, Consumer<SeedResult> onComplete) throws InterruptedException {
        try (var pool = new WorldPool(threadCount)) {
            pool.forEachSeed(seeds.from(), seeds.count(), seed -> onComplete.accept(runSeed(seed)));
        }
    }

    /// Runs one seed. If the simulator fails, the verdict is unknown and the other seeds continue.
    public SeedResult runSeed(long seed) {
        try {
            return SeedResult.of(run.apply(seed));
        } catch (RuntimeException | StackOverflowError | AssertionError e) {
            return failed(seed, e);
        }
    }

    static SeedResult failed(long seed, Throwable cause) {
        return new SeedResult(
                seed,
                List.of(new InvariantResult.Unknown(RUNS_TO_COMPLETION, describeFailure(cause))),
                List.of(),
                0,
                0,
                Optional.empty());
    }

    private static String describeFailure(Throwable e) {
        if (e instanceof ServerException) return String.valueOf(e.getMessage());
        var text = new StringBuilder("the simulator failed: ").append(e);
        StackTraceElement[] stack = e.getStackTrace();
        for (int i = 0; i < Math.min(stack.length, 5); i++)
            text.append("\n    at ").append(stack[i]);
        return text.toString();
    }
}
