package hearsay.simulations.claims.claim;

import static java.nio.charset.StandardCharsets.UTF_8;

import hearsay.simulations.console.CommandFailedException;
import hearsay.simulations.faults.text.InputException;
import hearsay.simulations.faults.text.TextFileReader;
import hearsay.simulations.simulator.run.syntax.ResourceDirectory;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/// The catalog of claims, one file each in the resource directory `claims`.
public final class ClaimCatalogue {

    private static final String DIRECTORY = "/claims";
    private static final String SUFFIX = ".conf";

    private static final int MAX_SUGGESTIONS = 3;

    private ClaimCatalogue() {}

    /// Returns all claim IDs, such as `C01`, in chapter order.
    public static List<String> ids() {
        return ResourceDirectory.names(ClaimCatalogue.class, DIRECTORY, SUFFIX).stream()
                .sorted(
                        Comparator.comparing(ClaimChapter::of)
                                .thenComparing(Comparator.naturalOrder()))
                .toList();
    }

    public static List<Claim> all() {
        return ids().stream().map(ClaimCatalogue::claim).toList();
    }

    /// Looks up a claim.
    ///
    /// @param idOrFile an ID such as `R01`, or the path of a draft claim file
    /// @throws CommandFailedException if there is no such claim; the message suggests the closest
    ///   ones
    public static Claim find(String idOrFile) {
        if (idOrFile.endsWith(SUFFIX)) return readFile(Path.of(idOrFile));
        String id = idOrFile.toUpperCase(Locale.ROOT);
        List<String> ids = ids();
        if (ids.contains(id)) return claim(id);
        throw new CommandFailedException(
                CommandFailedException.USAGE,
                "There is no claim '%s'. The closest matches:%n%s"
                        .formatted(
                                idOrFile,
                                findClosest(idOrFile).stream()
                                        .map(claim ->
                                                "  " + claim.id() + "  " + claim.statement() + "\n")
                                        .collect(Collectors.joining())
                                        .stripTrailing()));
    }

    /// Returns the claims that mention the text, or else those with the closest IDs.
    private static List<Claim> findClosest(String text) {
        List<Claim> claims = all();
        String query = text.toLowerCase(Locale.ROOT);
        List<Claim> matching =
                claims.stream()
                        .filter(claim ->
                                (claim.statement() + claim.question())
                                        .toLowerCase(Locale.ROOT)
                                        .contains(query))
                        .limit(MAX_SUGGESTIONS)
                        .toList();
        if (!matching.isEmpty()) return matching;
        String id = text.toUpperCase(Locale.ROOT);
        return claims.stream()
                .sorted(Comparator.comparingInt(claim -> idDistance(id, claim.id())))
                .limit(MAX_SUGGESTIONS)
                .toList();
    }

    /// Returns the distance between two IDs. A different letter outweighs any difference in the
    /// number.
    private static int idDistance(String id, String other) {
        String digits = id.replaceAll("[^0-9]", "");
        int number = digits.isEmpty() || digits.length() > 3 ? 0 : Integer.parseInt(digits);
        int letterPenalty = id.charAt(0) == other.charAt(0) ? 0 : 1000;
        return letterPenalty + Math.abs(number - Integer.parseInt(other.substring(1)));
    }

    private static Claim claim(String id) {
        String file = DIRECTORY + "/" + id + SUFFIX;
        try (InputStream in = ClaimCatalogue.class.getResourceAsStream(file)) {
            if (in == null) throw new IllegalStateException("missing in the jar: " + file);
            return ClaimParser.parse(new String(in.readAllBytes(), UTF_8), id + SUFFIX);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Claim readFile(Path file) {
        try {
            return ClaimParser.parse(TextFileReader.read(file), file.toString());
        } catch (InputException e) {
            throw new CommandFailedException(
                    CommandFailedException.INVALID_FILE, "Cannot read the claim " + e.getMessage());
        }
    }
}
