package hearsay.simulations.junit;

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
    private final @Nullable Predicate<ProtocolRecord> condition;

    ProtocolSelection(ProtocolRecorder recorder, String name, boolean isMessage) {
        this(recorder, name, isMessage, ANY, ANY, null);
        recorder.recording.requireObservable(name, isMessage);
    }

    private ProtocolSelection(
            ProtocolRecorder recorder,
            String name,
            boolean isMessage,
            int from,
            int to,
            @Nullable Predicate<ProtocolRecord> condition) {
        if (to != ANY && !isMessage)
            throw new IllegalStateException(
                    "an event has no receiver; select its node with from()");
        this.recorder = recorder;
        this.name = name;
        this.isMessage = isMessage;
        this.from = from;
        this.to = to;
        this.condition = condition;
    }

    /// Selects the sender, or the node that has the event.
    public ProtocolSelection from(ClusterNode node) {
        return new ProtocolSelection(recorder, name, isMessage, node.port(), to, condition);
    }

    public ProtocolSelection from(RedisNode node) {
        return new ProtocolSelection(recorder, name, isMessage, node.port(), to, condition);
    }

    public ProtocolSelection to(ClusterNode node) {
        return new ProtocolSelection(recorder, name, isMessage, from, node.port(), condition);
    }

    public ProtocolSelection to(RedisNode node) {
        return new ProtocolSelection(recorder, name, isMessage, from, node.port(), condition);
    }

    public ProtocolSelection where(Predicate<ProtocolRecord> test) {
        return new ProtocolSelection(
                recorder,
                name,
                isMessage,
                from,
                to,
                condition == null ? test : condition.and(test));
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
        return recorder.recording.remaining(name).stream()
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
    public void never(Duration duration) {
        recorder.recording.sleep(duration);
        List<ProtocolRecord> found = list();
        if (!found.isEmpty())
            throw new AssertionError(
                    "expected no %s, but found %s; the first is %s"
                            .formatted(this, found.size(), found.get(0)));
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
