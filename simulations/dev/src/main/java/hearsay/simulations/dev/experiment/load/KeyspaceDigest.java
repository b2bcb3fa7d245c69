package hearsay.simulations.dev.experiment.load;

import hearsay.client.connection.Reply;
import hearsay.gossip.routing.HashSlot;
import hearsay.simulations.launcher.process.reshard.ClusterConnections;
import hearsay.simulations.launcher.process.reshard.NodeLink;
import hearsay.simulations.launcher.process.reshard.NodeRequestException;
import hearsay.simulations.launcher.reshard.ClusterNodesLine;
import hearsay.simulations.launcher.reshard.MergedTopology;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/// A snapshot of every [MixedTypeDataSet] key in a cluster: the masters that hold it, a digest of
/// its value, and whether its expiry time is correct. The digest comes from DEBUG DIGEST-VALUE,
/// which is independent of encoding and element order. MIGRATE sends a relative TTL rather than an
/// absolute time, so each migration may delay the expiry by its own duration.
///
/// The snapshot uses sixteen bytes per key, so a million keys fit in any heap.
public final class KeyspaceDigest {

    private static final int SCAN_COUNT = 1_000;
    private static final int MAX_MASTERS = 8;
    private static final long MAX_DRIFT_MILLIS = 60_000;

    private final MixedTypeDataSet dataSet;
    private final byte[] masterMasks;
    private final long[] digests;
    private long driftMillis;

    private KeyspaceDigest(MixedTypeDataSet dataSet) {
        this.dataSet = dataSet;
        masterMasks = new byte[dataSet.keyCount()];
        digests = new long[dataSet.keyCount()];
    }

    /// The changes to the keys since an earlier snapshot.
    ///
    /// @param lost the number of missing keys, by slot
    /// @param driftMillis the largest delay of any key's expiry
    public record Difference(
            int present,
            SortedMap<Integer, Integer> lost,
            int duplicated,
            int changed,
            long driftMillis) {
        public int totalLost() {
            return lost.values().stream().mapToInt(Integer::intValue).sum();
        }

        public boolean isEmpty() {
            return lost.isEmpty() && duplicated == 0 && changed == 0;
        }
    }

    /// Scans all keys on all masters.
    public static KeyspaceDigest of(
            ClusterConnections connections, MergedTopology topology, MixedTypeDataSet dataSet)
            throws NodeRequestException, InterruptedException {
        List<ClusterNodesLine> masterNodes = topology.masters();
        if (masterNodes.size() > MAX_MASTERS)
            throw new IllegalArgumentException("at most 8 masters, not " + masterNodes.size());
        var snapshot = new KeyspaceDigest(dataSet);
        for (int i = 0; i < masterNodes.size(); i++)
            snapshot.scan(connections.link(masterNodes.get(i)), (byte) (1 << i));
        return snapshot;
    }

    public Difference diff(KeyspaceDigest earlier) {
        SortedMap<Integer, Integer> lost = new TreeMap<>();
        int present = 0;
        int duplicated = 0;
        int changed = 0;
        for (int keyIndex = 0; keyIndex < masterMasks.length; keyIndex++) {
            if (masterMasks[keyIndex] != 0) present++;
            if (earlier.masterMasks[keyIndex] == 0) continue;
            int copies = Integer.bitCount(masterMasks[keyIndex] & 0xFF);
            if (copies == 0)
                lost.merge(HashSlot.of(MixedTypeDataSet.keyName(keyIndex)), 1, Integer::sum);
            else if (copies > 1) duplicated++;
            else if (digests[keyIndex] != earlier.digests[keyIndex]) changed++;
        }
        return new Difference(present, lost, duplicated, changed, driftMillis);
    }

    public int keyCount() {
        int present = 0;
        for (byte mask : masterMasks) if (mask != 0) present++;
        return present;
    }

    private void scan(NodeLink master, byte masterBit)
            throws NodeRequestException, InterruptedException {
        String cursor = "0";
        do {
            List<Reply> page =
                    master.call("SCAN", cursor, "COUNT", Integer.toString(SCAN_COUNT)).items();
            cursor = page.getFirst().text();
            digestKeys(master, page.getLast().items(), masterBit);
        } while (!cursor.equals("0"));
    }

    private void digestKeys(NodeLink master, List<Reply> names, byte masterBit)
            throws NodeRequestException, InterruptedException {
        List<Integer> keyIndexes = new ArrayList<>();
        List<byte[]> request = new ArrayList<>();
        request.add(utf8("DEBUG"));
        request.add(utf8("DIGEST-VALUE"));
        List<byte[][]> expiryRequests = new ArrayList<>();
        for (Reply name : names) {
            int keyIndex = MixedTypeDataSet.indexOf(name.text());
            if (keyIndex < 0 || keyIndex >= masterMasks.length) continue;
            keyIndexes.add(keyIndex);
            request.add(((Reply.Bulk) name).bytes());
            if (MixedTypeDataSet.expires(keyIndex))
                expiryRequests.add(NodeLink.encode("PEXPIRETIME", name.text()));
        }
        if (keyIndexes.isEmpty()) return;
        List<Reply> digests = master.call(request.toArray(byte[][]::new)).items();
        // A node that does not own the slot returns no expiry time, so the key counts as changed.
        List<Reply> expiries =
                expiryRequests.isEmpty() ? List.of() : master.pipeline(expiryRequests);
        int expiryIndex = 0;
        for (int i = 0; i < keyIndexes.size(); i++) {
            int keyIndex = keyIndexes.get(i);
            long digest = Long.parseUnsignedLong(digests.get(i).text().substring(0, 16), 16);
            if (MixedTypeDataSet.expires(keyIndex) && !isExpiryCorrect(expiries.get(expiryIndex++)))
                digest = ~digest;
            masterMasks[keyIndex] |= masterBit;
            this.digests[keyIndex] = digest;
        }
    }

    private boolean isExpiryCorrect(Reply expiresAt) {
        if (!(expiresAt instanceof Reply.Int millis)) return false;
        long drift = Math.abs(millis.value() - dataSet.expiresAtMillis());
        if (drift > MAX_DRIFT_MILLIS) return false;
        driftMillis = Math.max(driftMillis, drift);
        return true;
    }

    private static byte[] utf8(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
