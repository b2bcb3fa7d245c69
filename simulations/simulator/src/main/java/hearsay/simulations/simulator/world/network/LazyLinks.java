package hearsay.simulations.simulator.world.network;

import java.util.Arrays;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// The open links of one node that have carried no message yet. Their sockets are created on first
/// use: a world of two thousand nodes opens four million links in its first second, and most are
/// not used in the first minute.
final class LazyLinks {

    /// Upper bound on the IDs of lazy links. Links with higher IDs were not opened at startup and
    /// are created normally.
    private static final int MAX_LINK_ID = 1 << 16;

    /// The remote machine, indexed by link ID.
    private @Nullable NetworkMachine[] remoteById = new @Nullable NetworkMachine[16];

    /// The link ID, indexed by remote machine number; 0 for none.
    private int[] idByMachine = new int[16];

    static boolean isEligible(long id) {
        return id > 0 && id < MAX_LINK_ID;
    }

    void add(long id, NetworkMachine remote) {
        int linkId = (int) id;
        int machineIndex = remote.number();
        if (linkId >= remoteById.length) remoteById = Arrays.copyOf(remoteById, 2 * linkId);
        if (machineIndex >= idByMachine.length)
            idByMachine = Arrays.copyOf(idByMachine, 2 * machineIndex);
        remoteById[linkId] = remote;
        idByMachine[machineIndex] = linkId;
    }

    /// Returns the remote machine of a link, or null if the link is unknown.
    @Nullable NetworkMachine get(long id) {
        return id <= 0 || id >= remoteById.length ? null : remoteById[(int) id];
    }

    /// Removes a link and returns its remote machine, or null if the link is unknown.
    @Nullable NetworkMachine remove(long id) {
        var remote = get(id);
        if (remote == null) return null;
        remoteById[(int) id] = null;
        if (idByMachine[remote.number()] == id) idByMachine[remote.number()] = 0;
        return remote;
    }

    /// Returns the ID of the link to a machine, or 0 if there is none.
    long to(NetworkMachine remote) {
        return remote.number() < idByMachine.length ? idByMachine[remote.number()] : 0;
    }

    /// Returns the IDs of the links whose remote machine matches the predicate.
    long[] linkIdsMatching(Predicate<NetworkMachine> filter) {
        var matches = new long[remoteById.length];
        int count = 0;
        for (int id = 1; id < remoteById.length; id++) {
            var remote = remoteById[id];
            if (remote != null && filter.test(remote)) matches[count++] = id;
        }
        return Arrays.copyOf(matches, count);
    }
}
