package hearsay.node.replication;

import hearsay.node.keyspace.EvictionPolicy;
import hearsay.node.keyspace.Keyspaces;
import hearsay.node.persistence.BytePace;
import hearsay.node.persistence.KeyThrottle;
import hearsay.node.persistence.RdbWriter;
import hearsay.node.persistence.SnapshotHeader;
import hearsay.node.persistence.SnapshotWriter;
import hearsay.node.persistence.TransferPace;
import hearsay.node.port.DeclaredData;
import hearsay.node.server.Dataset;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/// A diskless full sync: one snapshot streamed to one or more replicas as it is produced, a slice
/// at a time while the node keeps serving.
///
/// Its length is not known in advance, so it is delimited by two markers. Concurrent writes are
/// retained in the [Backlog].
///
/// ```
/// +FULLRESYNC <id> <offset>
/// $EOF:<40 characters>  RDB  <the same 40 characters>
/// the stream from offset + 1 on
/// ```
///
/// Source: Redis documentation of replication, "Diskless replication".
final class FullSync {

    /// Production pauses while any replica has more than this many unsent bytes.
    private static final long MAX_UNSENT_BYTES = 4L * 1024 * 1024;

    private final List<Replica> replicas;
    private final long turn;
    private long startMillis;
    private final byte[] eofMark;
    private final RdbWriter writer;
    private final SnapshotWriter snapshotWriter;
    private KeyThrottle throttle = new KeyThrottle(0);
    private TransferPace pace = new TransferPace(0, DeclaredData.UNLIMITED, 0);
    private long storedBytes;
    private long keyCount;
    private long declaredBytes;
    private long declaredBytesSent;

    /// The bytes written to the links after the last field of declared data. They are the old
    /// values of keys that clients have changed.
    private long bytesAfterField;

    private boolean hasMore = true;
    private boolean finished;
    private boolean isFormatTooOld;

    /// @param turn the number of event loop turns completed before the sync began
    /// @param options the RDB writer options
    FullSync(List<Replica> replicas, long turn, RdbWriter.Options options, RandomGenerator random) {
        this.replicas = new ArrayList<>(replicas);
        this.turn = turn;
        eofMark = randomEofMark(random);
        writer = new RdbWriter(this::sendToAll, options);
        snapshotWriter = new SnapshotWriter(writer, options);
    }

    /// @param libraries the source of all function libraries
    /// @param keyspaces null for a snapshot without keys
    void begin(
            List<byte[]> libraries,
            @Nullable Keyspaces keyspaces,
            EvictionPolicy policy,
            ReplicationStream stream,
            int streamDatabase,
            String openSlots,
            long now) {
        startMillis = now;
        throttle = new KeyThrottle(now);
        for (var replica : replicas) {
            replica.transitionTo(new Replica.State.SendingDiskless(this));
            replica.beginFullResync(stream.history().id(), stream.offset(), now);
        }
        var preamble = "$EOF:" + new String(eofMark, StandardCharsets.US_ASCII) + "\r\n";
        sendToAll(preamble.getBytes(StandardCharsets.US_ASCII), 0, preamble.length());
        var position =
                new SnapshotHeader.ReplicationPosition(
                        stream.history().id(), stream.offset(), streamDatabase, openSlots);
        new SnapshotHeader(now, 0, position, false).write(writer);
        for (var code : libraries) writer.writeFunction(code);
        if (keyspaces != null) snapshotWriter.begin(keyspaces, policy);
    }

    /// Makes the snapshot start with the node's declared data, at the rate of the slower of writing
    /// and sending it. In a simulation, the stored keys follow at the same rate.
    void include(DeclaredData declared, Dataset dataset) {
        storedBytes = dataset.timedStoredBytes();
        keyCount = dataset.storedKeys();
        declaredBytes = declared.bytes();
        pace =
                new TransferPace(
                        declaredBytes,
                        Math.min(
                                declared.bytesPerSecond(DeclaredData.Work.SNAPSHOT),
                                declared.bytesPerSecond(DeclaredData.Work.TRANSFER)),
                        startMillis);
    }

    /// Returns the number of event loop turns completed before the sync began.
    long turn() {
        return turn;
    }

    long startMillis() {
        return startMillis;
    }

    /// Records that the replicas' RDB version cannot store the data, so the sync must fail.
    void markFormatTooOld() {
        isFormatTooOld = true;
    }

    boolean isFormatTooOld() {
        return isFormatTooOld;
    }

    boolean hasTimedKeys() {
        return storedBytes > 0;
    }

    boolean isFinished() {
        return finished;
    }

    List<Replica> replicas() {
        return replicas;
    }

    /// Returns whether all links can accept more data.
    boolean isWritable() {
        // A field of declared data stands for more than a link can buffer, so the previous one must
        // have been sent.
        boolean awaitsField = declaredBytesSent > 0 && hasDeclaredDataLeft();
        long limit = awaitsField ? bytesAfterField : MAX_UNSENT_BYTES;
        for (var replica : replicas) {
            var link = replica.session.link();
            long burst = hasTimedKeys() && !awaitsField ? pace.burstBytes(link) : 0;
            if (link.unsent() > Math.max(limit, burst)) return false;
        }
        return true;
    }

    /// Returns whether the snapshot is throttled and must wait.
    ///
    /// @param delay `rdb-key-save-delay`
    boolean isThrottled(int delay, long nowMillis) {
        if (hasDeclaredDataLeft()) return !pace.isStepDue(nowMillis);
        return isAheadOfPace(nowMillis) || !throttle.canProceed(delay, nowMillis);
    }

    private boolean isAheadOfPace(long nowMillis) {
        long due = BytePace.dueBytes(storedBytes, snapshotWriter.entryCount(), keyCount);
        return due > 0 && pace.advance(List.of(), nowMillis) < declaredBytes + due;
    }

    private boolean hasDeclaredDataLeft() {
        return declaredBytesSent < declaredBytes;
    }

    private void sendDeclaredData(long nowMillis) {
        var links = replicas.stream().map(replica -> replica.session.link()).toList();
        long total = Math.min(declaredBytes, pace.advance(links, nowMillis));
        writer.writeAux(DeclaredData.AUX_FIELD, total - declaredBytesSent);
        declaredBytesSent = total;
        writer.flush();
        bytesAfterField = 0;
        flushLinks();
    }

    /// Produces one slice; the last one ends the snapshot.
    ///
    /// @param delay `rdb-key-save-delay`
    void sendSlice(int delay, long nowMillis) {
        if (finished) return;
        if (hasDeclaredDataLeft()) {
            sendDeclaredData(nowMillis);
            return;
        }
        if (isAheadOfPace(nowMillis)) return;
        hasMore = hasMore && snapshotWriter.writeSlice(throttle, delay, nowMillis);
        if (!hasMore && !isAheadOfPace(nowMillis)) finish();
        flushLinks();
    }

    /// Removes a replica that has received the whole snapshot and continues with the stream.
    void removeSynced(Replica replica) {
        replicas.remove(replica);
    }

    /// Removes a disconnected replica, and cancels the snapshot if none is left.
    void leave(Replica replica) {
        replicas.remove(replica);
        if (replicas.isEmpty()) cancel();
    }

    void cancel() {
        snapshotWriter.cancel();
        finished = true;
    }

    private void finish() {
        writer.finish();
        finished = true;
        sendToAll(eofMark, 0, eofMark.length);
    }

    private void sendToAll(byte[] bytes, int from, int length) {
        bytesAfterField += length;
        for (int i = 0; i < replicas.size(); i++) replicas.get(i).sink.write(bytes, from, length);
    }

    void flushLinks() {
        for (var replica : replicas) replica.session.link().flush();
    }

    private static byte[] randomEofMark(RandomGenerator random) {
        var bytes = new byte[20];
        random.nextBytes(bytes);
        return HexFormat.of().formatHex(bytes).getBytes(StandardCharsets.US_ASCII);
    }
}
