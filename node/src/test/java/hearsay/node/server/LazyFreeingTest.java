package hearsay.node.server;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.node.DifferentialTranscript;
import hearsay.node.TestNode;
import hearsay.node.Transcripts;
import hearsay.node.resp.Arguments;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

@Transcripts
class LazyFreeingTest {

    @Test
    void flush_accepts_only_sync_and_async() {
        DifferentialTranscript.twinConversation(
                """
                > MSET a 1 b 2
                OK
                > UNLINK a nothing
                (integer) 1
                > FLUSHALL ASYNC
                OK
                > DBSIZE
                (integer) 0
                > FLUSHDB SYNC
                OK
                > FLUSHDB LATER
                (error) ERR syntax error
                > FLUSHALL ASYNC SYNC
                (error) ERR syntax error
                """);
    }

    @Test
    void async_flush_frees_scripts_and_functions_lazily() {
        var node = new TestNode();
        var client = node.connect();
        for (var flushMode : List.of("SYNC", "ASYNC")) {
            for (int i = 0; i < 65; i++) client.request("SCRIPT", "LOAD", "return " + i);
            client.request("SCRIPT", "FLUSH", flushMode);
        }
        assertThat(node.server().lazyFreeing().freedCount()).isEqualTo(65);

        var code =
                "#!lua name=many\nfor i = 1, 70 do"
                        + " redis.register_function('f' .. i, function() end) end";
        for (var flushMode : List.of("SYNC", "ASYNC")) {
            client.request("FUNCTION", "LOAD", code);
            client.request("FUNCTION", "FLUSH", flushMode);
        }
        assertThat(node.server().lazyFreeing().freedCount()).isEqualTo(65 + 70);
    }

    /// Builds a command with `count` numbered arguments. Use an even count for field-value or
    /// score-member pairs.
    static String[] numberedCommand(String command, int count, String prefix) {
        return Stream.concat(
                        Stream.of(command.split(" ")),
                        IntStream.range(0, count).mapToObj(i -> prefix + i))
                .toArray(String[]::new);
    }

    @Test
    void lazyfree_settings_select_del_or_unlink_propagation() {
        for (var lazy : List.of("no", "yes")) {
            var node =
                    new TestNode(
                            "--lazyfree-lazy-expire", lazy, "--lazyfree-lazy-server-del", lazy);
            var propagated = new ArrayList<String>();
            node.server().propagation().add((_, args) -> propagated.add(format(args)));
            var client = node.connect();
            client.request("SET", "a", "1", "PX", "50");
            client.request("SET", "b", "1");
            client.request("SADD", "c", "1");
            client.request("SET", "d", "1");
            client.request("SET", "e", "1");
            client.request("SET", "f", "1");
            node.advance(200);
            client.request("GET", "a");
            client.request("PEXPIREAT", "b", "1");
            client.request("SPOP", "c", "10");
            client.request("GETEX", "d", "PXAT", "1");
            client.request("GETDEL", "e");
            client.request("DEL", "f");
            var deleteCommand = lazy.equals("yes") ? "UNLINK" : "DEL";
            assertThat(propagated.subList(6, propagated.size()))
                    .containsExactly(
                            deleteCommand + " a",
                            deleteCommand + " b",
                            deleteCommand + " c",
                            deleteCommand + " d",
                            "DEL e",
                            "DEL f");
        }
    }

    private static String format(Arguments args) {
        return args.text(0) + " " + args.text(1);
    }
}
