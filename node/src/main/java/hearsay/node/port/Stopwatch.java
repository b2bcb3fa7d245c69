package hearsay.node.port;

/// Measures elapsed time from readings of the wall clock, and keeps running when that clock is set
/// back.
///
/// Use it where Redis counts ticks or sleeps. Where Redis subtracts times of the wall clock, as for
/// timeouts and save points, we do so too, because users must see what a clock step does to them.
public final class Stopwatch {

    private long lastMillis;
    private long elapsedMillis;

    public Stopwatch(long startMillis) {
        lastMillis = startMillis;
    }

    /// Returns the time since the start. A step back loses only the time since the previous call.
    public long elapsedMillis(long nowMillis) {
        elapsedMillis += Math.max(0, nowMillis - lastMillis);
        lastMillis = nowMillis;
        return elapsedMillis;
    }
}
