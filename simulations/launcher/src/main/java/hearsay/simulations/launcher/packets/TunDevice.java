package hearsay.simulations.launcher.packets;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;
import static java.lang.foreign.ValueLayout.JAVA_SHORT;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// A TUN device owned by this process. Each read returns one packet that the kernel sent to the
/// device, and each write injects one. The device disappears when the process exits.
final class TunDevice implements AutoCloseable {

    private static final Path FILE = Path.of("/dev/net/tun");
    private static final Path FD_DIRECTORY = Path.of("/proc/self/fd");

    /// `TUNSETIFF` from linux/if_tun.h, and the layout of its `struct ifreq` argument: the device
    /// name, then flags.
    private static final long TUNSETIFF = 0x400454caL;

    private static final int REQUEST_BYTES = 40;
    private static final int NAME_BYTES = 16;

    /// `IFF_TUN | IFF_NO_PI`: raw IP packets without a prefix.
    private static final short TUN_FLAGS = 0x1001;

    private final RandomAccessFile file;

    /// Creates the device in the network namespace of this process.
    TunDevice(String name) throws IOException {
        synchronized (TunDevice.class) {
            Set<String> before = openDescriptors();
            file = new RandomAccessFile(FILE.toFile(), "rw");
            Set<String> after = openDescriptors();
            after.removeAll(before);
            try {
                attach(Integer.parseInt(after.iterator().next()), name);
            } catch (IOException e) {
                file.close();
                throw e;
            }
        }
    }

    /// Blocks until a packet is available, and reads it.
    ///
    /// @return the packet's length
    int read(byte[] packet) throws IOException {
        return file.read(packet);
    }

    /// Writes a packet. It is dropped if the device cannot accept it, as in any network.
    void write(byte[] packet, int length) {
        try {
            file.write(packet, 0, length);
        } catch (IOException _) {
            // If the device is gone, its reader thread notices and exits.
        }
    }

    @Override
    public void close() throws IOException {
        file.close();
    }

    /// Returns this process's open file descriptors for /dev/net/tun.
    private static Set<String> openDescriptors() throws IOException {
        Set<String> descriptors = new HashSet<>(); // iterated only when it has one element
        try (Stream<Path> links = Files.list(FD_DIRECTORY)) {
            for (Path fdLink : links.toList())
                if (target(fdLink).filter(FILE::equals).isPresent())
                    descriptors.add(fdLink.getFileName().toString());
        }
        return descriptors;
    }

    private static Optional<Path> target(Path link) {
        try {
            return Optional.of(Files.readSymbolicLink(link));
        } catch (IOException _) {
            return Optional.empty();
        }
    }

    private static void attach(int fd, String name) throws IOException {
        int result;
        try (var arena = Arena.ofConfined()) {
            MemorySegment request = arena.allocate(REQUEST_BYTES, Long.BYTES);
            request.setString(0, name);
            request.set(JAVA_SHORT, NAME_BYTES, TUN_FLAGS);
            result = (int) ioctl().invokeExact(fd, TUNSETIFF, request);
        } catch (Throwable e) {
            throw new IOException("this JDK cannot call ioctl: " + e, e);
        }
        if (result != 0) throw new IOException("cannot create the device " + name);
    }

    @SuppressWarnings("restricted") // The launcher enables native access.
    private static MethodHandle ioctl() {
        var linker = Linker.nativeLinker();
        return linker.downcallHandle(
                linker.defaultLookup().findOrThrow("ioctl"),
                FunctionDescriptor.of(JAVA_INT, JAVA_INT, JAVA_LONG, ADDRESS),
                Linker.Option.firstVariadicArg(2));
    }
}
