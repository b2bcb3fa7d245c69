package hearsay.node.cluster;

import hearsay.gossip.eventlog.ClusterLogEvent;
import hearsay.gossip.member.Effect;
import hearsay.gossip.member.Event;
import hearsay.gossip.member.FastPath;
import hearsay.gossip.member.FastPathAccess;
import hearsay.gossip.member.Member;
import hearsay.node.bus.Bus;
import hearsay.node.disk.EffectQueue;
import hearsay.node.port.Log;
import hearsay.node.port.Stopwatch;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/// Executes the effects of a [Member], in order.
///
/// Effects that follow a save wait until the file is written, so that a crash cannot lose a vote or
/// an epoch that was already announced. See [EffectQueue]. The member receives no events during a
/// save either, just as Redis blocks in fsync: while it cannot send, it must not mistake the lack
/// of answers for silent peers. Events that arrive in the meantime are delivered afterwards, before
/// the next tick.
///
/// Clients are still served during a save, but only up to the node timeout, after which a silent
/// member may have been replaced.
///
/// Source: Redis Cluster specification, "Replica election and promotion".
public final class Membership {

    private static final long UNSET = -1;

    private final Member member;
    private final Bus bus;
    private final NodesConfWriter confWriter;
    private final ClusterActions actions;
    private final Log log;
    private final LinkBuffers buffers;
    private final EffectQueue<Effect> effects = new EffectQueue<>(this::execute);

    /// Events that arrived during a save or while the node was loading its data.
    private final ArrayDeque<Event> deferredEvents = new ArrayDeque<>();

    private final PacketFilter packetFilter = new PacketFilter();

    /// Time of the first tick that was skipped during a save.
    private @Nullable Stopwatch sinceMissedTick;

    /// Manual failover state: a replica waits for this offset, and its master waits for writes to
    /// drain.
    private long awaitedOffset = UNSET;

    /// Whether blocked clients must be checked at the next tick. Redis checks them only in its
    /// cron, so they sleep through an outage that is shorter than a tick.
    private boolean haveRoutesChanged;

    private boolean pausedForOffset;
    private boolean isAwaitingSave;
    private boolean isLoading;
    private int effectCount;
    private FastPath fastPath = FastPath.NONE;
    private FastPathAccess fastPathAccess;

    /// See [#saveLikeRedis].
    private @Nullable Executor beforeSleep;

    /// Whether a save waits for the end of the iteration, so that the member can still take events.
    private boolean isSaveScheduled;

    public Membership(
            Member member, Bus bus, NodesConfWriter confWriter, ClusterActions actions, Log log) {
        this.member = member;
        this.bus = bus;
        this.buffers = new LinkBuffers(bus);
        this.confWriter = confWriter;
        this.actions = actions;
        this.log = log;
        fastPathAccess = member.attach(fastPath);
    }

    /// Lets a simulator skip work on the member's behalf. Must be called before [#start].
    public void attach(FastPath newFastPath) {
        fastPath = newFastPath;
        fastPathAccess = member.attach(newFastPath);
    }

    /// Makes the node wait for its disk as often as Redis does: once at the end of each iteration
    /// of the event loop that has changed an epoch or an owner. A simulation would otherwise
    /// understate what a slow disk does.
    ///
    /// @param beforeSleep runs a task after the other events of the current iteration
    public void saveLikeRedis(Executor beforeSleep) {
        this.beforeSleep = beforeSleep;
        member.syncWithoutDelay();
    }

    public FastPathAccess fastPathAccess() {
        return fastPathAccess;
    }

    public Member member() {
        return member;
    }

    /// Returns the debug filter that drops incoming packets.
    public PacketFilter packetFilter() {
        return packetFilter;
    }

    public LinkBuffers buffers() {
        return buffers;
    }

    /// Starts the member. Must be called once, before any event.
    public void start(long nowMillis) {
        applyEffects(member.start(nowMillis));
    }

    /// Runs the member's periodic work. Called every 100 ms.
    public void tick(long nowMillis) {
        if (haveRoutesChanged) actions.onRoutesChanged();
        haveRoutesChanged = false;
        if (isSaving() && !isSaveScheduled) {
            if (sinceMissedTick == null) sinceMissedTick = new Stopwatch(nowMillis);
            // Bypass the queue: these effects are not persisted, and clients must see them now.
            for (var effect :
                    member.onStalled(sinceMissedTick.elapsedMillis(nowMillis), nowMillis)) {
                execute(effect);
            }
            return;
        }
        if (buffers.isLimited()) closeOverLimitLinks(nowMillis);
        applyEffects(member.on(new Event.Tick(actions.replicationStatus()), nowMillis));
        reportPausedOffset(nowMillis);
        checkOffset(nowMillis);
    }

    /// Closes links that exceed the send buffer limit. Runs before the tick, which reopens them.
    private void closeOverLimitLinks(long nowMillis) {
        for (var link : member.links()) {
            long bytes = buffers.bufferedBytes(link.link());
            if (!buffers.checkLimitExceeded(link)) continue;
            log.logEvent(new ClusterLogEvent.LinkFreed(link.direction(), link.node(), bytes));
            breakLink(link.link(), nowMillis);
        }
    }

    public void on(Event event, long nowMillis) {
        if (event instanceof Event.Received(long link, var message)
                && packetFilter.drops(message)) {
            log.warning("Dropping packet that matches debug drop filter");
            if (packetFilter.closesLinks()) breakLink(link, nowMillis);
            return;
        }
        if (isLoading && event instanceof Event.LinkClosed(long link)) discardEvents(link);
        if (isLoading || (isSaving() && !isSaveScheduled)) {
            deferredEvents.add(event);
            return;
        }
        applyEffects(deliver(event, nowMillis));
        reportPausedOffset(nowMillis);
        checkOffset(nowMillis);
    }

    /// Returns whether the member needs only calls to [#tryIdleTick] until the next event.
    public boolean canSkipTicks() {
        if (!fastPath.allowsIdleTicks()) return false;
        boolean isBusy = !isIdle() || buffers.isLimited();
        fastPath.onTurnEnded(isBusy);
        if (isBusy || haveRoutesChanged) return false;
        fastPathAccess.updateReplication(actions.replicationStatus());
        return true;
    }

    /// Replaces a tick for a member that [is idle][#canSkipTicks]. Returns false if a full tick is
    /// needed.
    public boolean tryIdleTick(long nowMillis) {
        if (!fastPathAccess.isIdle()) return false;
        applyEffects(fastPathAccess.idleTick(nowMillis));
        return true;
    }

    /// Returns the number of effects executed, other than sending packets and logging.
    public int effectCount() {
        return effectCount;
    }

    /// Returns whether events are delivered to the member immediately and no manual failover step
    /// is pending.
    public boolean isIdle() {
        if (isLoading || isSaving() || packetFilter.isActive()) return false;
        return !pausedForOffset && awaitedOffset < 0;
    }

    /// Marks the node as loading. Until it has [loaded][#onLoaded], it answers no other node. If
    /// that takes too long, it is considered failed and a replica takes over.
    public void onLoadingStarted() {
        isLoading = true;
    }

    public void onLoaded(long nowMillis) {
        isLoading = false;
        if (!isSaving()) deliverDeferredEvents(nowMillis);
    }

    /// Discards the queued events of a link, which the peer has closed for lack of an answer.
    private void discardEvents(long link) {
        deferredEvents.removeIf(event ->
                switch (event) {
                    case Event.LinkAccepted accepted -> accepted.link() == link;
                    case Event.Received received -> received.link() == link;
                    default -> false;
                });
    }

    /// Closes a link as if it had broken. An unknown id is ignored.
    public void breakLink(long link, long nowMillis) {
        bus.close(link);
        on(new Event.LinkClosed(link), nowMillis);
    }

    /// Called when the last save has completed.
    public void onSaved(long nowMillis) {
        effects.onSaveComplete(true);
        reportPausedOffset(nowMillis);
        if (!isLoading && !isSaving()) deliverDeferredEvents(nowMillis);
    }

    /// Runs `callback` once all decisions made so far are persisted.
    public void whenSaved(Runnable callback) {
        effects.whenDrained(_ -> callback.run());
    }

    /// Delivers all events queued during a save before executing their effects, so that one more
    /// save may cover them all.
    private void deliverDeferredEvents(long nowMillis) {
        var newEffects = new ArrayList<Effect>();
        while (!deferredEvents.isEmpty())
            newEffects.addAll(deliver(deferredEvents.remove(), nowMillis));
        applyEffects(newEffects);
        reportPausedOffset(nowMillis);
        boolean missedTick = sinceMissedTick != null;
        sinceMissedTick = null;
        if (missedTick) tick(nowMillis);
    }

    private List<Effect> deliver(Event event, long nowMillis) {
        updateLinkBuffers(event);
        return member.on(event, nowMillis);
    }

    /// Reports the final replication offset to a member that paused its clients, once the offset is
    /// stable.
    private void reportPausedOffset(long nowMillis) {
        if (!pausedForOffset || isSaving() || !actions.isDataStable()) return;
        pausedForOffset = false;
        applyEffects(
                member.on(
                        new Event.OffsetUpdated(actions.replicationStatus().offset()), nowMillis));
    }

    /// Checks whether the replica has reached the offset at which its master paused. Also call this
    /// when replication data arrives, so that the master's paused clients need not wait for the
    /// next tick.
    public void checkOffset(long nowMillis) {
        if (awaitedOffset < 0 || isSaving()) return;
        long offset = actions.replicationStatus().offset();
        if (offset < awaitedOffset) return;
        awaitedOffset = UNSET;
        on(new Event.OffsetUpdated(offset), nowMillis);
    }

    /// Ends an actor turn, after its replies have been sent. Messages that the member held back for
    /// a save are sent only now, so that a client that moves thousands of slots does not wait for
    /// peers to process them.
    public void endTurn(long nowMillis) {
        if (!isAwaitingSave || isSaving()) return;
        isAwaitingSave = false;
        applyEffects(member.on(new Event.Saved(), nowMillis));
    }

    /// Updates the migrating and importing slot states after a full sync, because the master's
    /// state determines which slots are open.
    public void syncOpenSlots(String inSnapshot, long nowMillis) {
        applyEffects(member.syncOpenSlots(inSnapshot, nowMillis));
    }

    /// Returns whether a save is in progress.
    public boolean isSaving() {
        return effects.isSaving();
    }

    /// Writes nodes.conf for the last time, unless a save is under way.
    ///
    /// The file lists the PINGs that were unanswered when it was written. A restarted node counts
    /// them as sent at its start, and so suspects their recipients after a slow load. An earlier
    /// save may have caught such PINGs, although they were answered a moment later.
    public void saveBeforeExit() {
        if (isSaving()) return;
        log.notice("Saving the cluster configuration file before exiting.");
        try {
            confWriter.writeAtExit(member.conf().text());
        } catch (IOException error) {
            log.warning("Could not save the cluster configuration file: " + error.getMessage());
        }
    }

    public void onSaveFailed(String reason) {
        actions.onSaveFailed(reason);
    }

    /// Executes effects, after any that are still queued.
    public void applyEffects(List<Effect> newEffects) {
        if (beforeSleep == null
                || newEffects.isEmpty()
                || !(isSaving()
                        || (newEffects.getFirst() instanceof Effect.Save save && save.sync()))) {
            effects.add(newEffects);
            return;
        }
        var waiting = new ArrayList<Effect>();
        for (var effect : newEffects) {
            if (precedesSave(effect)) execute(effect);
            else waiting.add(effect);
        }
        effects.add(waiting);
    }

    /// Redis logs a decision and changes its role before it saves, and holds back only its packets.
    /// A vote counts as given when it is sent.
    private static boolean precedesSave(Effect effect) {
        return switch (effect) {
            case Effect.RecordEvent(var event) -> !(event instanceof ClusterLogEvent.VoteGranted);
            case Effect.ReplicateFrom _ -> true;
            case Effect.ForgetOffset _ -> true;
            case Effect.BecomeMaster _ -> true;
            default -> false;
        };
    }

    /// Executes one effect. Returns true if it started a save.
    private boolean execute(Effect effect) {
        if (!(effect instanceof Effect.Send || effect instanceof Effect.RecordEvent)) effectCount++;
        switch (effect) {
            case Effect.OpenLink(long link, var address) -> {
                buffers.onConnecting(link);
                bus.open(link, address);
            }
            case Effect.CloseLink(long link) -> {
                buffers.onClosed(link);
                bus.close(link);
            }
            case Effect.Send(long link, var message) -> buffers.send(link, message);
            case Effect.Save save -> {
                if (beforeSleep == null || !save.sync()) return !tryWriteNow(save);
                isSaveScheduled = true;
                beforeSleep.execute(() -> {
                    isSaveScheduled = false;
                    tryWriteNow(save);
                });
                return true;
            }
            case Effect.AwaitSaved() -> isAwaitingSave = true;
            case Effect.ReplicateFrom(_, var address) -> actions.replicateFrom(address);
            case Effect.ForgetOffset() -> actions.forgetOffset();
            case Effect.BecomeMaster() -> actions.becomeMaster();
            case Effect.CheckKeys() -> actions.checkKeys();
            case Effect.DropKeysInSlots(var slots) -> actions.dropKeys(slots);
            case Effect.DropAllKeys() -> actions.dropAllKeys();
            case Effect.PauseClients(long untilMillis) -> {
                actions.pauseWrites(untilMillis);
                pausedForOffset = true;
            }
            case Effect.ResumeClients() -> {
                pausedForOffset = false;
                awaitedOffset = UNSET;
                actions.resumeWrites();
            }
            case Effect.AwaitOffset(long offset) -> awaitedOffset = offset;
            case Effect.Publish(var channel, var message, boolean sharded) ->
                    actions.publish(channel, message, sharded);
            case Effect.SlotsChanged(var slots) -> {
                actions.onSlotsChanged(slots);
                haveRoutesChanged = true;
            }
            case Effect.StateChanged(boolean _) -> haveRoutesChanged = true;
            case Effect.RecordEvent(var event) -> log.logEvent(event);
        }
        return false;
    }

    /// Writes the latest queued state, which supersedes all earlier ones.
    ///
    /// @return true if it was written synchronously, false if a save has started
    private boolean tryWriteNow(Effect.Save first) {
        var last = first;
        boolean sync = first.sync();
        for (var later : effects.removeAll(Effect.Save.class)) {
            last = later;
            sync |= later.sync();
        }
        var text = last.conf().text();
        if (!sync) {
            try {
                if (confWriter.tryWrite(text)) return true;
            } catch (IOException error) {
                onSaveFailed(String.valueOf(error.getMessage()));
                return false;
            }
        }
        confWriter.save(text, sync);
        return false;
    }

    private void updateLinkBuffers(Event event) {
        switch (event) {
            case Event.LinkOpened(long link) -> buffers.onOpened(link);
            case Event.LinkClosed(long link) -> buffers.onClosed(link);
            default -> {}
        }
    }
}
