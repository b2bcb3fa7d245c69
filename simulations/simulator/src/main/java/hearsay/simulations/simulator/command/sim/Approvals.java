package hearsay.simulations.simulator.command.sim;

import static java.nio.charset.StandardCharsets.UTF_8;

import hearsay.simulations.console.StateDirectory;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;

/// Remembers the programs and files that this user has let scenarios use. Each key is an empty file
/// named after its SHA-256, so concurrent commands need no lock.
record Approvals(Path directory) {

    static Approvals ofUser() {
        return new Approvals(StateDirectory.path().resolve("approved"));
    }

    /// The key covers the path as well as the content, because a copy of a program may load the
    /// libraries that lie beside it.
    static String keyOfProgram(Path program) {
        MessageDigest digest = sha256();
        try (var sink = new DigestOutputStream(OutputStream.nullOutputStream(), digest)) {
            Files.copy(program, sink);
            return "program "
                    + program.toRealPath()
                    + " "
                    + HexFormat.of().formatHex(digest.digest());
        } catch (IOException _) {
            return "unreadable program " + program.toAbsolutePath();
        }
    }

    boolean contains(String key) {
        return Files.exists(fileOf(key));
    }

    void add(String key) {
        try {
            Files.createDirectories(directory);
            Files.write(fileOf(key), new byte[0]);
        } catch (IOException _) {
            // A read-only home must not stop a run. If replay then refuses, it names the directory.
        }
    }

    private Path fileOf(String key) {
        return directory.resolve(HexFormat.of().formatHex(sha256().digest(key.getBytes(UTF_8))));
    }

    private static MessageDigest sha256() {
        try {
            return MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException impossible) {
            throw new IllegalStateException(impossible);
        }
    }
}
