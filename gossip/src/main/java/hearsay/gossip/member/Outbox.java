package hearsay.gossip.member;

import hearsay.gossip.bus.BusMessage;
import hearsay.gossip.eventlog.ClusterLogEvent;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/// Collects a member's output for one event: the effects in order, and deferred tasks that run once
/// at the end of the event, however often they were requested.
///
/// Redis defers the same tasks (`todo_before_sleep`) and gives the same guarantee: no packet is
/// sent before the configuration that it describes is saved. There is one difference. Changes that
/// other nodes report about themselves, except a new address, are not saved individually, because
/// no outgoing packet depends on them (a vote has its own save, which includes them) and a
/// restarted node learns them again. They are written at the next tick, at most 100 ms later. When
/// hundreds of nodes meet, this takes one write instead of hundreds.
final class Outbox {

    private List<Effect> effects = new ArrayList<>();
    private final long[] sentCounts = new long[BusMessage.Type.values().length];

    private final Set<DeferredTask> deferredTasks = EnumSet.noneOf(DeferredTask.class);
    private SaveLevel now = SaveLevel.NONE;
    private SaveLevel deferredSave = SaveLevel.NONE;

    /// A task that is deferred to the end of an event.
    enum DeferredTask {
        UPDATE_STATE,
        CHECK_FAILOVER,
        CHECK_MANUAL_FAILOVER,
        BROADCAST_PONG
    }

    /// The required durability of a save. Each level includes the lower ones.
    private enum SaveLevel {
        NONE,
        WRITE,
        SYNC;

        SaveLevel max(SaveLevel other) {
            return compareTo(other) < 0 ? other : this;
        }
    }

    private boolean syncsWithoutDelay;

    void defer(DeferredTask task) {
        deferredTasks.add(task);
    }

    /// Returns whether the task was due, and clears it.
    boolean consume(DeferredTask task) {
        return deferredTasks.remove(task);
    }

    void add(Effect effect) {
        effects.add(effect);
    }

    void send(long link, BusMessage message) {
        countSent(message.type());
        effects.add(new Effect.Send(link, message));
    }

    /// Counts a packet that was sent.
    void countSent(BusMessage.Type type) {
        sentCounts[type.code()]++;
    }

    long sentCount(BusMessage.Type type) {
        return sentCounts[type.code()];
    }

    /// Requests a save before any output of this event is sent.
    void saveNow() {
        now = now.max(SaveLevel.WRITE);
    }

    /// Requests a save with fsync before any output of this event is sent.
    void saveSync() {
        now = SaveLevel.SYNC;
    }

    /// Requests a save at the next tick.
    void saveSoon() {
        deferredSave = deferredSave.max(SaveLevel.WRITE);
    }

    /// Makes [#saveSoonSync] as urgent as [#saveSync].
    void syncWithoutDelay() {
        syncsWithoutDelay = true;
    }

    /// Requests a save with fsync at the next tick.
    void saveSoonSync() {
        if (syncsWithoutDelay) saveSync();
        else deferredSave = SaveLevel.SYNC;
    }

    /// Makes the saves that were deferred to this tick due.
    void promoteDeferredSave() {
        now = now.max(deferredSave);
    }

    boolean isSaveDeferred() {
        return deferredSave != SaveLevel.NONE;
    }

    boolean isSaveDue() {
        return now != SaveLevel.NONE;
    }

    void log(ClusterLogEvent event) {
        effects.add(new Effect.RecordEvent(event));
    }

    /// Inserts the save before all other effects of this event. A deferred fsync stays pending
    /// unless this save performs it.
    void prependSave(NodesConf conf) {
        effects.addFirst(new Effect.Save(conf, now == SaveLevel.SYNC));
        deferredSave =
                deferredSave == SaveLevel.SYNC && now != SaveLevel.SYNC
                        ? SaveLevel.SYNC
                        : SaveLevel.NONE;
        now = SaveLevel.NONE;
    }

    List<Effect> drain() {
        if (effects.isEmpty()) return List.of();
        var drained = effects;
        effects = new ArrayList<>();
        return drained;
    }
}
