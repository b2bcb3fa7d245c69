package hearsay.simulations.generated;

import static java.lang.Double.POSITIVE_INFINITY;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Follows a node's data back through the syncs, restarts and snapshots in the servers' logs. A
/// write that has no path to the final master of its key is lost, even if it was overwritten later.
final class DataFlow {

    private final Map<String, List<Event>> eventsByNode;
    private final List<Call> calls;
    private final Map<Event, Optional<Call>> firstUnsaved = new HashMap<>();

    /// The links that are being followed. Replicas of each other form a circle, which adds no data.
    private final Set<Link> path = new HashSet<>();

    private record Link(Event synced, double time) {}

    DataFlow(Run run) {
        calls = run.calls();
        eventsByNode =
                run.log().stream()
                        .filter(DataFlow::isRelevant)
                        .collect(Collectors.groupingBy(Event::node));
    }

    /// Returns false only if the node cannot have had the write just before that time.
    boolean mayHold(String node, double time, Call write) {
        if (time < write.start()) return false;
        Event origin = last(node, time, event -> isStart(event) || isSynced(event)).orElse(null);
        if (origin == null || (node.equals(write.node()) && write.end() >= origin.time()))
            return true;
        if (isStart(origin)) return mayHaveLoaded(origin, write);
        var link = new Link(origin, time);
        if (!path.add(link)) return false;
        boolean mayHold = mayHaveReceived(origin, time, write);
        path.remove(link);
        return mayHold;
    }

    private boolean mayHaveLoaded(Event start, Call write) {
        String node = start.node();
        Event load = next(start, event -> isStart(event) || says(event, "DB loaded")).orElse(start);
        if (isStart(load)) return false;
        // A file has a prefix of its node's writes.
        if (firstUnsaved
                .computeIfAbsent(start, this::findFirstUnsaved)
                .filter(first -> first.equals(write) || first.end() < write.start())
                .isPresent()) return false;
        if (!says(load, "DB loaded from disk")) return mayHaveHeld(node, start.time(), write);
        // A snapshot has the data from when it began. A replica may also keep that of its master.
        double saved =
                last(
                                node,
                                start.time(),
                                event -> says(event, "DB saved") || says(event, "Full resync"))
                        .map(this::beginningOf)
                        .orElse(start.time());
        return mayHaveHeld(node, Math.min(saved, start.time()), write);
    }

    /// Returns the first write of a node's first process whose key the second one did not have.
    private Optional<Call> findFirstUnsaved(Event start) {
        Predicate<Event> isOrigin = event -> isStart(event) || isSynced(event);
        var own = calls.stream().filter(call -> call.node().equals(start.node())).toList();
        if (own.isEmpty()
                || last(start.node(), start.time(), isOrigin)
                        .filter(origin -> origin.time() > own.getFirst().end())
                        .isPresent()) return Optional.empty();
        double until = next(start, isOrigin).map(Event::time).orElse(POSITIVE_INFINITY);
        Set<String> absent =
                own.stream()
                        .filter(read ->
                                read.reply().equals("nil")
                                        && read.start() > start.time()
                                        && read.end() < until)
                        .map(Call::key)
                        .collect(Collectors.toSet());
        return own.stream()
                .filter(write ->
                        write.isWrite()
                                && write.end() < start.time()
                                && absent.contains(write.key()))
                .findFirst();
    }

    private double beginningOf(Event saved) {
        if (says(saved, "Full resync")) return POSITIVE_INFINITY;
        boolean isBackground =
                next(saved, _ -> true)
                        .filter(event -> says(event, "Background saving terminated with success"))
                        .isPresent();
        return isBackground
                ? last(
                                saved.node(),
                                Math.nextUp(saved.time()),
                                event -> says(event, "Background saving started"))
                        .orElse(saved)
                        .time()
                : saved.time();
    }

    /// Files may be older than the last restart or sync.
    private boolean mayHaveHeld(String node, double time, Call write) {
        if (time < write.start()) return false;
        if (node.equals(write.node()) || mayHold(node, time, write)) return true;
        // A replica may keep a snapshot that it never finished loading.
        return eventsOf(node).stream()
                .filter(event -> write.start() <= event.time() && event.time() < time)
                .anyMatch(event ->
                        says(event, "Full resync")
                                || ((isStart(event) || isSynced(event))
                                        && mayHold(node, event.time(), write)));
    }

    private boolean mayHaveReceived(Event synced, double time, Call write) {
        String node = synced.node();
        Event connection =
                last(node, synced.time(), event -> says(event, "Connecting to MASTER"))
                        .orElseThrow();
        String master = connection.text().substring(connection.text().lastIndexOf(':') + 1);
        double accepted =
                last(
                                node,
                                Math.nextUp(synced.time()),
                                event ->
                                        says(event, "Full resync")
                                                || says(event, "Successful partial"))
                        .filter(event -> event.time() > connection.time())
                        .orElse(synced)
                        .time();
        double until =
                next(
                                synced,
                                event ->
                                        event.word().equals("becomes-master")
                                                || says(event, "Connecting to MASTER"))
                        .map(event -> Math.min(time, event.time()))
                        .orElse(time);
        // The link ends when the master's data is replaced, unless that came before the handshake.
        for (Event change : eventsOf(master)) {
            if (change.time() <= connection.time()
                    || change.time() >= until
                    || !(isStart(change) || isSynced(change))) continue;
            if (mayHold(master, change.time(), write)) return true;
            if (change.time() > accepted && isStart(change)) return false;
        }
        return mayHold(master, until, write);
    }

    private Optional<Event> last(String node, double before, Predicate<Event> isWanted) {
        return eventsOf(node).reversed().stream()
                .filter(event -> event.time() < before)
                .filter(isWanted)
                .findFirst();
    }

    private Optional<Event> next(Event after, Predicate<Event> isWanted) {
        List<Event> events = eventsOf(after.node());
        return events.stream().skip(events.lastIndexOf(after) + 1L).filter(isWanted).findFirst();
    }

    private List<Event> eventsOf(String node) {
        return eventsByNode.getOrDefault(node, List.of());
    }

    private static boolean isRelevant(Event event) {
        return isStart(event)
                || isSynced(event)
                || event.word().equals("becomes-master")
                || Stream.of("DB ", "Background saving", "Full resync", "Connecting to MASTER")
                        .anyMatch(prefix -> says(event, prefix));
    }

    private static boolean isStart(Event event) {
        return event.word().equals("start") || event.word().equals("restart");
    }

    private static boolean isSynced(Event event) {
        return event.text().endsWith("sync: Finished with success")
                || says(event, "Successful partial");
    }

    private static boolean says(Event event, String prefix) {
        return event.text().startsWith(prefix);
    }
}
