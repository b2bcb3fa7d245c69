package hearsay.simulations.virtual.jvm.jdk;

import static java.lang.invoke.MethodType.methodType;

import java.lang.invoke.MethodHandle;

/// Controls the identity hashes that the current operating-system thread assigns, and with them the
/// iteration order of hash tables whose keys do not override `hashCode`.
///
/// HotSpot draws identity hashes from a xorshift generator of four words in each thread's native
/// structure. Seeding it is not enough: the JDK draws hashes whenever it initializes something for
/// the first time, which shifts the sequence between the first seed and later ones. A generator of
/// all zeros stays zero and gives every object the same hash, like `-XX:hashCode=2` but for one
/// thread and without a command-line option.
public final class IdentityHashes {

    // The initial state of every thread's generator; the word X is random.
    private static final int INITIAL_W = 273326509;
    private static final int INITIAL_Y = 842502087;
    private static final int INITIAL_Z = 0x8767;

    /// The generator is in the first part of the structure, which is larger than this.
    private static final int SEARCH_BYTES = 1536;

    private static final long NATIVE_THREAD = JdkInternals.fieldOffset(Thread.class, "eetop");
    private static final MethodHandle CARRIER =
            JdkInternals.staticMethod(
                    Thread.class, "currentCarrierThread", methodType(Thread.class));

    /// The offset of the words W, X, Y and Z in the native structure.
    private static final int GENERATOR_OFFSET = findGenerator();

    private final long address = generatorAddress();
    private final int[] saved = new int[4];

    /// Gives all objects that are first hashed on this thread the same hash, until [#restore].
    public void makeConstant() {
        for (int i = 0; i < saved.length; i++) {
            saved[i] = JdkInternals.getInt(null, address + 4L * i);
            JdkInternals.putInt(null, address + 4L * i, 0);
        }
    }

    public void restore() {
        for (int i = 0; i < saved.length; i++)
            JdkInternals.putInt(null, address + 4L * i, saved[i]);
    }

    /// Returns the identity hash of an object. If it has none yet, it gets [#hashFor] the seed.
    public static int assign(Object object, int seed) {
        var generator = new IdentityHashes();
        generator.makeConstant();
        JdkInternals.putInt(null, generator.address, seed);
        int hash = System.identityHashCode(object);
        generator.restore();
        return hash;
    }

    /// Returns the generator's next output when W is the seed and the other words are zero.
    public static int hashFor(int seed) {
        return (seed ^ (seed >>> 19)) & Integer.MAX_VALUE;
    }

    /// @throws IllegalStateException if this JVM computes identity hashes differently
    public static void verify() {
        int seed = 0x5EED_1234;
        if (assign(new Object(), seed) != hashFor(seed)) throw unsupported();
    }

    private static long generatorAddress() {
        try {
            Thread carrier = (Thread) CARRIER.invokeExact();
            return JdkInternals.getLong(carrier, NATIVE_THREAD) + GENERATOR_OFFSET;
        } catch (Throwable e) {
            throw JdkInternals.unchecked(e);
        }
    }

    /// Looks for the initial state in a new thread, which has not hashed anything yet.
    private static int findGenerator() {
        var probe = new IdleThread();
        probe.start();
        try {
            long start = JdkInternals.getLong(probe, NATIVE_THREAD);
            for (int offset = 0; offset < SEARCH_BYTES; offset += 4) {
                if (JdkInternals.getInt(null, start + offset) == INITIAL_W
                        && JdkInternals.getInt(null, start + offset + 8) == INITIAL_Y
                        && JdkInternals.getInt(null, start + offset + 12) == INITIAL_Z)
                    return offset;
            }
            throw unsupported();
        } finally {
            probe.isDone = true;
        }
    }

    private static IllegalStateException unsupported() {
        return new IllegalStateException(
                "Identity hashes cannot be made deterministic on %s. Use a HotSpot JVM, such as Temurin, without -XX:hashCode."
                        .formatted(System.getProperty("java.vm.name")));
    }

    private static final class IdleThread extends Thread {

        volatile boolean isDone;

        @Override
        @SuppressWarnings("ThreadPriorityCheck")
        public void run() {
            while (!isDone) Thread.yield();
        }
    }
}
