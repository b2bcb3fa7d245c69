package hearsay.simulations.virtual.jvm.thread;

import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// A dedicated thread for a simulation, which its caller can abandon if it gets stuck.
public final class SupervisedThread<T extends @Nullable Object> extends Thread {

    /// Application threads run on top of the simulation's frames.
    private static final long STACK_BYTES = 8L << 20;

    private final Supplier<T> simulation;
    private final CompletableFuture<Supplier<T>> outcome = new CompletableFuture<>();

    private SupervisedThread(Supplier<T> simulation) {
        super(null, null, "hearsay-simulation", STACK_BYTES);
        this.simulation = simulation;
        setDaemon(true);
    }

    /// Runs a simulation on a new thread, and returns or throws what it does.
    public static <T extends @Nullable Object> T call(Supplier<T> simulation) {
        var thread = new SupervisedThread<>(simulation);
        thread.start();
        return thread.outcome.join().get();
    }

    @Override
    public void run() {
        outcome.complete(capture(simulation));
    }

    void abandon(SimulationEscapeException cause) {
        outcome.complete(() -> {
            throw cause;
        });
    }

    /// Runs an action, and returns a supplier that repeats its result or exception on another
    /// thread.
    public static <T extends @Nullable Object> Supplier<T> capture(Supplier<T> action) {
        try {
            T result = action.get();
            return () -> result;
        } catch (Throwable e) {
            return () -> {
                throw SupervisedThread.<RuntimeException>rethrow(e);
            };
        }
    }

    @SuppressWarnings("unchecked")
    private static <E extends Throwable> E rethrow(Throwable thrown) throws E {
        throw (E) thrown;
    }
}
