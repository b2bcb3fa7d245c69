package hearsay.simulations.virtual.jvm.thread;

import hearsay.simulations.virtual.jvm.jdk.IdentityHashes;
import hearsay.simulations.virtual.jvm.jdk.JdkInternals;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicInteger;
import javax.management.MBeanServer;
import javax.management.MBeanServerFactory;
import org.jspecify.annotations.Nullable;

/// The JDK's global state, replaced for each simulation.
public final class JdkState {

    /// The number of processors that applications see, whatever the machine has.
    public static final int PROCESSORS = 4;

    private static final long RANDOM_SEED = threadField("threadLocalRandomSeed");
    private static final long RANDOM_PROBE = threadField("threadLocalRandomProbe");
    private static final long RANDOM_SECONDARY = threadField("threadLocalRandomSecondarySeed");

    private final Random random;
    private final SplittableRandom hashSeeds;
    private final AtomicInteger nameCounter = new AtomicInteger(1);
    private final List<Object> retained = new ArrayList<>();
    private final List<AutoCloseable> arenas = new ArrayList<>();
    private final JvmDefaults defaults = new JvmDefaults();
    private int nextHashSeed;
    private @Nullable MBeanServer mbeanServer;

    JdkState(SplittableRandom seeds) {
        random = new Random(seeds.nextLong());
        hashSeeds = seeds.split();
        nextHashSeed = hashSeeds.nextInt();
    }

    public static JdkState current() {
        return Scheduler.current().scheduler().jdkState();
    }

    /// Returns the source of all random values and seeds that applications get from the JDK.
    public Random random() {
        return random;
    }

    /// Returns the counter for the default names of threads, pools and timers.
    public AtomicInteger nameCounter() {
        return nameCounter;
    }

    /// Returns the identity hash of an object, which gets a seeded one if it has none yet.
    public int identityHash(Object object) {
        int hash = IdentityHashes.assign(object, nextHashSeed);
        if (hash == IdentityHashes.hashFor(nextHashSeed)) nextHashSeed = hashSeeds.nextInt();
        return hash;
    }

    /// Keeps the target of a [Reference] until the simulation ends, so that no application can
    /// observe when the garbage collector runs.
    public void retain(Object referent) {
        retained.add(referent);
    }

    /// Frees native memory when the simulation ends, which never lets a pool shut down.
    public void closeAtEnd(AutoCloseable arena) {
        arenas.add(arena);
    }

    public MBeanServer mbeanServer() {
        if (mbeanServer == null) mbeanServer = MBeanServerFactory.newMBeanServer();
        return mbeanServer;
    }

    boolean hasOwnDefaultHandler() {
        return defaults.isHandlerChanged();
    }

    void seedThreadLocalRandom(Thread thread) {
        JdkInternals.putLong(thread, RANDOM_SEED, random.nextLong());
        // Zero would mean "not initialized".
        JdkInternals.putInt(thread, RANDOM_PROBE, 1);
        JdkInternals.putInt(thread, RANDOM_SECONDARY, random.nextInt() | 1);
    }

    void close() {
        // Static fields of the application keep this object reachable until they are reset.
        retained.clear();
        for (var arena : arenas) {
            try {
                arena.close();
            } catch (Exception _) {
                // It is closed already, frees itself, or is confined to a thread that is gone.
            }
        }
        arenas.clear();
        defaults.restore();
    }

    private static long threadField(String name) {
        return JdkInternals.fieldOffset(Thread.class, name);
    }
}
