package hearsay.simulations.virtual.jvm.thread;

import java.util.Arrays;
import java.util.List;

/// Thrown on the simulation's thread when application code reaches outside the simulation or never
/// yields. The stack trace is that of the application's thread.
public final class SimulationEscapeException extends IllegalStateException {

    private static final long serialVersionUID = 1;

    private static final List<String> RUNTIME_PACKAGES =
            List.of(
                    "java.",
                    "javax.",
                    "jdk.",
                    "sun.",
                    "com.sun.",
                    "hearsay.simulations.virtual.jvm.");

    private static final List<String> LIBRARY_PACKAGES =
            List.of(
                    "redis.clients.",
                    "io.lettuce.",
                    "io.netty.",
                    "org.redisson.",
                    "reactor.",
                    "org.apache.commons.pool2.",
                    "org.springframework.");

    /// @param action a verb phrase, such as "starts a process"
    /// @param advice a sentence that says what to do
    SimulationEscapeException(
            String threadName, String action, String advice, StackTraceElement[] stack) {
        super("Thread \"%s\" %s, at %s. %s".formatted(threadName, action, callSite(stack), advice));
        setStackTrace(stack);
    }

    /// Returns the innermost frame of the user's own code, or else of a library.
    static String callSite(StackTraceElement[] stack) {
        var frames =
                Arrays.stream(applicationFrames(stack))
                        .filter(frame -> !isIn(RUNTIME_PACKAGES, frame))
                        .toList();
        return frames.stream()
                .filter(frame -> !isIn(LIBRARY_PACKAGES, frame))
                .findFirst()
                .or(() -> frames.stream().findFirst())
                .map(frame ->
                        "%s.%s(%s:%s)"
                                .formatted(
                                        frame.getClassName(),
                                        frame.getMethodName(),
                                        frame.getFileName(),
                                        frame.getLineNumber()))
                .orElse("a line of the JDK");
    }

    /// Removes the frames of the simulation, on top of which a running application thread sits.
    static StackTraceElement[] applicationFrames(StackTraceElement[] stack) {
        for (int i = 0; i < stack.length; i++) {
            if (stack[i].getClassName().equals(SimulatedThread.class.getName())
                    && stack[i].getMethodName().equals("runBody")) return Arrays.copyOf(stack, i);
        }
        return stack;
    }

    private static boolean isIn(List<String> packages, StackTraceElement frame) {
        return packages.stream().anyMatch(frame.getClassName()::startsWith);
    }
}
