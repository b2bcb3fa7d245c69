package hearsay.gossip.member;

import hearsay.gossip.view.Node;
import java.util.List;
import java.util.Locale;

/// A parsed CLUSTER SETSLOT command.
///
/// Source: the documentation of CLUSTER SETSLOT; TIMEOUT is a Valkey extension.
///
/// @param node the ID of the other node, as the client gave it; "" for STABLE
/// @param timeoutMillis the time to wait for the replicas; 0 for no limit, [#NO_TIMEOUT_GIVEN] if
///   the client gave none
public record SetSlot(int slot, Action action, String node, long timeoutMillis) {

    public enum Action {
        /// This node migrates the slot to the named node.
        MIGRATING,
        /// This node imports the slot from the named node.
        IMPORTING,
        /// The slot is neither migrating nor importing.
        STABLE,
        /// The named node owns the slot from now on.
        NODE
    }

    /// No timeout was given, so the master decides whether to wait at all.
    public static final long NO_TIMEOUT_GIVEN = -1;

    private static final String INVALID_ARGS_MESSAGE =
            "Invalid CLUSTER SETSLOT action or number of arguments. Try CLUSTER HELP";

    /// @param args the arguments after CLUSTER SETSLOT
    static SetSlot parse(List<String> args, boolean acceptsTimeout) {
        int slot = SlotArguments.parseSlot(args.get(0));
        var action = parseAction(args.get(1));
        int end = action == Action.STABLE ? 2 : 3;
        if (args.size() < end || (args.size() > end && !acceptsTimeout))
            throw new ClusterCommandException(INVALID_ARGS_MESSAGE);
        var node = action == Action.STABLE ? "" : args.get(2);
        return new SetSlot(slot, action, node, parseTimeout(args.subList(end, args.size())));
    }

    static SetSlot of(int slot, Action action, Node other) {
        return new SetSlot(slot, action, other.id().hex(), NO_TIMEOUT_GIVEN);
    }

    private static Action parseAction(String name) {
        return switch (name.toLowerCase(Locale.ROOT)) {
            case "migrating" -> Action.MIGRATING;
            case "importing" -> Action.IMPORTING;
            case "stable" -> Action.STABLE;
            case "node" -> Action.NODE;
            default -> throw new ClusterCommandException(INVALID_ARGS_MESSAGE);
        };
    }

    private static long parseTimeout(List<String> args) {
        if (args.isEmpty()) return NO_TIMEOUT_GIVEN;
        if (args.size() > 2 || !args.getFirst().equalsIgnoreCase("timeout")) {
            throw new ClusterCommandException(INVALID_ARGS_MESSAGE);
        }
        if (args.size() == 1) throw new ClusterCommandException("Missing timeout value");
        try {
            long timeout = Long.parseLong(args.get(1));
            if (timeout < 0) throw new ClusterCommandException("timeout is negative");
            return timeout;
        } catch (NumberFormatException _) {
            throw new ClusterCommandException("timeout is not an integer or out of range");
        }
    }
}
