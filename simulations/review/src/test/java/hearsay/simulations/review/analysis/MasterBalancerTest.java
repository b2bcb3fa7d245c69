package hearsay.simulations.review.analysis;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.gossip.model.SlotSet;
import hearsay.simulations.launcher.deployment.Address;
import hearsay.simulations.launcher.deployment.Deployment;
import hearsay.simulations.launcher.deployment.Member;
import hearsay.simulations.launcher.deployment.Place;
import hearsay.simulations.launcher.deployment.Setting;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class MasterBalancerTest {

    @Test
    void follows_a_chain_when_no_single_failover_helps() {
        assertThat(promotions(cluster("a b", "a b", "b c"))).containsExactlyInAnyOrder("0b", "2c");
    }

    @Test
    void leaves_an_even_spread_alone() {
        assertThat(promotions(cluster("a b", "b c", "c a", "a c"))).isEmpty();
    }

    @Test
    void spreads_over_zones_if_each_machine_has_one_member() {
        assertThat(promotions(cluster("a1 b1", "a2 c1", "b2 a3"))).containsExactly("1c1");
    }

    @Test
    void skips_a_replica_that_must_not_be_promoted() {
        Deployment cluster = cluster("a b", "a b");

        assertThat(
                        promotions(
                                cluster.replace(
                                        cluster.member("0b").with(Setting.NO_FAILOVER, "yes"))))
                .containsExactly("1b");
    }

    @Test
    void restart_plan_ends_with_one_master_on_each_machine() {
        RestartPlan plan = RestartPlan.of(cluster("a b", "b c", "c a"));

        assertThat(plan.after().masters())
                .extracting(master -> master.place().machine())
                .containsExactlyInAnyOrder("a", "b", "c");
        assertThat(plan.rebalancing()).isNotEmpty();
    }

    private static List<String> promotions(Deployment cluster) {
        return MasterBalancer.promotions(cluster).stream().map(Member::id).toList();
    }

    /// @param shards the machines of each shard, the master's first; a zone is a machine's first
    ///   letter
    private static Deployment cluster(String... shards) {
        List<Member> members = new ArrayList<>();
        for (int shard = 0; shard < shards.length; shard++) {
            String[] machines = shards[shard].split(" ", -1);
            for (String machine : machines) {
                var address = new Address(machine, 7000 + shard);
                Member member =
                        machine.equals(machines[0])
                                ? Member.master(
                                        shard + machine, address, SlotSet.range(shard, shard))
                                : Member.replica(shard + machine, address, shard + machines[0]);
                members.add(
                        member.with(
                                new Place(machine, Optional.of(machine.substring(0, 1)), true)));
            }
        }
        return Deployment.cluster(members, List.of());
    }
}
