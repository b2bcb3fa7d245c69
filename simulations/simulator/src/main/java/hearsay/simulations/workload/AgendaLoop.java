package hearsay.simulations.workload;

import hearsay.client.connection.Loop;
import hearsay.simulations.runtime.Agenda;
import hearsay.simulations.runtime.Simulation;
import hearsay.simulations.runtime.Turns;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/// A client's loop in virtual time: the thread of the simulation. Everybody is on it but code that
/// blocks, which has threads of its own ([Turns]).
///
/// What a task executes comes after it, at the same nanosecond, as on any event loop: so requests
/// that are made in one go leave together.
public final class AgendaLoop implements Loop {

    private final Agenda agenda;
    private final @Nullable Turns turns;

    /// A loop for clients that never block.
    public AgendaLoop(Agenda agenda) {
        this.agenda = agenda;
        turns = null;
    }

    public AgendaLoop(Simulation simulation) {
        agenda = simulation.agenda();
        turns = simulation.turns();
    }

    @Override
    public void execute(Runnable task) {
        var unused = agenda.after(0, task);
    }

    @Override
    public Timer schedule(long delayNanos, Runnable task) {
        return agenda.after(delayNanos, task)::cancel;
    }

    @Override
    public long nanoTime() {
        return agenda.nanos();
    }

    @Override
    public boolean inLoop() {
        return turns == null || turns.isSimulation();
    }

    @Override
    public <T> T await(CompletionStage<T> done) {
        if (turns == null) throw new IllegalStateException("there are no threads that may block");
        return turns.await(done);
    }
}
