package hearsay.simulations.observer.protocol;

import hearsay.gossip.model.SlotSet;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The type of a field of an [Occurrence]. A field's name has the same type everywhere.
///
/// The elements of a set are separated by spaces, and an empty set is [#NONE].
public enum FieldType {
    NUMBER,
    /// A set of ports or node IDs; often it has one element.
    NODES,
    /// A set of ranges, as in CLUSTER NODES.
    SLOTS,
    /// A set of the field's [words][#wordsOf]; often it has one element.
    WORDS,
    TEXT;

    public static final String NONE = "none";

    public static FieldType of(String field) {
        return switch (field) {
            case "epoch",
                    "config-epoch",
                    "offset",
                    "rank",
                    "delay",
                    "known-nodes",
                    "replicas",
                    "sentinels",
                    "gossip-count" ->
                    NUMBER;
            case "about",
                    "master",
                    "candidate",
                    "leader",
                    "reporter",
                    "source",
                    "target",
                    "owner",
                    "gossip",
                    "suspected",
                    "failed",
                    "forgotten" ->
                    NODES;
            case "slots", "migrating", "importing" -> SLOTS;
            default -> wordsOf(field).isEmpty() ? TEXT : WORDS;
        };
    }

    /// Returns whether a field of nodes or words can have several elements at once.
    public static boolean hasSeveralValues(String field) {
        return field.matches("flags|gossip|suspected|failed|forgotten");
    }

    /// Returns the words that a field can have; none unless its type is [#WORDS].
    public static List<String> wordsOf(String field) {
        return switch (field) {
            case "cause" -> List.of("fork", "save", "free", "script", "command", "lookup");
            case "role" -> List.of("master", "replica");
            case "state" -> List.of("ok", "fail");
            case "probe" -> List.of("startup", "liveness", "readiness");
            case "connection" -> List.of("outbound", "inbound");
            case "flags" ->
                    List.of(
                            "pfail",
                            "fail",
                            "handshake",
                            "noaddr",
                            "nofailover",
                            "sdown",
                            "odown",
                            NONE);
            case "held", "paused", "forced", "down", "known", "connected", "synced", "diskless" ->
                    List.of("yes", "no");
            default -> List.of();
        };
    }

    static String format(boolean value) {
        return value ? "yes" : "no";
    }

    static String format(Stream<?> elements) {
        String text = elements.map(String::valueOf).collect(Collectors.joining(" "));
        return text.isEmpty() ? NONE : text;
    }

    public static String format(SlotSet slots) {
        return format(slots.ranges().stream());
    }
}
