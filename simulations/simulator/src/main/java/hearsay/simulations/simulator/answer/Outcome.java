package hearsay.simulations.simulator.answer;

import java.util.Locale;

/// The overall result of a run, or of many. A later constant takes precedence over an earlier one.
public enum Outcome {
    PASSED(0),
    /// The runs did not do what was asked, or their evidence does not decide.
    UNDECIDED(4),
    VIOLATED(1);

    private final int exitCode;

    Outcome(int exitCode) {
        this.exitCode = exitCode;
    }

    public int exitCode() {
        return exitCode;
    }

    public String label() {
        return name().toLowerCase(Locale.ROOT);
    }
}
