package hearsay.simulations.simulator.experiment.runner;

import hearsay.simulations.simulator.judge.invariant.Invariant;
import hearsay.simulations.simulator.judge.invariant.InvariantResult;
import hearsay.simulations.simulator.run.RunResult;
import hearsay.simulations.simulator.world.binary.ServerException;
import hearsay.simulations.syntax.InvalidScenarioException;
import java.util.List;
import java.util.Optional;
import java.util.function.LongFunction;

/// Runs seeds in this JVM, so that a failure of the simulator affects only its own seed.
///
/// @param run runs one seed on the calling thread
public record LocalSeedRunner(LongFunction<RunResult> run) {

    static final Invariant RUNS_TO_COMPLETION =
            new Invariant("runs-to-its-end", "The simulator itself does not fail.");

    /// The case of [#RUNS_TO_COMPLETION] for which the server is to blame. Results give both one
    /// name.
    public static final Invariant FINISHES_TURNS =
            new Invariant(
                    RUNS_TO_COMPLETION.name(),
                    "A real server finishes each turn of its event loop.");

    /// Runs one seed. If the simulator fails, the verdict is unknown and the other seeds continue.
    ///
    /// @throws InvalidScenarioException if the run shows that the user's input is invalid
    public SeedResult runSeed(long seed) {
        try {
            return SeedResult.of(run.apply(seed));
        } catch (InvalidScenarioException invalid) {
            throw invalid;
        } catch (RuntimeException | StackOverflowError | AssertionError e) {
            return failed(seed, e);
        }
    }

    public static SeedResult failed(long seed, Throwable cause) {
        Invariant invariant =
                cause instanceof ServerException server && server.isEndlessTurn()
                        ? FINISHES_TURNS
                        : RUNS_TO_COMPLETION;
        return new SeedResult(
                seed,
                List.of(new InvariantResult.Unknown(invariant, describeFailure(cause))),
                List.of(),
                0,
                0,
                Optional.empty());
    }

    private static String describeFailure(Throwable e) {
        if (e instanceof ServerException || e instanceof InvalidScenarioException)
            return String.valueOf(e.getMessage());
        var text = new StringBuilder("the simulator failed: ").append(e);
        StackTraceElement[] stack = e.getStackTrace();
        for (int i = 0; i < Math.min(stack.length, 5); i++)
            text.append("\n    at ").append(stack[i]);
        return text.toString();
    }
}
