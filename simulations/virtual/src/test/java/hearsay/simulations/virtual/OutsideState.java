package hearsay.simulations.virtual;

import java.util.concurrent.atomic.AtomicInteger;

/// State that survives a simulation, as a file would, because Hearsay's classes are not simulated.
public final class OutsideState {

    public static final AtomicInteger CALLS = new AtomicInteger();

    private OutsideState() {}
}
