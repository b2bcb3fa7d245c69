package hearsay.simulations.simulator.run.data;

import java.util.List;
import java.util.Objects;

/// A node has refused a command that writes or reads its data, or has not answered.
public final class DataException extends RuntimeException {
    private static final long serialVersionUID = 1;

    DataException(List<String> command, int port, String reason) {
        super(
                "%s failed on %s: %s"
                        .formatted(Dataset.excerpt(String.join(" ", command), 0), port, reason));
    }

    /// Describes the failure of a future of this package.
    public static String describe(Throwable failure) {
        Throwable cause = Objects.requireNonNullElse(failure.getCause(), failure);
        return cause instanceof DataException
                ? String.valueOf(cause.getMessage())
                : cause.toString();
    }
}
