package hearsay.sentinel.host;

import hearsay.node.config.ByteStrings;
import hearsay.node.config.ServerSettings;
import hearsay.node.disk.FileNames;
import hearsay.sentinel.member.SentinelMachine;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Files;
import org.jspecify.annotations.Nullable;

/// Host name resolution and executable checks on this machine. As in Redis, resolution blocks the
/// Sentinel.
///
/// @param settings provides `dir`, against which relative script paths are resolved
public record LocalSentinelMachine(ServerSettings settings) implements SentinelMachine {

    @Override
    public @Nullable String resolve(String hostname) {
        try {
            return InetAddress.getByName(hostname).getHostAddress();
        } catch (UnknownHostException _) {
            return null;
        }
    }

    @Override
    public boolean isExecutable(String path) {
        return Files.isExecutable(FileNames.toPath(settings.resolveInDir(ByteStrings.of(path))));
    }
}
