package hearsay.simulations.virtual.jvm.jdk;

import static java.lang.invoke.MethodType.methodType;

import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.reflect.Field;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Opens `java.base` to this module, and wraps the few operations of the JDK's internal `Unsafe`
/// that the runtime needs. They are method handles because the module is compiled against the
/// public API.
public final class JdkInternals {

    static {
        var self = Set.of(JdkInternals.class.getModule());
        Agent.instrumentation()
                .redefineModule(
                        Object.class.getModule(),
                        Set.of(),
                        Map.of(),
                        Map.of(
                                "java.lang", self,
                                "jdk.internal.misc", self,
                                "jdk.internal.vm", self),
                        Set.of(),
                        Map.of());
    }

    private static final Class<?> UNSAFE = type("jdk.internal.misc.Unsafe");
    private static final MethodHandle FIELD_OFFSET =
            unsafe("objectFieldOffset", long.class, Class.class, String.class);
    private static final MethodHandle STATIC_OFFSET =
            unsafe("staticFieldOffset", long.class, Field.class);
    private static final MethodHandle ALLOCATE =
            unsafe("allocateInstance", Object.class, Class.class);
    private static final MethodHandle GET_INT =
            unsafe("getInt", int.class, Object.class, long.class);
    private static final MethodHandle GET_LONG =
            unsafe("getLong", long.class, Object.class, long.class);
    private static final MethodHandle PUT_INT =
            unsafe("putInt", void.class, Object.class, long.class, int.class);
    private static final MethodHandle PUT_LONG =
            unsafe("putLong", void.class, Object.class, long.class, long.class);
    private static final MethodHandle PUT_REFERENCE =
            unsafe("putReference", void.class, Object.class, long.class, Object.class);
    private static final MethodHandle GET_REFERENCE =
            unsafe("getReferenceVolatile", Object.class, Object.class, long.class);
    private static final MethodHandle PARK = unsafe("park", void.class, boolean.class, long.class);

    private JdkInternals() {}

    /// Defines a class in the package `jdk.internal.misc`, where all of `java.base` can call it.
    public static Class<?> defineInJavaBase(byte[] classFile) {
        try {
            return lookupIn(UNSAFE).defineClass(classFile);
        } catch (IllegalAccessException e) {
            throw unchecked(e);
        }
    }

    public static long fieldOffset(Class<?> type, String field) {
        try {
            return (long) FIELD_OFFSET.invokeExact(type, field);
        } catch (Throwable e) {
            throw unchecked(e);
        }
    }

    /// Creates an object without running a constructor.
    public static <T> T allocate(Class<T> type) {
        try {
            return type.cast((Object) ALLOCATE.invokeExact(type));
        } catch (Throwable e) {
            throw unchecked(e);
        }
    }

    /// Sets a static field of a reference type, even a final one.
    public static void putStatic(Field field, @Nullable Object value) {
        try {
            putReference(field.getDeclaringClass(), (long) STATIC_OFFSET.invokeExact(field), value);
        } catch (Throwable e) {
            throw unchecked(e);
        }
    }

    /// @param base null if the offset is an absolute address
    static int getInt(@Nullable Object base, long offset) {
        try {
            return (int) GET_INT.invokeExact(base, offset);
        } catch (Throwable e) {
            throw unchecked(e);
        }
    }

    static long getLong(Object base, long offset) {
        try {
            return (long) GET_LONG.invokeExact(base, offset);
        } catch (Throwable e) {
            throw unchecked(e);
        }
    }

    /// @param base null if the offset is an absolute address
    public static void putInt(@Nullable Object base, long offset, int value) {
        try {
            PUT_INT.invokeExact(base, offset, value);
        } catch (Throwable e) {
            throw unchecked(e);
        }
    }

    public static void putLong(Object base, long offset, long value) {
        try {
            PUT_LONG.invokeExact(base, offset, value);
        } catch (Throwable e) {
            throw unchecked(e);
        }
    }

    public static void putReference(Object base, long offset, @Nullable Object value) {
        try {
            PUT_REFERENCE.invokeExact(base, offset, value);
        } catch (Throwable e) {
            throw unchecked(e);
        }
    }

    public static @Nullable Object getReference(@Nullable Object base, long offset) {
        try {
            return (Object) GET_REFERENCE.invokeExact(base, offset);
        } catch (Throwable e) {
            throw unchecked(e);
        }
    }

    /// Blocks the operating system's thread in real time, even if the caller is simulated.
    public static void parkCarrier(long nanos) {
        try {
            PARK.invokeExact(false, nanos);
        } catch (Throwable e) {
            throw unchecked(e);
        }
    }

    static Class<?> type(String name) {
        try {
            return Class.forName(name);
        } catch (ClassNotFoundException e) {
            throw unchecked(e);
        }
    }

    static MethodHandle virtualMethod(Class<?> owner, String name, MethodType type) {
        try {
            return lookupIn(owner).findVirtual(owner, name, type);
        } catch (ReflectiveOperationException e) {
            throw unchecked(e);
        }
    }

    static MethodHandle staticMethod(Class<?> owner, String name, MethodType type) {
        try {
            return lookupIn(owner).findStatic(owner, name, type);
        } catch (ReflectiveOperationException e) {
            throw unchecked(e);
        }
    }

    static MethodHandle constructor(Class<?> owner, Class<?>... parameters) {
        try {
            return lookupIn(owner).findConstructor(owner, methodType(void.class, parameters));
        } catch (ReflectiveOperationException e) {
            throw unchecked(e);
        }
    }

    static RuntimeException unchecked(Throwable thrown) {
        if (thrown instanceof Error error) throw error;
        return thrown instanceof RuntimeException e ? e : new IllegalStateException(thrown);
    }

    private static MethodHandles.Lookup lookupIn(Class<?> type) throws IllegalAccessException {
        return MethodHandles.privateLookupIn(type, MethodHandles.lookup());
    }

    private static MethodHandle unsafe(String name, Class<?> result, Class<?>... parameters) {
        try {
            Object instance = staticMethod(UNSAFE, "getUnsafe", methodType(UNSAFE)).invoke();
            return virtualMethod(UNSAFE, name, methodType(result, parameters)).bindTo(instance);
        } catch (Throwable e) {
            throw unchecked(e);
        }
    }
}
