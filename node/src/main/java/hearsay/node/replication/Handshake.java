package hearsay.node.replication;

import hearsay.gossip.version.Difference;
import hearsay.node.version.ServerVersion;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/// The replica's side of the replication handshake: produces its requests and interprets each reply
/// line. PING is sent alone, then credentials and capabilities in one batch, and PSYNC last.
///
/// ```
/// PING                                        +PONG
/// AUTH …, REPLCONF listening-port …, ip-address …, capa eof capa psync2 …   +OK each
/// PSYNC <id> <offset>                         +FULLRESYNC <id> <offset> or +CONTINUE <id>
/// ```
///
/// If the master does not support PSYNC, the replica falls back to SYNC, as before Redis 2.8. The
/// data then has no replication history, and every resync is a full one.
final class Handshake {

    /// The replica's handshake parameters.
    ///
    /// @param user may be empty
    /// @param password empty if no authentication is needed
    /// @param announcedAddress empty to use the link's source address
    /// @param replicationId the replication ID, or `?` if a partial resync is impossible
    /// @param requestedOffset the offset of the first missing byte, or -1 with `?`
    /// @param failover true if the other node is still a replica and is being asked to become the
    ///   master
    /// @param nodeId the replica's ID in the cluster; empty outside cluster mode
    /// @param syncBufferLimit the size of the [SyncBuffer] to announce, or 0
    record HandshakeParameters(
            String user,
            String password,
            int port,
            String announcedAddress,
            String replicationId,
            long requestedOffset,
            boolean failover,
            ServerVersion version,
            String nodeId,
            boolean dualChannel,
            long syncBufferLimit) {

        byte[] authRequest() {
            return user.isEmpty()
                    ? encodeCommand("AUTH", password)
                    : encodeCommand("AUTH", user, password);
        }
    }

    /// The result of processing a line from the master.
    sealed interface Outcome {
        /// More replies are expected.
        record Wait() implements Outcome {}

        record Send(byte[] bytes) implements Outcome {}

        record FullResync(String id, long offset) implements Outcome {}

        /// @param id the master's replication ID, or empty if it sent none
        record Continue(String id) implements Outcome {}

        /// The master needs a full resync, and offers it as a [DualChannelSync].
        record DualChannel() implements Outcome {}

        /// Fall back to SYNC, to which the master responds with its snapshot.
        record Sync(byte[] request) implements Outcome {}

        /// The other node has refused to become the master.
        record Refused() implements Outcome {}

        /// The handshake failed, but a retry may succeed.
        ///
        /// @param severe true if the failure needs the operator's attention
        record Failed(String reason, boolean severe) implements Outcome {}
    }

    private enum Step {
        PING,
        AUTH,
        PORT,
        ADDRESS,
        CAPABILITIES,
        VERSION,
        NODE_ID,
        PSYNC
    }

    static final String DUAL_CHANNEL_CAPABILITY = "dual-channel";

    private static final Outcome WAIT = new Outcome.Wait();

    private final HandshakeParameters parameters;
    private final List<Step> expectedReplies = new ArrayList<>();
    private final List<String> logMessages = new ArrayList<>();

    Handshake(HandshakeParameters parameters) {
        this.parameters = parameters;
    }

    byte[] begin() {
        expectedReplies.add(Step.PING);
        return encodeCommand("PING");
    }

    /// Returns and clears the informational messages collected for the log.
    List<String> takeLogMessages() {
        var messages = List.copyOf(logMessages);
        logMessages.clear();
        return messages;
    }

    /// Processes a reply line, given without its terminator.
    Outcome onLine(String line) {
        // A master that cannot answer PSYNC yet sends empty lines as keepalives.
        if (line.isEmpty()) return WAIT;
        return switch (expectedReplies.removeFirst()) {
            case PING -> onPingReply(line);
            case AUTH ->
                    line.startsWith("-")
                            ? new Outcome.Failed("Unable to AUTH to MASTER: " + line, true)
                            : sendPsyncIfReady();
            case PORT -> onReplconfReply(line, "listening-port");
            case ADDRESS -> onReplconfReply(line, "ip-address");
            case CAPABILITIES -> onReplconfReply(line, "capa");
            case VERSION -> onReplconfReply(line, "VERSION");
            case NODE_ID -> onReplconfReply(line, "SET-CLUSTER-NODE-ID");
            case PSYNC -> onPsyncReply(line);
        };
    }

    private Outcome onPingReply(String line) {
        boolean isExpected =
                line.startsWith("+")
                        || line.startsWith("-NOAUTH")
                        || line.startsWith("-NOPERM")
                        || line.startsWith("-ERR operation not permitted");
        if (!isExpected) {
            return new Outcome.Failed("Error reply to PING from master: '" + line + "'", true);
        }
        logMessages.add("Master replied to PING, replication can continue...");
        return new Outcome.Send(authAndReplconfRequests());
    }

    private byte[] authAndReplconfRequests() {
        var out = new ByteArrayOutputStream();
        if (!parameters.password().isEmpty()) {
            expectedReplies.add(Step.AUTH);
            out.writeBytes(parameters.authRequest());
        }
        expectedReplies.add(Step.PORT);
        out.writeBytes(
                encodeCommand("REPLCONF", "listening-port", Integer.toString(parameters.port())));
        if (!parameters.announcedAddress().isEmpty()) {
            expectedReplies.add(Step.ADDRESS);
            out.writeBytes(encodeCommand("REPLCONF", "ip-address", parameters.announcedAddress()));
        }
        expectedReplies.add(Step.CAPABILITIES);
        var version = parameters.version();
        var capabilities = new ArrayList<>(List.of("REPLCONF", "capa", "eof", "capa", "psync2"));
        if (parameters.dualChannel()) capabilities.addAll(List.of("capa", DUAL_CHANNEL_CAPABILITY));
        if (parameters.syncBufferLimit() > 0)
            capabilities.addAll(
                    List.of("capa", SyncBuffer.capability(parameters.syncBufferLimit())));
        out.writeBytes(encodeCommand(capabilities.toArray(String[]::new)));
        if (version.has(Difference.SETSLOT_WAITS_FOR_REPLICAS)) {
            expectedReplies.add(Step.VERSION);
            out.writeBytes(encodeCommand("REPLCONF", "version", version.number()));
        }
        if (version.has(Difference.SHUTDOWN_CAN_FAIL_OVER) && !parameters.nodeId().isEmpty()) {
            expectedReplies.add(Step.NODE_ID);
            out.writeBytes(encodeCommand("REPLCONF", "SET-CLUSTER-NODE-ID", parameters.nodeId()));
        }
        return out.toByteArray();
    }

    private Outcome onReplconfReply(String line, String option) {
        if (line.startsWith("-")) {
            logMessages.add(
                    "(Non critical) Master does not understand REPLCONF " + option + ": " + line);
        }
        return sendPsyncIfReady();
    }

    private Outcome sendPsyncIfReady() {
        if (!expectedReplies.isEmpty()) return WAIT;
        expectedReplies.add(Step.PSYNC);
        logMessages.add(
                parameters.replicationId().equals("?")
                        ? "Partial resynchronization not possible (no cached master)"
                        : "Trying a partial resynchronization (request %s:%s)."
                                .formatted(
                                        parameters.replicationId(), parameters.requestedOffset()));
        var offset = Long.toString(parameters.requestedOffset());
        return new Outcome.Send(
                parameters.failover()
                        ? encodeCommand("PSYNC", parameters.replicationId(), offset, "FAILOVER")
                        : encodeCommand("PSYNC", parameters.replicationId(), offset));
    }

    private Outcome onPsyncReply(String line) {
        var outcome = parsePsyncReply(line);
        if (!parameters.failover()) return outcome;
        return switch (outcome) {
            case Outcome.FullResync accepted -> accepted;
            case Outcome.Continue accepted -> accepted;
            case Outcome.DualChannel offered ->
                    parameters.version().has(Difference.FAILOVER_ACCEPTS_DUAL_CHANNEL)
                            ? offered
                            : new Outcome.Refused();
            case Outcome.Failed failed -> {
                logMessages.add(failed.reason());
                yield new Outcome.Refused();
            }
            default -> new Outcome.Refused();
        };
    }

    private Outcome parsePsyncReply(String line) {
        var tokens = line.split(" ");
        switch (tokens[0]) {
            case "+FULLRESYNC" -> {
                if (tokens.length == 3
                        && isReplicationId(tokens[1])
                        && tokens[2].matches("\\d{1,18}")) {
                    return new Outcome.FullResync(tokens[1], Long.parseLong(tokens[2]));
                }
                return new Outcome.Failed("Master replied with wrong +FULLRESYNC syntax.", true);
            }
            case "+CONTINUE" -> {
                return new Outcome.Continue(continuedId(line));
            }
            case "+DUALCHANNELSYNC" -> {
                return new Outcome.DualChannel();
            }
            case "-NOMASTERLINK", "-LOADING" -> {
                return new Outcome.Failed(
                        "Master is currently unable to PSYNC but should be in the future: " + line,
                        false);
            }
            default -> {
                logMessages.add(
                        line.startsWith("-ERR")
                                ? "Master does not support PSYNC or is in error state (reply: "
                                        + line
                                        + ")"
                                : "Unexpected reply to PSYNC from master: " + line);
                return new Outcome.Sync(encodeCommand("SYNC"));
            }
        }
    }

    /// Returns the replication ID in a +CONTINUE reply, or "" if it has none.
    static String continuedId(String line) {
        var tokens = line.split(" ");
        return tokens.length > 1 && isReplicationId(tokens[1]) ? tokens[1] : "";
    }

    private static boolean isReplicationId(String token) {
        return token.matches("[0-9a-fA-F]{40}");
    }

    /// @param tokens byte strings, because a password may contain any bytes
    static byte[] encodeCommand(String... tokens) {
        var text = new StringBuilder("*" + tokens.length + "\r\n");
        for (var token : tokens)
            text.append('$').append(token.length()).append("\r\n").append(token).append("\r\n");
        return text.toString().getBytes(StandardCharsets.ISO_8859_1);
    }
}
