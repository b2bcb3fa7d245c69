package hearsay.simulations.faults.fault;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import hearsay.gossip.model.SlotSet;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class LiveTargetResolverTest {

    private static final LiveTargetResolver.Node<Integer> MASTER =
            master(7000, "1a2b3c", SlotSet.range(0, 99));

    private static LiveTargetResolver.Node<Integer> master(int port, String id, SlotSet slots) {
        return new LiveTargetResolver.Node<>(
                port,
                "127.0.0.1",
                port,
                id,
                TargetSelector.Role.MASTER,
                Optional.empty(),
                slots,
                1,
                0,
                true,
                "");
    }

    private static List<Integer> select(
            String target, List<LiveTargetResolver.Node<Integer>> nodes) {
        return new LiveTargetResolver<>(nodes, new SplittableRandom(1))
                .select(LiveTargetResolver.parse(List.of(target)));
    }

    @Test
    void master_needs_no_slot_where_there_is_only_one() {
        assertThat(select("master", List.of(MASTER, master(7001, "ffff", SlotSet.EMPTY))))
                .containsExactly(7000);
        assertThatThrownBy(() ->
                        select(
                                "master",
                                List.of(MASTER, master(7001, "ffff", SlotSet.range(100, 199)))))
                .hasMessageContaining("several masters");
    }

    @Test
    void a_wrong_slot_is_not_taken_for_a_second_target() {
        assertThatThrownBy(() -> select("master of slot 99999", List.of(MASTER)))
                .hasMessageContaining("a slot must be from 0 to 16383");
    }

    @Test
    void a_few_digits_are_not_an_id_prefix() {
        for (String target : List.of("1", "12", "123"))
            assertThatThrownBy(() -> select(target, List.of(MASTER)))
                    .hasMessageContaining("at least 4 characters");
        assertThat(select("1a", List.of(MASTER))).containsExactly(7000);
    }
}
