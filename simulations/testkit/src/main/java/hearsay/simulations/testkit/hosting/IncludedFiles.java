package hearsay.simulations.testkit.hosting;

import java.util.List;
import org.jspecify.annotations.Nullable;

/// The reader of the files that a test names with `include`.
public interface IncludedFiles {

    String IMPLEMENTATION = "hearsay.simulations.testkit.group.KitFiles";

    /// @param redisConf the lines of the files, followed by the test's own
    /// @param nodeTimeoutMillis that of the files; 0 if they have none
    /// @param monitor null without a sentinel.conf
    /// @param changes the line that names what was left out or added; empty if nothing was
    record Settings(
            List<String> redisConf,
            int nodeTimeoutMillis,
            @Nullable Monitor monitor,
            String changes) {}

    /// The settings of a sentinel.conf.
    ///
    /// @param options further lines without the master's name, such as `parallel-syncs 2`
    record Monitor(String name, int quorum, int downAfterMillis, List<String> options) {}

    /// Replaces the `include` lines among a test's directives.
    ///
    /// @throws IllegalArgumentException if a file is missing or invalid
    Settings read(List<String> redisConf, boolean isForRealServers);
}
