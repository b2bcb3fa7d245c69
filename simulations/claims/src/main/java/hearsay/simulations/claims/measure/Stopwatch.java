package hearsay.simulations.claims.measure;

/// Times a piece of work.
public final class Stopwatch {

    private Stopwatch() {}

    public static double timeMillis(Runnable work) {
        long startNanos = System.nanoTime();
        work.run();
        return (System.nanoTime() - startNanos) / 1e6;
    }
}
