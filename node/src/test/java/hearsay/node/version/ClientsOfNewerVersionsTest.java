package hearsay.node.version;

import static hearsay.node.TwinConversation.twinConversation;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.node.Conversation;
import hearsay.node.TestNode;
import hearsay.node.Transcripts;
import java.nio.charset.StandardCharsets;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("Newer versions tell more of clients, and find them by more")
@Transcripts
class ClientsOfNewerVersionsTest {

    @Test
    void a_line_of_client_list_has_the_fields_of_the_version() {
        assertThat(fields("redis-7.2")).doesNotContain("watch", "capa", "tot-cmds");
        assertThat(fields("redis-7.4")).contains("multi watch qbuf").endsWith("lib-name lib-ver");
        assertThat(fields("redis-8.4"))
                .contains("flags db")
                .endsWith("lib-ver io-thread tot-net-in tot-net-out tot-cmds");
        assertThat(fields("valkey-8.0"))
                .contains("flags db", "multi watch qbuf")
                .endsWith("lib-ver tot-net-in tot-net-out tot-cmds");
        assertThat(fields("valkey-9.0"))
                .contains("flags capa db", "multi watch qbuf")
                .endsWith("lib-ver tot-net-in tot-net-out tot-cmds");
    }

    private static String fields(String version) {
        return info(new TestNode("--hearsay-version", version).connect())
                .lines()
                .flatMap(line -> Stream.of(line.split(" ", -1)))
                .filter(field -> field.contains("="))
                .map(field -> field.substring(0, field.indexOf('=')))
                .collect(Collectors.joining(" "));
    }

    private static String info(TestNode.Client client) {
        client.request("CLIENT", "INFO");
        return new String(client.take(), StandardCharsets.UTF_8);
    }

    @Test
    void bytes_and_commands_of_a_client_are_counted() {
        var client = new TestNode("--hearsay-version", "valkey-9.0").connect();
        client.request("PING");
        client.request("WATCH", "a", "b");
        client.take();
        assertThat(info(client)).contains(" watch=2 ", " tot-net-out=12 tot-cmds=2\n");
    }

    @Test
    void clients_that_listen_or_watch_are_counted_and_valkey_says_why_there_is_a_pause() {
        var node = new TestNode("--hearsay-version", "valkey-9.0");
        new Conversation(node)
                .hold(
                        """
                        > WATCH a b
                        OK
                        B> WATCH a
                        OK
                        C> SUBSCRIBE news
                        1) "subscribe"
                        2) "news"
                        3) (integer) 1
                        > CLIENT PAUSE 5000 WRITE
                        OK
                        """);
        var client = node.connect();
        client.request("INFO", "clients");
        assertThat(new String(client.take(), StandardCharsets.UTF_8).lines())
                .contains(
                        "pubsub_clients:1",
                        "watching_clients:2",
                        "total_watched_keys:2",
                        "paused_reason:client_pause",
                        "paused_actions:write",
                        "paused_timeout_milliseconds:5000");
    }

    @Test
    void valkey_9_finds_clients_by_what_it_shows_of_them() {
        var node = new TestNode("--hearsay-version", "valkey-9.0");
        var talk = new Conversation(node);
        talk.hold(
                """
                > CLIENT SETNAME anna
                OK
                B> CLIENT SETINFO LIB-NAME jedis
                OK
                B> SELECT 3
                OK
                C> MULTI
                OK
                ... 5000
                > PING
                PONG
                """);
        var asker = talk.client("A");
        assertThat(ids(asker, "NAME anna")).isEqualTo("1");
        assertThat(ids(asker, "NOT-NAME anna")).isEqualTo("23");
        assertThat(ids(asker, "NAME ")).isEmpty();
        assertThat(ids(asker, "LIB-NAME jedis DB 3")).isEqualTo("2");
        assertThat(ids(asker, "NOT-DB 3 FLAGS x")).isEqualTo("3");
        assertThat(ids(asker, "IDLE 5")).isEqualTo("23");
        assertThat(ids(asker, "MAXAGE 6")).isEmpty();
        assertThat(ids(asker, "ID 3 1 9 NOT-FLAGS x")).isEqualTo("1");
        assertThat(ids(asker, "IP 127.0.0.1 SKIPME yes")).isEqualTo("23");
        assertThat(ids(asker, "TYPE normal NOT-ID 1 2")).isEqualTo("3");
        assertThat(ids(asker, "USER default NOT-CAPA r")).isEqualTo("123");
        talk.hold(
                """
                > CLIENT KILL IDLE 5 FLAGS x
                (integer) 1
                > CLIENT KILL NOT-NAME anna
                (integer) 1
                """);
    }

    private static String ids(TestNode.Client asker, String filters) {
        asker.request(("CLIENT LIST " + filters).split(" ", -1));
        return new String(asker.take(), StandardCharsets.UTF_8)
                .lines()
                .filter(line -> line.startsWith("id="))
                .map(line -> line.substring(3, line.indexOf(' ')))
                .collect(Collectors.joining());
    }

    @Test
    void a_wrong_filter_is_an_error_in_valkeys_words() {
        twinConversation(
                "valkey-9.0",
                """
                > CLIENT LIST ID
                (error) ERR syntax error
                > CLIENT LIST ID x
                (error) ERR syntax error
                > CLIENT LIST ID 1 0
                (error) ERR client-id should be greater than 0
                > CLIENT LIST NOT-TYPE x
                (error) ERR Unknown client type 'x'
                > CLIENT LIST TYPE primary
                ""
                > CLIENT LIST FLAGS NZ
                (error) ERR Unknown flags found in the provided filter: NZ
                > CLIENT LIST NOT-FLAGS Z
                (error) ERR Unknown flags found in the NOT-FLAGS filter: Z
                > CLIENT KILL CAPA x
                (error) ERR Unknown capa found in the provided filter: x
                > CLIENT KILL DB 99
                (error) ERR DB number should be between 0 and 15
                > CLIENT LIST NOT-DB x
                (error) ERR NOT-DB is not an integer or out of range
                > CLIENT LIST IDLE 0
                (error) ERR idle should be greater than 0
                > CLIENT LIST NOT-USER nobody
                (error) ERR No such user 'nobody'
                > CLIENT LIST NOT-IDLE 5
                (error) ERR syntax error
                > CLIENT KILL NAME
                (error) ERR No such client
                > CLIENT KILL NAME a SKIPME
                (error) ERR syntax error
                """);
        twinConversation(
                "redis-7.4 redis-8.4 valkey-8.0",
                """
                > CLIENT LIST NAME anna
                (error) ERR syntax error
                > CLIENT LIST ID x
                (error) ERR Invalid client ID
                > CLIENT KILL NAME anna
                (error) ERR syntax error
                """);
        twinConversation(
                "redis-7.4 redis-8.4",
                """
                > CLIENT LIST TYPE primary
                (error) ERR Unknown client type 'primary'
                """);
        twinConversation("valkey-8.0", "> CLIENT LIST TYPE primary\n\"\"\n");
    }
}
