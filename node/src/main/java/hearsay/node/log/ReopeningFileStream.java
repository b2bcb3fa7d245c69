package hearsay.node.log;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/// Appends to a log file that is opened for each write, as in Redis, so that logrotate can move or
/// delete it without a signal.
///
/// Logback's `FileAppender` does not fit: it keeps the file open, creates missing directories where
/// Redis reports an error, and encodes the name by the locale.
final class ReopeningFileStream extends OutputStream {

    private final Path file;

    /// @throws IOException if the file cannot be opened now
    ReopeningFileStream(Path file) throws IOException {
        this.file = file;
        open().close();
    }

    @Override
    public void write(int b) {
        write(new byte[] {(byte) b}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int offset, int length) {
        try (var out = open()) {
            out.write(bytes, offset, length);
        } catch (IOException _) {
            // The line is lost, as in Redis. An exception would stop the appender for good, and
            // logging must resume when a full disk has room again.
        }
    }

    private OutputStream open() throws IOException {
        return Files.newOutputStream(file, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
    }
}
