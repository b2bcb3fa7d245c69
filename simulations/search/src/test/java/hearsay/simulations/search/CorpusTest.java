package hearsay.simulations.search;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.simulations.campaign.Feature;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class CorpusTest {

    private static final Setting THREE_SHARDS =
            new Setting(3, 1, false, 1000, false, false, List.of());
    private static final Feature COMMON = new Feature(1, 2500, "7000", "7000");
    private static final Feature RARE = new Feature(2, 2500, "7001", "7004");

    private final Corpus corpus = new Corpus();
    private final SplittableRandom random = new SplittableRandom(1);

    private static Trial crashesAt(int... millis) {
        return new Trial(
                THREE_SHARDS,
                IntStream.of(millis)
                        .mapToObj(at -> new Step(StepKind.CRASH, at, "", 7002, 7005, 100, 0))
                        .toList(),
                17);
    }

    @Test
    void keeps_the_fewest_steps_that_precede_a_feature() {
        assertThat(corpus.offer(crashesAt(1000, 2000), List.of(RARE))).containsExactly(RARE);
        assertThat(corpus.offer(crashesAt(900, 3000, 4000), List.of(RARE))).isEmpty();
        assertThat(corpus.offer(crashesAt(700, 800), List.of(RARE))).isEmpty();

        assertThat(corpus.pick(THREE_SHARDS, random))
                .contains(new Corpus.Entry(crashesAt(900), RARE));
    }

    @Test
    void prefers_a_rare_feature() {
        var unused = corpus.offer(crashesAt(1000), List.of(COMMON, RARE));
        for (int i = 0; i < 100; i++) corpus.count(List.of(COMMON));

        assertThat(
                        Stream.generate(() -> corpus.pick(THREE_SHARDS, random).orElseThrow())
                                .limit(100))
                .filteredOn(entry -> entry.feature().equals(RARE))
                .hasSizeBetween(90, 99);
    }

    @Test
    void has_no_entry_for_another_topology() {
        var unused = corpus.offer(crashesAt(1000), List.of(RARE));

        assertThat(corpus.pick(new Setting(2, 1, false, 1000, false, false, List.of()), random))
                .isEmpty();
    }

    @Test
    void a_branch_repeats_its_prefix_and_then_hits_the_nodes_of_the_feature_at_its_time() {
        var generator = new TrialGenerator(random);
        Trial prefix = crashesAt(1000);

        for (int i = 0; i < 100; i++) {
            Trial branch = generator.branch(prefix, RARE);

            assertThat(branch.until(RARE.millis() - 201)).isEqualTo(prefix);
            Step first = branch.steps().get(1);
            assertThat(List.of(first.node(), first.other())).containsExactlyInAnyOrder(7001, 7004);
            assertThat(first.atMillis()).isBetween(2300, 2700);
        }
    }
}
