package hearsay.simulations.binary;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/// Newer servers refuse a cluster bus without TLS unless a directive allows it (redis#15722). Older
/// ones refuse that directive.
public final class BusProtection {
    public static final String DIRECTIVE = "cluster-bus-port-protected-mode";

    private static final Map<Path, Boolean> BY_PROGRAM =
            new ConcurrentHashMap<>(); // never iterated

    private BusProtection() {}

    /// Looks for the directive in the executable, because a patch release may add it.
    public static boolean isKnownTo(Path program) {
        return BY_PROGRAM.computeIfAbsent(program, BusProtection::contains);
    }

    private static boolean contains(Path program) {
        try {
            return Files.readString(program, ISO_8859_1).contains(DIRECTIVE + "\0");
        } catch (IOException e) {
            throw new ServerException(program + " could not be read: " + e);
        }
    }
}
