package hearsay.simulations.simulator.run;

/// Thrown by a run that has outgrown the heap. The message tells the user how much it needs.
public final class HeapExhaustedError extends OutOfMemoryError {

    private static final long serialVersionUID = 1L;

    public HeapExhaustedError(String message) {
        super(message);
    }
}
