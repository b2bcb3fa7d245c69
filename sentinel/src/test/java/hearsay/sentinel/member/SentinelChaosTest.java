package hearsay.sentinel.member;

import static hearsay.sentinel.harness.SentinelHarness.FAILOVER_TIMEOUT_MILLIS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import hearsay.sentinel.harness.FakeMachine;
import hearsay.sentinel.harness.SentinelHarness;
import hearsay.sentinel.harness.SentinelProcess;
import hearsay.sentinel.rules.SentinelRules;
import hearsay.tiers.Randomized;
import java.util.ArrayList;
import java.util.SplittableRandom;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("Under random faults, with five nodes and five Sentinels")
@Randomized
class SentinelChaosTest {

    private static final int SEED_COUNT = Integer.getInteger("hearsay.chaos.seeds", 4);

    @Test
    @DisplayName("each epoch has one leader, and all agree once the faults end")
    void elects_one_leader_per_epoch_under_random_faults() {
        for (int seed = 0; seed < SEED_COUNT; seed++) {
            var harness = SentinelHarness.createDiscovered(seed, 4, 5, 3);
            injectFaults(harness, seed);
            SentinelInvariants.assertOneLeaderPerEpoch(harness);
            healAll(harness);
            harness.awaitCondition(
                    "agreement", 6 * FAILOVER_TIMEOUT_MILLIS, () -> isConverged(harness));
            SentinelInvariants.assertOneLeaderPerEpoch(harness);
        }
    }

    private static void injectFaults(SentinelHarness harness, int seed) {
        var random = new SplittableRandom(seed);
        for (int i = 0; i < 25; i++) {
            var machines = harness.machines();
            var machine = machines.get(random.nextInt(machines.size()));
            switch (random.nextInt(7)) {
                case 0 -> {
                    if (machine.up) machine.crash();
                }
                case 1 -> machine.pause();
                case 2 -> machine.resume();
                case 3 -> restart(machine);
                case 4 -> {
                    var other = machines.get(random.nextInt(machines.size()));
                    if (other != machine) harness.partition(machine, other);
                }
                case 5 -> {
                    var group = new ArrayList<FakeMachine>();
                    for (var member : machines) if (random.nextInt(3) == 0) group.add(member);
                    harness.isolate(group);
                }
                default -> harness.heal();
            }
            if (random.nextInt(3) == 0) harness.nodes.getFirst().pause();
            harness.advance(random.nextInt(12_000));
        }
    }

    private static void restart(FakeMachine machine) {
        if (machine.up) return;
        if (machine instanceof SentinelProcess sentinel) sentinel.start();
        if (machine instanceof hearsay.sentinel.harness.FakeRedis node) node.restart();
    }

    private static void healAll(SentinelHarness harness) {
        harness.heal();
        for (var machine : harness.machines()) {
            machine.resume();
            restart(machine);
        }
    }

    /// Returns true if there is exactly one master, and all replicas and Sentinels agree on it.
    private static boolean isConverged(SentinelHarness harness) {
        var masters = harness.nodes.stream().filter(node -> node.master == null).toList();
        if (masters.size() != 1) return false;
        var master = masters.getFirst();
        for (var node : harness.nodes) if (node != master && node.master != master) return false;
        for (var sentinel : harness.sentinels) {
            boolean agrees =
                    sentinel.masterPort() == master.port && sentinel.flags().equals("master");
            if (!agrees) return false;
        }
        return true;
    }

    // ---- Mutation tests: the invariant checks catch a broken rule. ----

    @Test
    @DisplayName("D7.67: two votes in one epoch are detected")
    void invariant_detects_second_vote_in_one_epoch() {
        assertViolationDetected(
                new SentinelRules() {
                    @Override
                    public boolean canVote(
                            long requestedEpoch, long lastVoteEpoch, long currentEpoch) {
                        return currentEpoch <= requestedEpoch;
                    }
                });
    }

    @Test
    @DisplayName("D7.67: a vote lost in a crash is detected")
    void invariant_detects_vote_lost_in_crash() {
        var harness = SentinelHarness.createDiscovered(1, 1, 3, 2);
        harness.rules =
                new SentinelRules() {
                    @Override
                    public boolean isVoteSavedFirst() {
                        return false;
                    }
                };
        var voter = harness.sentinels.getFirst();
        voter.crash();
        voter.start();
        var master = harness.nodes.getFirst();
        requestVote(voter, master, "a".repeat(40));
        voter.crash();
        voter.start();
        requestVote(voter, master, "b".repeat(40));
        assertThatThrownBy(() -> SentinelInvariants.assertOneLeaderPerEpoch(harness))
                .isInstanceOf(AssertionError.class)
                .hasMessageContaining("vote of");
    }

    private static void requestVote(SentinelProcess voter, FakeMachine master, String candidate) {
        voter.applyEffects(
                voter.core().isMasterDownByAddr(master.ip, master.port, 7, candidate, voter.now()));
    }

    @Test
    @DisplayName("D7.68: a leader without a majority is detected")
    void invariant_detects_leader_without_majority() {
        assertViolationDetected(
                new SentinelRules() {
                    @Override
                    public boolean isElected(int votes, int voters, int quorum) {
                        return votes >= 1;
                    }
                });
    }

    @Test
    @DisplayName("D7.68: a leader without votes is detected")
    void invariant_detects_promotion_without_election() {
        assertViolationDetected(
                new SentinelRules() {
                    @Override
                    public boolean canPromote(boolean elected, boolean forced) {
                        return true;
                    }
                });
    }

    private static void assertViolationDetected(SentinelRules rules) {
        for (int seed = 0; seed < 30; seed++) {
            var harness = new SentinelHarness(seed);
            harness.rules = rules;
            harness.addNodes(2);
            for (int i = 0; i < 5; i++) harness.sentinel(harness.newSettings(2)).start();
            harness.awaitCondition("acquaintance", 20_000, harness::isDiscoveryComplete);
            // Split the Sentinels into two groups, with one in between that both can reach.
            for (int left = 0; left < 2; left++) {
                for (int other = 3; other < 5; other++) {
                    harness.partition(harness.sentinels.get(left), harness.sentinels.get(other));
                }
            }
            harness.nodes.getFirst().crash();
            harness.advance(30_000);
            try {
                SentinelInvariants.assertOneLeaderPerEpoch(harness);
            } catch (AssertionError _) {
                return;
            }
        }
        assertThat(rules).as("the broken rule was not detected").isNull();
    }
}
