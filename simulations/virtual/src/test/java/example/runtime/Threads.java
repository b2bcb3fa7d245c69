package example.runtime;

import static java.util.concurrent.TimeUnit.SECONDS;

import hearsay.simulations.virtual.jvm.Sandbox;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Calendar;
import java.util.Date;
import java.util.List;
import java.util.Timer;
import java.util.TimerTask;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.junit.jupiter.api.Assertions;

@SuppressWarnings({
    "FutureReturnValueIgnored",
    "ThreadPriorityCheck",
    "JavaUtilDate",
    "WaitNotInLoop"
})
public final class Threads {

    private int count;

    private Threads() {}

    public static Object subclassKeepsItsIdentity(Sandbox sandbox) throws Exception {
        var isSame = new AtomicBoolean();
        var thread =
                new Thread() {
                    @Override
                    public void run() {
                        isSame.set(Thread.currentThread() == this && isAlive());
                        pause(2);
                    }
                };
        var seen = new ArrayList<Object>(List.of(thread.getState()));
        thread.start();
        pause(1);
        seen.add(thread.getState());
        thread.join();
        seen.addAll(List.of(thread.getState(), isSame.get()));
        return seen;
    }

    public static Object monitorsExcludeSleepers(Sandbox sandbox) throws Exception {
        var counter = new Threads();
        Sandbox.Action inBlock =
                () -> {
                    synchronized (counter) {
                        counter.increment();
                        counter.increment();
                    }
                };
        long seconds =
                sandbox.secondsOf(
                        () -> inParallel(counter::increment, inBlock, counter::increment, inBlock));
        return "count %s after %s s".formatted(counter.count, seconds);
    }

    private synchronized void increment() {
        int before = count;
        pause(1);
        count = before + 1;
    }

    public static Object exceptionLeavesMonitor(Sandbox sandbox) {
        try {
            return fail();
        } catch (IllegalStateException _) {
            return Thread.holdsLock(Threads.class);
        }
    }

    private static synchronized Object fail() {
        if (Thread.holdsLock(Threads.class)) throw new IllegalStateException();
        return "not entered";
    }

    public static Object waitReleasesReentrantMonitor(Sandbox sandbox) throws Exception {
        var lock = new Object();
        Runnable notifyAll = lock::notifyAll;
        start(() -> {
            pause(2);
            synchronized (lock) {
                notifyAll.run();
                pause(1);
            }
        });
        synchronized (lock) {
            long first;
            synchronized (lock) {
                first = sandbox.secondsOf(lock::wait);
            }
            long second = sandbox.secondsOf(() -> lock.wait(5_000));
            return List.of("notified after " + first + " s", "timed out after " + second + " s");
        }
    }

    public static Object interruptEndsEveryWait(Sandbox sandbox) throws Exception {
        var main = Thread.currentThread();
        var names = List.of("sleep", "wait", "latch", "join");
        List<Sandbox.Action> waits =
                List.of(
                        () -> Thread.sleep(Long.MAX_VALUE),
                        () -> {
                            synchronized (names) {
                                names.wait();
                            }
                        },
                        () -> new CountDownLatch(1).await(),
                        main::join);
        var interrupted = new ArrayList<String>();
        for (int i = 0; i < waits.size(); i++) {
            start(() -> {
                pause(1);
                main.interrupt();
            });
            try {
                waits.get(i).run();
            } catch (InterruptedException _) {
                if (!main.isInterrupted()) interrupted.add(names.get(i));
            }
        }
        return interrupted;
    }

    public static Object mappingFunctionMayBlock(Sandbox sandbox) throws Exception {
        var cache = new ConcurrentHashMap<String, Integer>();
        var calls = new AtomicInteger();
        Sandbox.Action load =
                () ->
                        cache.computeIfAbsent(
                                "key",
                                _ -> {
                                    pause(4);
                                    return calls.incrementAndGet();
                                });
        long seconds = sandbox.secondsOf(() -> inParallel(load, load, load));
        return "computed %s time in %s s".formatted(calls, seconds);
    }

    public static Object executorsAndTimers(Sandbox sandbox) {
        long start = System.nanoTime();
        var events = new ArrayList<String>();
        Consumer<String> note =
                name -> events.add(name + " " + (System.nanoTime() - start) / 999_000_000);
        new Timer()
                .schedule(
                        new TimerTask() {
                            @Override
                            public void run() {
                                note.accept("timer");
                            }
                        },
                        1_000);
        Executors.newScheduledThreadPool(1).schedule(() -> note.accept("scheduled"), 2, SECONDS);
        CompletableFuture.runAsync(() -> pause(3)).thenRunAsync(() -> note.accept("common"));
        new CompletableFuture<>()
                .orTimeout(4, SECONDS)
                .whenComplete((_, _) -> note.accept("timeout"));
        try (var executor = Executors.newVirtualThreadPerTaskExecutor()) {
            executor.execute(() -> {
                pause(5);
                note.accept("virtual");
            });
        }
        return events;
    }

    public static Object busyWaitLetsTimePass(Sandbox sandbox) throws Exception {
        var seconds = new ArrayList<Long>();
        for (Runnable poll :
                List.<Runnable>of(System::nanoTime, Thread::onSpinWait, Thread::yield)) {
            var timer = start(() -> pause(2));
            seconds.add(
                    sandbox.secondsOf(() -> {
                        while (timer.isAlive()) poll.run();
                    }));
        }
        return seconds;
    }

    public static Object allClocksAgree(Sandbox sandbox) {
        List<LongSupplier> clocks =
                List.of(
                        System::currentTimeMillis,
                        () -> System.nanoTime() / 1_000_000,
                        () -> Instant.now().toEpochMilli(),
                        Clock.systemUTC()::millis,
                        () -> new Date().getTime(),
                        () -> Calendar.getInstance().getTimeInMillis());
        var seconds = new ArrayList<Long>();
        for (var clock : clocks) {
            long before = clock.getAsLong();
            pause(60);
            seconds.add((clock.getAsLong() - before) / 1000);
        }
        return seconds;
    }

    public static Object pausedAndKilledProcesses(Sandbox sandbox) {
        var ticks = new AtomicInteger();
        var process = sandbox.jvm().call(() -> sandbox.jvm().newProcess(1));
        var worker = sandbox.world().worker(1);
        process.start(
                "parent",
                () ->
                        start(() -> {
                            for (int i = 0; i < 100; i++) {
                                ticks.incrementAndGet();
                                pause(4);
                            }
                        }));
        var seen = new ArrayList<Integer>();
        for (Runnable change :
                List.<Runnable>of(() -> {}, worker::pause, worker::resume, process::kill)) {
            sandbox.inject(change);
            pause(10);
            seen.add(ticks.get());
        }
        return seen;
    }

    public static Object eachProcessHasItsCommonPool(Sandbox sandbox) {
        var inThreeSeconds = new AtomicInteger();
        Callable<Object> schedule =
                () ->
                        CompletableFuture.runAsync(
                                inThreeSeconds::incrementAndGet,
                                CompletableFuture.delayedExecutor(3, SECONDS));
        for (int number = 1; number <= 2; number++) {
            int worker = number;
            sandbox.jvm().call(() -> sandbox.jvm().newProcess(worker)).start("main", schedule);
            pause(1);
        }
        sandbox.inject(sandbox.world().worker(2)::pause);
        pause(10);
        return inThreeSeconds;
    }

    public static Object failedAssertionsAreNotLost(Sandbox sandbox) {
        var messages = new ArrayList<String>();
        sandbox.jvm().onUncaughtException((_, error) -> messages.add(error.getMessage()));
        Thread.ofPlatform()
                .uncaughtExceptionHandler((_, _) -> {})
                .start(() -> {
                    assert messages.contains("none") : "assert";
                });
        pause(1);
        Thread.ofPlatform()
                .uncaughtExceptionHandler((_, _) -> Assertions.fail("handler"))
                .start(() -> fail());
        Assertions.assertTimeout(Duration.ofSeconds(3), () -> pause(2));
        start(() -> Assertions.assertTimeout(Duration.ofSeconds(1), () -> pause(2), "slow"));
        pause(3);
        return messages;
    }

    static void pause(int seconds) {
        try {
            SECONDS.sleep(seconds);
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    static void inParallel(Sandbox.Action... actions) throws InterruptedException {
        var threads = new ArrayList<Thread>();
        for (var action : actions) threads.add(start(action));
        for (var thread : threads) thread.join();
    }

    static Thread start(Sandbox.Action action) {
        return Thread.ofPlatform()
                .start(() -> {
                    try {
                        action.run();
                    } catch (Exception e) {
                        throw new IllegalStateException(e);
                    }
                });
    }
}
