package hearsay.simulations.simulator.run.syntax;

import java.nio.file.Path;
import java.util.function.Consumer;

/// The conditions under which a scenario file is read.
///
/// @param isForRealServers true if no node is modelled, so that any directive may be set
/// @param fileCheck is called before a file that the scenario names is read, and throws
///   [IllegalArgumentException] to refuse it
public record ReadOptions(boolean isForRealServers, Consumer<Path> fileCheck) {

    /// Returns the options with which any file may be read.
    public static ReadOptions of(boolean isForRealServers) {
        return new ReadOptions(isForRealServers, _ -> {});
    }
}
