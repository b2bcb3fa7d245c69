package hearsay.node.host;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.concurrent.ThreadLocalRandom;

/// Chooses ports of 127.0.0.1 for nodes that are about to start.
///
/// A port belongs to this process from its choice until it is given back or the process ends. Other
/// processes that choose here neither take nor probe it, also while its node is down. The ports lie
/// below 32768, where the system begins to give ports to outgoing connections.
public final class FreePorts {

    private static final PortClaims CLAIMS = new PortClaims();

    private static final Range PLAIN = new Range(24_000, 29_999, List.of(0));

    /// With the port of a bus over TCP and that of Akka remoting.
    private static final Range WITH_BUSES = new Range(10_000, 12_399, List.of(0, 10_000, 20_000));

    private FreePorts() {}

    /// A port for a server without a bus, or for a bus whose port is named.
    public static int one() {
        return row(1);
    }

    /// The first of so many ports in a row.
    public static synchronized int row(int count) {
        return PLAIN.takeOrFail(count);
    }

    /// A port whose default bus ports are taken with it.
    public static int oneWithBuses() {
        return rowWithBuses(1);
    }

    public static synchronized int rowWithBuses(int count) {
        return WITH_BUSES.takeOrFail(count);
    }

    /// The first port of the lowest free row between two ports, both included.
    public static synchronized OptionalInt rowBetween(int first, int last, int count) {
        return new Range(first, last, List.of(0)).takeFrom(first, count);
    }

    /// Takes a port that the caller has chosen, unless another process has it or a server listens.
    public static synchronized boolean take(int port) {
        return CLAIMS.isOurs(port) ? isFree(port) : takeAll(List.of(port));
    }

    public static synchronized void giveBack(int port) {
        CLAIMS.release(port);
    }

    public static synchronized void giveBackWithBuses(int port) {
        for (int offset : WITH_BUSES.offsets) CLAIMS.release(port + offset);
    }

    /// Whether a server could listen there now. What is left of closed connections does not count.
    public static boolean isFree(int port) {
        try (var socket = new ServerSocket()) {
            socket.setReuseAddress(true);
            socket.bind(new InetSocketAddress(InetAddress.getByName("127.0.0.1"), port));
            return true;
        } catch (IOException taken) {
            return false;
        }
    }

    /// Takes all or none. The claim comes first, since the probe holds the port for a moment.
    private static boolean takeAll(List<Integer> ports) {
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

    /// Goes round from a random port on, so that clients of a former node do not meet the next one.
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

        int takeOrFail(int count) {
            if (next == 0) next = ThreadLocalRandom.current().nextInt(first, last);
            OptionalInt row = takeFrom(next, count);
            if (row.isEmpty()) row = takeFrom(first, count);
            if (row.isEmpty()) {
                throw new IllegalStateException(
                        "There are no %s free ports in a row between %s and %s."
                                .formatted(count, first, last));
            }
            next = row.getAsInt() + count;
            return row.getAsInt();
        }

        OptionalInt takeFrom(int from, int count) {
            for (int begin = from; begin + count - 1 <= last; begin++) {
                var ports = new ArrayList<Integer>();
                for (int port = begin; port < begin + count; port++) {
                    for (int offset : offsets) ports.add(port + offset);
                }
                if (takeAll(ports)) return OptionalInt.of(begin);
            }
            return OptionalInt.empty();
        }
    }
}
