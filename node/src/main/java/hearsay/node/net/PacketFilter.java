package hearsay.node.net;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_BYTE;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_SHORT;

import java.io.File;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemoryLayout;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteOrder;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Makes Linux discard every packet that arrives for a socket, before TCP sees it. The peer gets no
/// acknowledgement and no reset, as from a host that has lost power. See SO_ATTACH_FILTER in
/// socket(7), which needs no privileges.
///
/// Calls the C library rather than Netty's native transport, which the test kit omits.
public final class PacketFilter {

    /// The architectures for which the constants and the layouts below hold.
    private static final Set<String> ARCHITECTURES = Set.of("amd64", "aarch64");

    private static final int SOL_SOCKET = 1;
    private static final int SO_ATTACH_FILTER = 26;
    private static final short AF_INET = 2;
    private static final short AF_INET6 = 10;

    /// The BPF instruction "return a constant", which is the number of bytes to keep.
    private static final short BPF_RET_K = 6;

    private static final int SOCK_FPROG_BYTES = 16;
    private static final int SOCK_FILTER_BYTES = 8;
    private static final int SOCKADDR_BYTES = 128;

    private static @Nullable PacketFilter instance;

    private final MethodHandle setsockopt;
    private final MethodHandle getsockname;
    private final MethodHandle getpeername;

    /// A `struct sock_fprog`, followed by its one instruction.
    private final MemorySegment program = allocate(SOCK_FPROG_BYTES + SOCK_FILTER_BYTES);

    /// A `struct sockaddr_storage`, followed by its length.
    private final MemorySegment name = allocate(SOCKADDR_BYTES + Integer.BYTES);

    /// @throws IOException with the reason, if this system has no socket filters
    public static void checkAvailable() throws IOException {
        var _ = get();
    }

    /// Returns the one instance, and links the C functions on first use.
    static synchronized PacketFilter get() throws IOException {
        if (instance == null) instance = new PacketFilter();
        return instance;
    }

    private PacketFilter() throws IOException {
        String system = System.getProperty("os.name");
        String architecture = System.getProperty("os.arch");
        if (!system.equals("Linux") || !ARCHITECTURES.contains(architecture))
            throw new IOException(
                    "it needs Linux on amd64 or aarch64, but this is %s on %s"
                            .formatted(system, architecture));
        try {
            setsockopt = function("setsockopt", JAVA_INT, JAVA_INT, JAVA_INT, ADDRESS, JAVA_INT);
            getsockname = function("getsockname", JAVA_INT, ADDRESS, ADDRESS);
            getpeername = function("getpeername", JAVA_INT, ADDRESS, ADDRESS);
        } catch (IllegalCallerException | UnsupportedOperationException e) {
            throw new IOException(
                    "this JVM cannot call the C library; start it with --enable-native-access=ALL-UNNAMED",
                    e);
        }
        program.set(JAVA_SHORT, 0, (short) 1);
        program.set(ADDRESS, Long.BYTES, program.asSlice(SOCK_FPROG_BYTES));
        program.set(JAVA_SHORT, SOCK_FPROG_BYTES, BPF_RET_K);
    }

    /// Attaches the filter to a socket, for the rest of its life.
    void attachTo(int descriptor) throws IOException {
        int result =
                call(
                        setsockopt,
                        descriptor,
                        SOL_SOCKET,
                        SO_ATTACH_FILTER,
                        program,
                        SOCK_FPROG_BYTES);
        if (result != 0) throw new IOException("the kernel refuses the socket filter");
    }

    /// Returns the descriptor of a connection of this process, which the JDK's channels hide.
    synchronized int findDescriptor(InetSocketAddress local, InetSocketAddress remote)
            throws IOException {
        String[] descriptors = new File("/proc/self/fd").list();
        if (descriptors == null) throw new IOException("/proc/self/fd cannot be read");
        for (String each : descriptors) {
            int descriptor = Integer.parseInt(each);
            if (readName(getpeername, descriptor).equals(Optional.of(remote))
                    && readName(getsockname, descriptor).equals(Optional.of(local)))
                return descriptor;
        }
        throw new IOException("this process has no connection from " + remote);
    }

    private Optional<InetSocketAddress> readName(MethodHandle function, int descriptor)
            throws IOException {
        name.set(JAVA_INT, SOCKADDR_BYTES, SOCKADDR_BYTES);
        if (call(function, descriptor, name, name.asSlice(SOCKADDR_BYTES)) != 0)
            return Optional.empty();
        short family = name.get(JAVA_SHORT, 0);
        if (family != AF_INET && family != AF_INET6) return Optional.empty();
        byte[] address =
                (family == AF_INET ? name.asSlice(4, 4) : name.asSlice(8, 16)).toArray(JAVA_BYTE);
        int port = Short.toUnsignedInt(name.get(JAVA_SHORT.withOrder(ByteOrder.BIG_ENDIAN), 2));
        return Optional.of(new InetSocketAddress(InetAddress.getByAddress(address), port));
    }

    private static int call(MethodHandle function, Object... arguments) throws IOException {
        try {
            return (int) function.invokeWithArguments(arguments);
        } catch (Throwable e) {
            throw new IOException("a call to the C library failed: " + e, e);
        }
    }

    private static MemorySegment allocate(int bytes) {
        return Arena.ofAuto().allocate(bytes, Long.BYTES);
    }

    /// Links a function of the C library that returns an int.
    @SuppressWarnings("restricted") // The constructor reports a JVM that denies native access.
    private static MethodHandle function(String name, MemoryLayout... parameters) {
        var linker = Linker.nativeLinker();
        return linker.downcallHandle(
                linker.defaultLookup().findOrThrow(name),
                FunctionDescriptor.of(JAVA_INT, parameters));
    }
}
