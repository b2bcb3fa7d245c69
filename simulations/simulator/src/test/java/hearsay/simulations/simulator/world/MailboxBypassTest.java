package hearsay.simulations.simulator.world;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.simulations.simulator.world.scheduler.Simulation;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("A simulated process receives messages that bypass its mailbox")
class MailboxBypassTest {

    private final Simulation simulation = new Simulation(1);
    private final PausableMailbox<String> mailbox = new PausableMailbox<>(String.class, "tick");
    private final List<String> received = new ArrayList<>();
    private final MailboxBypass<String> bypass =
            new MailboxBypass<>(simulation, mailbox, this::handle, () -> received.add("failed"));

    @AfterEach
    void close() {
        simulation.close();
    }

    private void handle(String message) {
        received.add(message);
        if (message.equals("first")) bypass.accept("sent to itself");
        if (message.equals("wrong")) throw new IllegalStateException(message);
    }

    @Test
    void delivers_in_order_after_earlier_tasks() {
        simulation.execute(() -> received.add("before"));
        bypass.accept("first");
        simulation.execute(() -> received.add("after"));
        bypass.accept("second");
        assertThat(received).isEmpty();
        simulation.runUntil(0);
        assertThat(received)
                .containsExactly("before", "first", "second", "sent to itself", "after");
    }

    @Test
    void coalesces_ticks_buffered_during_pause() {
        mailbox.pause();
        for (String message : List.of("tick", "second", "tick")) bypass.accept(message);
        simulation.runUntil(0);
        assertThat(received).isEmpty();
        mailbox.resume().forEach(bypass);
        simulation.runUntil(0);
        assertThat(received).containsExactly("tick", "second");
    }

    @Test
    void stops_delivering_after_handler_throws() {
        for (String message : List.of("wrong", "second")) bypass.accept(message);
        simulation.runUntil(0);
        bypass.accept("third");
        simulation.runUntil(0);
        assertThat(received).containsExactly("wrong", "failed");
    }
}
