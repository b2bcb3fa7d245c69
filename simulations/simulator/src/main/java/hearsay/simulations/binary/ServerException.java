package hearsay.simulations.binary;

/// Thrown when a real server cannot be simulated. The message is meant for the user.
public final class ServerException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    /// The start of the message about a turn that never ends.
    public static final String ENDLESS_TURN = "A real server did not finish a turn";

    /// Part of the message about a server that exits at its first start.
    static final String WHILE_STARTING = "while it was starting";

    public ServerException(String message) {
        super(message);
    }

    /// Returns whether the server hangs or does not start, as opposed to a limit of the simulator.
    public boolean isFaultOfServer() {
        String message = String.valueOf(getMessage());
        return message.contains(ENDLESS_TURN) || message.contains(WHILE_STARTING);
    }
}
