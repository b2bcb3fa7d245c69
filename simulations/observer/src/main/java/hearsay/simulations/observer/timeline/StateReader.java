package hearsay.simulations.observer.timeline;

import hearsay.gossip.eventlog.ClusterLogEvent;
import hearsay.gossip.eventlog.LoggedNodeName;
import hearsay.node.port.Log;
import hearsay.node.proxy.OldConnections;
import hearsay.sentinel.model.Milestone;
import hearsay.simulations.faults.testbed.Fact;
import hearsay.simulations.faults.testbed.FaultEvent;
import hearsay.simulations.faults.text.SlotText;
import hearsay.simulations.observer.eventlog.EventLogEntry;
import hearsay.simulations.observer.eventlog.EventNames;
import hearsay.simulations.observer.eventlog.LogLine;
import hearsay.simulations.observer.eventlog.MemberEvent;
import hearsay.simulations.observer.eventlog.MigrationStateEvent;
import hearsay.simulations.observer.eventlog.NodeNames;
import hearsay.simulations.observer.eventlog.PlatformEvents;
import hearsay.simulations.observer.eventlog.PlatformEvents.Cause;
import hearsay.simulations.observer.eventlog.SentinelMilestoneEvent;
import hearsay.simulations.observer.eventlog.SentinelViewEvent;
import hearsay.simulations.observer.eventlog.WorldEvent;
import hearsay.simulations.observer.serverlog.IncompatibleSnapshotMatcher;
import hearsay.simulations.observer.serverlog.SentinelLine;
import hearsay.simulations.observer.serverlog.ServerEvent;
import hearsay.simulations.observer.timeline.StateKind.Aspect;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Folds the entries of an event log into spans, in any runtime.
final class StateReader {
    private static final Pattern SET_SLOT =
            Pattern.compile("(?i)\\s*CLUSTER\\s+SETSLOT\\s+(\\d{1,5})\\s+(\\w+)\\s*(\\S*)");

    /// The span of a slower command begins when it was sent, and lasts until the reply.
    private static final long SLOW_REPLY_NANOS = 1_000_000_000;

    /// The keys of the states that outlast a process.
    private static final Set<?> LASTING =
            Set.of(State.Unready.class, State.Deleted.class, State.NewIdentity.class);

    private final States states = new States();
    private final LinkReader links = new LinkReader(states);
    private final NodeNames names;

    /// The texts of the faults that end with an event of their own.
    private final Set<String> endingFaults = new HashSet<>(); // never iterated

    private final Map<String, Integer> votes = new HashMap<>(); // never iterated
    private final Map<String, String> takenSlots = new HashMap<>(); // never iterated
    private final Map<String, List<State.SlotOpen>> openedSlots = new HashMap<>(); // never iterated

    /// The replicas that have won an election or accepted a takeover, and are no masters yet.
    private final Set<String> successors = new HashSet<>(); // never iterated

    private long nanos;
    private String subject = "";

    private StateReader(NodeNames names) {
        this.names = names;
    }

    static List<Span<?>> read(List<EventLogEntry> entries, NodeNames names) {
        var reader = new StateReader(names);
        for (EventLogEntry entry : entries)
            if (entry.fact() instanceof Fact.FaultEnded(String start))
                reader.endingFaults.add(start);
        entries.forEach(reader::onEntry);
        return reader.states.spans();
    }

    private void onEntry(EventLogEntry entry) {
        nanos = entry.nanos();
        subject = entry.isFrom(EventLogEntry.WORLD) ? "" : entry.source();
        switch (entry.content()) {
            case WorldEvent _ -> onWorldEvent(entry);
            case MemberEvent member -> onClusterEvent(member.event(), entry);
            case SentinelMilestoneEvent sentinel -> onMilestone(sentinel.milestone());
            case MigrationStateEvent migration -> {
                if (!migration.reason().isEmpty()) enter(new State.MigrationFailed(migration));
            }
            case SentinelViewEvent view -> onSentinelView(view);
            case LogLine _ -> onLogLine(entry);
            default -> {}
        }
    }

    private void onWorldEvent(EventLogEntry entry) {
        if (entry.fact() instanceof Fact.AlreadyRunning(String master)) assumeRole(master);
        if (entry.fact() instanceof Fact.RuleHit(var rule)) enter(new State.Hit(rule));
        if (entry.is(Fact.Kind.ROLES_ORDERED)) end(State.NewIdentity.class);
        Optional<Cause> cause = entry.detail(PlatformEvents.CAUSE, Cause.class);
        switch (entry.type()) {
            case WorldEvent.CRASH -> exit(cause.isPresent() ? State.Exit.MEMORY : State.Exit.CRASH);
            case WorldEvent.POWER_CUT -> exit(State.Exit.POWER_CUT);
            case WorldEvent.EXITED -> exit(State.Exit.SHUTDOWN);
            case WorldEvent.FATAL_ERROR -> exit(State.Exit.ERROR);
            case WorldEvent.START, WorldEvent.RESTART -> {
                end(State.Deleted.class);
                enter(new State.Up());
            }
            case WorldEvent.PAUSE ->
                    enter(
                            cause.isPresent()
                                    ? new State.Stalled(cause.get(), nanosIn(entry))
                                    : new State.Paused());
            case WorldEvent.RESUME -> enter(new State.Resumed());
            case PlatformEvents.LOADING -> enter(new State.Loading());
            case PlatformEvents.SERVING, PlatformEvents.SYNCING -> enter(new State.Loaded());
            case WorldEvent.BECOMES_MASTER -> onMaster(entry.isPromotion());
            case WorldEvent.BECOMES_REPLICA -> {
                end(State.HandingOver.class);
                end(State.NewIdentity.class);
            }
            case WorldEvent.PROMOTED -> {
                enter(
                        new State.GotAddress(
                                entry.detail("oldConnections", OldConnections.class)
                                        .orElse(OldConnections.CLOSE)));
                enter(new State.Elected());
            }
            case EventNames.HANDS_OVER -> handOver();
            case EventNames.GIVES_UP -> abandonOrder();
            case WorldEvent.PARTITION, WorldEvent.HEAL, WorldEvent.FAULT, WorldEvent.OPERATOR ->
                    onFault(entry);
            case WorldEvent.UPGRADE ->
                    enter(new State.Upgraded(textIn(entry, WorldEvent.VERSION), entry.text()));
            case WorldEvent.UPGRADE_STOPS ->
                    enter(new State.UpgradeStopped(nodesIn(entry), entry.text()));
            case WorldEvent.HALF_REPLACED -> enter(new State.FileHalfReplaced(entry.text()));
            default -> onPlatformEvent(entry, cause);
        }
    }

    private void onPlatformEvent(EventLogEntry entry, Optional<Cause> cause) {
        switch (entry.type()) {
            case PlatformEvents.POD_UNREADY -> begin(new State.Unready());
            case PlatformEvents.POD_READY -> end(State.Unready.class);
            case PlatformEvents.POD_DELETED -> {
                end(State.Deleted.class);
                begin(new State.Deleted(cause.orElseThrow()));
            }
            case PlatformEvents.POD_CREATED ->
                    enter(
                            new State.Created(
                                    textIn(entry, PlatformEvents.ADDRESS),
                                    entry.has(PlatformEvents.HAS_NEW_ADDRESS, true),
                                    entry.has(PlatformEvents.HAS_EMPTY_VOLUME, true),
                                    textIn(entry, PlatformEvents.FORMER_OWNER),
                                    entry.text()));
            case PlatformEvents.PROBE_KILL ->
                    enter(
                            new State.ProbeKill(
                                    textIn(entry, PlatformEvents.PROBE),
                                    entry.text().contains("-BUSY"),
                                    entry.text()));
            case PlatformEvents.GRACE_PERIOD_OVER ->
                    enter(new State.GracePeriodOver(nanosIn(entry)));
            case PlatformEvents.CONTAINER_RESTARTED -> enter(new State.ContainerRestarted());
            case PlatformEvents.EVICTION_REFUSED -> enter(new State.EvictionRefused(entry.text()));
            case PlatformEvents.ROLLOUT -> onRollout(entry, cause.orElseThrow());
            case PlatformEvents.STALE_NAME ->
                    enter(
                            new State.StaleName(
                                    textIn(entry, PlatformEvents.NAME), cause.orElseThrow()));
            case PlatformEvents.BACK_OFF -> enter(new State.BackOff(entry.text()));
            case WorldEvent.SERVICE -> enter(new State.Noted(entry.text()));
            default -> {}
        }
    }

    /// Rollouts can overlap, so each is known by its kind and its start.
    private void onRollout(EventLogEntry entry, Cause kind) {
        if (entry.has(PlatformEvents.IS_COMPLETE, false)) {
            states.enter(nanos, subject, List.of(kind, nanos), new State.Rollout(kind));
        } else {
            end(List.of(kind, nanos - nanosIn(entry)));
            enter(new State.RolloutComplete(kind));
        }
    }

    /// Enters the states that a node had before the event log began.
    private void assumeRole(String master) {
        long before = -1;
        states.enter(before, subject, new State.Up());
        states.enter(
                before,
                subject,
                master.isEmpty() ? new State.InitialMaster() : new State.Replica(master, ""));
        if (!master.isEmpty()) states.enter(before, subject, new State.FullySynced(master));
    }

    private void exit(State.Exit cause) {
        if (states.get(subject, Aspect.PROCESS) instanceof State.Down) return;
        states.endAllBut(nanos, subject, LASTING);
        enter(new State.Down(cause));
    }

    private void onFault(EventLogEntry entry) {
        String quote = names.replaceIds(entry.text());
        switch (entry.fact()) {
            case Fact.FaultEnded(String start) ->
                    states.enter(nanos, subject, start, new State.Healed(quote));
            case Fact.SlotsMoving(int first, int last) -> {
                end(State.NewIdentity.class);
                enterSlot(List.of(first, last), new State.Migrating(first, last, subject));
            }
            case Fact.SlotsMoved(int first, int last) -> {
                enterSlot(List.of(first, last), new State.SlotClosed());
                enter(new State.Migrated(first, last));
            }
            case Fact.Kind kind when kind == Fact.Kind.ADDRESS_CHANGED ->
                    enter(new State.Readdressed(quote));
            case Fact fact
                    when entry.is(WorldEvent.PARTITION) || endingFaults.contains(entry.text()) -> {
                List<Integer> others = fact instanceof Fact.LinksCut cut ? cut.others() : List.of();
                State.Reach reach =
                        entry.has(WorldEvent.CLIENTS_ONLY, true)
                                ? State.Reach.CLIENTS
                                : entry.is(WorldEvent.PARTITION)
                                        ? State.Reach.PARTITION
                                        : State.Reach.LINKS;
                states.enter(
                        nanos,
                        subject,
                        entry.text(),
                        new State.Impaired(quote, nodesIn(entry), reach, others));
            }
            default -> {
                var exchange = entry.detail(FaultEvent.REPLY, FaultEvent.Exchange.class);
                if (exchange.isPresent()) onReply(exchange.get());
                // The exit that follows is the change that matters.
                else if (quote.equals(FaultEvent.SIGTERM)) enter(new State.Noted(quote));
                else
                    enter(
                            new State.Action(
                                    quote,
                                    entry.is(WorldEvent.FAULT) ? nodesIn(entry) : List.of()));
            }
        }
    }

    private void onReply(FaultEvent.Exchange exchange) {
        long slowNanos = exchange.nanos() >= SLOW_REPLY_NANOS ? exchange.nanos() : 0;
        String command = names.replaceIds(exchange.command());
        states.add(
                new Span<>(
                        nanos - slowNanos,
                        nanos,
                        subject,
                        new State.Answered(command, exchange.reply(), slowNanos)));
        var setSlot = SET_SLOT.matcher(command);
        if (setSlot.lookingAt() && exchange.reply().equals("OK"))
            onSetSlot(
                    Integer.parseInt(setSlot.group(1)),
                    setSlot.group(2).toLowerCase(Locale.ROOT),
                    setSlot.group(3));
    }

    /// NODE ends an import only in favour of the node itself. It certainly ends an export only in
    /// favour of another, for which the node must have no keys left.
    private void onSetSlot(int slot, String order, String owner) {
        for (boolean isImport : List.of(true, false)) {
            var open = new State.SlotOpen(slot, subject, isImport);
            if (order.equals(isImport ? "importing" : "migrating")) {
                enterSlot(open, open);
                openedSlots.computeIfAbsent(subject, _ -> new ArrayList<>()).add(open);
            } else if (order.equals("stable")
                    || (order.equals("node") && owner.equals(subject) == isImport))
                enterSlot(open, new State.SlotClosed());
        }
    }

    /// An open slot belongs to the world, because it outlasts the process that has it.
    private void enterSlot(Object key, State state) {
        states.enter(nanos, "", key, state);
    }

    private void onMaster(boolean isPromotion) {
        String former = links.masterOf(subject);
        enter(new State.Unlinked());
        if (!isPromotion) enter(new State.InitialMaster());
        // Only a cluster's failover takes the former master's role and clients. A reset does not.
        else if (!successors.remove(subject) || former.isEmpty())
            enter(new State.Master("", "", 0));
        else
            enter(
                    new State.Master(
                            former,
                            Objects.requireNonNullElse(takenSlots.remove(subject), ""),
                            Objects.requireNonNullElse(votes.remove(subject), 0)));
    }

    private void onClusterEvent(ClusterLogEvent event, EventLogEntry entry) {
        switch (event) {
            case ClusterLogEvent.IdentityCreated _ -> {
                if (states.get(subject, Aspect.PROCESS) instanceof State.Up)
                    begin(new State.NewIdentity());
            }
            case ClusterLogEvent.AddressChanged e ->
                    enter(new State.AddressLearned(Integer.toString(e.port())));
            case ClusterLogEvent.Suspected e ->
                    enter(new State.Suspects(names.of(e.node()), false));
            case ClusterLogEvent.MarkedFailed e ->
                    enter(new State.Convicts(nameOf(e.node()), false));
            case ClusterLogEvent.FailHeard e -> enter(new State.Convicts(nameOf(e.about()), false));
            case ClusterLogEvent.SuspicionLifted e -> enter(new State.Trusts(nameOf(e.node())));
            case ClusterLogEvent.FailCleared e -> enter(new State.Trusts(nameOf(e.node())));
            case ClusterLogEvent.StateChanged _ ->
                    enter(
                            entry.is(EventNames.STATE_OK)
                                    ? new State.Serving()
                                    : new State.Refusing());
            case ClusterLogEvent.ElectionStarted _ -> {
                votes.remove(subject);
                enter(new State.Candidate());
            }
            case ClusterLogEvent.VoteGranted e ->
                    votes.merge(nameOf(e.candidate()), 1, Integer::sum);
            case ClusterLogEvent.VoteDenied e ->
                    enter(new State.VoteRefused(nameOf(e.candidate()), e.reason()));
            case ClusterLogEvent.ElectionStalled e -> enter(new State.ElectionStalled(e.reason()));
            case ClusterLogEvent.ElectionOvertaken e ->
                    enter(new State.Overtaken(nameOf(e.claimant())));
            case ClusterLogEvent.ManualFailoverRequested _ -> handOver();
            case ClusterLogEvent.ForcedFailoverAccepted _ -> enter(new State.Ordered(false));
            case ClusterLogEvent.ManualFailoverTimedOut _ -> abandonOrder();
            case ClusterLogEvent.ElectionWon _ -> elect();
            case ClusterLogEvent.TakeoverAccepted _ -> {
                votes.remove(subject);
                enter(new State.Ordered(true));
                elect();
            }
            case ClusterLogEvent.SlotsTaken e -> takenSlots.put(subject, SlotText.of(e.slots()));
            default -> {}
        }
    }

    private void elect() {
        successors.add(subject);
        enter(new State.Elected());
    }

    private void handOver() {
        enter(new State.Ordered(false));
        begin(new State.HandingOver());
    }

    private void abandonOrder() {
        end(State.HandingOver.class);
        enter(new State.OrderAbandoned());
    }

    private void onMilestone(Milestone milestone) {
        switch (milestone) {
            case Milestone.Elected e ->
                    enter(new State.Leads(e.master(), e.forced(), e.votes(), e.voters()));
            case Milestone.Promoted e ->
                    states.enter(nanos, Integer.toString(e.replica().port()), new State.Elected());
            case Milestone.Switched e ->
                    enter(new State.Switched(e.master(), Integer.toString(e.to().port())));
            default -> {}
        }
    }

    private void onSentinelView(SentinelViewEvent view) {
        switch (view.kind()) {
            case SDOWN -> enter(new State.Suspects(view.instance(), true));
            case ODOWN -> enter(new State.Convicts(view.instance(), true));
            case SDOWN_CLEARED -> enter(new State.Trusts(view.instance()));
            case DEMOTED -> enter(new State.Demoted(view.instance()));
            // The replica reports that it follows another master.
            case REPOINTED -> {}
        }
    }

    private void onLogLine(EventLogEntry entry) {
        String line = entry.text();
        ServerEvent event = entry.serverEvent();
        if (entry.level() == Log.Level.WARNING)
            IncompatibleSnapshotMatcher.find(line)
                    .ifPresent(reason -> enter(new State.SnapshotRefused(reason)));
        switch (event) {
            case TILT_ENTERED -> enter(new State.Tilt());
            case TILT_EXITED -> enter(new State.Untilted());
            case SAVE_FAILED, AOF_FAILED -> {
                if (entry.level() == Log.Level.WARNING) enter(new State.SaveFailing());
            }
            case SAVE_FINISHED -> {
                enter(new State.Saving());
                enter(new State.Saved(false));
            }
            case FINAL_SAVE_STARTED -> enter(new State.Saved(true));
            case AOF_RECOVERED -> enter(new State.Saving());
            case LOAD_FAILED, REPLAY_FAILED, CRASHED -> enter(new State.FatalLine(line));
            default -> {
                if (SentinelLine.isEvent(line))
                    SentinelLine.read(line, StateReader::stepOf).ifPresent(this::enter);
                else links.onLine(entry, event);
            }
        }
        // A master that becomes a replica forgets its open slots.
        if (openedSlots.containsKey(subject) && !links.masterOf(subject).isEmpty())
            openedSlots.remove(subject).forEach(open -> enterSlot(open, new State.SlotClosed()));
    }

    private static @Nullable State stepOf(SentinelLine line) {
        return switch (line.type()) {
            case "+try-failover" -> new State.TriesFailover(line.masterName());
            case "+selected-slave" -> new State.SelectedReplica(line.masterName());
            default ->
                    line.isAbort() ? new State.GaveUp(line.masterName(), line.abortReason()) : null;
        };
    }

    private String nameOf(LoggedNodeName node) {
        return names.of(node.id());
    }

    private static String textIn(EventLogEntry entry, String detail) {
        return entry.detail(detail, Object.class).map(Object::toString).orElse("");
    }

    private static long nanosIn(EventLogEntry entry) {
        return entry.detail(PlatformEvents.NANOS, Long.class).orElse(0L);
    }

    private static List<String> nodesIn(EventLogEntry entry) {
        return entry.detail(WorldEvent.NODES, String.class)
                .map(nodes -> List.of(nodes.split(" ")))
                .orElse(List.of());
    }

    private void enter(State state) {
        states.enter(nanos, subject, state);
    }

    /// Begins a state that has no aspect, and lasts until [#end] is called with its class.
    private void begin(State state) {
        states.enter(nanos, subject, state.getClass(), state);
    }

    private void end(Object key) {
        states.end(nanos, subject, key);
    }
}
