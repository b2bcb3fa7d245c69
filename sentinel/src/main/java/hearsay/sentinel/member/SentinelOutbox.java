package hearsay.sentinel.member;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/// Collects the effects of one event, in order.
///
/// Redis rewrites sentinel.conf immediately for every change. Here an event causes at most one
/// save, placed where the first was requested and containing the state at the end of the event.
/// Nothing that depends on a save is sent before that state is written.
final class SentinelOutbox {

    private static final int CRASH_STATUS = 99;
    private static final int NO_SAVE = -1;

    private List<SentinelEffect> effects = new ArrayList<>();
    private int saveIndex = NO_SAVE;
    private boolean saveDeferred;
    private boolean crashed;
    private int changeCount;

    void add(SentinelEffect effect) {
        if (!crashed) effects.add(effect);
    }

    /// Closes a link and drops the commands that the current event queued on it. Redis does the
    /// same, because it writes to its connections only after handling an event.
    void close(long linkId) {
        for (int i = effects.size() - 1; i >= 0; i--) {
            if (!(effects.get(i) instanceof SentinelEffect.Send send) || send.linkId() != linkId)
                continue;
            effects.remove(i);
            if (i < saveIndex) saveIndex--;
        }
        add(new SentinelEffect.Close(linkId));
    }

    /// Requests a save. The following effects wait until the file is written.
    void requestSave() {
        changeCount++;
        if (saveIndex == NO_SAVE && !crashed) saveIndex = effects.size();
    }

    /// Defers the save to the next tick, so the following effects do not wait for it.
    void deferSave() {
        saveIndex = NO_SAVE;
        saveDeferred = true;
    }

    void flushDeferredSave() {
        if (saveDeferred) requestSave();
        saveDeferred = false;
    }

    /// Adds the crash effect and discards all later effects, including those of later events.
    void crash() {
        add(new SentinelEffect.Crash(CRASH_STATUS));
        crashed = true;
    }

    List<SentinelEffect> drain(Supplier<SentinelSettings> conf) {
        if (saveIndex != NO_SAVE)
            effects.add(saveIndex, new SentinelEffect.Save(conf.get(), changeCount));
        changeCount = 0;
        saveIndex = NO_SAVE;
        if (effects.isEmpty()) return List.of();
        var drained = effects;
        effects = new ArrayList<>();
        return drained;
    }
}
