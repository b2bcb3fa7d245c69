package hearsay.simulations.observer.protocol;

import hearsay.gossip.eventlog.Level;
import hearsay.simulations.faults.fault.Topology;
import hearsay.simulations.faults.testbed.Fact;
import hearsay.simulations.observer.eventlog.EventLogEntry;
import hearsay.simulations.observer.eventlog.LogLine;
import hearsay.simulations.observer.eventlog.MemberEvent;
import hearsay.simulations.observer.eventlog.PlatformEvents;
import hearsay.simulations.observer.eventlog.WorldEvent;
import hearsay.simulations.observer.serverlog.SentinelLine;
import hearsay.simulations.observer.serverlog.ServerEvent;
import hearsay.simulations.observer.status.Observer;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The events that a protocol test can wait for. An event is listed only for the runtimes that are
/// known to report it, because it would otherwise seem never to occur.
public final class ProtocolEvents {

    /// Any line of a server's log.
    public static final String LOG = LogLine.TYPE;

    /// @param lastObserver it and all before it see the event
    /// @param topology empty if it occurs in all
    /// @param fields the name of each field, with that of the detail which holds its value
    private record Definition(
            Observer lastObserver, Optional<Topology.Kind> topology, Map<String, String> fields) {}

    private static final SortedMap<String, Definition> DEFINITIONS = new TreeMap<>();

    private static final Map<ServerEvent, String> REPLICATION_EVENTS =
            Map.of(
                    ServerEvent.MASTER_LINK_LOST,
                    "link-down",
                    ServerEvent.FULL_SYNC_STARTED,
                    "full-sync-started",
                    ServerEvent.FULL_SYNC_LOADED,
                    "full-sync",
                    ServerEvent.PARTIAL_SYNC_ACCEPTED,
                    "partial-sync");

    /// The events of Kubernetes, with the names of their fields and details.
    private static final SortedMap<String, List<String>> POD_EVENTS = new TreeMap<>();

    static {
        for (String name :
                List.of(
                        PlatformEvents.POD_DELETED,
                        PlatformEvents.POD_READY,
                        PlatformEvents.POD_UNREADY,
                        PlatformEvents.CONTAINER_RESTARTED,
                        PlatformEvents.BACK_OFF,
                        PlatformEvents.GRACE_PERIOD_OVER,
                        PlatformEvents.EVICTION_REFUSED)) POD_EVENTS.put(name, List.of());
        POD_EVENTS.put(PlatformEvents.POD_CREATED, List.of(PlatformEvents.ADDRESS));
        POD_EVENTS.put(PlatformEvents.PROBE_FAILED, List.of(PlatformEvents.PROBE));
        POD_EVENTS.put(PlatformEvents.PROBE_KILL, List.of(PlatformEvents.PROBE));

        var cluster = Optional.of(Topology.Kind.CLUSTER);
        var sentinel = Optional.of(Topology.Kind.SENTINEL);
        define(
                Observer.REAL_SERVERS,
                cluster,
                """
                failed about=node, hears-fail reporter=from about, clears-fail about=node, state-ok, state-fail,
                plans-election delay=delayMillis rank offset, asks-for-votes epoch, votes candidate epoch,
                refuses-vote candidate reason, elected, takes-epoch epoch, raises-epoch epoch,
                follows master, migrates master, manual-failover, forced-failover, takeover,
                hands-over candidate=replica, hears-offset offset, caught-up, gives-up\
                """);
        define(
                Observer.SIMULATED_SERVERS,
                cluster,
                "suspects about=node, epoch-collision about=with epoch=newEpoch");
        define(
                Observer.MODEL,
                cluster,
                """
                trusts-again about=node, takes-slots slots epoch, ranks-lower rank delay=addedMillis,
                is-overtaken epoch, waits reason, gives-slot slots=slot target=to,
                takes-slot slots=slot source=from, closes-slot slots=slot, assigns-slot slots=slot owner,
                sees-owner slots owner epoch\
                """);
        define(Observer.MODEL, Optional.empty(), "stalls cause");
        define(
                Observer.REAL_SERVERS,
                Optional.empty(),
                "becomes-master, becomes-replica, log text, link-down, full-sync-started, full-sync, partial-sync");
        define(Observer.SIMULATED_SERVERS, Optional.empty(), "ended, gave-up");
        define(
                Observer.REAL_SERVERS,
                sentinel,
                """
                +sdown about, -sdown about, +odown about, -odown about, +new-epoch epoch, +tilt, -tilt,
                +try-failover about, +vote-for-leader leader epoch, +elected-leader about,
                +selected-slave about, +promoted-slave about, +slave-reconf-sent about,
                +slave-reconf-done about, +failover-end about, +failover-end-for-timeout about,
                -failover-abort-not-elected about, -failover-abort-no-good-slave about,
                -failover-abort-slave-timeout about, +switch-master master, +config-update-from about,
                +convert-to-slave about, +fix-slave-config about, +reset-master about, +reboot about,
                +slave about, +sentinel about, sentinel-elected name=master epoch, sentinel-gives-up name=master epoch,
                sentinel-orders-promotion name=master epoch, sentinel-sees-promotion name=master epoch,
                sentinel-switches name=master\
                """);
        define(Observer.MODEL, sentinel, "sentinel-votes name=master epoch");
    }

    private ProtocolEvents() {}

    /// @param events separated by commas, each followed by the names of its fields, as
    ///   `field=detail` where the event log has another name
    private static void define(
            Observer lastObserver, Optional<Topology.Kind> topology, String events) {
        for (String event : events.split(",", -1)) {
            List<String> words = List.of(event.strip().split(" "));
            Map<String, String> fields = new LinkedHashMap<>();
            for (String field : words.subList(1, words.size())) {
                List<String> names = List.of(field.split("="));
                fields.put(names.getFirst(), names.getLast());
            }
            DEFINITIONS.put(words.getFirst(), new Definition(lastObserver, topology, fields));
        }
    }

    /// Returns the names of the events that can occur in a topology and that an observer sees.
    public static List<String> names(Topology.Kind topology, Observer observer) {
        return DEFINITIONS.entrySet().stream()
                .filter(entry ->
                        entry.getValue().topology.orElse(topology) == topology
                                && observer.compareTo(entry.getValue().lastObserver) <= 0)
                .map(Map.Entry::getKey)
                .toList();
    }

    /// Returns the names of the events that the pods of a StatefulSet can have.
    public static List<String> podNames(boolean hasProbes, boolean hasBudget) {
        return POD_EVENTS.keySet().stream()
                .filter(name -> hasProbes || !fieldsOf(name).contains(PlatformEvents.PROBE))
                .filter(name -> hasBudget || !name.equals(PlatformEvents.EVICTION_REFUSED))
                .toList();
    }

    /// Returns whether Kubernetes reports an event, so that it can occur while the node is down.
    public static boolean isPodEvent(String name) {
        return POD_EVENTS.containsKey(name);
    }

    public static List<String> fieldsOf(String name) {
        List<String> fields = POD_EVENTS.get(name);
        return fields != null
                ? fields
                : List.copyOf(Objects.requireNonNull(DEFINITIONS.get(name)).fields.keySet());
    }

    /// Returns the event of a log entry, and then the line that the server has logged for it.
    public static List<Occurrence> allOf(EventLogEntry entry) {
        if (!entry.source().matches("\\d{1,5}")) return List.of();
        Optional<String> line = serverLineOf(entry);
        return Stream.concat(
                        eventsOf(entry).filter(event -> !event.name().equals(LOG)),
                        line.map(text -> create(entry, LOG, _ -> text)).stream())
                .toList();
    }

    /// Returns the event of a log entry; empty if tests cannot wait for it.
    public static Optional<Occurrence> of(EventLogEntry entry) {
        if (entry.is(WorldEvent.PAUSE) && entry.source().matches("\\d{1,5}"))
            return entry.detail(PlatformEvents.CAUSE, Object.class)
                    .map(cause -> create(entry, "stalls", _ -> cause));
        if (!(DEFINITIONS.containsKey(entry.type()) || isPodEvent(entry.type()))
                || entry.is(Fact.Kind.INITIAL_ROLE)
                || !entry.source().matches("\\d{1,5}")) return Optional.empty();
        // A managed service logs events of the cluster's names, but without their details.
        if (!entry.is(LOG)
                && fieldsOf(entry.type()).stream()
                        .anyMatch(field -> valueOf(field, entry).isEmpty()))
            return Optional.empty();
        if (!entry.is(LOG))
            return Optional.of(
                    create(entry, entry.type(), field -> valueOf(field, entry).orElseThrow()));
        return SentinelLine.read(entry.text(), line -> ofSentinel(entry, line))
                .or(() -> Optional.of(create(entry, LOG, _ -> entry.text())));
    }

    /// Returns the event of a log entry, and the step of replication that its line reports.
    public static Stream<Occurrence> eventsOf(EventLogEntry entry) {
        Optional<Occurrence> event = of(entry);
        return Stream.concat(
                event.stream(),
                event
                        .map(_ -> REPLICATION_EVENTS.get(entry.serverEvent()))
                        .map(name -> create(entry, name, _ -> ""))
                        .stream());
    }

    private static Optional<Object> valueOf(String field, EventLogEntry entry) {
        var definition = DEFINITIONS.get(entry.type());
        String detail = definition == null ? field : definition.fields.getOrDefault(field, field);
        return entry.detail(detail, Object.class);
    }

    private static @Nullable Occurrence ofSentinel(EventLogEntry entry, SentinelLine line) {
        if (!DEFINITIONS.containsKey(line.type())) return null;
        return create(
                entry,
                line.type(),
                field ->
                        switch (field) {
                            case "epoch" -> line.epoch();
                            case "leader" -> line.leader();
                            default -> line.instance().port();
                        });
    }

    private static Occurrence create(
            EventLogEntry entry, String name, Function<String, Object> valueOf) {
        Map<String, String> fields = new LinkedHashMap<>();
        for (String field : fieldsOf(name)) fields.put(field, valueOf.apply(field).toString());
        if (entry.isServerCrash())
            fields.put(
                    Occurrence.CRASH_CAUSE,
                    entry.text().substring(entry.text().indexOf(':') + 1).strip());
        return new Occurrence(entry.nanos(), name, Integer.parseInt(entry.source()), 0, fields);
    }

    /// Returns the line in the server's own log; empty if servers do not log the entry.
    public static Optional<String> serverLineOf(EventLogEntry entry) {
        if (entry.content() instanceof MemberEvent(var event) && event.level() != Level.UNLOGGED)
            return Optional.of(entry.parsedLine().orElseGet(event::line));
        return entry.is(LOG) ? Optional.of(entry.text()) : entry.parsedLine();
    }
}
