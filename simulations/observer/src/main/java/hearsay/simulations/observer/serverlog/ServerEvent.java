package hearsay.simulations.observer.serverlog;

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

    /// A server begins the save after which it exits.
    FINAL_SAVE_STARTED,

    /// A write to the AOF, or its fsync, has failed.
    AOF_FAILED,
    AOF_RECOVERED,
    DATA_LOADED,
    LOAD_FAILED,
    /// A command in the AOF has failed. A real server then starts with other data.
    REPLAY_FAILED,
    /// A replica opens a new connection to its master.
    CONNECTING_TO_MASTER,
    /// A replica has finished its handshake, and asks for its master's data.
    PSYNC_SENT,

    /// A master has accepted a replica's request to sync.
    SYNC_REQUESTED,
    /// A replica continues with the data that it has.
    PARTIAL_SYNC_ACCEPTED,
    /// A replica begins to receive all data of its master.
    FULL_SYNC_STARTED,
    /// A replica drops its old data.
    OLD_DATA_FLUSHED,
    /// A replica has loaded its master's data. It logs this even if its master has dropped it
    /// meanwhile.
    FULL_SYNC_LOADED,
    MASTER_LINK_LOST,
    /// A master drops a replica whose output buffer is over its limit. A real server names the
    /// replica only in the next [#REPLICA_LINK_LOST].
    REPLICA_OVERFLOWED,
    REPLICA_TIMED_OUT,
    REPLICA_LINK_LOST,
    /// A master has sent all its data to a replica.
    FULL_SYNC_SERVED,
    TILT_ENTERED,
    TILT_EXITED,
    /// A signal or a failed assertion ends a real server.
    CRASHED,
    OTHER;

    private static final Pattern CONNECTING =
            Pattern.compile("Connecting to (?:MASTER|PRIMARY) (.+):(\\d{1,5})");
    private static final Pattern REPLICA =
            Pattern.compile("[Rr]eplica (?:\\([^)]*\\):? )?[^ =]+:(\\d{1,5})\\b");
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
                    // A server ends its child with SIGUSR1 when it no longer needs the file.
                    Map.entry("Background saving terminated by signal 10", OTHER),
                    Map.entry("Background", SAVE_FAILED),
                    Map.entry("Saving the final RDB snapshot", FINAL_SAVE_STARTED),
                    Map.entry("Error writing to the AOF file", AOF_FAILED),
                    Map.entry("Short write while writing to the AOF file", AOF_FAILED),
                    Map.entry("Fail to fsync the AOF file", AOF_FAILED),
                    Map.entry("AOF write error looks solved", AOF_RECOVERED),
                    Map.entry("DB loaded from", DATA_LOADED),
                    Map.entry("Fatal error loading the DB", LOAD_FAILED),
                    Map.entry("Unrecoverable error: corrupted cluster config file", LOAD_FAILED),
                    Map.entry("Can't open or create the append-only file", LOAD_FAILED),
                    Map.entry("Bad file format reading the append only file", LOAD_FAILED),
                    Map.entry("The AOF file appendonly.aof", LOAD_FAILED),
                    Map.entry("Trying a partial resynchronization", PSYNC_SENT),
                    Map.entry("Partial resynchronization not possible", PSYNC_SENT),
                    Map.entry("Full resync from", FULL_SYNC_STARTED),
                    Map.entry("Synchronization with replica", FULL_SYNC_SERVED),
                    Map.entry("Successful partial resynchronization", PARTIAL_SYNC_ACCEPTED),
                    Map.entry("Connection with master lost", MASTER_LINK_LOST),
                    Map.entry("Connection with primary lost", MASTER_LINK_LOST),
                    Map.entry("Connection with replica ", REPLICA_LINK_LOST),
                    Map.entry("Disconnecting timedout replica", REPLICA_TIMED_OUT),
                    Map.entry("+tilt ", TILT_ENTERED),
                    Map.entry("-tilt ", TILT_EXITED),
                    Map.entry("=== ASSERTION FAILED", CRASHED),
                    Map.entry("Guru Meditation", CRASHED));

    /// These messages start with an address, or with MASTER in Redis and PRIMARY in Valkey.
    private static final List<Map.Entry<String, ServerEvent>> SUFFIXES =
            List.of(
                    Map.entry(" <-> REPLICA sync started", CONNECTING_TO_MASTER),
                    Map.entry(" asks for synchronization", SYNC_REQUESTED),
                    Map.entry("initialize RDB channel.", FULL_SYNC_STARTED),
                    Map.entry("Flushing old data", OLD_DATA_FLUSHED),
                    Map.entry(" <-> REPLICA sync: Finished with success", FULL_SYNC_LOADED));

    /// @param message the [text][LoggedLine#text] of a line
    public static ServerEvent parse(String message) {
        for (var prefix : PREFIXES)
            if (message.startsWith(prefix.getKey())) return prefix.getValue();
        for (var suffix : SUFFIXES) if (message.endsWith(suffix.getKey())) return suffix.getValue();
        if (message.contains("overcoming of output buffer limits")
                && (message.contains(" flags=S") || message.contains("(replica ")))
            return REPLICA_OVERFLOWED;
        if (message.contains(" crashed by signal")) return CRASHED;
        return message.contains(REPLAY_ERROR) ? REPLAY_FAILED : OTHER;
    }

    /// Returns whether a replica is about to replace its data.
    public boolean replacesData() {
        return this == FULL_SYNC_STARTED || this == OLD_DATA_FLUSHED;
    }

    /// Returns the port of the replica that a master's message names, which is that node's name.
    public static Optional<String> replicaOf(String message) {
        var address = REPLICA.matcher(message);
        return address.find() ? Optional.of(address.group(1)) : Optional.empty();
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
