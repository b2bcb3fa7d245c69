package hearsay.simulations.launcher.live;

import hearsay.gossip.eventlog.ClusterLogEvent;
import hearsay.node.port.Log;
import hearsay.simulations.observer.eventlog.EventLog;
import hearsay.simulations.observer.eventlog.EventLogEntry;
import hearsay.simulations.observer.serverlog.ClusterLogParser;
import hearsay.simulations.observer.serverlog.LoggedLine;
import hearsay.simulations.observer.serverlog.ServerEvent;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.ZoneId;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;

/// Reads a Hearsay, Redis or Valkey node's log file into an event log, converting protocol-related
/// lines to structured events.
public final class LogReader {

    private static final char STARTING_ROLE = 'C';

    private final Path file;
    private final long startMillis;
    private final EventLog eventLog;
    private final Log node;
    private long position;
    private long nanos;
    private long pid;

    /// Whether the node has won an election, and its lines do not have the letter of a master yet.
    private boolean isElected;

    private int lineCount;
    private int parsedLineCount;

    /// @param name the node's name
    /// @param position the file offset to start at
    /// @param startMillis the start time in milliseconds since the Unix epoch; older lines are
    ///   ignored
    public LogReader(String name, Path file, long position, long startMillis) {
        this.file = file;
        this.position = position;
        this.startMillis = startMillis;
        eventLog = new EventLog(() -> nanos);
        node = eventLog.nodeLog(name);
    }

    /// Sets the node's initial role, which its log would show only with the next line.
    public void begin(boolean isMaster) {
        node.setRole(isMaster ? 'M' : 'S');
    }

    public EventLog eventLog() {
        return eventLog;
    }

    public List<EventLogEntry> entries() {
        return eventLog.entries();
    }

    /// Returns true if the log has lines but none in the supported format. Redis used a different
    /// format until 3.0.
    public boolean hasUnsupportedFormat() {
        return lineCount > 0 && parsedLineCount == 0;
    }

    /// Reads the lines appended since the last call.
    public void read() {
        read(UnaryOperator.identity());
    }

    /// Like [#read()], but rewrites each line before it is parsed.
    public void read(UnaryOperator<String> rewriter) {
        // Called a hundred times per second, so avoid opening the file when it has not grown.
        if (file.toFile().length() <= position) return;
        try (var log = new RandomAccessFile(file.toFile(), "r")) {
            long length = log.length();
            if (length <= position) return;
            var bytes = new byte[(int) Math.min(length - position, 1 << 20)];
            log.seek(position);
            log.readFully(bytes);
            int end = bytes.length;
            while (end > 0 && bytes[end - 1] != '\n') end--;
            position += end;
            new String(bytes, 0, end, StandardCharsets.UTF_8)
                    .lines()
                    .map(rewriter)
                    .forEach(this::processLine);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void processLine(String line) {
        lineCount++;
        LoggedLine.parse(line).ifPresent(this::processLine);
    }

    private void processLine(LoggedLine line) {
        parsedLineCount++;
        long elapsedMillis = line.epochMillis(ZoneId.systemDefault()) - startMillis;
        if (elapsedMillis < 0) return;
        // The system clock may be adjusted meanwhile, but event log times must not go backwards.
        nanos = Math.max(nanos, TimeUnit.MILLISECONDS.toNanos(elapsedMillis));
        if (!line.hasTransientRole()) trackRole(line.pid(), line.role());
        var event = ClusterLogParser.parse(line.text());
        if (event.isPresent()) node.logEvent(event.get());
        else node.log(line.level(), line.text());
        // A new master may not log again for minutes.
        if (event.filter(LogReader::isPromotion).isPresent()) {
            isElected = true;
            node.setRole('M');
        } else if (isElected && ServerEvent.masterOf(line.text()).isPresent()) {
            isElected = false;
            node.setRole('S');
        }
    }

    private static boolean isPromotion(ClusterLogEvent event) {
        return event instanceof ClusterLogEvent.ElectionWon
                || event instanceof ClusterLogEvent.TakeoverAccepted;
    }

    /// Tracks the node's role. `C` marks a process that is still starting, or a Redis child process
    /// that writes a snapshot, so it says nothing about the role. A new PID means that the node has
    /// restarted.
    private void trackRole(long newPid, char role) {
        if (role == STARTING_ROLE || role == LoggedLine.UNKNOWN_ROLE) return;
        if (pid != 0 && pid != newPid) node.setRole(STARTING_ROLE);
        isElected &= role != 'M' && pid == newPid;
        pid = newPid;
        if (!isElected) node.setRole(role);
    }
}
