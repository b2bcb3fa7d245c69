package hearsay.node.replication;

/// Statistics of the link to the master: connection attempts and downtime.
final class MasterLinkStatistics {

    private long attempts;
    private long totalAttempts;
    private long upSinceMillis;
    private long downSinceMillis;
    private long downMillis;
    private long bufferedBytes;
    private long peakBufferedBytes;

    /// @param downMillis the accumulated downtime since the node first followed a master
    /// @param downSinceMillis the start of the current downtime in Unix milliseconds, or 0 if the
    ///   link has never been up
    MasterLinkStatistics(long downMillis, long downSinceMillis) {
        this.downMillis = downMillis;
        this.downSinceMillis = downSinceMillis;
    }

    void onConnectAttempt() {
        attempts++;
        totalAttempts++;
    }

    void onLinkUp(long nowMillis) {
        downMillis = downMillis(nowMillis);
        downSinceMillis = 0;
        upSinceMillis = nowMillis;
    }

    void onLinkDown(long nowMillis) {
        attempts = 0;
        downSinceMillis = nowMillis;
    }

    /// Returns the number of connection attempts since the link was last lost.
    long attempts() {
        return attempts;
    }

    long totalAttempts() {
        return totalAttempts;
    }

    /// Returns when the link came up, in Unix milliseconds; 0 if it has not been up with this
    /// master.
    long upSinceMillis() {
        return upSinceMillis;
    }

    long downSinceMillis() {
        return downSinceMillis;
    }

    /// Returns the total downtime since the node first followed a master.
    long downMillis(long nowMillis) {
        return downMillis + (downSinceMillis == 0 ? 0 : nowMillis - downSinceMillis);
    }

    /// Returns the size of the stream that a [DualChannelSync] has buffered.
    long bufferedBytes() {
        return bufferedBytes;
    }

    long peakBufferedBytes() {
        return peakBufferedBytes;
    }

    void setBufferedBytes(long bytes) {
        bufferedBytes = bytes;
        peakBufferedBytes = Math.max(peakBufferedBytes, bytes);
    }
}
