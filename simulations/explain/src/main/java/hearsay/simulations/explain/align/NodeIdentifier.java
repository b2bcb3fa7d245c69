package hearsay.simulations.explain.align;

import static hearsay.simulations.explain.read.Signal.BACKLOG_EXCEEDED;
import static hearsay.simulations.explain.read.Signal.CLEARS_FAILURE;
import static hearsay.simulations.explain.read.Signal.CONNECTING;
import static hearsay.simulations.explain.read.Signal.CRASHED;
import static hearsay.simulations.explain.read.Signal.DATA_TOO_OLD;
import static hearsay.simulations.explain.read.Signal.DECLARES_FAILED;
import static hearsay.simulations.explain.read.Signal.DIVERGED;
import static hearsay.simulations.explain.read.Signal.ELECTION_PLANNED;
import static hearsay.simulations.explain.read.Signal.ELECTION_STARTED;
import static hearsay.simulations.explain.read.Signal.ELECTION_WON;
import static hearsay.simulations.explain.read.Signal.EXITED;
import static hearsay.simulations.explain.read.Signal.FOLLOWS;
import static hearsay.simulations.explain.read.Signal.FOLLOWS_BY_COMMAND;
import static hearsay.simulations.explain.read.Signal.FULL_SYNC;
import static hearsay.simulations.explain.read.Signal.HEARS_FAILED;
import static hearsay.simulations.explain.read.Signal.MASTER_DOWN;
import static hearsay.simulations.explain.read.Signal.MASTER_LOST;
import static hearsay.simulations.explain.read.Signal.MASTER_SWITCHED;
import static hearsay.simulations.explain.read.Signal.MONITORS;
import static hearsay.simulations.explain.read.Signal.NEW_HISTORY;
import static hearsay.simulations.explain.read.Signal.OWN_IP;
import static hearsay.simulations.explain.read.Signal.PARTIAL_SYNC_ACCEPTED;
import static hearsay.simulations.explain.read.Signal.PROMOTED_BY_COMMAND;
import static hearsay.simulations.explain.read.Signal.PROMOTION_SENT;
import static hearsay.simulations.explain.read.Signal.REPLICA_DOWN;
import static hearsay.simulations.explain.read.Signal.SEES_FAILOVER;
import static hearsay.simulations.explain.read.Signal.SENTINEL_DOWN;
import static hearsay.simulations.explain.read.Signal.SUSPECTS;
import static hearsay.simulations.explain.read.Signal.SYNC_ASKED;
import static hearsay.simulations.explain.read.Signal.SYNC_REQUESTED;
import static hearsay.simulations.explain.read.Signal.UNKNOWN_HISTORY;
import static hearsay.simulations.explain.read.Signal.VOTES;

import hearsay.simulations.explain.read.Event;
import hearsay.simulations.explain.read.NodeLog;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Finds out which log, ID and address belong to the same node. A node logs its ID and port only
/// when it starts, and rarely its address, so most of it follows from what two logs say about one
/// moment. The rules run from the most to the least reliable, and never join two logs.
final class NodeIdentifier {

    /// The time within which the two sides of an exchange log it.
    private static final long EXCHANGE_MILLIS = 200;

    /// A Sentinel's order may wait for its next tick, and for a slow server.
    private static final long ORDER_MILLIS = 1500;

    private static final long MAX_NODE_TIMEOUT_MILLIS = 70_000;

    private static final Pattern LOCAL_ADDRESS = Pattern.compile(" laddr=(\\S+:\\d+)");
    private static final Pattern ADDRESS = Pattern.compile("\\S+:\\d+");

    private final Timeline timeline;
    private final Nodes nodes;

    NodeIdentifier(Timeline timeline) {
        this.timeline = timeline;
        nodes = timeline.nodes();
    }

    void identifyAll() {
        timeline.logs().forEach(this::byOwnLines);
        byMentions();
        byReplicationIds();
        timeline.all(SYNC_REQUESTED).forEach(this::bySyncRequest);
        timeline.all(ELECTION_WON).forEach(this::byVotes);
        timeline.all(PROMOTION_SENT).forEach(this::byPromotionOrder);
        timeline.all(ELECTION_PLANNED, DATA_TOO_OLD).forEach(this::byElection);
        timeline.logs().forEach(this::byNameOrPort);
        timeline.all(FOLLOWS, FOLLOWS_BY_COMMAND).forEach(this::byDemotion);
        timeline.all(MASTER_LOST).forEach(this::byExit);
        if (only(timeline.all(MONITORS, MASTER_DOWN).map(event -> event.value(1))).isPresent())
            timeline.all(MASTER_DOWN).forEach(this::byElimination);
    }

    private void byOwnLines(NodeLog log) {
        for (String id : log.ids()) nodes.merge(nodes.of(log), nodes.of(id));
        for (Event event : log.events()) {
            if (event.is(OWN_IP) && log.port().isPresent())
                nodes.merge(nodes.of(log), nodes.of(event.value(0) + ":" + log.port().get()));
            if (!event.is(PROMOTED_BY_COMMAND, FOLLOWS_BY_COMMAND)) continue;
            var address = LOCAL_ADDRESS.matcher(event.line().text());
            if (address.find() && (!address.group(1).startsWith("127.") || hasOwnPort(log)))
                nodes.merge(nodes.of(log), nodes.of(address.group(1)));
        }
    }

    private boolean hasOwnPort(NodeLog log) {
        return timeline.logs().stream().filter(other -> other.port().equals(log.port())).count()
                == 1;
    }

    /// Registers all addresses, and joins those that a line mentions together with an ID.
    private void byMentions() {
        timeline.all(CONNECTING, SYNC_ASKED, MONITORS, MASTER_DOWN, REPLICA_DOWN, MASTER_SWITCHED)
                .forEach(timeline::subjectOf);
        timeline.all(SUSPECTS, DECLARES_FAILED, HEARS_FAILED, CLEARS_FAILURE, VOTES, FOLLOWS)
                .filter(event -> ADDRESS.matcher(event.value(1)).matches())
                .forEach(event -> nodes.merge(timeline.subjectOf(event), nodes.of(event.value(1))));
        timeline.all(SENTINEL_DOWN)
                .filter(event -> !event.value(2).contains(":"))
                .forEach(event -> nodes.merge(nodes.of(event.value(2)), timeline.subjectOf(event)));
        timeline.all(FOLLOWS)
                .forEach(follows ->
                        timeline.in(
                                        follows.log(),
                                        follows.millis(),
                                        follows.millis() + ORDER_MILLIS,
                                        CONNECTING)
                                .filter(next -> next.line().position() > follows.line().position())
                                .findFirst()
                                .ifPresent(next ->
                                        nodes.mergeIfPossible(
                                                timeline.subjectOf(follows),
                                                timeline.subjectOf(next))));
    }

    /// A master logs a new replication ID, and its replicas log it with each full sync.
    private void byReplicationIds() {
        var creators = new HashMap<String, NodeLog>();
        timeline.all(NEW_HISTORY).forEach(event -> creators.put(event.value(0), event.log()));
        timeline.all(FULL_SYNC)
                .forEach(sync -> {
                    NodeLog creator = creators.get(sync.value(0));
                    if (creator == null || creator.equals(sync.log())) return;
                    timeline.lastIn(sync.log(), sync.millis(), CONNECTING)
                            .ifPresent(to ->
                                    nodes.mergeIfPossible(
                                            nodes.of(creator), timeline.subjectOf(to)));
                });
    }

    /// A request and its answer give the master its address, and the replica too.
    private void bySyncRequest(Event request) {
        List<String> keys = Anchor.syncKeysOf(request);
        long from = request.millis() - EXCHANGE_MILLIS;
        long to = request.millis() + EXCHANGE_MILLIS;
        List<Event> answers =
                timeline.between(
                                from,
                                to,
                                UNKNOWN_HISTORY,
                                DIVERGED,
                                PARTIAL_SYNC_ACCEPTED,
                                BACKLOG_EXCEEDED)
                        .filter(answer -> !answer.log().equals(request.log()))
                        .filter(answer -> !Collections.disjoint(keys, Anchor.syncKeysOf(answer)))
                        .toList();
        Optional<NodeLog> master = only(answers.stream().map(Event::log));
        if (master.isEmpty()) return;
        timeline.lastIn(request.log(), request.millis(), CONNECTING)
                .ifPresent(connecting ->
                        nodes.mergeIfPossible(
                                nodes.of(master.get()), timeline.subjectOf(connecting)));
        only(timeline.in(master.get(), from, to, SYNC_ASKED).map(timeline::subjectOf))
                .ifPresent(replica -> nodes.mergeIfPossible(timeline.writerOf(request), replica));
    }

    /// The winner of an election is the candidate that the voters name.
    private void byVotes(Event won) {
        Optional<Event> started = timeline.lastIn(won.log(), won.millis(), ELECTION_STARTED);
        if (started.isEmpty()) return;
        only(timeline.between(
                                started.get().millis() - ORDER_MILLIS,
                                won.millis() + ORDER_MILLIS,
                                VOTES)
                        .filter(vote -> vote.value(2).equals(started.get().value(0)))
                        .map(timeline::subjectOf))
                .ifPresent(candidate -> nodes.mergeIfPossible(timeline.writerOf(won), candidate));
    }

    private void byPromotionOrder(Event order) {
        only(timeline.between(
                                order.millis() - EXCHANGE_MILLIS,
                                order.millis() + ORDER_MILLIS,
                                PROMOTED_BY_COMMAND)
                        .map(timeline::writerOf))
                .ifPresent(promoted -> nodes.mergeIfPossible(promoted, timeline.subjectOf(order)));
    }

    /// A replica plans an election within a tick of learning that its master has failed.
    private void byElection(Event planned) {
        // A replica that may not stand first says so a node timeout later.
        long delayMillis = planned.is(DATA_TOO_OLD) ? MAX_NODE_TIMEOUT_MILLIS : ORDER_MILLIS;
        Optional<Node> failed =
                only(
                        timeline.in(
                                        planned.log(),
                                        planned.millis() - delayMillis,
                                        planned.millis(),
                                        DECLARES_FAILED,
                                        HEARS_FAILED)
                                .map(timeline::subjectOf));
        Optional<Node> master = timeline.masterAt(planned);
        if (failed.isPresent() && master.isPresent())
            nodes.mergeIfPossible(failed.get(), master.get());
    }

    private void byNameOrPort(NodeLog log) {
        if (!nodes.of(log).addresses.isEmpty()) return;
        only(nodes.addresses().stream().filter(address -> isNamedAfter(log, address)))
                .or(() ->
                        log.port()
                                .filter(_ -> hasOwnPort(log))
                                .flatMap(port ->
                                        only(
                                                nodes.addresses().stream()
                                                        .filter(address ->
                                                                address.endsWith(":" + port)))))
                .map(nodes::of)
                .filter(node -> !isPeerIn(log, node))
                .ifPresent(node -> nodes.mergeIfPossible(nodes.of(log), node));
    }

    /// Returns whether a log mentions a node as another one. Nodes often have the same port.
    private boolean isPeerIn(NodeLog log, Node node) {
        return log.events().stream()
                .filter(event ->
                        event.is(
                                CONNECTING,
                                SYNC_ASKED,
                                MONITORS,
                                MASTER_DOWN,
                                REPLICA_DOWN,
                                SENTINEL_DOWN,
                                SUSPECTS,
                                DECLARES_FAILED,
                                HEARS_FAILED,
                                VOTES,
                                FOLLOWS))
                .map(timeline::subjectOf)
                .anyMatch(node::equals);
    }

    /// Returns whether the name of a log contains the host or the port of an address.
    private static boolean isNamedAfter(NodeLog log, String address) {
        int colon = address.lastIndexOf(':');
        String host = address.substring(0, colon);
        String port = address.substring(colon + 1);
        if (log.isSentinel() && !port.startsWith("26") && !log.port().equals(Optional.of(port)))
            return false;
        return host.equals(log.name())
                || host.startsWith(log.name() + ".")
                || containsWord(log.name(), host)
                || (containsWord(log.name(), port) && !port.equals("6379"));
    }

    private static boolean containsWord(String text, String word) {
        return Pattern.compile("(?<![\\d.])" + Pattern.quote(word) + "(?![\\w.])")
                .matcher(text)
                .find();
    }

    /// A master that starts to follow the winner of a failover is the one that it has replaced.
    private void byDemotion(Event follows) {
        boolean wasMaster =
                follows.is(FOLLOWS)
                        ? follows.line().role() == 'M'
                        : timeline.lastIn(follows.log(), follows.millis() - 1)
                                .filter(event -> event.line().role() == 'M')
                                .isPresent();
        if (wasMaster)
            formerMasterOf(timeline.subjectOf(follows), follows.millis())
                    .ifPresent(former -> nodes.mergeIfPossible(timeline.writerOf(follows), former));
    }

    private Optional<Node> formerMasterOf(Node winner, long millis) {
        Optional<Node> fromOwnLog =
                winner.log()
                        .flatMap(log ->
                                timeline.lastIn(log, millis + ORDER_MILLIS, ELECTION_PLANNED))
                        .flatMap(planned ->
                                timeline.lastIn(
                                                planned.log(),
                                                planned.millis(),
                                                DECLARES_FAILED,
                                                HEARS_FAILED)
                                        .filter(failed ->
                                                planned.millis() - failed.millis() <= ORDER_MILLIS))
                        .map(timeline::subjectOf);
        if (fromOwnLog.isPresent()) return fromOwnLog;
        return timeline.logs().stream()
                .flatMap(log ->
                        timeline.lastIn(log, millis, MASTER_SWITCHED, SEES_FAILOVER).stream())
                .filter(event ->
                        nodes.of(event.value(event.is(SEES_FAILOVER) ? 1 : 0)).equals(winner))
                .map(event -> nodes.of(event.value(event.is(SEES_FAILOVER) ? 0 : 2)))
                .findFirst();
    }

    /// A replica loses its connection at the moment when its master exits.
    private void byExit(Event lost) {
        Optional<Node> exited =
                only(
                        timeline.between(
                                        lost.millis() - EXCHANGE_MILLIS,
                                        lost.millis() + EXCHANGE_MILLIS,
                                        EXITED,
                                        CRASHED)
                                .filter(exit -> exit.line().role() == 'M')
                                .map(timeline::writerOf));
        Optional<Node> master = timeline.masterAt(lost);
        if (exited.isPresent() && master.isPresent())
            nodes.mergeIfPossible(exited.get(), master.get());
    }

    /// The master that a Sentinel misses has written the only log that was a master's at the time.
    /// This holds if the Sentinels monitor one master.
    private void byElimination(Event down) {
        if (timeline.subjectOf(down).log != null) return;
        only(timeline.logs().stream()
                        .flatMap(log -> timeline.lastIn(log, down.millis() - ORDER_MILLIS).stream())
                        .filter(event -> event.line().role() == 'M')
                        .map(timeline::writerOf))
                .filter(master -> master.addresses.isEmpty())
                .ifPresent(master -> nodes.mergeIfPossible(master, timeline.subjectOf(down)));
    }

    private static <T> Optional<T> only(Stream<T> candidates) {
        List<T> distinct = candidates.distinct().limit(2).toList();
        return distinct.size() == 1 ? Optional.of(distinct.getFirst()) : Optional.empty();
    }
}
