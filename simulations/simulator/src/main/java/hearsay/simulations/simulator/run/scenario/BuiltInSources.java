package hearsay.simulations.simulator.run.scenario;

import hearsay.simulations.faults.text.TextFileReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Optional;

/// The texts of the scenarios that ship with Hearsay.
public final class BuiltInSources {

    public static final String DIRECTORY = "/scenarios";
    public static final String SUFFIX = ".conf";

    private BuiltInSources() {}

    public static Optional<String> find(String name) {
        try (InputStream file =
                BuiltInSources.class.getResourceAsStream(DIRECTORY + "/" + name + SUFFIX)) {
            if (file == null) return Optional.empty();
            return Optional.of(TextFileReader.decode(file.readAllBytes(), name + SUFFIX));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
