package hearsay.gossip.failover;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.gossip.eventlog.LoggedNodeName;
import hearsay.gossip.failover.Election.Effect;
import hearsay.gossip.failover.Election.Effect.AnnounceOffset;
import hearsay.gossip.failover.Election.Effect.Promote;
import hearsay.gossip.failover.Election.Effect.RequestVotes;
import hearsay.gossip.failover.Election.Event.CheckRequested;
import hearsay.gossip.failover.Election.Event.VoteGranted;
import hearsay.gossip.model.NodeId;
import hearsay.gossip.rules.Rules;
import hearsay.gossip.version.Difference;
import hearsay.gossip.version.Release;
import hearsay.gossip.view.Node;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("A replica whose master failed")
class ElectionTest {

    private static final long T = 1_000;
    private static final long START = 1_000_000;
    private static final NodeId A = new NodeId("a".repeat(40));
    private static final NodeId B = new NodeId("b".repeat(40));

    private static final Rules VALKEY_9 = Rules.of(Difference.of(Release.valkey("9.0.3")));

    private Election election = new Election(new SplittableRandom(1), Rules.REDIS);
    private final List<String> logLines = new ArrayList<>();

    /// The default inputs: rank 0, three masters, fresh data, epoch 6.
    private int rank;

    private boolean masterFailed = true;
    private boolean manual;
    private long dataAgeMillis;
    private long priorityDelayMillis;

    @Test
    @DisplayName(
            "34, 35: waits 500 to 1000 ms, sends its offset to the other replicas, then requests votes")
    void requests_votes_after_election_delay() {
        assertThat(checkAt(0)).containsExactly(new AnnounceOffset());
        assertThat(logLines.getFirst())
                .matches("Start of election delayed for \\d{3} .*offset 42\\).");
        assertThat(checkAt(499)).isEmpty();
        assertThat(checkAt(1_000)).containsExactly(new RequestVotes(7));
        assertThat(checkAt(1_100)).isEmpty();
    }

    @Test
    @DisplayName(
            "34: waits one more second per rank; the rank may increase meanwhile, but never decrease")
    void delay_grows_by_one_second_per_rank() {
        rank = 1;
        checkAt(0);
        assertThat(checkAt(1_499)).isEmpty();
        rank = 2;
        checkAt(1_500);
        assertThat(logLines)
                .contains("Replica rank updated to #2, added 1000 milliseconds of delay.");
        rank = 0;
        assertThat(checkAt(2_499)).isEmpty();
        assertThat(checkAt(3_000)).containsExactly(new RequestVotes(7));
    }

    @Test
    void valkey_delay_scales_with_node_timeout() {
        election = new Election(new SplittableRandom(1), VALKEY_9);
        checkAt(0);
        assertThat(checkAt(T / 30 - 1)).isEmpty();
        assertThat(checkAt(2 * T / 30 + 1)).containsExactly(new RequestVotes(7));
    }

    @Test
    void valkey_delay_grows_by_two_steps_per_rank() {
        election = new Election(new SplittableRandom(1), VALKEY_9);
        rank = 2;
        checkAt(0);
        assertThat(checkAt(5 * (T / 30) - 1)).isEmpty();
        assertThat(checkAt(6 * (T / 30) + 1)).containsExactly(new RequestVotes(7));
    }

    @Test
    void valkey_restarts_election_when_its_epoch_is_claimed() {
        election = new Election(new SplittableRandom(1), VALKEY_9);
        startElection();
        claim(6);
        assertThat(checkAt(1_100)).isEmpty();
        claim(7);
        assertThat(checkAt(1_200)).containsExactly(new AnnounceOffset());
    }

    @Test
    void redis_keeps_waiting_when_election_epoch_is_claimed() {
        startElection();
        claim(7);
        assertThat(checkAt(1_200)).isEmpty();
    }

    @Test
    void valkey_adds_500_ms_for_replica_without_data() {
        var delay = VALKEY_9.electionDelay(15_000);
        assertThat(delay.of(0, 42, 100)).isEqualTo(600);
        assertThat(delay.of(1, 0, 100)).isEqualTo(2_100);
        assertThat(Rules.REDIS.electionDelay(15_000).of(1, 0, 100)).isEqualTo(1_600);
    }

    @Test
    @DisplayName("37: is promoted by a majority, and not by one master voting twice")
    void promotes_replica_on_majority_of_votes() {
        startElection();
        receiveVote(A, 7);
        receiveVote(A, 7);
        assertThat(checkAt(1_100)).isEmpty();
        receiveVote(B, 8);
        assertThat(checkAt(1_200)).containsExactly(new Promote(7));
        assertThat(logLines).contains("Failover election won: I'm the new master.");
    }

    @Test
    @DisplayName("37: ignores votes from an earlier epoch")
    void ignores_votes_from_earlier_epoch() {
        startElection();
        receiveVote(A, 6);
        receiveVote(B, 6);
        assertThat(checkAt(1_100)).isEmpty();
    }

    @Test
    void votes_that_arrive_while_the_next_election_is_scheduled_count_for_it_as_in_valkey() {
        election = new Election(new SplittableRandom(1), VALKEY_9);

        assertThat(checkAfterLateVotes()).containsExactly(new Promote(7));
    }

    private List<Effect> checkAfterLateVotes() {
        startElection();
        assertThat(checkAt(5_001)).containsExactly(new AnnounceOffset());
        receiveVote(A, 7);
        receiveVote(B, 7);
        assertThat(checkAt(6_001)).containsExactly(new RequestVotes(7));
        return checkAt(6_100);
    }

    @Test
    @DisplayName("38: ignores late votes, and retries after twice the election timeout")
    void retries_election_after_timeout() {
        startElection();
        receiveVote(A, 7);
        checkAt(3_001);
        receiveVote(B, 7);
        assertThat(checkAt(3_100)).isEmpty();
        assertThat(checkAt(4_900)).isEmpty();
        assertThat(checkAt(5_001)).containsExactly(new AnnounceOffset());
        assertThat(checkAt(6_001)).containsExactly(new RequestVotes(7));
    }

    @Test
    @DisplayName(
            "37: if replaced soon after winning, \"wins\" again with the old votes and epoch, and later waits until 4 node timeouts have passed")
    void won_election_delays_next_attempt() {
        winElection();
        assertThat(checkAt(1_300)).containsExactly(new Promote(7));
        assertThat(checkAt(3_001)).isEmpty();
        assertThat(checkAt(4_900)).isEmpty();
        assertThat(checkAt(5_001)).containsExactly(new AnnounceOffset());
    }

    @Test
    @DisplayName(
            "37: if replaced soon after winning, starts a new election when elections are separate")
    void separate_elections_allow_immediate_next_attempt() {
        election = new Election(new SplittableRandom(1), Rules.SEPARATE_ELECTIONS);
        winElection();
        assertThat(checkAt(1_300)).containsExactly(new AnnounceOffset());
    }

    @Test
    @DisplayName("32: does nothing while its master is up")
    void stays_idle_while_master_is_healthy() {
        masterFailed = false;
        assertThat(checkAt(0)).isEmpty();
        assertThat(checkAt(10_000)).isEmpty();
        assertThat(logLines).isEmpty();
    }

    @Test
    @DisplayName("33: starts no election with stale data; failure detection time does not count")
    void skips_election_when_data_is_too_old() {
        dataAgeMillis = 20_000 + T;
        assertThat(checkAt(0)).containsExactly(new AnnounceOffset());
        var secondElection = new Election(new SplittableRandom(1), Rules.REDIS);
        dataAgeMillis = 20_000 + T + 1;
        assertThat(secondElection.on(new CheckRequested(inputs()), START)).isEmpty();
    }

    @Test
    @DisplayName("38: logs why it cannot fail over after a long wait, and again every ten seconds")
    void logs_stall_reason_every_ten_seconds() {
        dataAgeMillis = 1_000_000;
        checkAt(5_999);
        assertThat(logLines).isEmpty();
        masterFailed = false;
        checkAt(6_000);
        masterFailed = true;
        checkAt(6_001);
        checkAt(6_100);
        checkAt(15_900);
        assertThat(logLines).hasSize(1);
        assertThat(logLines.getFirst())
                .startsWith("Currently unable to failover: Disconnected from master for longer");
        checkAt(16_002);
        assertThat(logLines).hasSize(2);
    }

    @Test
    @DisplayName(
            "33, 34, 41: in a manual failover, skips the delay and ignores the age of its data")
    void manual_failover_ignores_delay_and_data_age() {
        masterFailed = false;
        manual = true;
        rank = 3;
        dataAgeMillis = 1_000_000;
        assertThat(checkAt(0)).containsExactly(new AnnounceOffset(), new RequestVotes(7));
    }

    private void startElection() {
        checkAt(0);
        // The election is scheduled for 500 to 1000 ms, so it has started by 1000 ms. The timeout
        // counts from its start.
        assertThat(checkAt(1_000)).containsExactly(new RequestVotes(7));
    }

    private void winElection() {
        startElection();
        receiveVote(A, 7);
        receiveVote(B, 7);
        assertThat(checkAt(1_200)).containsExactly(new Promote(7));
    }

    private List<Effect> checkAt(long millis) {
        var effects = election.on(new CheckRequested(inputs()), START + millis);
        for (Effect effect : effects) {
            if (effect instanceof Effect.RecordEvent(var event)) logLines.add(event.line());
        }
        return effects.stream().filter(effect -> !(effect instanceof Effect.RecordEvent)).toList();
    }

    private void claim(long epoch) {
        var _ =
                election.on(
                        new Election.Event.EpochClaimed(new LoggedNodeName(B, ""), epoch), START);
    }

    private void receiveVote(NodeId voter, long epoch) {
        assertThat(election.on(new VoteGranted(voter, epoch), START)).isEmpty();
    }

    private ElectionInputs inputs() {
        return new ElectionInputs(
                masterFailed || manual,
                manual,
                manual,
                masterFailed ? START : Node.NEVER,
                dataAgeMillis,
                10_000 + 10 * T,
                rank,
                42,
                2,
                6,
                T,
                priorityDelayMillis,
                false);
    }
}
