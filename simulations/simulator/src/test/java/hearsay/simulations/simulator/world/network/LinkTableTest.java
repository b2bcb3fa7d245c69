package hearsay.simulations.simulator.world.network;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.SplittableRandom;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class LinkTableTest {

    private record Link(long id) implements LinkTable.Identified {}

    @Test
    void matches_reference_map_under_random_adds_and_removes() {
        var random = new SplittableRandom(1);
        var table = new LinkTable<Link>();
        var expected = new TreeMap<Long, Link>();
        for (int i = 0; i < 20_000; i++) {
            long id = random.nextLong(-300, 300) * (random.nextBoolean() ? 1 : 1L << 40);
            if (expected.containsKey(id)) {
                assertThat(table.remove(id)).isSameAs(expected.remove(id));
            } else {
                assertThat(table.remove(id)).isNull();
                var link = new Link(id);
                table.add(link);
                expected.put(id, link);
            }
            if (i % 100 != 0) continue;
            for (var linkId : new ArrayList<>(expected.keySet()))
                assertThat(table.get(linkId)).isSameAs(expected.get(linkId));
        }
        assertThat(table.get(1L << 50)).isNull();
    }
}
