package hearsay.simulations.simulator.world.scheduler;

import static hearsay.simulations.simulator.world.scheduler.CooperativeSchedulerTest.SECOND;
import static hearsay.simulations.simulator.world.scheduler.CooperativeSchedulerTest.start;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import hearsay.simulations.simulator.world.scheduler.LockOwners.Owner;
import hearsay.tiers.ComputeOnly;
import hearsay.tiers.Eventually;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// The [CooperativeSchedulerTest] cases that wait in real time.
@ComputeOnly
class CooperativeSchedulerIT {

    @Test
    void real_sleep_fails_with_call_site() {
        try (var simulation = new Simulation(1)) {
            start(simulation, "a", CooperativeSchedulerIT::sleepsForReal);
            assertThatThrownBy(() -> simulation.runUntil(SECOND))
                    .isInstanceOf(SimulationBlockedException.class)
                    .hasMessageContaining("a waits in Thread.sleep")
                    .hasMessageContaining(
                            "CooperativeSchedulerIT.sleepsForReal(CooperativeSchedulerIT.java:");
        }
    }

    @ParameterizedTest
    @EnumSource
    void wait_for_a_lock_of_another_simulation_takes_no_virtual_time(Guard guard) throws Exception {
        var lock = new ReentrantReadWriteLock();
        var waiter = new AtomicReference<Thread>();
        List<String> events = new ArrayList<>();
        var other =
                new FutureTask<>(() -> {
                    try (var simulation = new Simulation(2)) {
                        start(
                                simulation,
                                "b",
                                () -> {
                                    waiter.set(Thread.currentThread());
                                    guard.run(lock, () -> events.add("b"));
                                });
                        start(simulation, "c", () -> events.add("c"));
                        simulation.runUntil(SECOND);
                    }
                    return events;
                });
        try (var simulation = new Simulation(1)) {
            start(simulation, "a", () -> guard.run(lock, () -> sleep(simulation)));
            simulation.runUntil(SECOND);
            Thread.ofPlatform().start(other);
            Eventually.holds(() ->
                    assertThat(waiter.get())
                            .isNotNull()
                            .extracting(Thread::getState)
                            .isNotEqualTo(Thread.State.RUNNABLE));
        }
        assertThat(other.get()).containsExactly("b", "c");
    }

    @ParameterizedTest
    @EnumSource
    void wait_for_a_lock_of_the_same_simulation_fails_and_leaves_the_lock_free(Guard guard) {
        var lock = new ReentrantReadWriteLock();
        var waiter = new AtomicReference<Thread>();
        try (var simulation = new Simulation(1)) {
            start(
                    simulation,
                    "b",
                    () -> {
                        waiter.set(Thread.currentThread());
                        simulation.scheduler().sleep(1);
                        guard.run(lock, () -> sleep(simulation));
                    });
            start(simulation, "a", () -> guard.run(lock, () -> sleep(simulation)));
            assertThatThrownBy(() -> simulation.runUntil(SECOND))
                    .isInstanceOf(SimulationBlockedException.class)
                    .hasMessageContainingAll("b waits in", "CooperativeSchedulerIT.java:");
        }
        assertThat(waiter.get()).extracting(Thread::isAlive).isEqualTo(false);
    }

    @ParameterizedTest
    @EnumSource
    void owner_of_a_lock_is_a_peer_or_an_outsider(Guard guard) throws InterruptedException {
        var lock = new ReentrantReadWriteLock();
        var release = new Semaphore(0);
        Thread owner =
                Thread.startVirtualThread(() -> guard.run(lock, release::acquireUninterruptibly));
        Eventually.holds(() -> assertThat(release.hasQueuedThreads()).isTrue());
        Thread waiter = Thread.startVirtualThread(() -> guard.run(lock, () -> {}));
        try {
            Eventually.holds(() ->
                    assertThat(LockOwners.find(waiter, List.of(waiter, owner)))
                            .isEqualTo(Owner.PEER));
            assertThat(LockOwners.find(waiter, List.of(waiter))).isEqualTo(Owner.OUTSIDER);
            assertThat(LockOwners.find(owner, List.of(waiter, owner))).isEqualTo(Owner.UNKNOWN);
        } finally {
            release.release();
        }
    }

    enum Guard {
        MONITOR,
        LOCK;

        void run(ReentrantReadWriteLock shared, Runnable task) {
            if (this == MONITOR) {
                runSynchronized(shared, task);
                return;
            }
            shared.writeLock().lock();
            try {
                task.run();
            } finally {
                shared.writeLock().unlock();
            }
        }

        private static void runSynchronized(Object monitor, Runnable task) {
            synchronized (monitor) {
                task.run();
            }
        }
    }

    private static void sleep(Simulation simulation) {
        simulation.scheduler().sleep(10 * SECOND);
    }

    private static void sleepsForReal() {
        try {
            Thread.sleep(60_000);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }
}
