package hearsay.simulations.testkit.fields;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The parts of `sun.misc.Unsafe` that Akka uses, implemented with [VarHandle]s. The test kit
/// substitutes this class wherever Akka refers to Unsafe, about which JDK 24 and later warn, and
/// which a future JDK will reject.
///
/// An offset is an index into a table of all fields requested so far. Netty looks for an instance
/// in `theUnsafe`, finds none, and works without it.
public final class Fields {

    private static final Fields INSTANCE = new Fields();

    /// Copied on write, so that readers need no lock.
    private static volatile VarHandle[] handles = {};

    private static final List<Field> FIELDS = new ArrayList<>();

    private Fields() {}

    /// @return the field's offset, or -1 for an inaccessible field, such as one in the JDK
    public long objectFieldOffset(Field field) {
        synchronized (FIELDS) {
            int index = FIELDS.indexOf(field);
            if (index >= 0) return index;
            VarHandle handle;
            try {
                var owner = field.getDeclaringClass();
                handle =
                        MethodHandles.privateLookupIn(owner, MethodHandles.lookup())
                                .unreflectVarHandle(field);
            } catch (IllegalAccessException _) {
                return -1;
            }
            FIELDS.add(field);
            var more = Arrays.copyOf(handles, FIELDS.size());
            more[FIELDS.size() - 1] = handle;
            handles = more;
            return FIELDS.size() - 1;
        }
    }

    private static VarHandle handleAt(long offset) {
        return handles[(int) offset];
    }

    public @Nullable Object getObject(Object owner, long offset) {
        return handleAt(offset).get(owner);
    }

    public @Nullable Object getObjectVolatile(Object owner, long offset) {
        return handleAt(offset).getVolatile(owner);
    }

    public void putObjectVolatile(Object owner, long offset, @Nullable Object value) {
        handleAt(offset).setVolatile(owner, value);
    }

    public void putOrderedObject(Object owner, long offset, @Nullable Object value) {
        handleAt(offset).setRelease(owner, value);
    }

    public boolean compareAndSwapObject(
            Object owner, long offset, @Nullable Object expected, @Nullable Object value) {
        return handleAt(offset).compareAndSet(owner, expected, value);
    }

    public @Nullable Object getAndSetObject(Object owner, long offset, @Nullable Object value) {
        return handleAt(offset).getAndSet(owner, value);
    }

    public int getIntVolatile(Object owner, long offset) {
        return (int) handleAt(offset).getVolatile(owner);
    }

    public void putIntVolatile(Object owner, long offset, int value) {
        handleAt(offset).setVolatile(owner, value);
    }

    public boolean compareAndSwapInt(Object owner, long offset, int expected, int value) {
        return handleAt(offset).compareAndSet(owner, expected, value);
    }

    public long getLongVolatile(Object owner, long offset) {
        return (long) handleAt(offset).getVolatile(owner);
    }

    public long getAndAddLong(Object owner, long offset, long more) {
        return (long) handleAt(offset).getAndAdd(owner, more);
    }
}
