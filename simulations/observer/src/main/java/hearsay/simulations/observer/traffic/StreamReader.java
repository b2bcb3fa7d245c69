package hearsay.simulations.observer.traffic;

import hearsay.simulations.observer.eventlog.NodeNames;
import hearsay.simulations.observer.protocol.FieldType;
import hearsay.simulations.observer.protocol.ProtocolMessage;
import hearsay.simulations.observer.traffic.MessageContent.Kind;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Finds the messages in what processes write to their connections: those of Sentinels, the keys of
/// a migration, a replica's request to sync, and the redirects to clients.
public final class StreamReader {
    private static final Pattern PING = Pattern.compile("(?i)\\*1\r\n\\$4\r\nping\r");
    private static final Pattern PONG = Pattern.compile("(?m)^\\+PONG\r");
    private static final Pattern RESTORE = Pattern.compile("\\$14\r\nRESTORE-ASKING\r");
    private static final Pattern ASKING = Pattern.compile("(?i)\\*1\r\n\\$6\r\nasking\r");
    private static final Pattern REDIRECT =
            Pattern.compile("(?m)^-(?:(MOVED|ASK) (\\d+) \\S*:(\\d+)\r|TRYAGAIN )");

    private final NodeNames names;

    /// The last message of each type from one process to another. A Sentinel repeats them.
    private final Map<List<String>, String> lastTexts = new HashMap<>(); // never iterated

    /// The master that a Sentinel has last asked another about.
    private final Map<List<String>, String> questions = new HashMap<>(); // never iterated

    public StreamReader(NodeNames names) {
        this.names = names;
    }

    /// Reads a write to or from a client.
    public static List<MessageContent> ofClient(String text, boolean isRequest) {
        if (isRequest)
            return ASKING.matcher(text)
                    .results()
                    .map(_ -> MessageContent.of(Kind.ASKING, "ASKING"))
                    .toList();
        return REDIRECT.matcher(text)
                .results()
                .map(error ->
                        MessageContent.of(
                                Kind.REDIRECT,
                                error.group(1) == null
                                        ? "TRYAGAIN"
                                        : "%s %s to %s"
                                                .formatted(
                                                        error.group(1),
                                                        error.group(2),
                                                        error.group(3))))
                .toList();
    }

    /// Reads a request of one server to another.
    public static List<MessageContent> ofServer(String text) {
        long keyCount = RESTORE.matcher(text).results().count();
        if (keyCount > 0)
            return List.of(
                    MessageContent.of(
                            Kind.KEYS,
                            "RESTORE-ASKING: " + keyCount + (keyCount == 1 ? " key" : " keys")));
        return text.contains("\r\nPSYNC\r\n")
                ? List.of(MessageContent.of(Kind.REQUEST, "PSYNC"))
                : List.of();
    }

    /// Reads a Sentinel's request, or a reply to it.
    public List<MessageContent> ofSentinel(String from, String to, String text, boolean isRequest) {
        List<MessageContent> found = new ArrayList<>();
        (isRequest ? PING : PONG)
                .matcher(text)
                .results()
                .forEach(_ ->
                        found.add(
                                isRequest
                                        ? MessageContent.of(Kind.ROUTINE, "PING")
                                        : MessageContent.of(Kind.ROUTINE_REPLY, "PONG")));
        for (ProtocolMessage message : ProtocolMessage.findIn(text, isRequest)) {
            MessageContent content = describe(from, to, message);
            if (content != null) found.add(content);
        }
        return found;
    }

    private @Nullable MessageContent describe(String from, String to, ProtocolMessage message) {
        Map<String, String> fields = message.fields();
        String master = fields.getOrDefault("master", "");
        String epoch = fields.getOrDefault("epoch", "");
        String asked = questions.getOrDefault(List.of(to, from), "");
        return switch (message.type()) {
            case HELLO -> {
                String text =
                        "hello: the master of %s is %s in epoch %s"
                                .formatted(fields.get("name"), master, fields.get("config-epoch"));
                String last =
                        lastTexts.put(
                                List.of(from, to, "hello", fields.getOrDefault("name", "")), text);
                yield MessageContent.of(
                        last == null || last.equals(text) ? Kind.ROUTINE : Kind.NEWS, text);
            }
            case DOWN_QUERY -> {
                questions.put(List.of(from, to), master);
                String text = "is-master-down-by-addr: is %s down?".formatted(master);
                boolean isNew = isNew(from, to, "query", text + epoch);
                if (isNew) lastTexts.remove(List.of(to, from, "down"));
                yield MessageContent.of(isNew ? Kind.REQUEST : Kind.ROUTINE, text);
            }
            case DOWN_REPLY -> {
                boolean isDown = "yes".equals(fields.get("down"));
                String text = "reply: " + asked + (isDown ? " is down" : " answers me");
                Kind kind =
                        !isNew(from, to, "down", text)
                                ? Kind.ROUTINE_REPLY
                                : isDown ? Kind.REPORT : Kind.NEWS;
                yield new MessageContent(kind, text, List.of(asked), List.of());
            }
            case LEADER_REQ -> {
                questions.put(List.of(from, to), master);
                String text = "is-master-down-by-addr: vote for me in epoch " + epoch;
                yield MessageContent.of(
                        isNew(from, to, "request", text) ? Kind.VOTE_REQUEST : Kind.ROUTINE, text);
            }
            case LEADER_ACK -> {
                String leader = names.replaceIds(fields.getOrDefault("leader", ""));
                String text = "reply: I vote for %s in epoch %s".formatted(leader, epoch);
                yield new MessageContent(
                        isNew(from, to, "vote", text) ? Kind.VOTE : Kind.ROUTINE_REPLY,
                        text,
                        List.of(leader),
                        List.of());
            }
            case REPLICAOF ->
                    MessageContent.of(
                            Kind.REQUEST,
                            "REPLICAOF " + (master.equals(FieldType.NONE) ? "NO ONE" : master));
            default -> null;
        };
    }

    private boolean isNew(String from, String to, String type, String text) {
        return !text.equals(lastTexts.put(List.of(from, to, type), text));
    }
}
