package hearsay.simulations.launcher.command;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.simulations.launcher.program.NodeKind;
import hearsay.simulations.launcher.program.RespConnection;
import hearsay.simulations.launcher.program.StandaloneNodeProcess;
import hearsay.tiers.Soak;
import java.io.BufferedOutputStream;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.net.Socket;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Sends expensive requests to a node with a small heap. The sender must get a reply, an error or a
/// disconnect, and all other clients must still be served.
@Soak
class GreedyClientIT {

    private static final int TIMEOUT_MILLIS = 60_000;

    /// Delay between the requests of the well-behaved client, which leaves most of the CPU to the
    /// node.
    private static final int PAUSE_MILLIS = 5;

    private static final String END_MARKER = "that-was-all";
    private static final String LUA_MEGABYTE_STRING = "string.rep('x', 1000000)";

    /// The requests, written as inline commands.
    enum ExpensiveRequest {
        A_VALUE_OF_100_MB("*3\r\n$3\r\nSET\r\n$1\r\nk\r\n$100000000", 100, "x".repeat(1_000_000)),
        A_SCRIPT_THAT_ADDS_WITHOUT_END(
                "EVAL \"for i = 1, 1e7 do redis.call('SADD', 's', i) end\" 0"),
        A_SCRIPT_THAT_KEEPS_WITHOUT_END(
                "EVAL \"local t = {} for i = 1, 1e7 do t[i] = "
                        + LUA_MEGABYTE_STRING
                        + " .. i end\" 0"),
        A_TRANSACTION_OF_500_000_COMMANDS("MULTI", 500_000, "SET key " + "v".repeat(100), "EXEC"),
        A_PIPELINE_OF_LONG_VALUES("PING", 1000, "SETRANGE key:__ 1000000 x"),
        REPLIES_THAT_ARE_NOT_READ("SETRANGE k 1000000 x", 500, "GET k"),
        A_REPLY_OF_ONE_VALUE_500_TIMES("SETRANGE k 1000000 x", 1, "MGET" + " k".repeat(500)),
        A_UNION_OF_LARGE_SETS(
                "EVAL \"for i = 1, 2e5 do redis.call('SADD', 's', 'member ' .. i) end\" 0",
                20,
                "SUNIONSTORE union:__ s"),
        COPIES_OF_A_LARGE_VALUE("SETRANGE k 10000000 x", 20, "COPY k copy:__"),
        A_SORTED_LIST_OF_LARGE_VALUES(
                "EVAL \"redis.call('SET', 'x1', "
                        + LUA_MEGABYTE_STRING
                        + ") for i = 1, 500 do redis.call('RPUSH', 'l', 1) end\" 0",
                1,
                "SORT l BY nosort GET x* STORE sorted"),
        TEN_MILLION_KEYS("DEBUG POPULATE 10000000"),
        A_LONG_BITMAP("SETBIT bits 4294967295 1");

        private final String firstCommand;
        private final int repeatCount;
        private final String repeatedCommand;
        private final String lastCommand;

        ExpensiveRequest(String command) {
            this(command, 0, "");
        }

        ExpensiveRequest(String firstCommand, int repeatCount, String repeatedCommand) {
            this(firstCommand, repeatCount, repeatedCommand, "PING");
        }

        /// @param repeatedCommand the command to repeat, in which `__` is replaced by the iteration
        ///   number
        ExpensiveRequest(
                String firstCommand, int repeatCount, String repeatedCommand, String lastCommand) {
            this.firstCommand = firstCommand;
            this.repeatCount = repeatCount;
            this.repeatedCommand = repeatedCommand;
            this.lastCommand = lastCommand;
        }

        /// Sends everything before reading, then reads all replies unless the node disconnects.
        void sendTo(int port) {
            try (var socket = new Socket("127.0.0.1", port)) {
                socket.setSoTimeout(TIMEOUT_MILLIS);
                var out = new BufferedOutputStream(socket.getOutputStream());
                out.write(encodeLine(firstCommand));
                for (int i = 0; i < repeatCount; i++)
                    out.write(encodeLine(repeatedCommand.replace("__", "" + i)));
                out.write(encodeLine(lastCommand));
                out.write(encodeLine("ECHO " + END_MARKER));
                out.flush();
                var in = new InputStreamReader(socket.getInputStream(), US_ASCII);
                var _ = new BufferedReader(in).lines().anyMatch(END_MARKER::equals);
            } catch (IOException | UncheckedIOException disconnected) {
                assertThat(String.valueOf(disconnected.getMessage()))
                        .as("a client gets a reply or is disconnected")
                        .doesNotContain("timed out");
            }
        }

        private static byte[] encodeLine(String command) {
            return (command + "\r\n").getBytes(US_ASCII);
        }
    }

    private static StandaloneNodeProcess node;

    @BeforeAll
    static void startNode() {
        node =
                StandaloneNodeProcess.start(
                        NodeKind.HEARSAY,
                        "save \"\"\nenable-debug-command yes\nappendonly yes\n",
                        List.of("-Xmx128m"));
    }

    @AfterAll
    static void stopNode() {
        node.close();
    }

    @ParameterizedTest
    @EnumSource
    void serves_other_clients_during_expensive_request(ExpensiveRequest request) throws Exception {
        try (var client = node.awaitConnection()) {
            client.call("FLUSHALL");
            client.call("SET", "color", "red");

            var sender = CompletableFuture.runAsync(() -> request.sendTo(node.port()));

            while (!awaitFinished(sender)) assertThat(getColor(client, sender)).isEqualTo("red");
            assertThat(getColor(client, sender)).isEqualTo("red");
        }
    }

    /// Reads the key, retrying while a long script makes the node reply BUSY.
    private static String getColor(RespConnection client, Future<?> sender) throws Exception {
        while (true) {
            try {
                return client.call("GET", "color");
            } catch (RespConnection.ErrorReplyException error) {
                assertThat(error).hasMessageStartingWith("BUSY");
                var _ = awaitFinished(sender);
            }
        }
    }

    /// Waits briefly and returns true if the greedy client has finished.
    private static boolean awaitFinished(Future<?> sender) throws Exception {
        try {
            sender.get(PAUSE_MILLIS, TimeUnit.MILLISECONDS);
            return true;
        } catch (TimeoutException _) {
            return false;
        }
    }
}
