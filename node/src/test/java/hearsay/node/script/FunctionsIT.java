package hearsay.node.script;

import static hearsay.node.script.FunctionsTest.HELLO;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.node.RealRedis;
import hearsay.node.TestNode;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

/// The cases of [FunctionsTest] that need a real server.
class FunctionsIT {

    @Test
    void a_real_redis_restores_our_dump_and_we_restore_its() {
        try (var redis = RealRedis.startOrSkip()) {
            var ours = new TestNode().connect();
            ours.request("FUNCTION", "LOAD", HELLO);
            ours.take();
            ours.request("FUNCTION", "DUMP");
            String dump = bulk(ours.take());
            redis.raw("FUNCTION", "RESTORE", dump);
            assertThat(redis.raw("FCALL", "hello", "0")).isEqualTo("$5\r\nhello\r\n");

            var others = new TestNode().connect();
            String theirs =
                    bulk(redis.raw("FUNCTION", "DUMP").getBytes(StandardCharsets.ISO_8859_1));
            others.request(bytes("FUNCTION"), bytes("RESTORE"), bytes(theirs));
            assertThat(text(others.take())).isEqualTo("+OK\r\n");
            others.request("FCALL", "hello", "0");
            assertThat(text(others.take())).isEqualTo("$5\r\nhello\r\n");
            others.request(bytes("FUNCTION"), bytes("RESTORE"), bytes(theirs.substring(1)));
            assertThat(text(others.take()))
                    .isEqualTo("-ERR DUMP payload version or checksum are wrong\r\n");
        }
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.ISO_8859_1);
    }

    private static String text(byte[] reply) {
        return new String(reply, StandardCharsets.ISO_8859_1);
    }

    private static String bulk(byte[] reply) {
        String text = text(reply);
        return text.substring(text.indexOf('\n') + 1, text.length() - 2);
    }
}
