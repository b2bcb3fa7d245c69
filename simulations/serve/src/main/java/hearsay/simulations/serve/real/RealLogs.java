package hearsay.simulations.serve.real;

import hearsay.simulations.launcher.live.LogReader;
import hearsay.simulations.observer.eventlog.EventLogEntry;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Consumer;

/// Follows the log files of a group's processes. Thread-safe.
final class RealLogs {
    private final RealServers servers;
    private final Consumer<EventLogEntry> listener;
    private final List<LogReader> readers = new ArrayList<>();
    private final List<EventLogEntry> batch = new ArrayList<>();

    RealLogs(RealServers servers, Consumer<EventLogEntry> listener) {
        this.servers = servers;
        this.listener = listener;
    }

    /// Begins at the current end of each file.
    synchronized void open() {
        for (RealNode node : servers.nodes()) {
            // No line is dropped for its time, because a test may have another time zone than the
            // nodes.
            var reader =
                    new LogReader(
                            node.name(), node.directory().log(), node.directory().logSize(), 0);
            reader.eventLog().subscribe(batch::add);
            readers.add(reader);
        }
    }

    /// Stops reading, before the files are deleted.
    synchronized void close() {
        readers.clear();
    }

    /// Passes on the new lines, in the order of their timestamps.
    synchronized void read() {
        readers.forEach(reader -> reader.read(servers.ports()::toProxy));
        batch.sort(Comparator.comparingLong(EventLogEntry::nanos));
        batch.forEach(listener);
        batch.clear();
    }

    /// @throws IllegalStateException if the settings of a node hide its events
    void checkEventsAreLogged() {
        for (RealNode node : servers.nodes()) {
            if (!node.isResponsive()) continue;
            require(node, "loglevel", List.of("notice", "verbose", "debug"));
            require(node, "log-format", List.of("legacy"));
            require(node, "log-timestamp-format", List.of("legacy"));
        }
    }

    private static void require(RealNode node, String directive, List<String> allowed) {
        String value = node.setting(directive).orElse(allowed.getFirst());
        if (!allowed.contains(value))
            throw new IllegalStateException(
                    "events are read from the log of %s, which needs %s %s, but it is %s"
                            .formatted(node, directive, allowed.getFirst(), value));
    }

    void copyTo(Path directory) throws IOException {
        Files.createDirectories(directory);
        for (RealNode node : servers.nodes())
            Files.copy(
                    node.directory().log(),
                    directory.resolve(node.name() + ".log"),
                    StandardCopyOption.REPLACE_EXISTING);
    }
}
