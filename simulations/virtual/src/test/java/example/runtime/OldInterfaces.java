package example.runtime;

import hearsay.simulations.virtual.jvm.Sandbox;

/// Uses an interface with static state.
public final class OldInterfaces {

    private OldInterfaces() {}

    /// The test gives this interface the class file version of an old compiler.
    public interface Counter {
        int[] USES = new int[Boolean.parseBoolean("true") ? 1 : 2];
    }

    public static int countUses(Sandbox sandbox) {
        return ++Counter.USES[0];
    }
}
