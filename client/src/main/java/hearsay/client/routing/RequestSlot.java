package hearsay.client.routing;

import java.util.OptionalInt;

/// Finds the slot by which the client routes a request.
public final class RequestSlot {
    private RequestSlot() {}

    /// Returns the slot of the first key; empty if the command has no key or is unknown.
    ///
    /// @throws IllegalArgumentException if the request is empty, or depends on connection state
    public static OptionalInt of(byte[]... args) {
        int slot = Route.of(args).slot();
        return slot == Route.NO_SLOT ? OptionalInt.empty() : OptionalInt.of(slot);
    }
}
