package hearsay.simulations.launcher.process;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import hearsay.node.config.ByteStrings;
import hearsay.node.disk.SecretFile;
import hearsay.simulations.console.CommandFailedException;
import hearsay.simulations.launcher.program.NodeAccess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/// The credentials that the launcher uses for a cluster. They are stored as `hearsay.access` in the
/// cluster directory: one line with the user, one with the password. The file exists only if the
/// nodes' redis.conf does not provide them.
public final class AccessFile {

    public static final String FILE_NAME = "hearsay.access";

    private AccessFile() {}

    /// Reads the stored credentials; empty if there are none.
    static Optional<NodeAccess> read(Path clusterDirectory) {
        Path file = clusterDirectory.resolve(FILE_NAME);
        try {
            List<String> lines =
                    Files.readAllLines(file, ISO_8859_1).stream().map(ByteStrings::toText).toList();
            if (lines.size() != 2) throw new IOException("not two lines");
            return Optional.of(new NodeAccess(lines.getFirst(), lines.getLast(), Optional.empty()));
        } catch (NoSuchFileException _) {
            return Optional.empty();
        } catch (IOException e) {
            throw new CommandFailedException("Cannot read " + file + ": " + e.getMessage());
        }
    }

    /// Stores the user and password for later commands.
    public static void write(Path clusterDirectory, NodeAccess access) {
        String text = format(access);
        try {
            SecretFile.write(clusterDirectory.resolve(FILE_NAME), ByteStrings.encode(text));
        } catch (IOException e) {
            throw CommandFailedException.cannotWrite(clusterDirectory.resolve(FILE_NAME), e);
        }
    }

    /// Returns the file contents for the given credentials.
    public static String format(NodeAccess access) {
        String text = access.user() + "\n" + access.password() + "\n";
        if (text.lines().count() != 2 || text.indexOf('\r') >= 0)
            throw new CommandFailedException(
                    "The user name and password must not contain line breaks.");
        return text;
    }

    public static void delete(Path clusterDirectory) throws IOException {
        Files.deleteIfExists(clusterDirectory.resolve(FILE_NAME));
    }
}
