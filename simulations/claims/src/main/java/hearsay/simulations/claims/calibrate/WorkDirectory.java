package hearsay.simulations.claims.calibrate;

import hearsay.simulations.launcher.program.LocalSystem;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/// A private temporary directory for servers. If the experiment fails, their logs are kept, but not
/// their data.
final class WorkDirectory implements AutoCloseable {

    private final Path path = Files.createTempDirectory("hearsay-");
    private final PrintWriter out;
    private boolean hasSucceeded;

    WorkDirectory(PrintWriter out) throws IOException {
        this.out = out;
    }

    Path path() {
        return path;
    }

    void markSucceeded() {
        hasSucceeded = true;
    }

    @Override
    public void close() throws IOException {
        if (hasSucceeded) {
            LocalSystem.deleteRecursively(path);
            return;
        }
        try (Stream<Path> files = Files.walk(path)) {
            for (Path file : files.filter(file -> file.toString().endsWith(".rdb")).toList())
                Files.deleteIfExists(file);
        }
        out.println("The servers' logs are in " + path);
        out.flush();
    }
}
