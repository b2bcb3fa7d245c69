package hearsay.simulations.observer.eventlog;

import hearsay.gossip.eventlog.ClusterLogEvent;
import hearsay.node.port.Log;
import hearsay.simulations.faults.testbed.FaultEvent;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/// The append-only, chronological event log of one world.
///
/// Its [#hash] proves determinism: two runs with the same hash had the same events, at the same
/// nanoseconds, in the same order.
public final class EventLog {

    private final LongSupplier nanos;
    private final Log.Level minLevel;
    private final NodeNames names = new NodeNames();
    private final List<EventLogEntry> entries = new ArrayList<>();
    private final List<EventLogEntry> entriesView = Collections.unmodifiableList(entries);
    private List<Listener> globalListeners = List.of();
    private final Map<String, List<Listener>> listenersByType = new LinkedHashMap<>();
    private final EventLogDigest digest = new EventLogDigest();
    private final SortedMap<String, StringBuilder> serverLogs = new TreeMap<>();
    private int hashedCount;
    private ScenarioClock clock = ScenarioClock.ZERO;

    /// @param nanos the runtime's timer
    /// @param minLevel the minimum level to keep
    public EventLog(LongSupplier nanos, Log.Level minLevel) {
        this.nanos = nanos;
        this.minLevel = minLevel;
    }

    /// Creates a log at level NOTICE, which is what operators normally see.
    public EventLog(LongSupplier nanos) {
        this(nanos, Log.Level.NOTICE);
    }

    /// Returns whether entries of this level are kept. Check it before building an expensive entry.
    public boolean isEnabled(Log.Level level) {
        return level.compareTo(minLevel) >= 0;
    }

    /// Returns whether an event is kept, as it is at any level while its type has a subscriber.
    boolean keeps(ClusterLogEvent event, Log.Level level) {
        return isEnabled(level) || listenersByType.containsKey(EventNames.of(event));
    }

    /// Returns the timestamp that a new entry would get.
    public long now() {
        return nanos.getAsLong();
    }

    /// Makes the current moment time 0 of all output.
    public void markScenarioStart() {
        clock = new ScenarioClock(now());
    }

    /// Returns the clock for the times of this log, and of all other records of its run.
    public ScenarioClock clock() {
        return clock;
    }

    /// Logs an event at the current time, if its level is enabled.
    public void note(String source, Log.Level level, EntryContent content) {
        if (isEnabled(level)) add(new EventLogEntry(nanos.getAsLong(), source, level, content));
    }

    public void note(String source, EntryContent content) {
        note(source, Log.Level.NOTICE, content);
    }

    /// Adds an entry that already has a timestamp. Timestamps must not decrease.
    ///
    /// Listeners are called synchronously, in registration order.
    public void add(EventLogEntry entry) {
        assert entries.isEmpty() || entries.getLast().nanos() <= entry.nanos()
                : "entries must be in time order";
        entries.add(entry);
        for (Listener listener : globalListeners) listener.deliver(entry);
        if (listenersByType.isEmpty()) return;
        for (Listener listener : listenersByType.getOrDefault(entry.type(), List.of()))
            listener.deliver(entry);
    }

    /// Returns the log that a node writes its protocol events and plain lines to.
    public Log nodeLog(String node) {
        return new NodeEventLog(this, node);
    }

    /// Returns the log file of a real server, to which all its processes append. It is not hashed.
    public StringBuilder serverLog(String node) {
        return serverLogs.computeIfAbsent(node, _ -> new StringBuilder());
    }

    /// Returns the log files of all real servers by node name, with one character for each byte.
    public SortedMap<String, CharSequence> serverLogs() {
        return Collections.unmodifiableSortedMap(serverLogs);
    }

    /// Subscribes to all future entries. The listener runs in the middle of the action that logs
    /// the entry, so it must schedule any change to the world for later.
    public LogSubscription subscribe(Consumer<EventLogEntry> consumer) {
        var listener = new Listener(consumer);
        globalListeners = with(globalListeners, listener);
        return () -> {
            listener.stopped = true;
            globalListeners = without(globalListeners, listener);
        };
    }

    /// Subscribes to future entries of one event type. These listeners run after those that receive
    /// all entries.
    public LogSubscription subscribe(String type, Consumer<EventLogEntry> consumer) {
        var listener = new Listener(consumer);
        listenersByType.put(type, with(listenersByType.getOrDefault(type, List.of()), listener));
        return () -> {
            listener.stopped = true;
            listenersByType.computeIfPresent(
                    type, (_, registered) -> without(registered, listener));
            listenersByType.remove(type, List.of());
        };
    }

    /// Keeps the cluster events of a type from now on, whatever their level.
    public void keep(String type) {
        var _ = subscribe(type, _ -> {});
    }

    /// A subscription made by [#subscribe]. Stopping it is idempotent.
    @FunctionalInterface
    public interface LogSubscription {
        void stop();
    }

    /// Returns a live, read-only view of all entries.
    public List<EventLogEntry> entries() {
        return entriesView;
    }

    public NodeNames names() {
        return names;
    }

    /// Mixes a value into the hash without adding an entry, for example for a message or a reply.
    public void mixIntoHash(long value) {
        digest.updateExtra(value);
    }

    /// Returns a 64-bit hash of all entries and mixed-in values so far. It is the same in every
    /// JVM.
    public long hash() {
        while (hashedCount < entries.size()) digest.update(entries.get(hashedCount++));
        return digest.value();
    }

    private static List<Listener> with(List<Listener> listeners, Listener added) {
        List<Listener> updated = new ArrayList<>(listeners);
        updated.add(added);
        return updated;
    }

    private static List<Listener> without(List<Listener> listeners, Listener removed) {
        return listeners.stream().filter(candidate -> candidate != removed).toList();
    }

    /// A listener that can be stopped while an entry is being dispatched.
    private static final class Listener {
        private final Consumer<EventLogEntry> consumer;
        private boolean stopped;

        Listener(Consumer<EventLogEntry> consumer) {
            this.consumer = consumer;
        }

        void deliver(EventLogEntry entry) {
            if (!stopped) consumer.accept(entry);
        }
    }

    /// Records an action of the nemesis.
    public void note(FaultEvent event) {
        var content = WorldEvent.of(event.type().word(), event.text()).with(event.fact());
        for (var detail : event.details().entrySet())
            content = content.withDetail(detail.getKey(), detail.getValue());
        note(event.port().map(String::valueOf).orElse(EventLogEntry.WORLD), content);
    }
}
