package hearsay.simulations.simulator.world.binary;

import hearsay.simulations.observer.eventlog.EventLog;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Thrown when a real server cannot be simulated. The message is meant for the user.
public final class ServerException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    public enum Reason {
        ENDLESS_TURN,
        EXIT_AT_START,
        OTHER
    }

    private final Reason reason;
    private transient @Nullable EventLog eventLog;

    public ServerException(String message) {
        this(Reason.OTHER, message);
    }

    public ServerException(Reason reason, String message) {
        super(message);
        this.reason = reason;
    }

    ServerException withLine(String line) {
        return new ServerException(reason, getMessage() + "\n" + line);
    }

    /// Attaches the log of the run that this exception has ended.
    public void setEventLog(EventLog log) {
        eventLog = log;
    }

    public Optional<EventLog> eventLog() {
        return Optional.ofNullable(eventLog);
    }

    public boolean isEndlessTurn() {
        return reason == Reason.ENDLESS_TURN;
    }

    /// Returns whether the server hangs or does not start, as opposed to a limit of the simulator.
    public boolean isFaultOfServer() {
        return reason != Reason.OTHER;
    }
}
