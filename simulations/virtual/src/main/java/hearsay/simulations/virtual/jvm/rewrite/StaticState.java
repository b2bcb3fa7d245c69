package hearsay.simulations.virtual.jvm.rewrite;

import static java.lang.invoke.MethodType.methodType;

import hearsay.simulations.virtual.jvm.jdk.IdentityHashes;
import hearsay.simulations.virtual.jvm.jdk.JdkInternals;
import hearsay.simulations.virtual.jvm.thread.Scheduler;
import hearsay.simulations.virtual.jvm.thread.Signal;
import hearsay.simulations.virtual.jvm.thread.SimulatedThread;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/// Initializes application classes once per simulation, as the JVM does once per class loader.
///
/// [ClassRewriter] turns each static initializer into an ordinary method, and puts a check before
/// every use of a class that the JVM would initialize it for (JLS 12.4.1). After [#reset], classes
/// are initialized again lazily, in the same order as in a new JVM. A seed therefore behaves the
/// same alone as after other seeds. An initializer may also block, which a real one could not.
public final class StaticState {

    /// The maximum number of classes with static state, in all loaders together.
    private static final int MAX_CLASSES = 1 << 18;

    /// Whether each class has been initialized in this simulation, by ID. It has a fixed size so
    /// that the check compiles to a single load.
    static final boolean[] IS_INITIALIZED = new boolean[MAX_CLASSES];

    private static final @Nullable Entry[] ENTRIES = new Entry[MAX_CLASSES];

    /// The entries whose initialization has begun in this simulation.
    private static final List<Entry> USED = new ArrayList<>();

    private static int count;
    private static long simulationNumber;

    private static final ClassValue<Integer> IDS =
            new ClassValue<>() {
                @Override
                protected Integer computeValue(Class<?> type) {
                    var info =
                            type.getClassLoader() instanceof ApplicationLoader loader
                                    ? loader.info(type.getName().replace('.', '/'))
                                    : null;
                    return info == null ? ClassInfo.NO_ID : info.initializationId();
                }
            };

    private static final ClassValue<Map<String, Enum<?>>> ENUM_CONSTANTS =
            new ClassValue<>() {
                @Override
                protected Map<String, Enum<?>> computeValue(Class<?> type) {
                    return new ConcurrentHashMap<>();
                }
            };

    private StaticState() {}

    /// Marks all application classes as not initialized.
    public static synchronized void reset() {
        for (var entry : USED) entry.reset();
        USED.clear();
        simulationNumber++;
    }

    static synchronized long simulationNumber() {
        return simulationNumber;
    }

    /// Initializes a class that is used through reflection, if it is an application's.
    public static void initialize(Class<?> type) {
        if (!(type.getClassLoader() instanceof ApplicationLoader)) return;
        int id = IDS.get(type);
        if (id != ClassInfo.NO_ID && !IS_INITIALIZED[id]) initialize(id);
    }

    static void initialize(int id) {
        var entry = ENTRIES[id];
        // A leftover of an earlier simulation, such as a cleaner, must not disturb the current one.
        if (entry != null && !Scheduler.isForeignThread()) entry.initialize();
    }

    static synchronized int register(ClassInfo info) {
        if (count == MAX_CLASSES)
            throw new IllegalStateException(
                    "More than %s simulated classes have static fields. Reuse one ApplicationLoader for all seeds."
                            .formatted(MAX_CLASSES));
        ENTRIES[count] = new Entry(count, info);
        return count++;
    }

    /// Returns the first object that was ever created for an enum constant. Later initializations
    /// construct that object again, because annotations and `switch` statements cache it.
    static Enum<?> canonical(Enum<?> constant) {
        var first = ENUM_CONSTANTS.get(constant.getClass()).putIfAbsent(constant.name(), constant);
        if (first != null) return first;
        int _ = IdentityHashes.assign(constant, constant.name().hashCode());
        return constant;
    }

    private static synchronized void markUsed(Entry entry) {
        USED.add(entry);
    }

    /// The initialization state of one class, as in JLS 12.4.2.
    private static final class Entry {

        private final int id;
        private final ClassInfo info;
        private final List<Field[]> mirroredFields = new ArrayList<>();
        private @Nullable Class<?> type;
        private @Nullable MethodHandle initializer;
        private @Nullable Thread initializingThread;
        private @Nullable Signal finished;
        private @Nullable Throwable failure;

        Entry(int id, ClassInfo info) {
            this.id = id;
            this.info = info;
        }

        void reset() {
            IS_INITIALIZED[id] = false;
            initializingThread = null;
            finished = null;
            failure = null;
            if (type == null || !type.isEnum()) return;
            // Makes Enum.valueOf and EnumSet call values() again, which initializes the class.
            for (String cache : List.of("enumConstants", "enumConstantDirectory"))
                JdkInternals.putReference(type, JdkInternals.fieldOffset(Class.class, cache), null);
        }

        void initialize() {
            if (initializingThread == Thread.currentThread()) return;
            while (initializingThread != null) {
                if (!Scheduler.isSimulated()) return;
                if (finished == null) finished = new Signal();
                finished.await(SimulatedThread.NEVER);
            }
            if (IS_INITIALIZED[id]) return;
            if (failure != null)
                throw (Error)
                        new NoClassDefFoundError("Could not initialize class " + binaryName())
                                .initCause(failure);
            markUsed(this);
            runInitializer();
        }

        private void runInitializer() {
            initializingThread = Thread.currentThread();
            // The initializer's own uses of the class take the fast path, until others get a turn.
            IS_INITIALIZED[id] = true;
            Runnable exclude = () -> IS_INITIALIZED[id] = false;
            List<Runnable> beforeBlocking =
                    Scheduler.isSimulated()
                            ? Scheduler.current().beforeBlocking()
                            : new ArrayList<>();
            beforeBlocking.add(exclude);
            try {
                initializer().invokeExact();
                mirrorFields();
                IS_INITIALIZED[id] = true;
            } catch (Throwable e) {
                IS_INITIALIZED[id] = false;
                failure = e;
                throw e instanceof Error error ? error : new ExceptionInInitializerError(e);
            } finally {
                beforeBlocking.removeLast();
                initializingThread = null;
                if (finished != null) finished.signalAll();
            }
        }

        private MethodHandle initializer() throws ReflectiveOperationException {
            if (initializer != null) return initializer;
            var loaded = Class.forName(binaryName(), true, info.loader());
            type = loaded;
            if (info.isInterface()) {
                var companion = info.loader().loadClass(binaryName() + ClassInfo.COMPANION_SUFFIX);
                for (var field : companion.getDeclaredFields())
                    if (!field.getType().isPrimitive())
                        mirroredFields.add(
                                new Field[] {field, loaded.getDeclaredField(field.getName())});
            }
            initializer =
                    MethodHandles.privateLookupIn(loaded, MethodHandles.lookup())
                            .findStatic(loaded, ClassRewriter.INITIALIZE, methodType(void.class));
            return initializer;
        }

        /// Copies the fields of an interface back from its companion, for code that reads them by
        /// reflection.
        private void mirrorFields() throws IllegalAccessException {
            for (var pair : mirroredFields) JdkInternals.putStatic(pair[1], pair[0].get(null));
        }

        private String binaryName() {
            return info.name().replace('/', '.');
        }
    }
}
