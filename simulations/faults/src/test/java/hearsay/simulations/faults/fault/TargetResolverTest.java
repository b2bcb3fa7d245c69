package hearsay.simulations.faults.fault;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class TargetResolverTest {

    /// A master on port 7000 with three replicas, of which 7003 has the least data but is down.
    /// Each machine hosts two nodes, and all are in one zone.
    private record FakeRoles() implements TargetResolver.Roles<Integer> {

        private static final List<Integer> REPLICAS = List.of(7001, 7002, 7003);

        @Override
        public List<Integer> findByPort(int port) {
            return all(TargetSelector.Role.NODE).contains(port) ? List.of(port) : List.of();
        }

        @Override
        public Optional<Integer> masterOf(int slot) {
            return slot == 0 ? Optional.of(7000) : Optional.empty();
        }

        @Override
        public List<Integer> replicasOf(List<Integer> masters) {
            return masters.contains(7000) ? REPLICAS : List.of();
        }

        @Override
        public List<Integer> voters() {
            return List.of(7000);
        }

        @Override
        public List<Integer> all(TargetSelector.Role role) {
            return switch (role) {
                case MASTER -> voters();
                case REPLICA -> REPLICAS;
                case NODE -> List.of(7000, 7001, 7002, 7003);
                case SENTINEL -> List.of();
            };
        }

        @Override
        public boolean isUp(Integer node) {
            return node != 7003;
        }

        @Override
        public String placeOf(Integer node, TargetSelector.Area area) {
            return area == TargetSelector.Area.ZONE ? "a" : node < 7002 ? "1" : "2";
        }

        @Override
        public Comparator<Integer> bestFirst() {
            return Comparator.naturalOrder();
        }
    }

    private static List<Integer> resolve(String target) {
        return new TargetResolver<>(
                        new FakeRoles(), List.of(7002), List.of(7001), new SplittableRandom(1))
                .resolve(TargetSelectorText.parse(target));
    }

    @Test
    void resolves_slot_to_master_and_best_replica() {
        assertThat(resolve("master of slot 0")).containsExactly(7000);
        assertThat(resolve("master of slot 1")).isEmpty();
        assertThat(resolve("best replica of slot 0")).containsExactly(7001);
    }

    @Test
    void worst_replica_ignores_replicas_that_are_down() {
        assertThat(resolve("worst replica of slot 0")).containsExactly(7002);
    }

    @Test
    void any_selects_only_running_nodes() {
        assertThat(resolve("any 9 replicas")).containsExactlyInAnyOrder(7001, 7002);
    }

    @Test
    void machine_and_zone_select_all_their_nodes() {
        assertThat(resolve("machine 2")).containsExactly(7002, 7003);
        assertThat(resolve("machine of master of slot 0")).containsExactly(7000, 7001);
        assertThat(resolve("any 2 machines")).hasSize(4);
        assertThat(resolve("zone a")).hasSize(4);
        assertThat(resolve("zone b")).isEmpty();
    }
}
