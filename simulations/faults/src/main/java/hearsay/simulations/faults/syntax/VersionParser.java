package hearsay.simulations.faults.syntax;

import hearsay.node.version.ServerVersion;
import java.util.Optional;

/// Parses the server version that a scenario's nodes emulate: `valkey-9.0`.
public final class VersionParser {

    private VersionParser() {}

    /// Parses a version name. The result is never empty.
    ///
    /// @throws IllegalArgumentException if the version is unknown
    public static Optional<ServerVersion> parse(String name) {
        var version = ServerVersion.fromId(name);
        if (version.isEmpty())
            throw new IllegalArgumentException(
                    "unknown version '"
                            + name
                            + "'; expected "
                            + SpellingSuggester.formatChoices(name, ServerVersion.ids()));
        return version;
    }
}
