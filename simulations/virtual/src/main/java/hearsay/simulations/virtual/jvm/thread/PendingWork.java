package hearsay.simulations.virtual.jvm.thread;

import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/// Decides whether the threads that have outlived a test still have something to do.
///
/// Waiting for all of them to end is not possible: the threads of pools and of clients that were
/// not closed never do.
public final class PendingWork {

    /// A library's thread that has taken this many turns since the test ended is taken for a
    /// periodic timer. Netty's takes ten a second.
    private static final int MAX_LIBRARY_TURNS = 100;

    private final Scheduler scheduler;
    private final Predicate<String> isUserClass;
    private final Map<Long, Long> initialTurns = new HashMap<>();

    /// @param isUserClass selects, by name, the classes that are not part of a library
    public PendingWork(Scheduler scheduler, Predicate<String> isUserClass) {
        this.scheduler = scheduler;
        this.isUserClass = isUserClass;
        for (var thread : scheduler.liveThreads())
            initialTurns.put(thread.identity().threadId(), thread.turnCount());
    }

    /// Returns whether a thread is in the user's code, or will run by itself before a deadline.
    public boolean existsBefore(long deadlineNanos) {
        return scheduler.liveThreads().stream()
                .anyMatch(thread -> isInUserCode(thread) || isDue(thread, deadlineNanos));
    }

    /// Returns the names of the threads that are in the user's code.
    public List<String> unfinishedThreads() {
        return scheduler.liveThreads().stream()
                .filter(this::isInUserCode)
                .map(thread -> thread.identity().getName())
                .toList();
    }

    private boolean isInUserCode(SimulatedThread thread) {
        return Arrays.stream(thread.stackTrace())
                .anyMatch(frame -> isUserClass.test(frame.getClassName()));
    }

    private boolean isDue(SimulatedThread thread, long deadlineNanos) {
        long turns =
                thread.turnCount() - initialTurns.getOrDefault(thread.identity().threadId(), 0L);
        if (turns > MAX_LIBRARY_TURNS) return false;
        return thread.state() == Thread.State.RUNNABLE
                || (thread.deadline() <= deadlineNanos && !isIdleWorker(thread.stackTrace()));
    }

    /// Returns whether the thread of a pool waits only for the end of its keep-alive time.
    private static boolean isIdleWorker(StackTraceElement[] stack) {
        return has(stack, "ForkJoinPool", "awaitWork")
                || (has(stack, "ThreadPoolExecutor", "getTask")
                        && !has(stack, "ScheduledThreadPoolExecutor$DelayedWorkQueue", "take")
                        && !has(stack, "ScheduledThreadPoolExecutor$DelayedWorkQueue", "poll"));
    }

    private static boolean has(StackTraceElement[] stack, String type, String method) {
        return Arrays.stream(stack)
                .anyMatch(frame ->
                        frame.getMethodName().equals(method)
                                && frame.getClassName().equals("java.util.concurrent." + type));
    }
}
