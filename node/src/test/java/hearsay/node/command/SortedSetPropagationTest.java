package hearsay.node.command;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.node.TestNode;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Propagation and keyspace events of sorted set commands.
class SortedSetPropagationTest {

    private final TestNode node = new TestNode();
    private final TestNode.Client client = node.connect();
    private final List<String> propagated = new ArrayList<>();
    private final List<String> events = new ArrayList<>();

    SortedSetPropagationTest() {
        node.server()
                .propagation()
                .add((_, args) -> {
                    var text = new StringBuilder();
                    for (int i = 0; i < args.count(); i++) {
                        text.append(i > 0 ? " " : "").append(args.text(i));
                    }
                    propagated.add(text.toString());
                });
        node.server()
                .changes()
                .addListener((_, key, _, event) ->
                        events.add(event + " " + new String(key, StandardCharsets.UTF_8)));
    }

    @Test
    void propagates_zadd_verbatim_only_if_effective() {
        execute("ZADD z 1 a 2 b");
        execute("ZADD z 1 a 2 b");
        execute("ZADD z GT 0 a");
        execute("ZADD z CH XX 3 a");
        execute("ZADD z INCR 1 a");
        execute("ZINCRBY z 2 a");
        execute("ZINCRBY z 0 a");
        execute("ZADD none XX 3 a");
        assertPropagated("ZADD z 1 a 2 b", "ZADD z CH XX 3 a", "ZADD z INCR 1 a", "ZINCRBY z 2 a");
        assertEvents("zadd z", "zadd z", "zincr z", "zincr z");
    }

    @Test
    void removing_last_member_deletes_key() {
        execute("ZADD z 1 a 2 b 3 c 4 d 5 e");
        execute("ZREM z x");
        execute("ZREM z a");
        execute("ZREMRANGEBYRANK z 0 0");
        execute("ZREMRANGEBYSCORE z 3 3");
        execute("ZREMRANGEBYSCORE z 3 3");
        execute("ZPOPMIN z");
        execute("ZPOPMAX z 7");
        execute("ZPOPMAX z 7");
        execute("ZADD z 0 a");
        execute("ZREMRANGEBYLEX z - +");
        execute("ZADD z 0 a");
        execute("ZREM z a b");
        assertEvents(
                "zadd z",
                "zrem z",
                "zremrangebyrank z",
                "zremrangebyscore z",
                "zpopmin z",
                "zpopmax z",
                "del z",
                "zadd z",
                "zremrangebylex z",
                "del z",
                "zadd z",
                "zrem z",
                "del z");
        assertPropagated(
                "ZADD z 1 a 2 b 3 c 4 d 5 e",
                "ZREM z a",
                "ZREMRANGEBYRANK z 0 0",
                "ZREMRANGEBYSCORE z 3 3",
                "ZPOPMIN z",
                "ZPOPMAX z 7",
                "ZADD z 0 a",
                "ZREMRANGEBYLEX z - +",
                "ZADD z 0 a",
                "ZREM z a b");
    }

    @Test
    void propagates_zmpop_as_pop_from_chosen_key() {
        execute("ZADD z 1 a 2 b 3 c 4 d 5 e 6 f");
        execute("ZMPOP 2 none z MIN");
        execute("ZMPOP 2 none z MAX COUNT 2");
        execute("BZPOPMIN none z 0");
        execute("BZMPOP 0 1 z MIN COUNT 9");
        execute("ZMPOP 1 z MIN");
        assertPropagated(
                "ZADD z 1 a 2 b 3 c 4 d 5 e 6 f",
                "ZPOPMIN z 1",
                "ZPOPMAX z 2",
                "ZPOPMIN z",
                "ZPOPMIN z 2");
        assertEvents("zadd z", "zpopmin z", "zpopmax z", "zpopmin z", "zpopmin z", "del z");
    }

    @Test
    void store_commands_publish_their_own_events() {
        execute("ZADD a 1 x 2 y");
        execute("ZADD b 1 x");
        execute("ZUNIONSTORE to 2 a b");
        execute("ZINTERSTORE to 2 a b");
        execute("ZDIFFSTORE to 2 a b");
        execute("ZRANGESTORE to a 0 0");
        execute("ZINTERSTORE to 2 a none");
        execute("ZINTERSTORE to 2 a none");
        assertEvents(
                "zadd a",
                "zadd b",
                "zunionstore to",
                "zinterstore to",
                "zdiffstore to",
                "zrangestore to",
                "del to");
        assertPropagated(
                "ZADD a 1 x 2 y",
                "ZADD b 1 x",
                "ZUNIONSTORE to 2 a b",
                "ZINTERSTORE to 2 a b",
                "ZDIFFSTORE to 2 a b",
                "ZRANGESTORE to a 0 0",
                "ZINTERSTORE to 2 a none");
    }

    @Test
    void propagates_geoadd_as_zadd() {
        execute("GEOADD places 13.361389 38.115556 Palermo 0 0 origin");
        execute("GEOADD places NX CH 13 38 Palermo");
        execute("GEOADD places XX CH 1 1 origin");
        execute("GEOSEARCHSTORE to places FROMMEMBER origin BYRADIUS 1 km");
        execute("GEORADIUS places 1 1 1 km STORE other");
        assertPropagated(
                "ZADD places 3479099956230698 Palermo 3377699720527872 origin",
                "ZADD places XX CH 3377822707026402 origin",
                "GEOSEARCHSTORE to places FROMMEMBER origin BYRADIUS 1 km",
                "GEORADIUS places 1 1 1 km STORE other");
        assertEvents("zadd places", "zadd places", "geosearchstore to", "georadiusstore other");
    }

    private void execute(String line) {
        client.request(line.split(" "));
    }

    private void assertPropagated(String... expected) {
        assertThat(propagated).containsExactly(expected);
    }

    private void assertEvents(String... expected) {
        assertThat(events).containsExactly(expected);
    }
}
