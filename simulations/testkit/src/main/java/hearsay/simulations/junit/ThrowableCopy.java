package hearsay.simulations.junit;

import org.jspecify.annotations.Nullable;

/// The text and stack trace of an exception from a simulation. The original cannot leave it,
/// because its methods may be simulated code.
final class ThrowableCopy extends RuntimeException {

    private static final long serialVersionUID = 1L;

    /// Limit for the nesting of causes and suppressed exceptions, which may form a cycle.
    private static final int MAX_DEPTH = 10;

    private ThrowableCopy(String text, @Nullable Throwable cause) {
        super(text, cause);
    }

    static Throwable of(Throwable original) {
        return of(original, MAX_DEPTH);
    }

    private static Throwable of(Throwable original, int depth) {
        Throwable cause = original.getCause();
        var copy =
                new ThrowableCopy(
                        original.toString(),
                        cause == null || depth == 0 ? null : of(cause, depth - 1));
        copy.setStackTrace(original.getStackTrace());
        if (depth > 0)
            for (var suppressed : original.getSuppressed())
                copy.addSuppressed(of(suppressed, depth / 2));
        return copy;
    }

    /// Returns the original's text, which starts with the name of its class.
    @Override
    public String toString() {
        return String.valueOf(getMessage());
    }
}
