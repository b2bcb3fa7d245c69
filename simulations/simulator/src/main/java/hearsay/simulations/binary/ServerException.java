package hearsay.simulations.binary;

/// Thrown when a real server cannot be simulated. The message is meant for the user.
public final class ServerException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    /// The start of the message about a turn that never ends.
    public static final String ENDLESS_TURN = "A real server did not finish a turn";

    public ServerException(String message) {
        super(message);
    }
}
