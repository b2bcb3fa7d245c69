package hearsay.simulations.virtual.jvm.thread;

import java.util.ArrayList;
import java.util.List;

/// A condition variable for simulated threads. It needs no lock, because only one thread runs at a
/// time.
public final class Signal {

    private final List<SimulatedThread> waiters = new ArrayList<>();

    /// Blocks the calling thread until a signal, an interrupt or the deadline. It may also return
    /// early, so call it in a loop.
    public void await(long deadline) {
        var thread = Scheduler.current();
        waiters.add(thread);
        thread.block(deadline);
        waiters.remove(thread);
    }

    public void signalAll() {
        for (int i = 0; i < waiters.size(); i++) waiters.get(i).wake();
    }
}
