package hearsay.simulations.launcher.command;

import hearsay.simulations.console.CommandFailedException;
import hearsay.simulations.faults.text.Durations;
import java.io.PrintWriter;

/// Prints each step and its duration.
public final class LaunchProgress {

    private final PrintWriter out;

    public LaunchProgress(PrintWriter out) {
        this.out = out;
    }

    /// A step that may take a while and may throw [CommandFailedException].
    public interface Step {
        void run() throws InterruptedException;
    }

    /// A step that returns a result.
    interface StepWithResult<T> {
        T run() throws InterruptedException;
    }

    void warn(String warning) {
        out.println(warning);
        out.flush();
    }

    public void step(String label, Step step) throws InterruptedException {
        boolean done =
                stepWithResult(
                        label,
                        () -> {
                            step.run();
                            return true;
                        });
        assert done;
    }

    <T> T stepWithResult(String label, StepWithResult<T> step) throws InterruptedException {
        out.print(label + " ... ");
        out.flush();
        long startNanos = System.nanoTime();
        T result;
        try {
            result = step.run();
        } catch (CommandFailedException e) {
            out.println("failed");
            throw e;
        }
        out.println(Durations.formatSeconds((System.nanoTime() - startNanos) / 1e9, 1));
        out.flush();
        return result;
    }
}
