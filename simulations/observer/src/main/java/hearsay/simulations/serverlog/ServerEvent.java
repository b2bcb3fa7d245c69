package hearsay.simulations.serverlog;

import hearsay.node.config.HostPort;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/// The meaning of a log message about persistence, replication or the process. Modelled nodes log
/// the same messages as Redis.
public enum ServerEvent {
    SNAPSHOT_STARTED,
    REWRITE_STARTED,
    /// A snapshot or an AOF rewrite is complete.
    SAVE_FINISHED,
    SAVE_FAILED,
    DATA_LOADED,
    LOAD_FAILED,
    /// A command in the AOF has failed. A real server then starts with other data.
    REPLAY_FAILED,
    /// A replica is about to replace its data.
    FULL_SYNC_STARTED,
    /// A master has sent all its data to a replica.
    FULL_SYNC_SERVED,
    TILT_ENTERED,
    TILT_EXITED,
    /// A signal or a failed assertion ends a real server.
    CRASHED,
    OTHER;

    private static final Pattern CONNECTING =
            Pattern.compile("Connecting to MASTER (.+):(\\d{1,5})");
    private static final String REPLAY_ERROR = "sending an error to its AOF-loading-client: ";

    /// The first prefix that matches decides.
    private static final List<Map.Entry<String, ServerEvent>> PREFIXES =
            List.of(
                    Map.entry("Background saving started", SNAPSHOT_STARTED),
                    Map.entry("Background append only file rewriting started", REWRITE_STARTED),
                    Map.entry("Background saving terminated with success", SAVE_FINISHED),
                    Map.entry("Background AOF rewrite finished successfully", SAVE_FINISHED),
                    // The new base file is written, but not yet listed in the manifest.
                    Map.entry("Background AOF rewrite terminated with success", OTHER),
                    Map.entry("Background", SAVE_FAILED),
                    Map.entry("DB loaded from", DATA_LOADED),
                    Map.entry("Fatal error loading the DB", LOAD_FAILED),
                    Map.entry("Unrecoverable error: corrupted cluster config file", LOAD_FAILED),
                    Map.entry("Can't open or create the append-only file", LOAD_FAILED),
                    Map.entry("Bad file format reading the append only file", LOAD_FAILED),
                    Map.entry("The AOF file appendonly.aof", LOAD_FAILED),
                    Map.entry("Full resync from", FULL_SYNC_STARTED),
                    Map.entry("Synchronization with replica", FULL_SYNC_SERVED),
                    Map.entry("+tilt ", TILT_ENTERED),
                    Map.entry("-tilt ", TILT_EXITED),
                    Map.entry("=== ASSERTION FAILED", CRASHED),
                    Map.entry("Guru Meditation", CRASHED));

    /// @param message the [text][LoggedLine#text] of a line
    public static ServerEvent parse(String message) {
        for (var prefix : PREFIXES)
            if (message.startsWith(prefix.getKey())) return prefix.getValue();
        if (message.endsWith("Flushing old data")) return FULL_SYNC_STARTED;
        if (message.contains(" crashed by signal")) return CRASHED;
        return message.contains(REPLAY_ERROR) ? REPLAY_FAILED : OTHER;
    }

    /// Returns whether a replica has been told `REPLICAOF NO ONE`.
    public static boolean isPromotion(String message) {
        return message.startsWith("MASTER MODE enabled");
    }

    /// Returns the master that a replica names as it connects; empty for any other message.
    public static Optional<HostPort> masterOf(String message) {
        var line = CONNECTING.matcher(message);
        if (!line.matches() || line.group(2).equals("0")) return Optional.empty();
        return Optional.of(new HostPort(line.group(1), Integer.parseInt(line.group(2))));
    }

    /// Returns the error in a message that means [#REPLAY_FAILED].
    public static String replayErrorOf(String message) {
        return message.substring(message.indexOf(REPLAY_ERROR) + REPLAY_ERROR.length());
    }
}
