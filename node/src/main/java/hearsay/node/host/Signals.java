package hearsay.node.host;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;

/// Overrides the JVM's default signal handling.
///
/// `sun.misc.Signal` is the only API for that. It is called by reflection, because javac's warning
/// about each use of it cannot be suppressed.
public final class Signals {

    private static final String HANDLER_CLASS = "sun.misc.SignalHandler";

    private Signals() {}

    /// Ignores SIGHUP, so that the process outlives its terminal. By default the JVM would exit.
    public static void ignoreHangup() {
        try {
            install("HUP", Class.forName(HANDLER_CLASS).getField("SIG_IGN").get(null));
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("This JVM cannot ignore SIGHUP.", e);
        }
    }

    /// Handles SIGTERM. By default the JVM would start a shutdown that cannot be aborted.
    public static void onTermination(Runnable handler) {
        handle("TERM", handler);
    }

    /// Handles SIGINT. The JVM treats it like SIGTERM, but Redis has a separate directive for it.
    public static void onInterrupt(Runnable handler) {
        handle("INT", handler);
    }

    private static void handle(String name, Runnable handler) {
        InvocationHandler onCall =
                (_, method, arguments) -> {
                    if (method.getDeclaringClass() == Object.class)
                        return method.invoke(handler, arguments);
                    handler.run();
                    return null;
                };
        try {
            Class<?>[] interfaces = {Class.forName(HANDLER_CLASS)};
            install(
                    name,
                    Proxy.newProxyInstance(Signals.class.getClassLoader(), interfaces, onCall));
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("This JVM cannot handle SIG" + name + ".", e);
        }
    }

    private static void install(String name, Object handler) throws ReflectiveOperationException {
        Class<?> signal = Class.forName("sun.misc.Signal");
        signal.getMethod("handle", signal, Class.forName(HANDLER_CLASS))
                .invoke(null, signal.getConstructor(String.class).newInstance(name), handler);
    }
}
