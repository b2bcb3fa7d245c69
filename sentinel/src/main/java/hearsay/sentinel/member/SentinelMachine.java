package hearsay.sentinel.member;

import org.jspecify.annotations.Nullable;

/// The queries that a Sentinel makes to its host machine. They block, as in Redis.
public interface SentinelMachine {

    /// A machine without a resolver and without files.
    SentinelMachine NONE =
            new SentinelMachine() {
                @Override
                public @Nullable String resolve(String hostname) {
                    return null;
                }

                @Override
                public boolean isExecutable(String path) {
                    return false;
                }
            };

    /// Stands for the machine that a file was copied from, on which every script exists.
    SentinelMachine ANY =
            new SentinelMachine() {
                @Override
                public @Nullable String resolve(String hostname) {
                    return null;
                }

                @Override
                public boolean isExecutable(String path) {
                    return true;
                }
            };

    /// Returns the IP address of a host name, or null if it has none. Called only with
    /// `resolve-hostnames yes`, and never for an IP address.
    @Nullable String resolve(String hostname);

    boolean isExecutable(String path);
}
