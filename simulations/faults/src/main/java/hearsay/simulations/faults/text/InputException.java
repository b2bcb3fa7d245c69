package hearsay.simulations.faults.text;

/// Thrown when a user's file cannot be read or parsed. The message says how to fix the problem.
public final class InputException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    private final String source;
    private final int line;
    private final String reason;

    public InputException(String source, String reason) {
        this(source, 0, reason);
    }

    /// @param source the file's name as the user gave it
    /// @param line the one-based line number, or 0 if the error concerns the whole file
    public InputException(String source, int line, String reason) {
        super(source + (line == 0 ? "" : ", line " + line) + ": " + reason, null, false, false);
        this.source = source;
        this.line = line;
        this.reason = reason;
    }

    public int line() {
        return line;
    }

    public String reason() {
        return reason;
    }
}
