package hearsay.simulations.simulator.load.workload;

import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/// Names and selects the keys of one workload: `counter:0`, `counter:1` ….
final class KeyNames {

    /// The number of keys whose names are kept. A workload may have a billion, and use few of them.
    private static final int MAX_CACHED = 1 << 16;

    private final String prefix;
    private final Workload workload;
    private final KeyChooser chooser;
    private final @Nullable String[] names;
    private final byte[] @Nullable [] bytes;

    KeyNames(String name, Workload workload) {
        prefix = name + ":";
        this.workload = workload;
        chooser = new KeyChooser(workload.distribution(), workload.keys());
        names = new String[Math.min(workload.keys(), MAX_CACHED)];
        bytes = new byte[names.length][];
    }

    int size() {
        return workload.keys();
    }

    int choose(RandomGenerator rng) {
        return chooser.next(rng);
    }

    /// Decides at random whether the next operation is a read.
    boolean shouldRead(RandomGenerator rng) {
        return workload.reads() > 0 && rng.nextDouble() < workload.reads();
    }

    int valueSize() {
        return workload.valueSize();
    }

    /// Returns whether an operation can keep a connection to itself from WATCH to EXEC.
    boolean canWatch() {
        return workload.pipeline() == 1 && !workload.isUnthrottled();
    }

    boolean owns(String key) {
        return key.startsWith(prefix);
    }

    String name(int key) {
        if (key >= names.length) return prefix + key;
        var cached = names[key];
        if (cached != null) return cached;
        var name = prefix + key;
        names[key] = name;
        return name;
    }

    byte[] bytes(int key) {
        if (key >= bytes.length) return ValueCodec.ascii(name(key));
        var cached = bytes[key];
        if (cached != null) return cached;
        var name = ValueCodec.ascii(name(key));
        bytes[key] = name;
        return name;
    }
}
