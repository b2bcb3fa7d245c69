package hearsay.simulations.explain.read;

import hearsay.simulations.observer.serverlog.SentinelLine;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/// The lines that one process and its children have written to one file.
///
/// Routine lines are not kept, except the last one that precedes an event by at least a second. It
/// shows that the process was running between its events.
public final class ProcessLog {

    private static final long ALIVE_GAP_MILLIS = 1000;

    /// A failed write to the AOF is logged every 30 s, which is the slowest repetition.
    private static final long MAX_REPEAT_GAP_MILLIS = 35_000;

    /// The number of different lines that a server repeats in turn.
    private static final int MAX_CYCLE_LENGTH = 4;

    /// Further remarks are only counted among the warnings and the unknown lines.
    private static final int MAX_REMARKS = 10_000;

    Origin origin;
    final long pid;
    private final List<Event> events = new ArrayList<>();
    private final List<Event> remarks = new ArrayList<>();
    private SourceLine firstLine;
    private SourceLine lastLine;
    private @Nullable SourceLine lastBeforeGap;
    private @Nullable NodeLog log;
    private long lineCount;
    private boolean isSentinel;
    private boolean wasReady;
    private boolean hasStartError;
    private String port = "";

    /// The timestamps of the lines after which the input shows that some are missing.
    private final NavigableSet<Long> omissions = new TreeSet<>();

    /// The file, or the part of one, that a process has written to.
    ///
    /// @param key equal for the rotated files of a log
    /// @param name a short name for the node
    record Origin(String key, String name) {}

    ProcessLog(Origin origin, long pid, SourceLine firstLine) {
        this.origin = origin;
        this.pid = pid;
        this.firstLine = firstLine;
        lastLine = firstLine;
    }

    /// Counts a line of the process itself, whether or not it is an event.
    void onLine(SourceLine line) {
        lineCount++;
        isSentinel |= line.role() == 'X' || SentinelLine.isEvent(line.text());
        if (line.loggedMillis() - lastLine.loggedMillis() >= ALIVE_GAP_MILLIS)
            lastBeforeGap = lastLine;
        lastLine = line;
    }

    /// Records how far the start got, even if its lines are outside the chosen period.
    void onMessage(Message message) {
        switch (message.signal()) {
            case READY, MONITORS -> wasReady = true;
            case START_FAILED -> hasStartError = true;
            case MODE -> port = message.values().get(1);
            default -> {}
        }
    }

    void setPort(String newPort) {
        port = newPort;
    }

    Optional<String> port() {
        return Optional.of(port).filter(text -> !text.isEmpty());
    }

    /// Returns whether the process gave up before it listened on its port.
    public boolean isFailedStart() {
        return hasStartError && !wasReady;
    }

    /// Returns whether the log has the start of the process, and ends before it is ready. At the
    /// level `warning`, a server logs neither its port nor that it is ready.
    public boolean endsDuringStart() {
        boolean isBrief = lastLine.loggedMillis() - firstLine.loggedMillis() < ALIVE_GAP_MILLIS;
        return !wasReady
                && (isBrief || (!port.isEmpty() && omissions.isEmpty()))
                && first(Signal.STARTED).isPresent();
    }

    void markOmission() {
        omissions.add(lastLine.loggedMillis());
    }

    /// Returns whether the process has lines at both ends of a period on the common clock, or
    /// beyond them, and no mark of missing lines between those.
    public boolean isContinuous(long fromMillis, long toMillis) {
        long from = fromMillis - log().clockCorrectionMillis();
        long to = toMillis - log().clockCorrectionMillis();
        Long omission = omissions.ceiling(from);
        return firstLine.loggedMillis() <= from
                && to <= lastLine.loggedMillis()
                && (omission == null || omission >= to);
    }

    /// Drops the events up to a time, because another file has them too. A later one must remain.
    void dropUntil(long loggedMillis) {
        events.removeIf(event -> event.line().loggedMillis() <= loggedMillis);
        remarks.removeIf(remark -> remark.line().loggedMillis() <= loggedMillis);
        firstLine = events.getFirst().line();
    }

    void onChildLine() {
        lineCount++;
    }

    /// Adds an event, and returns how many the log has gained.
    int add(Signal signal, List<String> values, SourceLine line) {
        if (signal.isRepeated())
            for (int i = events.size() - 1;
                    i >= Math.max(0, events.size() - MAX_CYCLE_LENGTH);
                    i--) {
                Event earlier = events.get(i);
                if (earlier.tryRepeat(signal, values, line.loggedMillis(), MAX_REPEAT_GAP_MILLIS))
                    return 0;
                if (!earlier.signal().isRepeated() && !earlier.is(Signal.ALIVE)) break;
            }
        int sizeBefore = events.size();
        if (lastBeforeGap != null) addSignOfLife(lastBeforeGap);
        events.add(new Event(signal, values, this, line));
        return events.size() - sizeBefore;
    }

    /// Adds a line that no rule reads, and returns how many the log has gained.
    int addRemark(Signal signal, SourceLine line) {
        List<String> wording = List.of(line.wording());
        for (Event earlier :
                remarks.subList(Math.max(0, remarks.size() - MAX_CYCLE_LENGTH), remarks.size()))
            if (!SentinelLine.isEvent(line.text())
                    && earlier.tryRepeat(
                            signal, wording, line.loggedMillis(), MAX_REPEAT_GAP_MILLIS)) return 0;
        if (remarks.size() == MAX_REMARKS) return 0;
        remarks.add(new Event(signal, wording, this, line));
        return 1;
    }

    /// Adds the first and the last line as events, if they are routine.
    void finish() {
        if (lastBeforeGap != null) addSignOfLife(lastBeforeGap);
        addSignOfLife(lastLine);
        if (events.getFirst().line().position() > firstLine.position())
            events.addFirst(new Event(Signal.ALIVE, List.of(), this, firstLine));
    }

    private void addSignOfLife(SourceLine line) {
        if (events.isEmpty() || events.getLast().line().position() < line.position())
            events.add(new Event(Signal.ALIVE, List.of(), this, line));
    }

    void assignTo(NodeLog owner) {
        log = owner;
    }

    NodeLog log() {
        return Objects.requireNonNull(log);
    }

    public List<Event> events() {
        return Collections.unmodifiableList(events);
    }

    /// Returns the lines that are neither routine nor events. The value of each is its wording.
    public List<Event> remarks() {
        return Collections.unmodifiableList(remarks);
    }

    public Optional<Event> first(Signal... signals) {
        return events.stream().filter(event -> event.is(signals)).findFirst();
    }

    SourceLine firstLine() {
        return firstLine;
    }

    SourceLine lastLine() {
        return lastLine;
    }

    long lineCount() {
        return lineCount;
    }

    boolean isSentinel() {
        return isSentinel;
    }
}
