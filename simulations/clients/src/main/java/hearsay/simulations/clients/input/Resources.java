package hearsay.simulations.clients.input;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/// The situations, drivers and style sheet inside the jar.
public final class Resources {

    private static final String ROOT = "/hearsay/simulations/clients/";

    private Resources() {}

    /// @param path relative to this module's resources, with `/` and perhaps `..`
    public static Optional<String> find(String path) {
        String name = Path.of(ROOT + path).normalize().toString();
        try (InputStream in = Resources.class.getResourceAsStream(name)) {
            return in == null
                    ? Optional.empty()
                    : Optional.of(new String(in.readAllBytes(), UTF_8));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public static String read(String path) {
        return find(path).orElseThrow(() -> new IllegalStateException("the jar lacks " + path));
    }

    /// Returns the names in a directory's file `index`, in order.
    ///
    /// @param withExtras whether to include those marked with `+`, which are not in the table
    public static List<String> index(String directory, boolean withExtras) {
        return find(directory + "/index")
                .orElse("")
                .lines()
                .map(String::strip)
                .filter(line -> !line.isEmpty() && !line.startsWith("#"))
                .filter(line -> withExtras || !line.startsWith("+"))
                .map(line -> line.replace("+", ""))
                .toList();
    }
}
