package hearsay.simulations.testkit.group;

import hearsay.client.demonstration.Entry;
import hearsay.simulations.faults.fault.MessageType;
import hearsay.simulations.faults.syntax.SpellingSuggester;
import hearsay.simulations.faults.testbed.LiveTestbed;
import hearsay.simulations.observer.eventlog.NodeNames;
import hearsay.simulations.observer.protocol.Occurrence;
import hearsay.simulations.observer.protocol.Participants;
import hearsay.simulations.observer.protocol.ProtocolEvents;
import hearsay.simulations.observer.protocol.ViewQuery;
import hearsay.simulations.observer.status.Observer;
import hearsay.simulations.testkit.hosting.ProtocolRecording;
import java.time.Duration;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Records the protocol of a group with the wiretap, the events and the views that the steps of
/// scenarios use. Thread-safe.
final class GroupRecording implements ProtocolRecording {

    private static final int MAX_ENTRIES = 200_000;

    /// The events that not every runtime of a test reports.
    private static final Pattern UNRELIABLE_EVENTS =
            Pattern.compile("becomes-.*|sentinel-.*|ended|gave-up|log|suspects");

    private final Group group;
    private final LiveTestbed testbed;
    private final NodeNames names = new NodeNames();
    private final List<Runnable> subscriptions = new ArrayList<>();

    /// True for separate processes, which are observed only through their logs and replies.
    private final boolean readsLogs;

    private final List<Occurrence> occurrences = new ArrayList<>();
    private final BitSet taken = new BitSet();
    private final EarlierEvents earlierEvents;
    private final long earlierActionCount;
    private volatile boolean wasCleared;
    private volatile boolean isClosed;

    GroupRecording(Group group, EarlierEvents earlierEvents) {
        this.earlierEvents = earlierEvents;
        earlierActionCount = group.actionCount();
        this.group = group;
        testbed = group.testbed();
        var session = testbed.operator().open();
        for (int port : testbed.ports())
            ViewQuery.learnId(session, port, testbed.roles().isSentinel(port), names, () -> {});
        session.close();
        for (var node : group.nodes())
            if (!node.isResponsive()) names.put(node.id(), Integer.toString(node.port()));
        var backend = group.backend();
        readsLogs = backend.launched().isPresent();
        backend.flushEvents();
        if (!readsLogs)
            subscriptions.add(backend.onWiretap(wiretap -> wiretap.subscribe(this::add)));
        subscriptions.add(
                backend.subscribe(entry -> ProtocolEvents.eventsOf(entry).forEach(this::add)));
        earlierEvents.stop();
    }

    private void add(Occurrence occurrence) {
        synchronized (this) {
            if (occurrences.size() < MAX_ENTRIES) occurrences.add(occurrence);
        }
        group.backend().eventLog().signalChange();
    }

    void close() {
        isClosed = true;
        subscriptions.forEach(Runnable::run);
    }

    @Override
    public void requireObservable(String name, boolean isMessage) {
        if (readsLogs && isMessage)
            throw new IllegalArgumentException(
                    "'%s' cannot be observed, because messages between separate processes do not pass through the test; use events(), or nodes in the test's JVM"
                            .formatted(name));
        group.backend().checkEventsAreLogged();
        var topology = testbed.topology();
        List<String> known =
                isMessage
                        ? Stream.of(MessageType.values())
                                .filter(type -> type.occursIn(topology))
                                .map(MessageType::keyword)
                                .toList()
                        : observableEvents();
        if (!known.contains(name))
            throw new IllegalArgumentException(
                    "'%s' cannot be observed on these nodes; expected %s"
                            .formatted(name, SpellingSuggester.formatChoices(name, known)));
    }

    @Override
    public List<String> observableEvents() {
        var observer = readsLogs ? Observer.REAL_SERVERS : Observer.SIMULATED_SERVERS;
        return ProtocolEvents.names(testbed.topology(), observer).stream()
                .filter(UNRELIABLE_EVENTS.asMatchPredicate().negate())
                .toList();
    }

    @Override
    public void requireOrdered(int node, int otherNode) {
        if (readsLogs && node != otherNode)
            throw new IllegalStateException(
                    "the logs of separate processes do not show the exact order of their events; call from() with the node of the earlier event before after()");
    }

    @Override
    public List<Entry> remaining(String name) {
        group.backend().flushEvents();
        return recorded(name);
    }

    private synchronized List<Entry> recorded(String name) {
        if (isClosed)
            throw new IllegalStateException(
                    "this recording has ended with its test; call protocol() in each test");
        if (occurrences.size() == MAX_ENTRIES)
            throw new IllegalStateException(
                    "the recording is full at %s messages and events; call protocol() later in the test"
                            .formatted(MAX_ENTRIES));
        return IntStream.range(0, occurrences.size())
                .filter(index -> !taken.get(index) && occurrences.get(index).name().equals(name))
                .mapToObj(index -> entryOf(index, occurrences.get(index)))
                .toList();
    }

    @Override
    public synchronized void take(Entry entry) {
        taken.set(entry.index());
    }

    @Override
    public void takeAll() {
        group.backend().flushEvents();
        synchronized (this) {
            taken.set(0, occurrences.size());
            earlierEvents.clear();
            wasCleared = true;
        }
    }

    private synchronized Occurrence occurrenceOf(Entry entry) {
        return occurrences.get(entry.index());
    }

    @Override
    public boolean deliver(Entry message) {
        if (readsLogs) return false;
        Occurrence occurrence = occurrenceOf(message);
        group.log("bus", "--- delivers " + occurrence.describe(_ -> false));
        return group.backend().onWiretap(wiretap -> wiretap.release(occurrence));
    }

    @Override
    public Map<String, String> view(int port, int subject) {
        boolean isSentinel = testbed.roles().isSentinel(port);
        List<String> fields = ViewQuery.fieldsOf(testbed.topology(), isSentinel, port == subject);
        if (fields.isEmpty())
            throw new IllegalArgumentException(
                    "only cluster nodes and Sentinels have a view of others");
        Map<String, String> view = new LinkedHashMap<>();
        var session = testbed.operator().open();
        try {
            new ViewQuery(testbed, names, port, subject, fields)
                    .ask(
                            session,
                            isSentinel,
                            view::putAll,
                            reason -> {
                                throw new IllegalStateException(
                                        port + " did not give its view: " + reason);
                            });
        } finally {
            session.close();
        }
        return view;
    }

    @Override
    public void await(BooleanSupplier condition, Duration timeout, String description) {
        group.backend().await(condition, timeout, description, group::describeState);
    }

    @Override
    public List<Entry> earlier(String name) {
        return earlierEvents.find(name).stream().map(event -> entryOf(-1, event)).toList();
    }

    private Entry entryOf(int index, Occurrence occurrence) {
        Occurrence named = occurrence.withPorts(names::replaceIds);
        return new Entry(index, named.name(), named.node(), named.receiver(), named.fields());
    }

    @Override
    public boolean isLate() {
        return !wasCleared && earlierActionCount > 0 && earlierActionCount == group.actionCount();
    }

    @Override
    public boolean watch(String name, int node, int receiver, int firstIndex, Duration duration) {
        List<Integer> nodes = select(node, isSentinel -> Participants.canCause(name, isSentinel));
        List<Integer> receivers =
                select(
                        receiver,
                        isSentinel ->
                                MessageType.find(name).isEmpty()
                                        || Participants.canReceive(name, isSentinel));
        if (nodes.isEmpty() || receivers.isEmpty() || (node != 0 && node == receiver)) return false;
        List<Boolean> samples = new ArrayList<>();
        for (int i = 0; i < Participants.SAMPLE_COUNT; i++) {
            samples.add(Participants.areRunning(name, nodes, receivers, testbed.processes()));
            sleep(duration.dividedBy(Participants.SAMPLE_COUNT));
        }
        group.backend().checkEventsAreLogged();
        return Participants.haveRun(samples)
                || (wasRecordedFor(nodes, firstIndex, duration)
                        && wasRecordedFor(receivers, firstIndex, duration));
    }

    private List<Integer> select(int port, Predicate<Boolean> allowsKind) {
        return testbed.ports().stream()
                .filter(each ->
                        (port == 0 || each == port)
                                && allowsKind.test(testbed.roles().isSentinel(each)))
                .toList();
    }

    /// A `never` also covers the time before its call, in which a node that is down now may have
    /// run.
    private synchronized boolean wasRecordedFor(
            List<Integer> nodes, int firstIndex, Duration duration) {
        var covered = occurrences.subList(taken.nextClearBit(firstIndex), occurrences.size());
        return covered.stream()
                .anyMatch(each ->
                        nodes.contains(each.node())
                                && each.nanos() - covered.getFirst().nanos() >= duration.toNanos());
    }

    private void sleep(Duration duration) {
        try {
            testbed.sleep(duration.toNanos());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted while watching the protocol", e);
        }
    }
}
