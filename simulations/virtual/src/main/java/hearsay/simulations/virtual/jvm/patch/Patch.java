package hearsay.simulations.virtual.jvm.patch;

import org.jspecify.annotations.Nullable;

/// A change to the JDK's classes that calls a method of [JdkHooks] for simulated threads, and
/// leaves all others alone. Names are in the JVM's internal form.
sealed interface Patch {

    /// Returns the class to change, or the prefix of several followed by `*`.
    String target();

    /// Says which thread must be simulated for the hook to be called.
    enum Subject {
        CALLER,
        /// The receiver of a patched method, or the last argument of a redirected call.
        ARGUMENT
    }

    enum Position {
        BEFORE,
        INSTEAD,
        /// Only for a void method, and with the caller as the subject.
        AFTER
    }

    /// Calls a hook at the start of a method, in place of its body, or at its end. The hook gets as
    /// many of the receiver and the arguments as it has parameters.
    ///
    /// @param method the name, and as much of the descriptor as it takes to choose among overloads
    /// @param condition a hook that must also return true for the body to be replaced
    record MethodPatch(
            String target,
            String method,
            Position position,
            String hook,
            Subject subject,
            @Nullable String condition)
            implements Patch {

        MethodPatch when(String conditionHook) {
            return new MethodPatch(target, method, position, hook, subject, conditionHook);
        }

        MethodPatch onSimulatedReceiver() {
            return new MethodPatch(target, method, position, hook, Subject.ARGUMENT, condition);
        }
    }

    /// Redirects the calls of a native method. The hook gets as many of the last operands as it has
    /// parameters.
    record CallPatch(
            String target,
            boolean isStatic,
            String owner,
            String name,
            String descriptor,
            String hook,
            Subject subject)
            implements Patch {}

    /// Passes each value that is read from a static field through a hook.
    record FieldPatch(String target, String field, String hook) implements Patch {}

    /// Makes `synchronized` blocks enter the simulated monitor too.
    ///
    /// @param hook enters it, and returns the object whose real monitor is entered
    record MonitorPatch(String target, String hook) implements Patch {

        static final String EXIT_HOOK = "exitMonitor";
    }

    /// Passes the exception of each `catch (Throwable)` through a hook.
    record CatchPatch(String target, String hook) implements Patch {}

    default boolean isForOneClass() {
        return !target().endsWith("*");
    }

    default boolean appliesTo(String className) {
        return isForOneClass()
                ? className.equals(target())
                : className.regionMatches(0, target(), 0, target().length() - 1);
    }
}
