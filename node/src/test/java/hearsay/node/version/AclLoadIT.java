package hearsay.node.version;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.node.InProcessNode;
import hearsay.node.RealRedis;
import hearsay.tiers.Eventually;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Checks that ACL LOAD disconnects the same clients as the real server of each version.
class AclLoadIT {

    private static final String BEFORE =
            """
            user default on nopass ~* &* +@all
            user kept on >word ~* &* +@all
            user removed on >word ~* &* +@all
            user disabled on >word ~* &* +@all
            user rekeyed on >word ~* &* +@all
            user narrowed on >word ~* &* +@all
            """;

    private static final String AFTER =
            """
            user default on nopass ~* resetchannels &news +@all
            user kept on >word ~* &* +@all
            user disabled off >word ~* &* +@all
            user rekeyed on >other ~* &* -@all
            user narrowed on >word ~* resetchannels &news +@all
            """;

    /// Each client's user, followed by the command that it has run.
    private static final List<String> CLIENTS =
            List.of(
                    "default PING",
                    "default SUBSCRIBE news",
                    "default SUBSCRIBE sport",
                    "kept PING",
                    "kept BLPOP queue 0",
                    "kept SUBSCRIBE sport",
                    "removed PING",
                    "disabled PING",
                    "rekeyed PING",
                    "narrowed PING",
                    "narrowed SUBSCRIBE news",
                    "narrowed SUBSCRIBE sport",
                    "narrowed PSUBSCRIBE n*",
                    "narrowed SSUBSCRIBE sport");

    private static final Pattern CLIENT_NAME = Pattern.compile(" name=(\\S+)");
    private static final Pattern LAST_COMMAND = Pattern.compile(" cmd=(ping|blpop|.?subscribe) ");

    @TempDir private Path directory;

    @ParameterizedTest
    @EnumSource(
            names = {
                "REDIS_7_2_11", "REDIS_7_4_7", "REDIS_8_4_0",
                "VALKEY_8_0_1", "VALKEY_9_0_3", "VALKEY_9_1_0"
            })
    void disconnects_the_same_clients_as_the_real_server(ServerVersion version) throws Exception {
        var program = RealRedis.programFor(version.lineId());
        var file = Files.writeString(directory.resolve("users.acl"), BEFORE).toString();
        try (var real = RealRedis.start(program, "--aclfile", file);
                var node =
                        new InProcessNode(
                                directory, "--aclfile", file, "--hearsay-version", version.id())) {
            Files.writeString(Path.of(file), AFTER);
            var expected = loadAndListClients(real.port(), real::callRaw);
            assertThat(expected).isNotEmpty().doesNotContain("removed_PING");
            assertThat(loadAndListClients(node.port(), node::call)).isEqualTo(expected);
            assertThat(node.call("ACL", "LIST")).isEqualTo(real.callRaw("ACL", "LIST"));
        }
    }

    private static List<String> loadAndListClients(int port, Function<String[], String> server)
            throws IOException {
        var sockets = new ArrayList<Socket>();
        try {
            for (var client : CLIENTS) {
                sockets.add(new Socket(InetAddress.getLoopbackAddress(), port));
                var userAndCommand = client.split(" ", 2);
                var requests =
                        "AUTH %s word\r\nCLIENT SETNAME %s\r\n%s\r\n"
                                .formatted(
                                        userAndCommand[0],
                                        client.replace(' ', '_'),
                                        userAndCommand[1]);
                sockets.getLast().getOutputStream().write(requests.getBytes(ISO_8859_1));
            }
            var list = new String[] {"CLIENT", "LIST"};
            Eventually.holds(() ->
                    assertThat(LAST_COMMAND.matcher(server.apply(list)).results())
                            .hasSameSizeAs(CLIENTS));
            assertThat(server.apply(new String[] {"ACL", "LOAD"})).isEqualTo("+OK\r\n");
            return CLIENT_NAME
                    .matcher(server.apply(list))
                    .results()
                    .map(name -> name.group(1))
                    .sorted()
                    .toList();
        } finally {
            for (var socket : sockets) socket.close();
        }
    }
}
