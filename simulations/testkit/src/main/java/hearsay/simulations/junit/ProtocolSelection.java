package hearsay.simulations.junit;

import hearsay.simulations.testkit.hosting.ProtocolRecording;
import hearsay.simulations.testkit.hosting.TestDoubt;
import java.time.Duration;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// Selects recorded messages or events. Those that [#next] has returned are no longer selected.
public final class ProtocolSelection {

    private static final int ANY = 0;
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    private final ProtocolRecorder recorder;
    private final String name;
    private final boolean isMessage;
    private final int from;
    private final int to;
    private final int firstIndex;
    private final @Nullable Predicate<ProtocolRecord> condition;

    ProtocolSelection(ProtocolRecorder recorder, String name, boolean isMessage) {
        this(recorder, name, isMessage, ANY, ANY, 0, null);
        recorder.recording.requireObservable(name, isMessage);
    }

    private ProtocolSelection(
            ProtocolRecorder recorder,
            String name,
            boolean isMessage,
            int from,
            int to,
            int firstIndex,
            @Nullable Predicate<ProtocolRecord> condition) {
        if (to != ANY && !isMessage)
            throw new IllegalStateException(
                    "an event has no receiver; select its node with from()");
        this.recorder = recorder;
        this.name = name;
        this.isMessage = isMessage;
        this.from = from;
        this.to = to;
        this.firstIndex = firstIndex;
        this.condition = condition;
    }

    /// Selects the sender, or the node that has the event.
    public ProtocolSelection from(ClusterNode node) {
        return new ProtocolSelection(
                recorder, name, isMessage, replace(from, node.port()), to, firstIndex, condition);
    }

    /// Selects the sender, or the node that has the event.
    public ProtocolSelection from(RedisNode node) {
        return new ProtocolSelection(
                recorder, name, isMessage, replace(from, node.port()), to, firstIndex, condition);
    }

    /// Selects the receiver of a message.
    public ProtocolSelection to(ClusterNode node) {
        return new ProtocolSelection(
                recorder, name, isMessage, from, replace(to, node.port()), firstIndex, condition);
    }

    /// Selects the receiver of a message.
    public ProtocolSelection to(RedisNode node) {
        return new ProtocolSelection(
                recorder, name, isMessage, from, replace(to, node.port()), firstIndex, condition);
    }

    private int replace(int oldPort, int newPort) {
        if (oldPort != ANY && oldPort != newPort)
            throw new IllegalStateException(
                    "%s would replace %s in the %s; to select both, use where()"
                            .formatted(newPort, oldPort, this));
        return newPort;
    }

    /// Selects the records that also meet a condition.
    public ProtocolSelection where(Predicate<ProtocolRecord> test) {
        return new ProtocolSelection(
                recorder,
                name,
                isMessage,
                from,
                to,
                firstIndex,
                condition == null ? test : condition.and(test));
    }

    /// Selects only what was recorded after a message or an event, as a step of a scenario does.
    public ProtocolSelection after(ProtocolRecord previous) {
        recorder.recording.requireOrdered(from, previous.from());
        int next = Math.max(firstIndex, previous.index() + 1);
        return new ProtocolSelection(recorder, name, isMessage, from, to, next, condition)
                .where(each -> each.index() >= next);
    }

    /// Holds the selected messages from now on, and what follows on their connections.
    /// [ProtocolRecord#deliver] delivers one, and the end of the fault all. The test fails if none
    /// is caught.
    public NodeFault hold() {
        if (!isMessage || condition != null)
            throw new IllegalStateException(
                    "only messages can be held, by their type, sender and receiver");
        return recorder.nodes.inject(
                "hold = \"%s to %s\", type = %s".formatted(targetOf(from), targetOf(to), name));
    }

    /// The target `all` would leave out the Sentinels.
    private String targetOf(int port) {
        return (port == ANY ? IntStream.of(recorder.nodes.group().ports()) : IntStream.of(port))
                .mapToObj(Integer::toString)
                .collect(Collectors.joining(", "));
    }

    /// Returns what is selected now, oldest first.
    public List<ProtocolRecord> list() {
        return select(recorder.recording.remaining(name));
    }

    private List<ProtocolRecord> select(List<ProtocolRecording.Entry> entries) {
        return entries.stream()
                .filter(entry ->
                        (from == ANY || entry.node() == from)
                                && (to == ANY || entry.receiver() == to))
                .map(entry -> new ProtocolRecord(recorder.recording, entry))
                .filter(each -> condition == null || condition.test(each))
                .toList();
    }

    /// Like [#next(Duration)], with 30 seconds.
    public ProtocolRecord next() {
        return next(TIMEOUT);
    }

    /// Takes the oldest that is selected, and waits for one if necessary.
    ///
    /// @throws ClusterTimeout if none comes in time
    public ProtocolRecord next(Duration timeout) {
        Nodes.translateTimeout(() ->
                recorder.recording.await(() -> !list().isEmpty(), timeout, "there is a " + this));
        ProtocolRecord first = list().get(0);
        first.take();
        return first;
    }

    /// Waits, and then asserts that nothing is selected, from before or during the wait.
    ///
    /// @throws IllegalStateException if nothing could have been selected, as at a node that is down
    public void never(Duration duration) {
        if (duration.isNegative())
            throw new IllegalArgumentException(
                    "the duration must not be negative, but was " + duration);
        boolean couldOccur = recorder.recording.watch(name, from, to, firstIndex, duration);
        List<ProtocolRecord> found = list();
        if (!found.isEmpty())
            throw new AssertionError(
                    "expected no %s, but found %s; the first is %s"
                            .formatted(this, found.size(), found.get(0)));
        if (!couldOccur)
            throw new IllegalStateException(
                    "the %s could not have occurred, because its nodes are down, paused or of another kind; from() selects the node that sends or reports it"
                            .formatted(this));
        if (firstIndex == 0) checkTimeBeforeRecording();
    }

    /// A test that acts after its first `protocol()` may mean to exclude the time before, so it
    /// gets only a warning.
    private void checkTimeBeforeRecording() {
        List<ProtocolRecording.Entry> earlier = recorder.recording.earlier(name);
        boolean hasOccurred =
                isMessage
                        ? to == ANY
                                && condition == null
                                && earlier.stream()
                                        .anyMatch(entry -> from == ANY || entry.node() == from)
                        : !select(earlier).isEmpty();
        boolean isLate = recorder.recording.isLate();
        String problem =
                "the %s %s occurred before the first call of protocol(); call protocol() earlier, or protocol().clear() to ignore the past"
                        .formatted(this, hasOccurred ? "has" : "may have");
        if (hasOccurred && isLate) throw new AssertionError(problem);
        if (hasOccurred || (isMessage && isLate))
            recorder.nodes.addDoubt(TestDoubt.Kind.LATE_RECORDING.because(problem + "."));
    }

    @Override
    public String toString() {
        return (condition == null ? "" : "matching ")
                + (isMessage ? "message " : "event ")
                + name
                + (from == ANY ? "" : " from " + from)
                + (to == ANY ? "" : " to " + to);
    }
}
