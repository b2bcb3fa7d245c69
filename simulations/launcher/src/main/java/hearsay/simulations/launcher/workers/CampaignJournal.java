package hearsay.simulations.launcher.workers;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import hearsay.simulations.console.CommandFailedException;
import hearsay.simulations.console.Fingerprint;
import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;

/// The embedded H2 database in which Akka Persistence JDBC keeps a [Coordinator]'s events. It is
/// specific to one scenario with its parameters and to one version of Hearsay.
///
/// @param path the file's path without H2's suffix
public record CampaignJournal(Path path) {

    private static final int FINGERPRINT_BYTES = 6;

    /// A process that is killed loses the last 100 ms of results, which are simply computed again.
    /// H2 must not close on Ctrl-C, while the coordinator is still writing.
    private static final String OPTIONS =
            ";WRITE_DELAY=100;DB_CLOSE_ON_EXIT=FALSE;TRACE_LEVEL_FILE=0";

    private static final int H2_FILE_LOCKED = 90020;

    public static CampaignJournal of(Path directory, CampaignSpec spec) {
        if (directory.toString().contains(";"))
            throw new CommandFailedException(
                    "A campaign's journal cannot be kept in %s, because the path contains ';'. Set XDG_STATE_HOME to another directory."
                            .formatted(directory));
        try {
            String contents = spec.version() + "\n" + spec.scenarioText();
            for (var server : spec.servers())
                contents += "\n" + server.release() + contentOf(server);
            byte[] digest = MessageDigest.getInstance("SHA-256").digest(contents.getBytes(UTF_8));
            String fingerprint = HexFormat.of().formatHex(digest, 0, FINGERPRINT_BYTES);
            return new CampaignJournal(
                    directory.toAbsolutePath().resolve(filePrefix(spec) + fingerprint));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
    }

    /// A server may be rebuilt without a change of its release.
    private static String contentOf(CampaignSpec.Server server) {
        Path program = Path.of(server.path());
        try {
            return Files.isRegularFile(program) ? Fingerprint.ofFiles(List.of(program)) : "";
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static String filePrefix(CampaignSpec spec) {
        return spec.scenarioName().replaceAll("[^A-Za-z0-9.-]", "-") + "-";
    }

    public Path file() {
        return Path.of(path + ".mv.db");
    }

    /// Returns the settings that point the journal plugin to this database.
    public Config config() {
        return ConfigFactory.parseMap(Map.of("jdbc-journal.slick.db.url", url()));
    }

    private String url() {
        return "jdbc:h2:file:" + path + OPTIONS;
    }

    /// Locks the journal until the result is closed. H2's own lock does not prevent another process
    /// from deleting the database. The empty lock file is never deleted, because two processes
    /// could then lock different files of the same name.
    ///
    /// @throws CommandFailedException if a running campaign holds the lock
    public Closeable lock() throws IOException {
        Files.createDirectories(path.resolveSibling(""));
        FileChannel channel = FileChannel.open(Path.of(path + ".lock"), CREATE, WRITE);
        boolean isLocked = false;
        try {
            isLocked = channel.tryLock() != null;
        } catch (OverlappingFileLockException _) {
            throw stillRunning();
        } finally {
            if (!isLocked) channel.close();
        }
        if (!isLocked) throw stillRunning();
        return channel;
    }

    private CommandFailedException stillRunning() {
        return new CommandFailedException(
                "This campaign is still running: another process holds %s. Wait for it, or stop it with Ctrl-C."
                        .formatted(file()));
    }

    /// Opens the database, and creates it if necessary. It stays open as long as the connection.
    /// The caller must hold the [#lock()].
    ///
    /// @param resume true to keep the existing events, false to start from scratch
    public Connection open(boolean resume) throws IOException, SQLException {
        Files.createDirectories(path.resolveSibling(""));
        if (!resume) Files.deleteIfExists(file());
        Connection connection = DriverManager.getConnection(url());
        try (var tables = connection.getMetaData().getTables(null, null, "event_journal", null);
                var statement = connection.createStatement()) {
            if (!tables.next())
                statement.execute("RUNSCRIPT FROM 'classpath:/schema/h2/h2-create-schema.sql'");
        }
        return connection;
    }

    /// Opens a database file without changing it.
    static Connection openReadOnly(Path file) throws SQLException {
        String path = file.toString().replaceFirst("\\.mv\\.db$", "");
        return DriverManager.getConnection(
                "jdbc:h2:file:" + path + ";ACCESS_MODE_DATA=r;IFEXISTS=TRUE;TRACE_LEVEL_FILE=0");
    }

    public CommandFailedException failure(Throwable cause) {
        if (cause instanceof SQLException error && error.getErrorCode() == H2_FILE_LOCKED)
            return stillRunning();
        Throwable root = cause;
        while (root.getCause() != null) root = root.getCause();
        return new CommandFailedException(
                CommandFailedException.INTERNAL_ERROR,
                """
                The campaign's journal %s is damaged or cannot be written: %s
                If the disk is full, free some space and repeat the command with --resume. Otherwise repeat it without --resume, which starts from the first seed.\
                """
                        .formatted(
                                file(),
                                String.valueOf(root.getMessage()).lines().findFirst().orElse("")));
    }
}
