package hearsay.simulations.simulator.judge.invariant;

import hearsay.simulations.observer.eventlog.WorldEvent;
import hearsay.simulations.observer.status.Durability;
import hearsay.simulations.observer.status.Durability.PersistenceMode;
import hearsay.simulations.simulator.judge.history.ClientCall;
import hearsay.simulations.simulator.judge.history.OperationOutcome;
import hearsay.simulations.simulator.judge.history.RedisReply.Number;
import hearsay.simulations.simulator.judge.history.RedisReply.Numbers;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/// Client 1 adds the elements 1, 2, 3 … to a set, one per second; then 7000 crashes.
@DisplayName("After a master without a replica crashes")
class DurabilityInvariantsTest {

    private static final String KEY = "s";

    private static InvariantFixture run(Invariant invariant, PersistenceMode mode) {
        return new InvariantFixture(
                invariant, new Durability(mode, 30 * InvariantFixture.SECOND, false));
    }

    private static InvariantFixture add(InvariantFixture fixture, int from, int to) {
        for (int i = from; i <= to; i++) {
            fixture.request(1, KEY, ClientCall.SADD, i, new OperationOutcome.Ok(new Number(1)))
                    .advance(1);
        }
        return fixture;
    }

    private static InvariantFixture crashAndRestart(InvariantFixture fixture) {
        return fixture.logWorldEvent("7000", WorldEvent.POWER_CUT)
                .advance(1)
                .logWorldEvent("7000", WorldEvent.START);
    }

    private static InvariantFixture readBackElements(InvariantFixture fixture, long... elements) {
        return fixture.readBack(
                KEY, ClientCall.SMEMBERS, new OperationOutcome.Ok(new Numbers(elements)));
    }

    @Test
    void fsync_always_forbids_losing_any_write() {
        var fixture = add(run(AofDurability.INVARIANT, PersistenceMode.SYNCED_ALWAYS), 1, 3);
        readBackElements(crashAndRestart(fixture), 1, 2)
                .assertViolated(
                        "SADD s 3 → 1 was acknowledged by 7000 at 3.005000 s, 1.001 s before its crash, and was lost");
    }

    @Test
    void everysec_allows_losing_last_two_seconds() {
        var fixture = add(run(AofDurability.INVARIANT, PersistenceMode.SYNCED_EVERY_SECOND), 1, 4);
        readBackElements(crashAndRestart(fixture), 1, 2, 3).assertNotViolated();
    }

    @Test
    void everysec_forbids_losing_older_writes() {
        var fixture = add(run(AofDurability.INVARIANT, PersistenceMode.SYNCED_EVERY_SECOND), 1, 4);
        readBackElements(crashAndRestart(fixture), 1, 2)
                .assertViolated(
                        "SADD s 3 → 1 was acknowledged by 7000 at 3.005000 s, 2.003 s before its crash, and was lost");
    }

    @Test
    void writes_older_than_flush_delay_must_survive() {
        var fixture = add(run(AofDurability.INVARIANT, PersistenceMode.SYNCED_BY_OS), 1, 32);
        readBackElements(crashAndRestart(fixture))
                .assertViolated(
                        "SADD s 1 → 1 was acknowledged by 7000 at 1.001000 s, 32.063 s before its crash, and was lost");
    }

    @Test
    void writes_before_completed_snapshot_must_survive() {
        var fixture = add(run(SnapshotDurability.INVARIANT, PersistenceMode.SNAPSHOTS), 1, 2);
        fixture.logLine("7000", "Background saving started");
        add(fixture, 3, 3).logLine("7000", "Background saving terminated with success");
        readBackElements(crashAndRestart(fixture), 1)
                .assertViolated(
                        "SADD s 2 → 1 was acknowledged by 7000 1.001 s before its last complete snapshot, and was lost");
    }

    @Test
    void incomplete_snapshot_guarantees_nothing() {
        var fixture = add(run(SnapshotDurability.INVARIANT, PersistenceMode.SNAPSHOTS), 1, 2);
        fixture.logLine("7000", "Background saving started");
        readBackElements(crashAndRestart(add(fixture, 3, 3))).assertNotViolated();
    }

    @Test
    void fails_when_lost_write_precedes_surviving_write() {
        var fixture = add(run(RecoversPrefix.INVARIANT, PersistenceMode.SYNCED_EVERY_SECOND), 1, 3);
        readBackElements(crashAndRestart(fixture), 1, 3)
                .assertViolated(
                        "SADD s 2 → 1 was lost but SADD s 3 → 1 survived, although it began 1001.000 ms after the first was acknowledged");
    }

    @Test
    void writes_after_restart_do_not_create_gaps() {
        var fixture =
                crashAndRestart(
                        add(
                                run(RecoversPrefix.INVARIANT, PersistenceMode.SYNCED_EVERY_SECOND),
                                1,
                                3));
        readBackElements(add(fixture, 4, 4), 1, 2, 4).assertNotViolated();
    }

    @Test
    void fails_when_file_is_partially_replaced() {
        var fixture = run(AtomicFileReplacement.INVARIANT, PersistenceMode.SYNCED_ALWAYS);
        fixture.logWorldEvent("7000", WorldEvent.HALF_REPLACED)
                .assertViolated(WorldEvent.HALF_REPLACED);
    }
}
