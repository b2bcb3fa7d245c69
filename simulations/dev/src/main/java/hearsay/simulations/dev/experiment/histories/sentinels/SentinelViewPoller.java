package hearsay.simulations.dev.experiment.histories.sentinels;

import hearsay.simulations.console.CommandFailedException;
import hearsay.simulations.run.realtime.Polling;
import java.time.Duration;
import java.util.List;

/// Waits for nodes and Sentinels to settle after a step. The expected state is not always
/// reachable, so the wait has a deadline.
final class SentinelViewPoller {

    private static final int POLL_MILLIS = 200;

    /// Time without change that counts as settled. Longer than it takes each Sentinel to poll all
    /// nodes again.
    private static final Duration SETTLE_TIME = Duration.ofMillis(1_500);

    private final MonitoredNodes nodes;

    /// Maximum wait: failure detection, a failed failover attempt, the retry delay, and a second
    /// attempt.
    private final Duration maxWait;

    SentinelViewPoller(MonitoredNodes nodes) {
        this.nodes = nodes;
        maxWait = nodes.downAfter().plusMillis(4 * MonitoredNodes.FAILOVER_TIMEOUT_MILLIS);
    }

    /// Waits until every Sentinel knows all other Sentinels and all replicas.
    void awaitInitialState() throws InterruptedException {
        if (!Polling.await(Polling.TIMEOUT, () -> new SentinelViewSnapshot(nodes).isAsExpected()))
            throw new CommandFailedException(
                    "%s did not return to its initial state:\n%s"
                            .formatted(nodes.name(), String.join("\n", now())));
    }

    /// Waits until the state stops changing.
    void awaitSettled() throws InterruptedException {
        long deadlineNanos = System.nanoTime() + maxWait.toNanos();
        SentinelViewSnapshot previous = new SentinelViewSnapshot(nodes);
        long lastChangeNanos = System.nanoTime();
        while (true) {
            Thread.sleep(POLL_MILLIS);
            SentinelViewSnapshot current = new SentinelViewSnapshot(nodes);
            long nowNanos = System.nanoTime();
            if (!current.lines().equals(previous.lines())) lastChangeNanos = nowNanos;
            previous = current;
            boolean isStable = nowNanos - lastChangeNanos >= SETTLE_TIME.toNanos();
            if (isStable && current.isAsExpected() || nowNanos - deadlineNanos > 0) return;
        }
    }

    List<String> now() {
        return new SentinelViewSnapshot(nodes).lines();
    }
}
