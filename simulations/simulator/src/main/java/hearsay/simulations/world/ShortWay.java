package hearsay.simulations.world;

import hearsay.simulations.runtime.Simulation;
import java.util.ArrayDeque;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Brings messages to a process without Akka's mailbox, whose care for threads costs more than most
/// turns of an idle node. They are heard when they would be heard by that: in their order, after
/// what the simulation has to do already, and all in one go.
final class ShortWay<M> implements Consumer<M> {

    private final Simulation simulation;
    private final PausableMailbox<M> gate;
    private final Consumer<M> turn;
    private final Runnable failed;

    /// Nearly always one message waits, for which no queue has to be looked at.
    private @Nullable M first;

    private final ArrayDeque<M> further = new ArrayDeque<>();
    private boolean hasFurther;
    private final Runnable hearing = this::hear;
    private boolean isDue;

    /// @param turn what the process does with a message
    /// @param failed called when it has thrown something, which the gate knows then
    ShortWay(Simulation simulation, PausableMailbox<M> gate, Consumer<M> turn, Runnable failed) {
        this.simulation = simulation;
        this.gate = gate;
        this.turn = turn;
        this.failed = failed;
    }

    @Override
    public void accept(M message) {
        if (first == null && !hasFurther) {
            first = message;
        } else {
            further.add(message);
            hasFurther = true;
        }
        if (isDue) return;
        isDue = true;
        simulation.soon(hearing);
    }

    private @Nullable M take() {
        var next = first;
        first = null;
        if (next != null || !hasFurther) return next;
        next = further.poll();
        hasFurther = !further.isEmpty();
        return next;
    }

    private void hear() {
        try {
            for (var next = take(); next != null; next = take()) {
                if (gate.lets(next)) turn.accept(next);
            }
        } catch (RuntimeException thrown) {
            gate.fail(thrown);
            failed.run();
        }
        isDue = false;
    }
}
