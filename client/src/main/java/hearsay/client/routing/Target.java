package hearsay.client.routing;

import hearsay.client.connection.Endpoint;
import org.jspecify.annotations.Nullable;

/// The destination of a request.
public sealed interface Target {

    /// The master of a slot according to the slot map at the time of sending. If the map has none,
    /// any node, whose MOVED reply will name the owner.
    record OwnerOf(int slot) implements Target {}

    /// A node that has the slot's data, preferably not the one that has just failed.
    record ReaderOf(int slot, ReadFrom from, @Nullable Endpoint but) implements Target {}

    /// Any master, preferably not the one that has just failed.
    record Anyone(@Nullable Endpoint but) implements Target {}

    record Exactly(Endpoint endpoint) implements Target {}

    /// Returns this target, avoiding the node that has just failed if there is a choice.
    default Target butNot(Endpoint failedNode) {
        return switch (this) {
            case Anyone _ -> new Anyone(failedNode);
            case ReaderOf(int slot, ReadFrom from, Endpoint _) ->
                    new ReaderOf(slot, from, failedNode);
            case OwnerOf owner -> owner;
            case Exactly exactly -> exactly;
        };
    }
}
