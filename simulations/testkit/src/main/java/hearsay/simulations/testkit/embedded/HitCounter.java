package hearsay.simulations.testkit.embedded;

import hearsay.simulations.testkit.group.EventSink;
import java.util.concurrent.atomic.AtomicLong;

/// Counts the hits of a fault, and wakes the tests that wait for one. Thread-safe.
public final class HitCounter {

    private final AtomicLong count = new AtomicLong();
    private final EventSink eventLog;
    private volatile Runnable announce;

    public HitCounter(EventSink eventLog) {
        this.eventLog = eventLog;
        announce = eventLog::signalChange;
    }

    /// Makes each hit an entry of the event log.
    void logAs(String source, String text) {
        announce = () -> eventLog.append(source, text);
    }

    void hit() {
        count.incrementAndGet();
        announce.run();
    }

    public long count() {
        return count.get();
    }
}
