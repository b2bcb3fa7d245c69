package hearsay.simulations.launcher.reshard;

/// Thrown when the requested operation is impossible. The message says why, and nothing has been
/// moved.
public final class InvalidPlanException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public InvalidPlanException(String message) {
        super(message, null, false, false);
    }
}
