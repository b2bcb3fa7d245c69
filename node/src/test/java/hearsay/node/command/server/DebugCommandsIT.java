package hearsay.node.command.server;

import static hearsay.node.command.server.DebugCommandsTest.debuggable;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.node.RealRedis;
import hearsay.node.RespText;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;

/// The cases of [DebugCommandsTest] that need a real server.
class DebugCommandsIT {

    @Test
    void the_digest_is_the_one_that_a_real_redis_has_for_the_same_data() {
        try (var real = RealRedis.startOrSkip("--enable-debug-command", "yes")) {
            var client = debuggable().connect();
            for (var words : DATA) {
                client.request(words);
                real.ask(words);
                client.take();
                for (var question : QUESTIONS) {
                    client.request(question);
                    assertThat(new String(client.take(), StandardCharsets.ISO_8859_1))
                            .describedAs("%s after %s", List.of(question), List.of(words))
                            .isEqualTo(real.raw(question));
                }
            }
        }
    }

    @Test
    void replies_of_every_type_are_those_of_a_real_redis() {
        try (var real = RealRedis.startOrSkip("--enable-debug-command", "yes")) {
            var client = debuggable().connect();
            for (var type : TYPES) {
                client.request("DEBUG", "PROTOCOL", type);
                var ours = client.take();
                assertThat(RespText.of(ours))
                        .isEqualTo(
                                RespText.of(
                                        real.raw("DEBUG", "PROTOCOL", type)
                                                .getBytes(StandardCharsets.ISO_8859_1)));
            }
        }
    }

    private static final List<String> TYPES =
            List.of(
                    "string",
                    "integer",
                    "double",
                    "bignum",
                    "null",
                    "array",
                    "set",
                    "map",
                    "attrib",
                    "push",
                    "verbatim",
                    "true",
                    "false",
                    "nonsense");

    private static final String[][] DATA = {
        {"SET", "a", "1"},
        {"SET", "b", "hello"},
        {"SET", "a", "99999999999"},
        {"SET", "", "empty name"},
        {"SET", "empty value", ""},
        {"SET", "long", "x".repeat(1000)},
        {"INCR", "a"},
        {"SELECT", "5"},
        {"SET", "b", "hello"},
        {"SWAPDB", "0", "1"},
        {"SELECT", "1"},
        {"SET", "b", "other"},
        {"FLUSHDB"},
    };

    private static final String[][] QUESTIONS = {
        {"DEBUG", "DIGEST"},
        {"DEBUG", "DIGEST-VALUE", "a", "b", "long", "nothing"},
        {"DBSIZE"},
    };
}
