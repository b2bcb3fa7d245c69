package hearsay.simulations.console;

import java.io.IOException;
import java.nio.file.Path;

/// Thrown when a command fails, with a message for the user and an exit code.
public final class CommandFailedException extends RuntimeException {

    /// Something is wrong with the cluster or the request.
    public static final int FAILED = 1;

    /// The command line is wrong.
    public static final int USAGE = 2;

    /// There is no cluster here.
    public static final int NO_CLUSTER = 3;

    /// An input file is invalid.
    public static final int INVALID_FILE = 64;

    /// An internal error, or a file that cannot be written: EX_SOFTWARE from sysexits.h.
    public static final int INTERNAL_ERROR = 70;

    private static final long serialVersionUID = 1L;

    private final int exitCode;

    public CommandFailedException(String message) {
        this(FAILED, message);
    }

    public CommandFailedException(int exitCode, String message) {
        super(message, null, false, false);
        this.exitCode = exitCode;
    }

    /// Returns the failure for an I/O error, or for an exception that wraps one.
    public static CommandFailedException ofIo(Exception cause) {
        return FileException.findIn(cause)
                .map(error ->
                        new CommandFailedException(
                                INTERNAL_ERROR, String.valueOf(error.getMessage())))
                .orElseGet(() ->
                        new CommandFailedException("Cannot read or write: " + cause.getMessage()));
    }

    public static CommandFailedException cannotWrite(Path path, IOException cause) {
        return ofIo(FileException.ofWrite(path, cause));
    }

    public static CommandFailedException usage(String message) {
        return new CommandFailedException(USAGE, message);
    }

    /// Restores the thread's interrupt status and returns the exception to throw.
    public static CommandFailedException interrupted() {
        Thread.currentThread().interrupt();
        return new CommandFailedException("Interrupted.");
    }

    public int exitCode() {
        return exitCode;
    }

    /// Returns the message, never null.
    public String text() {
        return String.valueOf(getMessage());
    }
}
