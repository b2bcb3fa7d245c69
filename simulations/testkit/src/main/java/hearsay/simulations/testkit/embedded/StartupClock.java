package hearsay.simulations.testkit.embedded;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;

/// The clock of a node in a newly created cluster. It is two seconds behind until [#catchUp] is
/// called.
///
/// A master that starts with slots reports "fail" for two seconds, so that it can learn what
/// happened in its absence before it serves. Nothing has happened in a new cluster, so advancing
/// the clock skips that delay.
final class StartupClock implements InstantSource {

    static final Duration INITIAL_LAG = Duration.ofSeconds(2);

    private final InstantSource machineClock;
    private volatile boolean isCaughtUp;

    StartupClock(InstantSource machineClock) {
        this.machineClock = machineClock;
    }

    void set() {
        isCaughtUp = true;
    }

    @Override
    public Instant instant() {
        var now = machineClock.instant();
        return isCaughtUp ? now : now.minus(INITIAL_LAG);
    }
}
