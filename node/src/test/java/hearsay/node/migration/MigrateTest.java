package hearsay.node.migration;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.node.TestNetwork;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/// Tests the effects and replies of MIGRATE between nodes with 1 ms of network latency.
@DisplayName("7. MIGRATE")
class MigrateTest {

    private static final String MIGRATE_TO_TARGET = "MIGRATE 127.0.0.1 7002 ";

    private final TestNetwork network = new TestNetwork();
    private final TestNetwork.Host source = network.host(7001);
    private final TestNetwork.Host target = network.host(7002);
    private final TestNetwork.Client migrateClient = source.client();
    private final List<String> propagated = new ArrayList<>();

    @BeforeEach
    void recordPropagatedCommands() {
        source.server()
                .propagation()
                .add((_, command) -> {
                    var args = new ArrayList<String>();
                    for (int i = 0; i < command.count(); i++) args.add(command.text(i));
                    propagated.add(String.join(" ", args));
                });
    }

    @AfterEach
    void assertNoMigrationInFlight() {
        network.advance(2000);
        assertThat(source.server().keyspaces().inFlight().isEmpty()).isTrue();
        assertThat(source.components().migrations().isBusy()).isFalse();
    }

    @Test
    @DisplayName("7: MIGRATE moves a key with its value and TTL")
    void moves_key_with_value_and_ttl() {
        source.call("SET color red PX 60000");
        propagated.clear();

        assertThat(migrate("color 0 1000")).isEqualTo("OK");

        assertThat(source.call("EXISTS color")).isEqualTo("(integer) 0");
        assertThat(target.call("GET color")).isEqualTo("\"red\"");
        assertThat(target.call("TTL color")).isEqualTo("(integer) 60");
        assertThat(propagated).containsExactly("DEL color");
    }

    @Test
    void returns_nokey_if_no_key_exists() {
        assertThat(migrate("color 0 1000")).isEqualTo("NOKEY");
        assertThat(migrate("\"\" 0 1000 KEYS color shape")).isEqualTo("NOKEY");
        assertThat(target.server().statistics().connectionsReceived).isZero();
    }

    @Test
    @DisplayName("7: MIGRATE KEYS moves each existing key once")
    void keys_option_skips_missing_and_duplicate_keys() {
        source.call("MSET a 1 b 2 c 3 d 4");
        propagated.clear();

        assertThat(migrate("\"\" 0 1000 REPLACE KEYS a missing c a")).isEqualTo("OK");

        assertThat(source.call("MGET a b c d"))
                .isEqualTo(formatArray("(nil)", "\"2\"", "(nil)", "\"4\""));
        assertThat(target.call("MGET a b c d"))
                .isEqualTo(formatArray("\"1\"", "(nil)", "\"3\"", "(nil)"));
        assertThat(propagated).containsExactly("DEL a c");
    }

    @Test
    @DisplayName("7: MIGRATE COPY keeps the key on the source")
    void copy_keeps_source_key() {
        source.call("SET color red");
        propagated.clear();

        assertThat(migrate("color 0 1000 COPY")).isEqualTo("OK");

        assertThat(source.call("GET color")).isEqualTo("\"red\"");
        assertThat(target.call("GET color")).isEqualTo("\"red\"");
        assertThat(propagated).isEmpty();
    }

    @Test
    void overwrites_target_key_only_with_replace() {
        source.call("SET color red");
        target.call("SET color blue");

        assertThat(migrate("color 0 1000"))
                .isEqualTo(
                        "(error) ERR Target instance replied with error: BUSYKEY Target key name"
                                + " already exists.");
        assertThat(source.call("GET color")).isEqualTo("\"red\"");

        assertThat(migrate("color 0 1000 REPLACE")).isEqualTo("OK");
        assertThat(target.call("GET color")).isEqualTo("\"red\"");
        assertThat(source.call("EXISTS color")).isEqualTo("(integer) 0");
    }

    @Test
    void keeps_only_keys_rejected_by_target() {
        source.call("MSET a 1 b 2 c 3");
        target.call("SET b other");
        propagated.clear();

        assertThat(migrate("\"\" 0 1000 KEYS a b c")).startsWith("(error) ERR Target instance");

        assertThat(source.call("MGET a b c")).isEqualTo(formatArray("(nil)", "\"2\"", "(nil)"));
        assertThat(propagated).containsExactly("DEL a c");
    }

    @Test
    void validates_arguments_before_migrating() {
        source.call("SET color red");
        var syntaxError = "(error) ERR syntax error";
        assertThat(migrate("color 0 1000 PLEASE")).isEqualTo(syntaxError);
        assertThat(migrate("color 0 1000 AUTH")).isEqualTo(syntaxError);
        assertThat(migrate("color 0 1000 AUTH2 user")).isEqualTo(syntaxError);
        assertThat(migrate("color zero 1000"))
                .isEqualTo("(error) ERR value is not an integer or out of range");
        assertThat(migrate("color 0 soon"))
                .isEqualTo("(error) ERR value is not an integer or out of range");
        assertThat(migrate("color 0 1000 KEYS color"))
                .isEqualTo(
                        "(error) ERR When using MIGRATE KEYS option, the key argument must be set"
                                + " to the empty string");
        assertThat(source.call("GET color")).isEqualTo("\"red\"");
    }

    @Test
    void authenticates_to_target_and_redacts_password() {
        target.set("requirepass", "secret");
        source.call("MSET a 1 b 2 c 3 d 4");
        var monitor = source.client();
        monitor.send("MONITOR");
        monitor.take();

        assertThat(migrate("a 0 1000"))
                .isEqualTo(
                        "(error) ERR Target instance replied with error: NOAUTH Authentication"
                                + " required.");
        assertThat(migrate("a 0 1000 AUTH wrong"))
                .isEqualTo(
                        "(error) ERR Target instance replied with error: WRONGPASS invalid"
                                + " username-password pair or user is disabled.");
        assertThat(source.call("GET a")).isEqualTo("\"1\"");
        assertThat(migrate("a 0 1000 AUTH secret")).isEqualTo("OK");
        assertThat(migrate("b 0 1000 AUTH2 default secret")).isEqualTo("OK");
        assertThat(migrate("c 0 1000 AUTH wrong")).startsWith("(error) ERR Target instance");
        assertThat(source.call("GET c")).isEqualTo("\"3\"");
        assertThat(monitor.take()).contains("(redacted)").doesNotContain("secret");
    }

    @Test
    void uses_given_database_and_keeps_key_if_invalid() {
        source.call("MSET a 1 b 2 c 3");
        assertThat(migrate("a 3 1000")).isEqualTo("OK");
        assertThat(migrate("b 99 1000"))
                .isEqualTo(
                        "(error) ERR Target instance replied with error: ERR DB index is out of"
                                + " range");
        assertThat(migrate("c 3 1000")).isEqualTo("OK");

        assertThat(target.call("DBSIZE")).isEqualTo("(integer) 0");
        assertThat(source.call("GET b")).isEqualTo("\"2\"");
        var targetClient = target.client();
        targetClient.call("SELECT 3");
        // As in Redis, the key whose SELECT failed is in the database that was selected before.
        assertThat(targetClient.call("MGET a b c"))
                .isEqualTo(formatArray("\"1\"", "\"2\"", "\"3\""));
    }

    @Test
    void keeps_keys_if_connection_is_refused() {
        source.call("SET color red");
        var ioError = "(error) IOERR error or timeout writing to target instance";
        assertThat(call("MIGRATE 127.0.0.1 7999 color 0 1000")).isEqualTo(ioError);
        assertThat(call("MIGRATE 127.0.0.1 nowhere color 0 1000")).isEqualTo(ioError);
        assertThat(call("MIGRATE 127.0.0.1 700000 color 0 1000")).isEqualTo(ioError);
        assertThat(source.call("GET color")).isEqualTo("\"red\"");
        assertThat(source.call("INFO errorstats")).contains("errorstat_IOERR:count=3");
        assertThat(source.call("INFO commandstats"))
                .contains("cmdstat_migrate:calls=3,")
                .contains("failed_calls=3");
    }

    @Test
    void keeps_keys_if_target_times_out() {
        source.call("SET color red");
        network.partition(source, target);
        migrateClient.send(MIGRATE_TO_TARGET + "color 0 300");
        network.advance(500);
        assertThat(migrateClient.take()).isEmpty();
        network.advance(300);
        assertThat(migrateClient.take())
                .isEqualTo("(error) IOERR error or timeout writing to target instance");

        network.heal(source, target);
        assertThat(migrate("color 0 300 COPY")).isEqualTo("OK");
        network.partition(source, target);
        migrateClient.send(MIGRATE_TO_TARGET + "color 0 300 REPLACE");
        network.advance(500);
        assertThat(migrateClient.take())
                .isEqualTo("(error) IOERR error or timeout writing to target instance");
        assertThat(source.call("GET color")).isEqualTo("\"red\"");
    }

    @Test
    @DisplayName("7: IOERR: if the reply is lost, the key stays and a retry may REPLACE it")
    void keeps_key_after_lost_reply_and_allows_retry() {
        source.call("SET color red");
        migrate("color 0 300 COPY");
        target.call("DEL color");
        migrateClient.send(MIGRATE_TO_TARGET + "color 0 300");
        network.advance(1);
        network.partition(source, target);
        network.advance(500);
        assertThat(migrateClient.take())
                .isEqualTo("(error) IOERR error or timeout reading to target instance");
        assertThat(source.call("GET color")).isEqualTo("\"red\"");
        assertThat(target.call("GET color")).isEqualTo("\"red\"");
        network.heal(source, target);
        assertThat(migrate("color 0 300")).contains("BUSYKEY");

        assertThat(migrate("color 0 300 REPLACE")).isEqualTo("OK");
        assertThat(source.call("EXISTS color")).isEqualTo("(integer) 0");
        assertThat(target.call("GET color")).isEqualTo("\"red\"");
    }

    @Test
    void does_not_time_out_while_transfer_progresses() {
        source.call("SET text " + "x".repeat(3000));
        source.call("CONFIG SET rdbcompression no");
        network.fragmentWrites(10);
        migrateClient.send(MIGRATE_TO_TARGET + "text 0 250");
        network.advance(290);
        assertThat(migrateClient.take()).isEmpty();
        network.advance(300);
        assertThat(migrateClient.take()).isEqualTo("OK");
        assertThat(target.call("STRLEN text")).isEqualTo("(integer) 3000");
    }

    @Test
    void caches_connection_for_ten_seconds() {
        source.call("MSET a 1 b 2 c 3");
        migrate("a 0 1000");
        network.advance(9_000);
        assertThat(source.call("INFO stats")).contains("migrate_cached_sockets:1");
        migrate("b 0 1000");
        assertThat(target.server().statistics().connectionsReceived).isEqualTo(1);
        network.advance(10_500);
        assertThat(target.server().sessions().all()).isEmpty();
        migrate("c 0 1000");
        assertThat(target.server().statistics().connectionsReceived).isEqualTo(2);
    }

    @Test
    void reconnects_if_cached_connection_is_closed() {
        source.call("MSET a 1 b 2");
        migrate("a 0 1000");
        migrateClient.send(MIGRATE_TO_TARGET + "b 0 1000");
        network.closeStreams(source, target);
        network.advance(20);
        assertThat(migrateClient.take()).isEqualTo("OK");
        assertThat(target.call("GET b")).isEqualTo("\"2\"");
        assertThat(source.call("EXISTS b")).isEqualTo("(integer) 0");
    }

    @Test
    void supports_concurrent_migrations() {
        var clients = new ArrayList<TestNetwork.Client>();
        for (int i = 0; i < 20; i++) {
            source.call("SET key" + i + " " + i);
            var client = source.client();
            client.send(MIGRATE_TO_TARGET + "key" + i + " 0 1000");
            client.send("PING");
            clients.add(client);
        }
        assertThat(source.components().migrations().isBusy()).isTrue();
        network.advance(20);
        for (var client : clients) assertThat(client.take()).isEqualTo("OK\nPONG");
        assertThat(source.call("DBSIZE")).isEqualTo("(integer) 0");
        assertThat(target.call("DBSIZE")).isEqualTo("(integer) 20");
        assertThat(source.components().migrations().idleLinkCount()).isEqualTo(20);
    }

    @Test
    void completes_after_client_disconnects() {
        source.call("SET color red");
        migrateClient.send(MIGRATE_TO_TARGET + "color 0 1000");
        source.call("CLIENT KILL TYPE normal SKIPME yes");
        network.advance(20);
        assertThat(source.call("EXISTS color")).isEqualTo("(integer) 0");
        assertThat(target.call("GET color")).isEqualTo("\"red\"");
    }

    @Test
    void honors_client_reply_skip() {
        source.call("SET color red");
        migrateClient.send("CLIENT REPLY SKIP");
        migrateClient.send(MIGRATE_TO_TARGET + "color 0 1000");
        network.advance(20);
        migrateClient.send("PING");
        assertThat(migrateClient.take()).isEqualTo("PONG");
    }

    @Test
    void is_rejected_in_transaction() {
        source.call("SET color red");
        migrateClient.call("MULTI");
        migrateClient.call(MIGRATE_TO_TARGET + "color 0 1000");
        assertThat(migrateClient.call("EXEC")).contains("MIGRATE inside a transaction");
        assertThat(source.call("GET color")).isEqualTo("\"red\"");
    }

    @Test
    void keeps_key_if_source_is_demoted_midway() {
        source.call("SET color red");
        network.host(7003);
        migrateClient.send(MIGRATE_TO_TARGET + "color 0 1000");
        source.components().replication().replicateFrom("127.0.0.1", 7099);
        network.advance(20);
        assertThat(migrateClient.take())
                .isEqualTo(
                        "(error) UNBLOCKED force unblock from blocking operation, instance state"
                                + " changed (master -> replica?)");
        assertThat(source.call("GET color")).isEqualTo("\"red\"");
    }

    private String migrate(String migrateArgs) {
        return call(MIGRATE_TO_TARGET + migrateArgs);
    }

    private String call(String line) {
        migrateClient.send(line);
        network.advance(20);
        return migrateClient.take();
    }

    private static String formatArray(String... items) {
        var text = new ArrayList<String>();
        for (int i = 0; i < items.length; i++) text.add((i + 1) + ") " + items[i]);
        return String.join("\n", text);
    }
}
