package hearsay.simulations.timeline;

import static hearsay.simulations.timeline.Change.PEER;

import hearsay.gossip.eventlog.ClusterLogEvent;
import hearsay.gossip.eventlog.LoggedNodeName;
import hearsay.node.port.Log;
import hearsay.sentinel.model.Milestone;
import hearsay.simulations.eventlog.EventLogEntry;
import hearsay.simulations.eventlog.EventNames;
import hearsay.simulations.eventlog.LogLine;
import hearsay.simulations.eventlog.MemberEvent;
import hearsay.simulations.eventlog.MigrationStateEvent;
import hearsay.simulations.eventlog.NodeNames;
import hearsay.simulations.eventlog.PlatformEvents;
import hearsay.simulations.eventlog.SentinelMilestoneEvent;
import hearsay.simulations.eventlog.SentinelViewEvent;
import hearsay.simulations.eventlog.WorldEvent;
import hearsay.simulations.serverlog.SentinelLine;
import hearsay.simulations.serverlog.ServerEvent;
import hearsay.simulations.testbed.Fact;
import hearsay.simulations.testbed.FaultEvent;
import hearsay.simulations.text.Durations;
import hearsay.simulations.text.SlotText;
import hearsay.simulations.timeline.State.Aspect;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Folds the entries of an event log into changes of state.
final class StateReader {

    private static final String LINK_DOWN = "had no link to " + PEER;

    private static final Pattern SET_SLOT =
            Pattern.compile("(?i)\\s*CLUSTER\\s+SETSLOT\\s+(\\d+)\\s+(\\w+)\\s*(\\S*)");

    /// The line of a slower command stands at the time at which it was sent, and its change lasts
    /// until the reply.
    private static final long SLOW_REPLY_NANOS = 1_000_000_000;

    private final States states = new States();
    private final NodeNames names;

    /// The texts of the faults that end with an event of their own.
    private final Set<String> endingFaults = new HashSet<>(); // never iterated

    private final Map<String, Integer> votes = new HashMap<>(); // never iterated

    private final Map<String, String> takenSlots = new HashMap<>(); // never iterated

    /// The count of each error that a replica has logged since its link went down.
    private final Map<String, Map<String, Integer>> linkErrors = new HashMap<>(); // never iterated

    private final Map<String, List<String>> openedSlots = new HashMap<>(); // never iterated

    /// The replicas whose request to sync is only in their own log so far.
    private final Set<String> sentRequests = new HashSet<>(); // never iterated

    /// The replicas whose request to sync is only in their master's log so far.
    private final Set<String> acceptedRequests = new HashSet<>(); // never iterated

    /// The replicas that have won an election or accepted a takeover, and are no masters yet.
    private final Set<String> successors = new HashSet<>(); // never iterated

    private long nanos;
    private String subject = "";

    private StateReader(NodeNames names) {
        this.names = names;
    }

    static List<Change> read(List<EventLogEntry> entries, NodeNames names) {
        var reader = new StateReader(names);
        for (EventLogEntry entry : entries)
            if (entry.fact() instanceof Fact.FaultEnded(String start))
                reader.endingFaults.add(start);
        entries.forEach(reader::onEntry);
        return reader.states.changes();
    }

    private void onEntry(EventLogEntry entry) {
        nanos = entry.nanos();
        subject = entry.isFrom(EventLogEntry.WORLD) ? "" : entry.source();
        switch (entry.content()) {
            case WorldEvent event -> onWorldEvent(event, entry);
            case MemberEvent member -> onClusterEvent(member.event(), entry);
            case SentinelMilestoneEvent sentinel -> onMilestone(sentinel.milestone());
            case MigrationStateEvent migration -> {
                if (!migration.reason().isEmpty())
                    enter(State.SETBACK, "failed its " + entry.text());
            }
            case SentinelViewEvent view -> onSentinelView(view);
            case LogLine _ -> onLogLine(entry);
            default -> {}
        }
    }

    private void onWorldEvent(WorldEvent event, EventLogEntry entry) {
        if (event.fact() instanceof Fact.AlreadyRunning(String master)) assumeRole(master);
        switch (event.type()) {
            case WorldEvent.CRASH ->
                    exit(
                            PlatformEvents.has(
                                            entry,
                                            PlatformEvents.CAUSE,
                                            PlatformEvents.Cause.MEMORY)
                                    ? "ran out of memory"
                                    : "crashed");
            case WorldEvent.POWER_CUT -> exit("lost power");
            case WorldEvent.EXITED -> exit("shut down");
            case WorldEvent.FATAL_ERROR -> exit("exited with an error");
            case WorldEvent.START, WorldEvent.RESTART -> enter(State.UP, "started");
            case WorldEvent.PAUSE ->
                    PlatformEvents.detail(entry, PlatformEvents.CAUSE, PlatformEvents.Cause.class)
                            .ifPresentOrElse(
                                    cause -> enter(State.STALLED, "stalled (" + cause + ")"),
                                    () -> enter(State.PAUSED, "paused"));
            case WorldEvent.RESUME -> enter(State.RESUMED, "continued");
            case PlatformEvents.LOADING -> enter(State.LOADING, "loaded data");
            case PlatformEvents.SERVING, PlatformEvents.SYNCING ->
                    enter(State.LOADED, "stopped loading");
            case WorldEvent.BECOMES_MASTER -> onMaster(entry.isPromotion());
            case WorldEvent.PROMOTED -> enter(State.ACTION, "got the primary address");
            case WorldEvent.PARTITION,
                    WorldEvent.HEAL,
                    WorldEvent.FAULT,
                    WorldEvent.OPERATOR,
                    WorldEvent.UPGRADE,
                    WorldEvent.UPGRADE_STOPS ->
                    onFault(entry);
            case PlatformEvents.PROBE_KILL,
                    PlatformEvents.GRACE_PERIOD_OVER,
                    PlatformEvents.EVICTION_REFUSED,
                    WorldEvent.HALF_REPLACED ->
                    enter(State.SETBACK, event.text());
            case PlatformEvents.ROLLOUT -> enter(State.ACTION, event.text());
            case PlatformEvents.POD_DELETED,
                    PlatformEvents.POD_CREATED,
                    PlatformEvents.BACK_OFF,
                    WorldEvent.SERVICE ->
                    enter(State.PLATFORM, event.text());
            default -> {}
        }
    }

    /// Enters the states that a node had before the event log began.
    private void assumeRole(String master) {
        long before = -1;
        states.enter(before, subject, State.UP, "", "ran");
        if (master.isEmpty())
            states.enter(before, subject, State.INITIAL_MASTER, "", "was a master");
        else {
            states.enter(before, subject, State.REPLICA, master, "followed " + PEER);
            states.enter(before, subject, State.FULLY_SYNCED, master, "was in sync");
        }
    }

    private void exit(String text) {
        if (states.isIn(subject, State.DOWN)) return;
        states.endAll(nanos, subject);
        enter(State.DOWN, text);
    }

    private void onFault(EventLogEntry entry) {
        String text = names.replaceIds(entry.text());
        switch (entry.fact()) {
            case Fact.FaultEnded(String start) -> enter(State.HEALED, start, text);
            case Fact.SlotsMoving(int first, int last) ->
                    enterSlot(
                            State.SLOT_OPEN,
                            describeSlots(first, last),
                            "migration of " + describeSlots(first, last) + " to " + subject);
            case Fact.SlotsMoved(int first, int last) -> {
                enterSlot(State.SLOT_CLOSED, describeSlots(first, last), "end of the migration");
                enter(State.ACTION, "took over " + describeSlots(first, last));
            }
            default -> {
                if (entry.is(WorldEvent.PARTITION) || endingFaults.contains(entry.text()))
                    enter(State.FAULT, entry.text(), text);
                // The exit that follows is the change that matters.
                else if (text.equals(FaultEvent.SIGTERM)) enter(State.PLATFORM, text);
                else
                    PlatformEvents.detail(entry, FaultEvent.REPLY, FaultEvent.Exchange.class)
                            .ifPresentOrElse(this::onReply, () -> enter(State.ACTION, text));
            }
        }
    }

    private void onReply(FaultEvent.Exchange exchange) {
        boolean isSlow = exchange.nanos() >= SLOW_REPLY_NANOS;
        long sentNanos = isSlow ? nanos - exchange.nanos() : nanos;
        String text =
                "answered "
                        + names.replaceIds(exchange.command())
                        + (isSlow ? " after " + Durations.formatNanos(exchange.nanos()) : "")
                        + ":";
        boolean isShort = exchange.reply().lines().count() <= 1;
        states.add(
                new Change(
                        sentNanos,
                        nanos,
                        subject,
                        State.ACTION,
                        "",
                        isShort ? text + " " + exchange.reply() : text,
                        isShort ? "" : exchange.reply()));
        var setSlot = SET_SLOT.matcher(names.replaceIds(exchange.command()));
        if (setSlot.lookingAt() && exchange.reply().equals("OK"))
            onSetSlot(
                    setSlot.group(1), setSlot.group(2).toLowerCase(Locale.ROOT), setSlot.group(3));
    }

    /// NODE ends an import only in favour of the node itself. It certainly ends an export only in
    /// favour of another, for which the node must have no keys left.
    private void onSetSlot(String number, String order, String owner) {
        String slot = "slot " + number + " on " + subject;
        for (String direction : List.of("importing", "migrating")) {
            String open = slot + " " + direction;
            if (order.equals(direction)) {
                enterSlot(State.SLOT_OPEN, open, open);
                openedSlots.computeIfAbsent(subject, _ -> new ArrayList<>()).add(open);
            } else if (order.equals("stable")
                    || (order.equals("node")
                            && owner.equals(subject) == direction.equals("importing")))
                enterSlot(State.SLOT_CLOSED, open, slot + " closed");
        }
    }

    /// An open slot belongs to the world, because it outlasts the process that has it.
    private void enterSlot(State state, String slots, String text) {
        states.enter(nanos, "", state, slots, text);
    }

    private static String describeSlots(int first, int last) {
        return first == last ? "slot " + first : "slots " + first + "-" + last;
    }

    private void onMaster(boolean isPromotion) {
        String former = master();
        enter(State.UNLINKED, "no longer replicated");
        if (!isPromotion) enter(State.INITIAL_MASTER, "came up as a master");
        // Only a cluster's failover takes the former master's role and clients. A reset does not.
        else if (!successors.remove(subject) || former.isEmpty())
            enter(State.MASTER, "became a master");
        else {
            Integer count = votes.remove(subject);
            String slots = takenSlots.remove(subject);
            String tally =
                    count == null ? "" : count == 1 ? " with 1 vote" : " with " + count + " votes";
            enter(
                    State.MASTER,
                    former,
                    "replaced " + PEER + " as master" + (slots == null ? "" : slots) + tally);
        }
    }

    private void onClusterEvent(ClusterLogEvent event, EventLogEntry entry) {
        switch (event) {
            case ClusterLogEvent.Suspected e ->
                    enter(State.SUSPECTS, names.of(e.node()), "suspected " + PEER + " (PFAIL)");
            case ClusterLogEvent.MarkedFailed e -> convict(e.node());
            case ClusterLogEvent.FailHeard e -> convict(e.about());
            case ClusterLogEvent.SuspicionLifted e -> trust(names.of(e.node().id()));
            case ClusterLogEvent.FailCleared e -> trust(names.of(e.node().id()));
            case ClusterLogEvent.StateChanged _ -> {
                if (entry.is(EventNames.STATE_OK)) enter(State.SERVING, "served clients");
                else enter(State.REFUSING, "refused clients (CLUSTERDOWN)");
            }
            case ClusterLogEvent.ElectionStarted _ -> {
                votes.remove(subject);
                enter(State.CANDIDATE, "asked for votes");
            }
            case ClusterLogEvent.VoteGranted e ->
                    votes.merge(names.of(e.candidate().id()), 1, Integer::sum);
            case ClusterLogEvent.VoteDenied e ->
                    enter(
                            State.SETBACK,
                            names.of(e.candidate().id()),
                            "refused its vote to "
                                    + PEER
                                    + names.replaceIds(entry.text()).replaceFirst("^[^:]*", ""));
            case ClusterLogEvent.ElectionStalled e ->
                    enter(
                            State.SETBACK,
                            "could not take over yet ("
                                    + e.reason().name().toLowerCase(Locale.ROOT).replace('_', ' ')
                                    + ")");
            case ClusterLogEvent.ElectionOvertaken e ->
                    enter(State.SETBACK, "lost its epoch to " + names.of(e.claimant().id()));
            case ClusterLogEvent.ManualFailoverTimedOut _ ->
                    enter(State.SETBACK, "gave up its manual failover");
            case ClusterLogEvent.ElectionWon _ -> successors.add(subject);
            case ClusterLogEvent.TakeoverAccepted _ -> {
                votes.remove(subject);
                successors.add(subject);
            }
            case ClusterLogEvent.SlotsTaken e ->
                    takenSlots.put(subject, " of " + SlotText.of(e.slots()));
            default -> {}
        }
    }

    private void convict(LoggedNodeName node) {
        enter(State.CONVICTS, names.of(node.id()), "marked " + PEER + " as failed (FAIL)");
    }

    private void trust(String peer) {
        enter(State.TRUSTS, peer, "trusted " + PEER + " again");
    }

    private void onMilestone(Milestone milestone) {
        switch (milestone) {
            case Milestone.Elected e ->
                    enter(
                            State.CANDIDATE,
                            "led the failover of "
                                    + e.master()
                                    + (e.forced()
                                            ? " by order"
                                            : " with %s of %s votes"
                                                    .formatted(e.votes(), e.voters())));
            case Milestone.Switched e ->
                    enter(State.SWITCHED, "announced " + e.to().port() + " for " + e.master());
            default -> {}
        }
    }

    private void onLogLine(EventLogEntry entry) {
        String line = entry.text();
        switch (entry.serverEvent()) {
            case TILT_ENTERED -> enter(State.TILT, "stayed in TILT");
            case TILT_EXITED -> enter(State.UNTILTED, "left TILT");
            case MASTER_LINK_LOST -> loseLink();
            case CONNECTING_TO_MASTER -> {
                sentRequests.remove(subject);
                if (!states.isIn(subject, State.LINK_DOWN)) loseLink();
            }
            case FULL_SYNC_STARTED ->
                    enter(State.SYNCING, master(), "ran a full sync from " + PEER);
            case FULL_SYNC_LOADED ->
                    enter(State.FULLY_SYNCED, master(), "caught up by a full sync");
            case PARTIAL_SYNC_ACCEPTED -> {
                // A master logs the request before it knows that no snapshot is needed.
                states.retract(subject, State.WAITING);
                // A dual-channel sync continues the stream while its snapshot is on the way.
                if (!states.isIn(subject, State.SYNCING))
                    enter(State.PARTIALLY_SYNCED, master(), "caught up by a partial sync");
            }
            case REPLICA_OVERFLOWED ->
                    enter(State.SETBACK, "dropped a replica whose output buffer was full");
            case REPLICA_TIMED_OUT -> enter(State.SETBACK, "dropped a replica after repl-timeout");
            case SAVE_FAILED, AOF_FAILED -> {
                if (entry.level() == Log.Level.WARNING) enter(State.SAVE_FAILING, "failed to save");
            }
            case PSYNC_SENT -> onSyncRequest(subject, sentRequests);
            case SYNC_REQUESTED ->
                    ServerEvent.replicaOf(line)
                            .ifPresent(replica -> onSyncRequest(replica, acceptedRequests));
            case SAVE_FINISHED, AOF_RECOVERED -> enter(State.SAVING, "saved again");
            case LOAD_FAILED, REPLAY_FAILED, CRASHED ->
                    enter(State.SETBACK, "logged \"" + line + "\"");
            default -> {
                if (SentinelLine.isEvent(line))
                    SentinelLine.read(line, StateReader::describeAbort)
                            .ifPresent(text -> enter(State.SETBACK, text));
                else
                    ServerEvent.masterOf(line)
                            .ifPresentOrElse(
                                    master -> follow(Integer.toString(master.port())),
                                    () -> countLinkError(entry));
            }
        }
    }

    private void onSentinelView(SentinelViewEvent view) {
        String peer = view.instance();
        switch (view.kind()) {
            case SDOWN -> enter(State.SUSPECTS, peer, "saw " + PEER + " down (SDOWN)");
            case ODOWN -> enter(State.CONVICTS, peer, "had a quorum against " + PEER + " (ODOWN)");
            case SDOWN_CLEARED -> trust(peer);
            case DEMOTED -> enter(State.CANDIDATE, "demoted " + peer);
            // The replica reports that it follows another master.
            case REPOINTED -> {}
        }
    }

    private static @Nullable String describeAbort(SentinelLine line) {
        return line.isAbort()
                ? "gave up the failover of %s (%s)".formatted(line.masterName(), line.abortReason())
                : null;
    }

    private void follow(String master) {
        if (master().equals(master)) return;
        enter(State.REPLICA, master, "followed " + PEER);
        // A master that becomes a replica forgets its open slots.
        for (String open : openedSlots.getOrDefault(subject, List.of()))
            enterSlot(State.SLOT_CLOSED, open, "end of " + open);
        openedSlots.remove(subject);
        loseLink();
    }

    /// A replica waits once both ends have logged its request. Real logs have no order within a
    /// millisecond, so the master's line can precede all that the replica logged on its way there.
    private void onSyncRequest(String replica, Set<String> requestsOfOneEnd) {
        requestsOfOneEnd.add(replica);
        if (!sentRequests.contains(replica) || !acceptedRequests.contains(replica)) return;
        sentRequests.remove(replica);
        acceptedRequests.remove(replica);
        if (states.isIn(replica, State.LINK_DOWN))
            states.enter(
                    nanos,
                    replica,
                    State.WAITING,
                    masterOf(replica),
                    "waited for a snapshot of " + PEER);
    }

    /// A promoted replica logs the loss of its link too.
    private void loseLink() {
        if (master().isEmpty()) return;
        linkErrors.remove(subject);
        enter(State.LINK_DOWN, master(), LINK_DOWN);
    }

    /// The warning that a replica logs most often says why its link is down.
    private void countLinkError(EventLogEntry entry) {
        if (entry.level() != Log.Level.WARNING
                || !states.isIn(subject, State.LINK_DOWN)
                || entry.text().endsWith("bye bye...")) return;
        var counts = linkErrors.computeIfAbsent(subject, _ -> new HashMap<>());
        int count = counts.merge(entry.text(), 1, Integer::sum);
        if (counts.values().stream().allMatch(other -> other <= count))
            states.reword(subject, State.LINK_DOWN, _ -> LINK_DOWN + " (" + entry.text() + ")");
    }

    private String master() {
        return masterOf(subject);
    }

    /// Returns a node's master, or "" if it is no replica.
    private String masterOf(String node) {
        return states.find(node, Aspect.ROLE)
                .filter(role -> role.state() == State.REPLICA)
                .map(Change::peer)
                .orElse("");
    }

    private void enter(State state, String text) {
        enter(state, "", text);
    }

    private void enter(State state, String peer, String text) {
        states.enter(nanos, subject, state, peer, text);
    }
}
