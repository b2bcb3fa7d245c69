package hearsay.node.command;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.node.RealRedis;
import hearsay.node.TestNode;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/// The keyspace events of list commands, in order, and their propagation to replicas. A real
/// redis-server must publish the same events.
class ListEventsIT {

    private static final String EVENTS = "EAnm";

    private final TestNode node = new TestNode("--notify-keyspace-events", EVENTS);
    private final TestNode.Client client = node.connect();
    private final TestNode.Client subscriber = node.connect();
    private final List<String> sentRequests = new ArrayList<>();
    private final List<String> receivedEvents = new ArrayList<>();

    private List<String> runAndCollectEvents(String... requests) {
        if (sentRequests.isEmpty()) {
            subscriber.request("PSUBSCRIBE", "*");
            subscriber.take();
        }
        for (var request : requests) {
            sentRequests.add(request);
            client.request(request.split(" "));
            client.take();
        }
        var events = parseEvents(new String(subscriber.take(), ISO_8859_1));
        receivedEvents.addAll(events);
        return events;
    }

    private static List<String> parseEvents(String raw) {
        return Pattern.compile("__keyevent@\\d+__:(\\w+)\r\n\\$\\d+\r\n(.*)\r\n")
                .matcher(raw)
                .results()
                .map(match -> match.group(1) + " " + match.group(2))
                .toList();
    }

    @AfterEach
    void assertRedisPublishesSameEvents() throws IOException {
        try (var redis = RealRedis.startOrSkip("--notify-keyspace-events", EVENTS);
                var socket = new Socket(InetAddress.getLoopbackAddress(), redis.port())) {
            socket.getOutputStream().write("PSUBSCRIBE *\r\n".getBytes(ISO_8859_1));
            for (int i = 0; i < 3; i++) redis.call("PING");
            for (var request : sentRequests) redis.call(request.split(" "));
            for (int i = 0; i < 3; i++) redis.call("PING");
            var in = socket.getInputStream();
            var raw = new String(in.readNBytes(in.available()), ISO_8859_1);
            assertThat(parseEvents(raw)).isEqualTo(receivedEvents);
        }
    }

    @Test
    void push_and_pop_publish_events() {
        assertThat(runAndCollectEvents("RPUSH a 1 2 3")).containsExactly("new a", "rpush a");
        assertThat(runAndCollectEvents("LPUSH a 0", "LPUSHX a x", "RPUSHX b x"))
                .containsExactly("lpush a", "lpush a");
        assertThat(runAndCollectEvents("LPOP a", "RPOP a 2")).containsExactly("lpop a", "rpop a");
        assertThat(runAndCollectEvents("LPOP a 9")).containsExactly("lpop a", "del a");
    }

    @Test
    void lset_linsert_lrem_and_ltrim_publish_events() {
        runAndCollectEvents("RPUSH a 1 2 3 2");
        assertThat(
                        runAndCollectEvents(
                                "LSET a 0 x", "LINSERT a BEFORE 2 y", "LINSERT a AFTER none y"))
                .containsExactly("lset a", "linsert a");
        assertThat(runAndCollectEvents("LREM a 0 2", "LREM a 0 none")).containsExactly("lrem a");
        assertThat(runAndCollectEvents("LTRIM a 0 -1", "LTRIM a 5 6"))
                .containsExactly("ltrim a", "ltrim a", "del a");
    }

    @Test
    void move_publishes_push_and_pop_events() {
        runAndCollectEvents("RPUSH a 1 2");
        assertThat(runAndCollectEvents("LMOVE a b LEFT RIGHT"))
                .containsExactly("new b", "rpush b", "lpop a");
        assertThat(runAndCollectEvents("RPOPLPUSH a b"))
                .containsExactly("lpush b", "rpop a", "del a");
        assertThat(runAndCollectEvents("LMOVE b b LEFT RIGHT"))
                .containsExactly("rpush b", "lpop b");
        assertThat(runAndCollectEvents("BLMOVE b c LEFT LEFT 0"))
                .containsExactly("new c", "lpush c", "lpop b");
        assertThat(runAndCollectEvents("LMPOP 2 b c LEFT COUNT 5"))
                .containsExactly("lpop b", "del b");
        assertThat(runAndCollectEvents("BLMPOP 0 2 b c RIGHT COUNT 5"))
                .containsExactly("rpop c", "del c");
    }

    @Test
    void sort_store_publishes_sortstore_event() {
        runAndCollectEvents("RPUSH a 2 1");
        assertThat(runAndCollectEvents("SORT a STORE b")).containsExactly("new b", "sortstore b");
        assertThat(runAndCollectEvents("SORT a STORE b", "SORT none STORE b", "SORT none STORE b"))
                .contains("sortstore b", "del b");
    }

    @Test
    void propagates_only_effective_writes() {
        var propagated = new ArrayList<String>();
        node.server()
                .propagation()
                .add((_, command) -> {
                    var args = new ArrayList<String>();
                    for (int i = 0; i < command.count(); i++) args.add(command.text(i));
                    propagated.add(String.join(" ", args));
                });
        runAndCollectEvents(
                "RPUSH a 1 2 3 4 5 6 7 8",
                "LPUSHX none x",
                "LTRIM a 0 -1",
                "LREM a 0 none",
                "LINSERT a BEFORE none x",
                "LMPOP 2 none a LEFT COUNT 2",
                "BLMPOP 0 1 a RIGHT COUNT 2",
                "LMOVE a b LEFT RIGHT",
                "BLMOVE a b LEFT RIGHT 0",
                "BRPOPLPUSH a b 0",
                "BLPOP a 0",
                "LPOP b 9",
                "SORT none STORE b",
                "SORT none STORE a");
        assertThat(propagated)
                .containsExactly(
                        "RPUSH a 1 2 3 4 5 6 7 8",
                        "LPOP a 2",
                        "RPOP a 2",
                        "LMOVE a b LEFT RIGHT",
                        "LMOVE a b LEFT RIGHT",
                        "RPOPLPUSH a b",
                        "LPOP a",
                        "LPOP b 9");
    }
}
