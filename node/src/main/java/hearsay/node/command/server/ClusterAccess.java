package hearsay.node.command.server;

import hearsay.gossip.member.ClusterCommandException;
import hearsay.gossip.member.Member;
import hearsay.gossip.model.NodeId;
import hearsay.gossip.model.Slot;
import hearsay.node.cluster.Membership;
import hearsay.node.dispatch.Call;
import hearsay.node.dispatch.CommandError;
import hearsay.node.slotmigration.SlotMigrations;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Gives CLUSTER subcommands access to the node's cluster member.
final class ClusterAccess {

    private ClusterAccess() {}

    /// @throws CommandError if cluster mode is disabled
    static Membership of(Call call) {
        var membership = call.components().membership();
        if (membership == null) {
            throw new CommandError("ERR This instance has cluster support disabled");
        }
        return membership;
    }

    /// @throws CommandError if cluster mode is disabled or the version lacks atomic slot migration
    static SlotMigrations slotMigrations(Call call) {
        of(call);
        var migrations = call.components().slotMigrations();
        if (migrations == null)
            throw new CommandError("ERR " + call.version() + " has no atomic slot migration");
        return migrations;
    }

    /// @throws CommandError if the argument is not a slot
    static int slot(Call call, int index) {
        return (int) call.integer(index, 0, Slot.COUNT - 1, "ERR Invalid or out of range slot");
    }

    /// Returns the ID of the known node with this name, or null.
    static @Nullable NodeId findNode(Member member, String name) {
        if (!NodeId.isValid(name)) return null;
        var id = new NodeId(name);
        return member.addressOf(id) == null ? null : id;
    }

    static boolean isInteger(Call call, int index) {
        try {
            call.integer(index);
            return true;
        } catch (CommandError _) {
            return false;
        }
    }

    /// Calls the member and converts a [ClusterCommandException] into an error reply.
    static <T> T translateErrors(Supplier<T> action) {
        try {
            return action.get();
        } catch (ClusterCommandException error) {
            throw new CommandError(String.valueOf(error.getMessage()));
        }
    }
}
