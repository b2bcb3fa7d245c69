package hearsay.simulations.virtual.jvm.jdk;

import com.sun.tools.attach.VirtualMachine;
import java.lang.instrument.Instrumentation;
import org.jspecify.annotations.Nullable;

/// The only class of the agent's jar, which [Agent] writes at run time. It must not use any other
/// class of Hearsay.
public final class AgentMain {

    private static volatile @Nullable Instrumentation instrumentation;

    private AgentMain() {}

    /// Loads the agent into another JVM. A JVM may not attach to itself without a command-line
    /// option.
    ///
    /// @param args the process ID and the path of the jar
    public static void main(String[] args) throws Exception {
        var target = VirtualMachine.attach(args[0]);
        try {
            target.loadAgent(args[1]);
        } finally {
            target.detach();
        }
    }

    public static void agentmain(String options, Instrumentation granted) {
        instrumentation = granted;
    }

    public static @Nullable Instrumentation instrumentation() {
        return instrumentation;
    }
}
