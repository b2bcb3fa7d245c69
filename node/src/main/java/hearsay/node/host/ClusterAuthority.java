package hearsay.node.host;

import hearsay.node.config.Settings;
import hearsay.node.disk.FileNames;
import hearsay.node.remote.MemberCredentials;
import java.io.IOException;
import java.nio.file.Path;

/// Finds the certificate authority with which the JVMs of a cluster authenticate each other. It is
/// in the directory `hearsay-authority`. The default is a per-user authority, so that nodes that
/// one user starts manually on one machine can connect.
final class ClusterAuthority {

    private ClusterAuthority() {}

    static MemberCredentials of(Settings settings) throws StartupException {
        var configuredDirectory = settings.cluster().authorityDirectory();
        var directory =
                configuredDirectory.isEmpty()
                        ? defaultDirectory()
                        : FileNames.toPath(settings.server().resolveInDir(configuredDirectory));
        try {
            return MemberCredentials.loadOrCreate(directory);
        } catch (IOException error) {
            throw new StartupException(
                    "Cannot create the certificate authority for the Akka bus: %s. Set hearsay-authority to a writable directory."
                            .formatted(error));
        }
    }

    private static Path defaultDirectory() {
        var configured = System.getenv().getOrDefault("XDG_CONFIG_HOME", "");
        var base =
                configured.startsWith("/")
                        ? Path.of(configured)
                        : Path.of(System.getProperty("user.home"), ".config");
        return base.resolve("hearsay").resolve("authority");
    }
}
