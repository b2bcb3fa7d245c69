package hearsay.node.dispatch;

import hearsay.node.port.Log;
import hearsay.node.version.ServerVersion;
import hearsay.node.version.Since;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/// Logs which version supports a command or keyword that a client used but the emulated version
/// lacks. Each is logged once.
///
/// Clients get Redis' own error, which does not mention other versions.
final class VersionHints {

    private final ServerVersion version;
    private final Log log;
    private final Set<String> logged = new TreeSet<>();

    VersionHints(ServerVersion version, Log log) {
        this.version = version;
        this.log = log;
    }

    /// A command that exists only in other versions.
    record UnavailableCommand(String name, Since since) {}

    /// Logs a hint for an unknown command. The argument is null if no version has the command.
    void logMissing(@Nullable UnavailableCommand command) {
        if (command == null) return;
        var _ = checkSupported(command.name(), command.since());
    }

    /// Returns whether the node's version has the feature, and logs a hint if not.
    boolean checkSupported(String name, Since since) {
        if (since.isSupportedBy(version)) return true;
        var versions = since.describeMinimumVersions();
        if (!versions.isEmpty() && logged.add(name)) {
            log.notice(
                    name + " needs hearsay-version " + versions + "; this node runs as " + version);
        }
        return false;
    }
}
