package hearsay.node.host;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.concurrent.ThreadLocalRandom;

/// Allocates ports on 127.0.0.1 for nodes that are about to start.
///
/// A port belongs to this process until it is released or the process exits. Other processes that
/// use this class neither take nor probe it, even while its node is down. All ports are below
/// 32768, where the ephemeral port range begins.
public final class FreePorts {

    /// Start of Linux's default ephemeral port range. The range of macOS starts higher.
    public static final int FIRST_EPHEMERAL_PORT = 32_768;

    private static final PortClaims CLAIMS = new PortClaims();

    private static final Range PLAIN_RANGE = new Range(24_000, 29_999, List.of(0));

    /// Ports that are reserved together with their TCP bus port and Akka remoting port.
    private static final Range RANGE_WITH_BUSES =
            new Range(10_000, 12_399, List.of(0, 10_000, 20_000));

    private FreePorts() {}

    /// Reserves a port for a server without a bus, or for a bus with an explicit port.
    public static int reserve() {
        return reserveRange(1);
    }

    /// Reserves `count` consecutive ports and returns the first.
    public static synchronized int reserveRange(int count) {
        return PLAIN_RANGE.reserveOrThrow(count);
    }

    /// Reserves a port together with its default bus ports.
    public static int reserveWithBuses() {
        return reserveRangeWithBuses(1);
    }

    public static synchronized int reserveRangeWithBuses(int count) {
        return RANGE_WITH_BUSES.reserveOrThrow(count);
    }

    /// Reserves the lowest `count` consecutive free ports between `first` and `last`, inclusive,
    /// and returns the first.
    public static synchronized OptionalInt reserveRangeBetween(int first, int last, int count) {
        return new Range(first, last, List.of(0)).reserveFrom(first, count);
    }

    /// Reserves a specific port. Fails if another process has reserved it or a server is listening
    /// on it.
    public static synchronized boolean tryReserve(int port) {
        return CLAIMS.isClaimed(port) ? isFree(port) : tryReserveAll(List.of(port));
    }

    public static synchronized void release(int port) {
        CLAIMS.release(port);
    }

    public static synchronized void releaseWithBuses(int port) {
        for (int offset : RANGE_WITH_BUSES.offsets) CLAIMS.release(port + offset);
    }

    /// Returns whether a server could bind the port now. Closed connections in TIME_WAIT do not
    /// count.
    public static boolean isFree(int port) {
        try (var socket = new ServerSocket()) {
            socket.setReuseAddress(true);
            socket.bind(new InetSocketAddress(InetAddress.getByName("127.0.0.1"), port));
            return true;
        } catch (IOException _) {
            return false;
        }
    }

    /// Reserves all ports or none. Each is claimed before it is probed, because the probe briefly
    /// binds it.
    private static boolean tryReserveAll(List<Integer> ports) {
        var claimed = new ArrayList<Integer>();
        for (int port : ports) {
            boolean isClaimed = CLAIMS.claim(port);
            if (isClaimed) claimed.add(port);
            if (!isClaimed || !isFree(port)) {
                claimed.forEach(CLAIMS::release);
                return false;
            }
        }
        return true;
    }

    /// A port range that is searched cyclically from a random start, so that clients of a previous
    /// node do not reach the next one.
    private static final class Range {
        private final int first;
        private final int last;
        private final List<Integer> offsets;
        private int next;

        Range(int first, int last, List<Integer> offsets) {
            this.first = first;
            this.last = last;
            this.offsets = offsets;
        }

        int reserveOrThrow(int count) {
            if (next == 0) next = ThreadLocalRandom.current().nextInt(first, last);
            OptionalInt firstPort = reserveFrom(next, count);
            if (firstPort.isEmpty()) firstPort = reserveFrom(first, count);
            if (firstPort.isEmpty()) {
                throw new IllegalStateException(
                        "Cannot find %s consecutive free ports between %s and %s."
                                .formatted(count, first, last));
            }
            next = firstPort.getAsInt() + count;
            return firstPort.getAsInt();
        }

        OptionalInt reserveFrom(int from, int count) {
            for (int startPort = from; startPort + count - 1 <= last; startPort++) {
                var ports = new ArrayList<Integer>();
                for (int port = startPort; port < startPort + count; port++) {
                    for (int offset : offsets) ports.add(port + offset);
                }
                if (!tryReserveAll(ports)) continue;
                if (ports.stream().noneMatch(LocalListeners::existOn))
                    return OptionalInt.of(startPort);
                ports.forEach(CLAIMS::release);
            }
            return OptionalInt.empty();
        }
    }
}
