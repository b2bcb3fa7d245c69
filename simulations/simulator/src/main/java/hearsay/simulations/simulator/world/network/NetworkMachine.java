package hearsay.simulations.simulator.world.network;

import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// The network state of a machine, which outlives its processes.
final class NetworkMachine {

    private static final double NANOS_PER_SECOND = 1e9;
    private static final int FIRST_EPHEMERAL_PORT = 32_768;

    private final String ip;
    private final int number;
    private String address;
    private boolean isEverywhere;
    private @Nullable Path[] paths = new Path[8];
    private boolean poweredOff = true;
    private boolean hasProcess;
    private long bandwidth;
    private final DeclaredFlows.Bottleneck bottleneck =
            new DeclaredFlows.Bottleneck(() -> bandwidth);
    private final DeclaredFlows declaredFlows = new DeclaredFlows(bottleneck);
    private long busyUntilNanos;
    private int nextPort = FIRST_EPHEMERAL_PORT;

    NetworkMachine(String ip, int number) {
        this.ip = ip;
        address = ip;
        this.number = number;
    }

    String ip() {
        return ip;
    }

    /// Returns the address that the machine has now. Its first one, [#ip], keeps identifying it.
    String address() {
        return address;
    }

    void setAddress(String newAddress) {
        address = newAddress;
    }

    /// Returns whether this stands for an agent on every machine, whose traffic never leaves one.
    boolean isEverywhere() {
        return isEverywhere;
    }

    void setEverywhere() {
        isEverywhere = true;
    }

    int number() {
        return number;
    }

    /// Returns whether the machine is absent or powered off, in which case it does not even refuse
    /// connections.
    boolean isPoweredOff() {
        return poweredOff;
    }

    /// Records that a process has attached to the network.
    void onAttached() {
        hasProcess = true;
        poweredOff = false;
    }

    void onDetached(boolean powerLost) {
        hasProcess = false;
        poweredOff = powerLost;
    }

    boolean hasProcess() {
        return hasProcess;
    }

    /// Limits the machine's total outgoing bandwidth.
    ///
    /// @param bytesPerSecond the limit, or 0 for none
    void setBandwidth(long bytesPerSecond) {
        bandwidth = bytesPerSecond;
    }

    boolean hasUnlimitedBandwidth() {
        return bandwidth == 0;
    }

    /// Queues data for sending and returns its queueing plus transmission time in nanoseconds.
    long enqueue(int size, long nowNanos) {
        if (bandwidth == 0) return 0;
        bottleneck.onRealBytes(size);
        busyUntilNanos =
                Math.max(nowNanos, busyUntilNanos) + (long) (size * NANOS_PER_SECOND / bandwidth);
        return busyUntilNanos - nowNanos;
    }

    long bandwidth() {
        return bandwidth;
    }

    DeclaredFlows declaredFlows() {
        return declaredFlows;
    }

    int nextPort() {
        int port = nextPort;
        nextPort = port == 65_535 ? FIRST_EPHEMERAL_PORT : port + 1;
        return port;
    }

    @Nullable Path pathTo(NetworkMachine to) {
        return to.number < paths.length ? paths[to.number] : null;
    }

    /// Returns the outgoing paths of this machine.
    List<Path> paths() {
        return Arrays.stream(paths).filter(Objects::nonNull).toList();
    }

    void add(Path path) {
        int index = path.to().number;
        if (index >= paths.length) {
            paths = Arrays.copyOf(paths, Math.max(index + 1, paths.length * 2));
        }
        paths[index] = path;
    }

    @Override
    public String toString() {
        return ip;
    }
}
