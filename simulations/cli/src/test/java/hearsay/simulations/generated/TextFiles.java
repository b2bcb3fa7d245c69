package hearsay.simulations.generated;

import hearsay.simulations.evidence.Checkout;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/// Reads and writes text files without checked exceptions.
final class TextFiles {

    private TextFiles() {}

    static List<String> resource(String name) {
        return read(
                Checkout.ROOT
                        .resolve("simulations/cli/src/test/resources/generated")
                        .resolve(name));
    }

    static List<String> read(Path file) {
        try {
            return Files.readAllLines(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static void write(Path file, List<String> lines) {
        try {
            Files.write(file, lines);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
