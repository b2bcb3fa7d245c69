package hearsay.client.routing;

import hearsay.client.connection.ConnectionFailure;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// The single error reported for a request that got no usable reply after all retries.
public final class RequestFailed extends RuntimeException {

    private final boolean maybeExecuted;
    private final int attempts;
    private final String errorCode;
    private final @Nullable ConnectionFailure connectionFailure;

    RequestFailed(String reason, boolean maybeExecuted, int attempts) {
        this(reason, maybeExecuted, attempts, "", null);
    }

    RequestFailed(
            String reason,
            boolean maybeExecuted,
            int attempts,
            String errorCode,
            @Nullable ConnectionFailure connectionFailure) {
        super(
                reason
                        + " ("
                        + (attempts == 1 ? "1 attempt" : attempts + " attempts")
                        + (maybeExecuted ? "; it may have been executed)" : ")"),
                null,
                false,
                // No stack trace: it would only show the client's event loop.
                false);
        this.maybeExecuted = maybeExecuted;
        this.attempts = attempts;
        this.errorCode = errorCode;
        this.connectionFailure = connectionFailure;
    }

    /// Returns whether any attempt may have been executed. False only if certainly none was.
    public boolean maybeExecuted() {
        return maybeExecuted;
    }

    public int attempts() {
        return attempts;
    }

    /// Returns the code of the last error, such as `CLUSTERDOWN`, if that was a reply; otherwise
    /// "".
    public String errorCode() {
        return errorCode;
    }

    /// Returns the last error, if that was a failure of the connection.
    public Optional<ConnectionFailure> connectionFailure() {
        return Optional.ofNullable(connectionFailure);
    }
}
