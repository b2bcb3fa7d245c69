package hearsay.simulations.run.realtime;

import hearsay.simulations.launcher.process.ClusterOverview;
import hearsay.simulations.launcher.process.ClusterStatus;
import hearsay.simulations.launcher.process.NodeStatus;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/// Polls all nodes for their roles and their views of the cluster. Uses a dedicated thread, so that
/// a slow node does not delay the scenario's faults.
final class RolePoller implements AutoCloseable {

    /// Maximum age of a poll that may be reused. Roles do not change faster than this, and a fault
    /// that is due should not wait for a new poll.
    private static final long MAX_AGE_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

    private final ProcessGroup group;
    private final LongSupplier nanoClock;
    private final long intervalNanos;
    private final List<ClusterStatus> polls = new ArrayList<>();
    private final Thread thread;
    private Consumer<List<NodeStatus>> listener = _ -> {};
    private volatile boolean closed;

    /// The poll that started last, on either thread. A poll takes a while if a node is slow to
    /// reply.
    private final AtomicReference<@Nullable Poll> newest = new AtomicReference<>();

    private volatile long invalidatedNanos = Long.MIN_VALUE;

    private record Poll(long startNanos, List<NodeStatus> statuses) {}

    /// @param interval the delay between polls
    RolePoller(ProcessGroup group, LongSupplier nanoClock, Duration interval) {
        this.group = group;
        this.nanoClock = nanoClock;
        intervalNanos = interval.toNanos();
        thread = Thread.ofPlatform().name("watch").daemon().unstarted(this::run);
    }

    /// Sets the listener that the polling thread calls after each poll. Call before [#start].
    void setListener(Consumer<List<NodeStatus>> newListener) {
        listener = newListener;
    }

    void start() {
        thread.start();
    }

    /// Returns all polls so far.
    List<ClusterStatus> polls() {
        synchronized (polls) {
            return List.copyOf(polls);
        }
    }

    Optional<ClusterStatus> latest() {
        synchronized (polls) {
            return polls.isEmpty() ? Optional.empty() : Optional.of(polls.getLast());
        }
    }

    /// Returns the last poll that every running process answered. An overloaded node may miss one,
    /// which leaves its role uncertain.
    Optional<ClusterOverview> latestComplete() {
        return polls().reversed().stream()
                .map(ClusterStatus::statuses)
                .filter(poll -> poll.stream().noneMatch(RolePoller::isUnresponsive))
                .findFirst()
                .map(ClusterOverview::of);
    }

    private static boolean isUnresponsive(NodeStatus node) {
        return node.condition() == NodeStatus.Condition.RUNNING && node.report().isEmpty();
    }

    /// Returns the last poll if it is recent and has not been invalidated, and otherwise polls now.
    ClusterOverview overview() {
        return overviewSince(Math.max(invalidatedNanos, nanoClock.getAsLong() - MAX_AGE_NANOS));
    }

    /// Like [#overview], but accepts a poll that has been invalidated.
    ClusterOverview recentOverview() {
        return overviewSince(nanoClock.getAsLong() - MAX_AGE_NANOS);
    }

    /// Marks the polls so far as outdated.
    void invalidate() {
        invalidatedNanos = nanoClock.getAsLong();
    }

    private ClusterOverview overviewSince(long nanos) {
        Poll known = newest.get();
        return ClusterOverview.of(
                known != null && known.startNanos() > nanos ? known.statuses() : poll());
    }

    private List<NodeStatus> poll() {
        var poll = new Poll(nanoClock.getAsLong(), group.probe());
        newest.updateAndGet(
                known -> known == null || known.startNanos() < poll.startNanos() ? poll : known);
        return poll.statuses();
    }

    @Override
    public void close() {
        closed = true;
        LockSupport.unpark(thread);
        try {
            thread.join();
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    private void run() {
        while (!closed) {
            List<NodeStatus> statuses = poll();
            synchronized (polls) {
                polls.add(new ClusterStatus(nanoClock.getAsLong(), statuses));
            }
            listener.accept(statuses);
            LockSupport.parkNanos(intervalNanos);
        }
    }
}
