package hearsay.simulations.simulator.world.scheduler;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.Behaviors;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("An actor system in virtual time")
class SimulationTest {

    private static final long SECOND = 1_000_000_000L;

    private final List<String> events = new ArrayList<>();

    @Test
    void timers_fire_in_virtual_time() {
        try (var simulation = new Simulation(1)) {
            simulation.spawn(tickingActor(simulation, "a", 700), "a");
            simulation.spawn(tickingActor(simulation, "b", 1000), "b");
            simulation.runUntil(2 * SECOND);
        }
        assertThat(events).containsExactly("a 700", "b 1000", "a 1400", "b 2000");
    }

    @Test
    void delivers_message_without_advancing_time() {
        try (var simulation = new Simulation(1)) {
            Behavior<String> echo =
                    Behaviors.receiveMessage(message -> {
                        events.add(message + " at " + simulation.eventQueue().nanos());
                        return Behaviors.same();
                    });
            simulation.spawn(echo, "echo").tell("hello");
            simulation.runUntil(0);
        }
        assertThat(events).containsExactly("hello at 0");
    }

    @Test
    void rejects_tasks_from_another_thread() throws InterruptedException {
        try (var simulation = new Simulation(1)) {
            var ref = simulation.spawn(Behaviors.<String>ignore(), "somebody");
            var thrown = new AtomicReference<Throwable>();
            var otherThread =
                    new Thread(
                            () -> {
                                try {
                                    simulation
                                            .system()
                                            .executionContext()
                                            .execute(() -> ref.tell("from outside"));
                                } catch (IllegalStateException e) {
                                    thrown.set(e);
                                }
                            },
                            "stranger");
            otherThread.start();
            otherThread.join();
            assertThat(thrown.get()).hasMessageContaining("stranger");
        }
    }

    @Test
    void simultaneous_events_run_in_scheduling_order() {
        var eventQueue = new EventQueue();
        for (int i = 0; i < 10_000; i++) {
            int number = i;
            eventQueue.after(
                    (number * 7919L) % 13, () -> events.add(eventQueue.nanos() + ":" + number));
        }
        var expected = new ArrayList<String>();
        for (int due = 0; due < 13; due++) {
            for (int i = 0; i < 10_000; i++) {
                if ((i * 7919L) % 13 == due) expected.add(due + ":" + i);
            }
        }
        for (int remaining = 9_999; eventQueue.runNext(); remaining--)
            assertThat(eventQueue.size()).isEqualTo(remaining);
        assertThat(events).isEqualTo(expected);
        assertThatThrownBy(() -> events.get(10_000)).isInstanceOf(IndexOutOfBoundsException.class);
    }

    @Test
    void runs_events_in_due_order_and_skips_cancelled_ones() {
        record ExpectedEvent(long due, int number) {}
        var eventQueue = new EventQueue();
        var random = new SplittableRandom(1);
        long[] delays = {0, 1, 20, 50, 100, 100, 100, 200, 3_000};
        var expected = new ArrayList<ExpectedEvent>();
        var executed = new ArrayList<ExpectedEvent>();
        for (int number = 0; number < 20_000; number++) {
            long delay = delays[random.nextInt(delays.length)] * 1_000_000;
            var event = new ExpectedEvent(eventQueue.nanos() + delay, number);
            var task = eventQueue.after(delay, () -> executed.add(event));
            if (random.nextInt(10) == 0) task.cancel();
            else expected.add(event);
            if (random.nextInt(4) != 0) eventQueue.runNext();
        }
        while (eventQueue.runNext())
            assertThat(eventQueue.nanos()).isEqualTo(executed.getLast().due());

        expected.sort(
                Comparator.comparingLong(ExpectedEvent::due)
                        .thenComparingInt(ExpectedEvent::number));
        assertThat(executed).isEqualTo(expected);
    }

    private Behavior<String> tickingActor(Simulation simulation, String name, long everyMillis) {
        return Behaviors.withTimers(timers -> {
            timers.startTimerWithFixedDelay("tick", Duration.ofMillis(everyMillis));
            return Behaviors.receiveMessage(_ -> {
                events.add(name + " " + simulation.eventQueue().nanos() / 1_000_000);
                return Behaviors.same();
            });
        });
    }
}
