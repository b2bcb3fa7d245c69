package hearsay.simulations.observer.serverlog;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.sentinel.model.InstanceAddress;
import hearsay.sentinel.model.Milestone;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class SentinelLogParserTest {

    private static final String ME = "a".repeat(40);
    private static final String PEER = "b".repeat(40);
    private static final String MASTER = "master mymaster 10.0.0.1 7000";
    private static final String REPLICA =
            "slave 10.0.0.2:7001 10.0.0.2 7001 @ mymaster 10.0.0.1 7000";
    private static final InstanceAddress OLD = InstanceAddress.of("10.0.0.1", 7000);
    private static final InstanceAddress NEW = InstanceAddress.of("10.0.0.2", 7001);

    private final SentinelLogParser parser = new SentinelLogParser(_ -> 3);

    @Test
    void reads_the_steps_of_a_failover() {
        assertThat(
                        parse(
                                "Sentinel ID is " + ME,
                                "+monitor " + MASTER + " quorum 2",
                                "+new-epoch 4",
                                "+try-failover " + MASTER,
                                "+vote-for-leader " + ME + " 4",
                                PEER + " voted for " + ME + " 4",
                                "c".repeat(40) + " voted for " + PEER + " 4",
                                "+elected-leader " + MASTER,
                                "+failover-state-wait-promotion " + REPLICA,
                                "+promoted-slave " + REPLICA,
                                "+switch-master mymaster 10.0.0.1 7000 10.0.0.2 7001"))
                .containsExactly(
                        new Milestone.Voted("mymaster", 4, ME),
                        new Milestone.Elected("mymaster", 4, false, 2, 3, 2),
                        new Milestone.PromotionRequested("mymaster", 4, NEW),
                        new Milestone.Promoted("mymaster", 4, NEW),
                        new Milestone.Switched("mymaster", 4, OLD, NEW));
    }

    @Test
    void only_the_failover_that_a_user_requested_is_forced() {
        assertThat(
                        parse(
                                "Executing user requested FAILOVER of 'mymaster'",
                                "+try-failover " + MASTER,
                                "+elected-leader " + MASTER,
                                "+try-failover " + MASTER,
                                "+elected-leader " + MASTER))
                .extracting(milestone -> ((Milestone.Elected) milestone).forced())
                .containsExactly(true, false);
    }

    @Test
    void vote_is_not_attributed_to_one_of_several_masters() {
        assertThat(
                        parse(
                                "+monitor " + MASTER + " quorum 2",
                                "+monitor master other 10.0.0.3 7002 quorum 2",
                                "+vote-for-leader " + ME + " 1"))
                .isEmpty();
    }

    @Test
    void election_has_the_quorum_that_was_set_last() {
        assertThat(
                        parse(
                                "+monitor " + MASTER + " quorum 3",
                                "+set " + MASTER + " QUORUM 2",
                                "+set " + MASTER + " parallel-syncs 5",
                                "+elected-leader " + MASTER))
                .containsExactly(new Milestone.Elected("mymaster", 0, false, 0, 3, 2));
    }

    @Test
    void removed_master_does_not_hide_the_votes_for_the_remaining_one() {
        assertThat(
                        parse(
                                "+monitor master other 10.0.0.3 7002 quorum 2",
                                "-monitor master other 10.0.0.3 7002",
                                "+monitor " + MASTER + " quorum 2",
                                "+vote-for-leader " + ME + " 1"))
                .containsExactly(new Milestone.Voted("mymaster", 1, ME));
    }

    @Test
    void truncated_message_is_no_milestone() {
        assertThat(parse("+switch-master mymaster 10.0.0.1", "+new-epoch x", "")).isEmpty();
    }

    private List<Milestone> parse(String... messages) {
        return Stream.of(messages).flatMap(message -> parser.parse(message).stream()).toList();
    }
}
