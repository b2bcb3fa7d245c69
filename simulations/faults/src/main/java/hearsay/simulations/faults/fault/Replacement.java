package hearsay.simulations.faults.fault;

import hearsay.node.version.ServerVersion;
import java.util.Optional;

/// The ways in which a restarted node differs from the process that it replaces.
///
/// @param version the version that it runs from then on
/// @param server the name or path of the real server that it runs from then on
public record Replacement(
        boolean hasNewAddress, Optional<ServerVersion> version, Optional<String> server) {

    public static final Replacement NONE =
            new Replacement(false, Optional.empty(), Optional.empty());

    public Replacement {
        if (version.isPresent() && server.isPresent())
            throw new IllegalArgumentException(
                    "version cannot be combined with server; remove one of them");
    }
}
