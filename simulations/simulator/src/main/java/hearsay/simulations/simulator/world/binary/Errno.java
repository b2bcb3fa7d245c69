package hearsay.simulations.simulator.world.binary;

import java.util.stream.Stream;

/// The error numbers of Linux that the simulated network and disk report.
enum Errno {
    ENOENT(2, "No such file or directory"),
    EIO(5, "Input/output error"),
    EISDIR(21, "Is a directory"),
    ENOSPC(28, "No space left on device"),
    EPIPE(32, "Broken pipe"),
    ECONNRESET(104, "Connection reset"),
    ETIMEDOUT(110, "Connection timed out"),
    ECONNREFUSED(111, "Connection refused");

    private final int number;
    private final String message;

    Errno(int number, String message) {
        this.number = number;
        this.message = message;
    }

    int number() {
        return number;
    }

    /// Returns the error whose message starts the text, or EIO.
    static Errno parse(String text) {
        return Stream.of(values()).filter(e -> text.startsWith(e.message)).findFirst().orElse(EIO);
    }
}
