package hearsay.simulations.simulator.world;

/// Ends the phases of a run at the time that [World#interruptAt] was given.
public final class InterruptedRunException extends RuntimeException {
    private static final long serialVersionUID = 1;

    InterruptedRunException() {
        super(null, null, false, false);
    }
}
