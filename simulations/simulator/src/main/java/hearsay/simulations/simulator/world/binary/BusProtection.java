package hearsay.simulations.simulator.world.binary;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/// Newer servers refuse a cluster bus without TLS unless a directive allows it (redis#15722). Older
/// ones refuse that directive.
public final class BusProtection {
    public static final String DIRECTIVE = "cluster-bus-port-protected-mode";

    /// An executable can be larger than the heap of the launcher, so it is read in chunks.
    static final int CHUNK_BYTES = 1 << 16;

    private static final Map<Path, Boolean> BY_PROGRAM =
            new ConcurrentHashMap<>(); // never iterated

    private BusProtection() {}

    /// Looks for the directive in the executable, because a patch release may add it.
    public static boolean isKnownTo(Path program) {
        return BY_PROGRAM.computeIfAbsent(program, BusProtection::contains);
    }

    private static boolean contains(Path program) {
        String wanted = DIRECTIVE + "\0";
        try (InputStream in = Files.newInputStream(program)) {
            String overlap = "";
            while (true) {
                byte[] chunk = in.readNBytes(CHUNK_BYTES);
                String text = overlap + new String(chunk, ISO_8859_1);
                if (text.contains(wanted)) return true;
                if (chunk.length < CHUNK_BYTES) return false;
                overlap = text.substring(text.length() - wanted.length());
            }
        } catch (IOException e) {
            throw new ServerException(program + " could not be read: " + e);
        }
    }
}
