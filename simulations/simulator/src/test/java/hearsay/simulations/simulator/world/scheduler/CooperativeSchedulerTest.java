package hearsay.simulations.simulator.world.scheduler;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("Blocking code in virtual time")
class CooperativeSchedulerTest {

    static final long SECOND = 1_000_000_000L;

    private final List<String> events = new ArrayList<>();

    @Test
    void sleeping_workers_resume_in_wake_up_order() {
        try (var simulation = new Simulation(1)) {
            start(simulation, "a", () -> sleepRepeatedly(simulation, "a", 2));
            start(simulation, "b", () -> sleepRepeatedly(simulation, "b", 3));
            simulation.runUntil(7 * SECOND);
        }
        assertThat(events).containsExactly("a 2", "b 3", "a 4", "b 6", "a 6");
    }

    @Test
    void awaiting_worker_resumes_when_future_completes() {
        var reply = new CompletableFuture<String>();
        try (var simulation = new Simulation(1)) {
            start(simulation, "a", () -> events.add(simulation.scheduler().await(reply)));
            simulation.runUntil(SECOND);
            assertThat(events).isEmpty();
            reply.complete("hello");
            simulation.runUntil(SECOND);
        }
        assertThat(events).containsExactly("hello");
    }

    @Test
    void close_unwinds_waiting_worker() {
        try (var simulation = new Simulation(1)) {
            start(
                    simulation,
                    "a",
                    () -> {
                        try {
                            simulation.scheduler().sleep(10 * SECOND);
                            events.add("woke up");
                        } finally {
                            events.add("cleaned up");
                        }
                    });
            simulation.runUntil(SECOND);
        }
        assertThat(events).containsExactly("cleaned up");
    }

    @Test
    void platform_thread_runs_one_turn_at_a_time() {
        var turns = new AtomicInteger();
        var holder = new TurnThread[1];
        var thread =
                new PlatformTurnThread(
                        "heavy",
                        () -> {
                            for (int i = 0; i < 3; i++) {
                                turns.incrementAndGet();
                                holder[0].pause();
                            }
                        });
        holder[0] = thread;
        for (int i = 1; i <= 3; i++) {
            assertThat(thread.run()).isTrue();
            assertThat(turns).hasValue(i);
            assertThat(thread.isFinished()).isFalse();
        }
        assertThat(thread.run()).isTrue();
        assertThat(thread.isFinished()).isTrue();
    }

    static void start(Simulation simulation, String name, Runnable work) {
        simulation.scheduler().start(name, Runnable::run, work);
    }

    private void sleepRepeatedly(Simulation simulation, String name, int seconds) {
        while (true) {
            simulation.scheduler().sleep(seconds * SECOND);
            events.add(name + " " + simulation.eventQueue().nanos() / SECOND);
        }
    }
}
