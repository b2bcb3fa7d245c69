package hearsay.simulations.simulator.judge.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.simulations.simulator.judge.recovery.Recovery.State;
import hearsay.simulations.simulator.judge.recovery.RecoveryJudge.Clients;
import java.util.BitSet;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Each character of a timeline is a second. `.` serves, `x` fails, `s` serves late, `l` serves
/// under a low load, and a digit serves behind a backlog of that size. `|` ends the load. The last
/// fault is at 3 s.
class RecoveryJudgeTest {
    @ParameterizedTest
    @CsvSource({
        "............|,                KEEPS_UP,    keeps up",
        "..xxx.......|,                RECOVERS,    after 3.0 s",
        "..xx321.......|,              RECOVERS,    after 5.0 s",
        "..xxxxxxxxxx|..........,      STAYS_DOWN,  0 of 100 operations",
        "...123456789|,                STAYS_DOWN,  backlog grows",
        "...123456789|,                STAYS_DOWN,  most of the 100 operations",
        "......|,                      CANNOT_TELL, the run has 3.0 s",
        "..xxxx|,                      CANNOT_TELL, the run has 3.0 s",
        "..........xx|,                CANNOT_TELL, just before",
        "..xxxxxxxx..|......,          CANNOT_TELL, only 2.0 s",
        "..x98765432|1,                CANNOT_TELL, shrinking",
        "..xx........xx......|,        CANNOT_TELL, only 6.0 s",
        "..xx........xx.........|,     RECOVERS,    after 12",
        "..xxxlllllll|,                CANNOT_TELL, less load",
        "..xxxll......|,               RECOVERS,    after 3.0 s",
        "..ssssssssss|,                CANNOT_TELL, still fail or wait",
        "..5555555555|,                CANNOT_TELL, still fail or wait"
    })
    void judges_only_what_the_load_has_shown(String timeline, State state, String text) {
        Recovery found = judge(timeline, Clients.INDEPENDENT);

        assertThat(found.state()).isEqualTo(state);
        assertThat(found.describe() + found.reason()).contains(text);
    }

    @ParameterizedTest
    @CsvSource({
        "..xxx.......|, CLOSED_LOOP, NOT_TESTED",
        "..xxxxxxxxxx|, CLOSED_LOOP, STAYS_DOWN",
        "..321.......|, UNSEEN,      NOT_TESTED",
        "...123456789|, UNSEEN,      CANNOT_TELL"
    })
    void other_clients_never_show_a_recovery(String timeline, Clients clients, State state) {
        assertThat(judge(timeline, clients).state()).isEqualTo(state);
    }

    @ParameterizedTest
    @CsvSource({"20, RECOVERS", "3, CANNOT_TELL"})
    void only_rare_timeouts_are_no_relapse(int ticksApart, State state) {
        ShardLoad shard = load("..xx................");
        for (int tick = 60; tick < 195; tick += ticksApart)
            shard.addOperation(tick * Series.TICK_NANOS, tick * Series.TICK_NANOS, false);
        var judge =
                new RecoveryJudge(List.of(shard), Clients.INDEPENDENT, 0, 30, 200, new BitSet(), 1);

        assertThat(judge.judge(shard).state()).isEqualTo(state);
    }

    @Test
    void load_that_moved_to_another_shard_shows_no_recovery() {
        List<ShardLoad> shards = List.of(load("..xxxlllllll"), load("lllll......."));
        var judge = new RecoveryJudge(shards, Clients.INDEPENDENT, 0, 30, 120, new BitSet(), 1);

        assertThat(judge.judge(shards.getFirst()).reason()).contains("less load");
    }

    @Test
    void clients_that_never_connected_show_nothing() {
        var idle = new ShardLoad(0);
        var judge =
                new RecoveryJudge(List.of(idle), Clients.INDEPENDENT, 0, 30, 120, new BitSet(), 1);

        assertThat(judge.judge(idle).state()).isEqualTo(State.CANNOT_TELL);
    }

    @Test
    void dropped_operations_count_as_failed() {
        List<ShardLoad> shards = List.of(load("............"), load("............"));
        var dropped = new Series();
        for (int tick = 20; tick < 120; tick++) dropped.add(tick, 20);

        ShardLoad.spreadDropped(dropped, shards);

        var judge = new RecoveryJudge(shards, Clients.INDEPENDENT, 0, 30, 120, new BitSet(), 1);
        assertThat(judge.judge(shards.getLast()).reason()).contains("100 of 200 operations");
    }

    @Test
    void a_backlog_that_drains_after_the_load_remains() {
        List<ShardLoad> shards = List.of(load("..1331.."));

        assertThat(Backlog.of(shards, 50)).isEqualTo(new Backlog(300, 3000, true));
        assertThat(Backlog.of(shards, 80)).isEqualTo(new Backlog(300, 4000, false));
    }

    private static Recovery judge(String timeline, Clients clients) {
        ShardLoad shard = load(timeline.replace("|", ""));
        return new RecoveryJudge(
                        List.of(shard), clients, 0, 30, 10 * timeline.indexOf('|'), new BitSet(), 1)
                .judge(shard);
    }

    private static ShardLoad load(String timeline) {
        var shard = new ShardLoad(0);
        for (int tick = 0; tick < 10 * timeline.length(); tick++) {
            char kind = timeline.charAt(tick / 10);
            long due = tick * Series.TICK_NANOS;
            for (int i = 0; i < (kind == 'l' ? 2 : 10); i++)
                shard.addOperation(due, due + (kind == 's' ? 2_000_000_000 : 1), kind != 'x');
            long size = Character.isDigit(kind) ? kind - '0' : 0;
            shard.addSample(tick, 10, 100 * size, Series.TICK_NANOS * size);
        }
        return shard;
    }
}
