package hearsay.simulations.review.pods;

/// The result of a command in a container.
///
/// @param output the end of its standard output and standard error
public record ExecResult(int exitCode, String output, boolean timedOut) {

    public boolean succeeded() {
        return exitCode == 0 && !timedOut;
    }

    /// Returns a clause such as `exits with code 1`.
    public String describe() {
        return timedOut ? "runs out of time" : "exits with code " + exitCode;
    }

    public String lastLine() {
        return output.strip().lines().reduce("", (_, later) -> later);
    }
}
