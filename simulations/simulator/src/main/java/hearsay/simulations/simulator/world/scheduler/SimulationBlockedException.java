package hearsay.simulations.simulator.world.scheduler;

import java.util.Arrays;
import java.util.List;

/// Thrown when code in virtual time blocks on something outside the simulation or loops forever,
/// which would stall the whole simulation.
public final class SimulationBlockedException extends IllegalStateException {

    private static final long serialVersionUID = 1;

    private static final List<String> JDK_PACKAGES = List.of("java.", "javax.", "jdk.", "sun.");

    SimulationBlockedException(Thread thread) {
        super(describe(thread.getName(), thread.getState(), thread.getStackTrace()));
    }

    SimulationBlockedException(Throwable cause) {
        super(
                cause.getMessage() + " It happened at " + callSite(cause.getStackTrace()) + ".",
                cause);
    }

    private static String describe(String name, Thread.State state, StackTraceElement[] stack) {
        String activity =
                state == Thread.State.RUNNABLE
                        ? "loops forever, or blocks on real I/O"
                        : "waits in " + blockingCall(stack);
        return "%s %s, at %s. In virtual time only the client's calls and TimeAndChance may block: use TimeAndChance.sleep, and hold no JVM lock while waiting."
                .formatted(name, activity, callSite(stack));
    }

    /// Returns the JDK method that the code called.
    private static String blockingCall(StackTraceElement[] stack) {
        String last = "";
        for (var frame : stack) {
            if (!isJdkFrame(frame)) break;
            String type = frame.getClassName();
            last = type.substring(type.lastIndexOf('.') + 1) + "." + frame.getMethodName();
        }
        return last.isEmpty() ? "a synchronized block" : last;
    }

    /// Returns the calling line, preferring one in the user's own code.
    private static String callSite(StackTraceElement[] stack) {
        var nonJdkFrames = Arrays.stream(stack).filter(frame -> !isJdkFrame(frame)).toList();
        return nonJdkFrames.stream()
                .filter(frame -> !frame.getClassName().startsWith("hearsay."))
                .findFirst()
                .or(() -> nonJdkFrames.stream().findFirst())
                .map(StackTraceElement::toString)
                .orElse("an unknown line");
    }

    private static boolean isJdkFrame(StackTraceElement frame) {
        return JDK_PACKAGES.stream().anyMatch(frame.getClassName()::startsWith);
    }
}
