package hearsay.node.pubsub;

import static hearsay.node.DifferentialTranscript.twinConversation;
import static hearsay.node.TranscriptRunner.assertTranscript;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.node.RespText;
import hearsay.node.TestNetwork;
import hearsay.node.TestNode;
import hearsay.node.TranscriptRunner;
import hearsay.node.Transcripts;
import hearsay.node.server.Session;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("Pub/Sub")
@Transcripts
class PubSubTest {

    @Test
    void subscriber_receives_published_message() {
        twinConversation(
                """
                > SUBSCRIBE news
                1) "subscribe"
                2) "news"
                3) (integer) 1
                B> PUBLISH news "it rains"
                (integer) 1
                A< 1) "message"
                A< 2) "news"
                A< 3) "it rains"
                B> PUBLISH weather "it rains"
                (integer) 0
                > UNSUBSCRIBE news
                1) "unsubscribe"
                2) "news"
                3) (integer) 0
                B> PUBLISH news "nobody hears this"
                (integer) 0
                """);
    }

    @Test
    void confirms_each_subscription_with_total_count() {
        twinConversation(
                """
                > SUBSCRIBE a b a
                1) "subscribe"
                2) "a"
                3) (integer) 1
                1) "subscribe"
                2) "b"
                3) (integer) 2
                1) "subscribe"
                2) "a"
                3) (integer) 2
                > PSUBSCRIBE n*
                1) "psubscribe"
                2) "n*"
                3) (integer) 3
                > SSUBSCRIBE s
                1) "ssubscribe"
                2) "s"
                3) (integer) 1
                > UNSUBSCRIBE unheard a
                1) "unsubscribe"
                2) "unheard"
                3) (integer) 3
                1) "unsubscribe"
                2) "a"
                3) (integer) 2
                > UNSUBSCRIBE
                1) "unsubscribe"
                2) "b"
                3) (integer) 1
                > UNSUBSCRIBE
                1) "unsubscribe"
                2) (nil)
                3) (integer) 1
                > PUNSUBSCRIBE
                1) "punsubscribe"
                2) "n*"
                3) (integer) 0
                > SUNSUBSCRIBE
                1) "sunsubscribe"
                2) "s"
                3) (integer) 0
                > PUNSUBSCRIBE
                1) "punsubscribe"
                2) (nil)
                3) (integer) 0
                > SUNSUBSCRIBE
                1) "sunsubscribe"
                2) (nil)
                3) (integer) 0
                """);
    }

    @Test
    void delivers_channel_match_before_pattern_match_and_counts_both() {
        twinConversation(
                """
                > PSUBSCRIBE news.*
                1) "psubscribe"
                2) "news.*"
                3) (integer) 1
                > SUBSCRIBE news.art
                1) "subscribe"
                2) "news.art"
                3) (integer) 2
                B> PUBLISH news.art "a painting"
                (integer) 2
                A< 1) "message"
                A< 2) "news.art"
                A< 3) "a painting"
                A< 1) "pmessage"
                A< 2) "news.*"
                A< 3) "news.art"
                A< 4) "a painting"
                B> PUBLISH news. ""
                (integer) 1
                A< 1) "pmessage"
                A< 2) "news.*"
                A< 3) "news."
                A< 4) ""
                B> PUBLISH New york
                (integer) 0
                """);
    }

    @Test
    void restricts_subscriber_commands_in_resp2() {
        twinConversation(
                """
                > PING
                PONG
                > SUBSCRIBE news
                1) "subscribe"
                2) "news"
                3) (integer) 1
                > PING
                1) "pong"
                2) ""
                > PING hello
                1) "pong"
                2) "hello"
                > GET key
                (error) ERR Can't execute 'get': only (P|S)SUBSCRIBE / (P|S)UNSUBSCRIBE / PING / QUIT / RESET are allowed in this context
                > PUBLISH news x
                (error) ERR Can't execute 'publish': only (P|S)SUBSCRIBE / (P|S)UNSUBSCRIBE / PING / QUIT / RESET are allowed in this context
                > CLIENT ID
                (error) ERR Can't execute 'client|id': only (P|S)SUBSCRIBE / (P|S)UNSUBSCRIBE / PING / QUIT / RESET are allowed in this context
                > SSUBSCRIBE s
                1) "ssubscribe"
                2) "s"
                3) (integer) 1
                > UNSUBSCRIBE
                1) "unsubscribe"
                2) "news"
                3) (integer) 0
                > GET key
                (error) ERR Can't execute 'get': only (P|S)SUBSCRIBE / (P|S)UNSUBSCRIBE / PING / QUIT / RESET are allowed in this context
                > SUNSUBSCRIBE s
                1) "sunsubscribe"
                2) "s"
                3) (integer) 0
                > GET key
                (nil)
                > PSUBSCRIBE *
                1) "psubscribe"
                2) "*"
                3) (integer) 1
                > RESET
                RESET
                > GET key
                (nil)
                B> PUBLISH news x
                (integer) 0
                > PUBSUB NUMPAT
                (integer) 0
                > SUBSCRIBE c
                1) "subscribe"
                2) "c"
                3) (integer) 1
                > QUIT
                OK
                B> PUBLISH c x
                (integer) 0
                """);
    }

    @Test
    void resp3_uses_pushes_and_allows_all_commands() {
        assertTranscript(
                """
                > HELLO 3 SETNAME x
                1# "server" => "redis"
                2# "version" => "7.2.11"
                3# "proto" => (integer) 3
                4# "id" => (integer) 1
                5# "mode" => "standalone"
                6# "role" => "master"
                7# "modules" => (empty array)
                > SUBSCRIBE news
                1> "subscribe"
                2> "news"
                3> (integer) 1
                > PING
                PONG
                > PING hello
                "hello"
                > SET key value
                OK
                > PUBLISH news "to myself too"
                (integer) 1
                1> "message"
                2> "news"
                3> "to myself too"
                B> PUBLISH news "from outside"
                (integer) 1
                A< 1> "message"
                A< 2> "news"
                A< 3> "from outside"
                > PSUBSCRIBE n?ws
                1> "psubscribe"
                2> "n?ws"
                3> (integer) 2
                > SSUBSCRIBE news
                1> "ssubscribe"
                2> "news"
                3> (integer) 1
                B> SPUBLISH news "in the shard"
                (integer) 1
                A< 1> "smessage"
                A< 2> "news"
                A< 3> "in the shard"
                > MULTI
                OK
                > PUBLISH news one
                QUEUED
                > GET key
                QUEUED
                > EXEC
                1) (integer) 2
                2) "value"
                1> "message"
                2> "news"
                3> "one"
                1> "pmessage"
                2> "n?ws"
                3> "news"
                4> "one"
                > UNSUBSCRIBE other
                1> "unsubscribe"
                2> "other"
                3> (integer) 2
                > SUNSUBSCRIBE
                1> "sunsubscribe"
                2> "news"
                3> (integer) 0
                > SUNSUBSCRIBE
                1> "sunsubscribe"
                2> (nil)
                3> (integer) 0
                """);
    }

    @Test
    void exec_returns_subscribe_confirmations_as_replies() {
        twinConversation(
                """
                > MULTI
                OK
                > SUBSCRIBE a b
                QUEUED
                > PSUBSCRIBE p
                QUEUED
                > SSUBSCRIBE s
                QUEUED
                > GET key
                QUEUED
                > EXEC
                1) 1) "subscribe"
                   2) "a"
                   3) (integer) 1
                2) 1) "subscribe"
                   2) "b"
                   3) (integer) 2
                3) 1) "psubscribe"
                   2) "p"
                   3) (integer) 3
                4) (error) ERR SSUBSCRIBE isn't allowed for a DENY BLOCKING client
                (nil)
                > MULTI
                (error) ERR Can't execute 'multi': only (P|S)SUBSCRIBE / (P|S)UNSUBSCRIBE / PING / QUIT / RESET are allowed in this context
                """);
    }

    @Test
    void sharded_channels_have_separate_namespace() {
        twinConversation(
                """
                > SSUBSCRIBE s
                1) "ssubscribe"
                2) "s"
                3) (integer) 1
                B> PSUBSCRIBE *
                1) "psubscribe"
                2) "*"
                3) (integer) 1
                C> SPUBLISH s x
                (integer) 1
                A< 1) "smessage"
                A< 2) "s"
                A< 3) "x"
                C> PUBLISH s x
                (integer) 1
                B< 1) "pmessage"
                B< 2) "*"
                B< 3) "s"
                B< 4) "x"
                C> SPUBLISH s
                (error) ERR wrong number of arguments for 'spublish' command
                C> PUBLISH s
                (error) ERR wrong number of arguments for 'publish' command
                C> SUBSCRIBE
                (error) ERR wrong number of arguments for 'subscribe' command
                C> PSUBSCRIBE
                (error) ERR wrong number of arguments for 'psubscribe' command
                C> SSUBSCRIBE
                (error) ERR wrong number of arguments for 'ssubscribe' command
                """);
    }

    @Test
    void pubsub_lists_channels_and_subscriber_counts() {
        twinConversation(
                """
                > SUBSCRIBE news
                1) "subscribe"
                2) "news"
                3) (integer) 1
                B> SUBSCRIBE news
                1) "subscribe"
                2) "news"
                3) (integer) 1
                B> PSUBSCRIBE n*
                1) "psubscribe"
                2) "n*"
                3) (integer) 2
                A> PSUBSCRIBE n*
                1) "psubscribe"
                2) "n*"
                3) (integer) 2
                A> SSUBSCRIBE shard
                1) "ssubscribe"
                2) "shard"
                3) (integer) 1
                C> PUBSUB CHANNELS
                1) "news"
                C> PUBSUB CHANNELS n?ws
                1) "news"
                C> pubsub channels x*
                (empty array)
                C> PUBSUB CHANNELS a b
                (error) ERR unknown subcommand or wrong number of arguments for 'CHANNELS'. Try PUBSUB HELP.
                C> PUBSUB NUMSUB
                (empty array)
                C> PUBSUB NUMSUB news other
                1) "news"
                2) (integer) 2
                3) "other"
                4) (integer) 0
                C> PUBSUB NUMPAT
                (integer) 1
                C> PUBSUB NUMPAT x
                (error) ERR wrong number of arguments for 'pubsub|numpat' command
                C> PUBSUB SHARDCHANNELS
                1) "shard"
                C> PUBSUB SHARDCHANNELS n*
                (empty array)
                C> PUBSUB SHARDNUMSUB shard news
                1) "shard"
                2) (integer) 1
                3) "news"
                4) (integer) 0
                C> PUBSUB
                (error) ERR wrong number of arguments for 'pubsub' command
                C> PUBSUB NOSUCH
                (error) ERR unknown subcommand 'NOSUCH'. Try PUBSUB HELP.
                """);
    }

    @Test
    void pubsub_help_lists_subcommands() {
        assertTranscript(
                """
                > PUBSUB HELP
                 1) PUBSUB <subcommand> [<arg> [value] [opt] ...]. Subcommands are:
                 2) CHANNELS [<pattern>]
                 3)     Return the currently active channels matching a <pattern> (default: '*').
                 4) NUMPAT
                 5)     Return number of subscriptions to patterns.
                 6) NUMSUB [<channel> ...]
                 7)     Return the number of subscribers for the specified channels, excluding
                 8)     pattern subscriptions(default: no channels).
                 9) SHARDCHANNELS [<pattern>]
                10)     Return the currently active shard level channels matching a <pattern> (default: '*').
                11) SHARDNUMSUB [<shardchannel> ...]
                12)     Return the number of subscribers for the specified shard level channel(s)
                13) HELP
                14)     Print this help.
                """);
    }

    @Test
    void messages_reach_clients_with_client_reply_off() {
        twinConversation(
                """
                > CLIENT REPLY OFF
                > SUBSCRIBE news
                1) "subscribe"
                2) "news"
                3) (integer) 1
                B> PUBLISH news x
                (integer) 1
                A< 1) "message"
                A< 2) "news"
                A< 3) "x"
                > PING
                > GET key
                """);
        // Redis 7.0 sent nothing here.
        assertTranscript(
                """
                > CLIENT REPLY OFF
                > UNSUBSCRIBE
                1) "unsubscribe"
                2) (nil)
                3) (integer) 0
                > CLIENT REPLY SKIP
                > PUNSUBSCRIBE a
                1) "punsubscribe"
                2) "a"
                3) (integer) 0
                """);
    }

    @Test
    void getkeys_does_not_report_channels() {
        twinConversation(
                """
                > COMMAND GETKEYS SPUBLISH a b
                (error) ERR The command has no key arguments
                > COMMAND GETKEYSANDFLAGS SSUBSCRIBE a b
                (error) ERR The command has no key arguments
                > COMMAND GETKEYS PUBLISH a b
                (error) ERR The command has no key arguments
                """);
    }

    @Test
    void write_pause_blocks_publish() {
        assertTranscript(
                """
                B> SUBSCRIBE news
                1) "subscribe"
                2) "news"
                3) (integer) 1
                > CLIENT PAUSE 200 WRITE
                OK
                > PUBLISH news x
                C> PUBSUB NUMSUB news
                1) "news"
                2) (integer) 1
                ... 300 ms pass
                B< 1) "message"
                B< 2) "news"
                B< 3) "x"
                A< (integer) 1
                """);
    }

    @Test
    void client_kill_type_pubsub_disconnects_subscribers() {
        twinConversation(
                """
                B> SUBSCRIBE news
                1) "subscribe"
                2) "news"
                3) (integer) 1
                C> PSUBSCRIBE *
                1) "psubscribe"
                2) "*"
                3) (integer) 1
                > CLIENT KILL TYPE pubsub
                (integer) 2
                > PUBLISH news x
                (integer) 0
                > PUBSUB NUMPAT
                (integer) 0
                """);
    }

    @Test
    void disconnect_removes_subscriptions() {
        var node = new TestNode();
        var runner = new TranscriptRunner(node);
        runner.run(
                """
                > SUBSCRIBE news
                1) "subscribe"
                2) "news"
                3) (integer) 1
                B> SUBSCRIBE news
                1) "subscribe"
                2) "news"
                3) (integer) 1
                """);
        runner.client("A").disconnect();
        runner.run(
                """
                C> PUBLISH news x
                (integer) 1
                B< 1) "message"
                B< 2) "news"
                B< 3) "x"
                """);
        runner.client("B").disconnect();
        runner.run(
                """
                C> PUBSUB CHANNELS
                (empty array)
                """);
    }

    @Test
    void client_list_and_info_report_subscriptions() {
        var node = new TestNode();
        new TranscriptRunner(node)
                .run(
                        """
                        > SUBSCRIBE a b
                        1) "subscribe"
                        2) "a"
                        3) (integer) 1
                        1) "subscribe"
                        2) "b"
                        3) (integer) 2
                        > PSUBSCRIBE c*
                        1) "psubscribe"
                        2) "c*"
                        3) (integer) 3
                        > SSUBSCRIBE d
                        1) "ssubscribe"
                        2) "d"
                        3) (integer) 1
                        """);
        var admin = node.connect();
        admin.request("CLIENT", "LIST", "TYPE", "PUBSUB");
        assertThat(RespText.of(admin.take()))
                .contains(" flags=P ", " sub=2 psub=1 ssub=1 ")
                .doesNotContain("id=2");
        admin.request("INFO", "stats");
        assertThat(new String(admin.take(), StandardCharsets.UTF_8))
                .contains("pubsub_channels:2\r\npubsub_patterns:1\r\npubsubshard_channels:1\r\n");
    }

    @Test
    void disconnects_subscriber_above_output_buffer_limit() {
        var node = new TestNode();
        node.server().settings().assign("client-output-buffer-limit", "pubsub", "100000", "0", "0");
        var slowSubscriber = node.connect();
        var fastSubscriber = node.connect();
        slowSubscriber.request("SUBSCRIBE", "news");
        fastSubscriber.request("SUBSCRIBE", "news");
        slowSubscriber.stopReading();
        var publisher = node.connect();
        for (int i = 0; i < 3; i++) publisher.request("PUBLISH", "news", "x".repeat(30_000));
        assertThat(slowSubscriber.isOpen()).isTrue();
        publisher.request("PUBLISH", "news", "x".repeat(30_000));
        assertThat(slowSubscriber.isOpen()).isFalse();
        assertThat(fastSubscriber.isOpen()).isTrue();
        assertThat(node.server().statistics().outputLimitDisconnections).isEqualTo(1);
        assertThat(
                        node.components()
                                .pubsub()
                                .subscriberCount(
                                        SubscriptionKind.CHANNEL,
                                        hearsay.node.resp.Bytes.of("news")))
                .isEqualTo(1);
    }

    @Test
    void accounts_for_and_releases_subscription_memory() {
        var node = new TestNode();
        var memory = node.server().memory();
        var clients = new ArrayList<TestNode.Client>();
        for (int i = 0; i < 10; i++) clients.add(node.connect());
        for (var client : clients) client.request("PING");
        long before = memory.used();
        for (var client : clients) {
            for (int i = 0; i < 1000; i++) client.request("SUBSCRIBE", "channel number " + i);
        }
        assertThat(memory.used() - before).isBetween(1_000_000L, 2_000_000L);
        clients.getFirst().request("UNSUBSCRIBE");
        clients.get(1).request("RESET");
        for (var client : clients.subList(2, 10)) client.disconnect();
        assertThat(memory.used()).isLessThan(before);
    }

    @Test
    void last_unsubscribe_restores_normal_client_type() {
        var node = new TestNode();
        var client = node.connect();
        client.request("SUBSCRIBE", "a");
        assertThat(client.session().kind()).isEqualTo(Session.Kind.PUBSUB);
        client.request("UNSUBSCRIBE");
        assertThat(client.session().kind()).isEqualTo(Session.Kind.NORMAL);
        assertThat(client.session().isFastPathEligible()).isTrue();
    }

    @Test
    void fans_out_to_mixed_resp2_and_resp3_subscribers() {
        var node = new TestNode();
        var subscribers = new ArrayList<TestNode.Client>();
        for (int i = 0; i < 100; i++) {
            var client = node.connect();
            if (i % 2 == 1) client.request("HELLO", "3");
            client.request("SUBSCRIBE", "news");
            client.take();
            subscribers.add(client);
        }
        var publisher = node.connect();
        publisher.request("PUBLISH", "news", "x");
        assertThat(publisher.take()).asString().isEqualTo(":100\r\n");
        for (int i = 0; i < 100; i++) {
            assertThat(subscribers.get(i).take())
                    .asString()
                    .isEqualTo(
                            (i % 2 == 1 ? ">" : "*")
                                    + "3\r\n$7\r\nmessage\r\n$4\r\nnews\r\n$1\r\nx\r\n");
        }
    }

    @Test
    void replicates_publish_to_replica_subscribers() {
        var network = new TestNetwork();
        var master = network.host(7000);
        var replica = network.host(7001);
        replica.call("REPLICAOF 127.0.0.1 7000");
        network.advance(7_000);
        var subscriber = replica.client();
        subscriber.call("SUBSCRIBE news");
        subscriber.call("SSUBSCRIBE news");
        assertThat(master.call("PUBLISH news hello")).isEqualTo("(integer) 0");
        assertThat(master.call("SPUBLISH news shard")).isEqualTo("(integer) 0");
        network.advance(100);
        assertThat(subscriber.take().lines())
                .containsExactlyElementsOf(
                        List.of(
                                "1) \"message\"",
                                "2) \"news\"",
                                "3) \"hello\"",
                                "1) \"smessage\"",
                                "2) \"news\"",
                                "3) \"shard\""));
        assertThat(replica.call("PUBLISH news here")).isEqualTo("(integer) 1");
    }
}
