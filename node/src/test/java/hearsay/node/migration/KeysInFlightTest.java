package hearsay.node.migration;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.node.TestNetwork;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/// Clients must see a migrating key on exactly one node.
@DisplayName("7. Keys in flight to another node")
class KeysInFlightTest {

    private static final String MIGRATE_TO_TARGET = "MIGRATE 127.0.0.1 7002 ";

    private final TestNetwork network = new TestNetwork();
    private final TestNetwork.Host source = network.host(7001);
    private final TestNetwork.Host target = network.host(7002);
    private final TestNetwork.Client migrateClient = source.client();

    @Test
    void blocks_only_clients_that_access_migrating_key() {
        source.call("MSET color red shape round");
        migrateClient.send(MIGRATE_TO_TARGET + "color 0 1000");
        var reader = source.client();
        reader.send("GET color");
        reader.send("SET color blue");
        reader.send("PING");
        assertThat(reader.take()).isEmpty();
        assertThat(source.call("GET shape")).isEqualTo("\"round\"");

        network.advance(20);

        assertThat(migrateClient.take()).isEqualTo("OK");
        assertThat(reader.take()).isEqualTo("(nil)\nOK\nPONG");
        assertThat(source.call("GET color")).isEqualTo("\"blue\"");
        assertThat(target.call("GET color")).isEqualTo("\"red\"");
    }

    @Test
    void blocked_commands_run_in_arrival_order() {
        source.call("RPUSH list a");
        migrateClient.send(MIGRATE_TO_TARGET + "list 0 1000");
        var clients = new ArrayList<TestNetwork.Client>();
        for (int i = 0; i < 5; i++) {
            clients.add(source.client());
            clients.get(i).send("RPUSH list " + i);
        }
        network.advance(20);
        for (int i = 0; i < 5; i++) {
            assertThat(clients.get(i).take()).isEqualTo("(integer) " + (i + 1));
        }
        assertThat(source.call("LRANGE list 0 -1")).startsWith("1) \"0\"\n2) \"1\"");
    }

    @Test
    void concurrent_migrate_of_same_key_returns_nokey() {
        source.call("SET color red");
        var secondMigrateClient = source.client();
        migrateClient.send(MIGRATE_TO_TARGET + "color 0 1000");
        secondMigrateClient.send(MIGRATE_TO_TARGET + "color 0 1000");
        network.advance(30);
        assertThat(migrateClient.take()).isEqualTo("OK");
        assertThat(secondMigrateClient.take()).isEqualTo("NOKEY");
    }

    @Test
    void repeated_migrates_do_not_starve_blocked_commands() {
        source.call("SET color red");
        for (int i = 0; i < 5; i++)
            migrateClient.send(MIGRATE_TO_TARGET + "color 0 1000 COPY REPLACE");
        var writer = source.client();
        writer.send("APPEND color dish");
        network.advance(8);
        assertThat(writer.take()).isEqualTo("(integer) 7");
        assertThat(migrateClient.take().lines().count()).isLessThan(5);
        network.advance(50);
        assertThat(target.call("GET color")).isEqualTo("\"reddish\"");
    }

    @Test
    void blocked_command_sees_key_after_failed_migrate() {
        source.call("SET color red");
        network.partition(source, target);
        migrateClient.send(MIGRATE_TO_TARGET + "color 0 300");
        var writer = source.client();
        writer.send("APPEND color dish");
        network.advance(100);
        assertThat(writer.take()).isEmpty();
        // Redis 7.2 waits twice the timeout for a target that it cannot reach.
        network.advance(700);
        assertThat(writer.take()).isEqualTo("(integer) 7");
    }

    @Test
    void keys_and_scan_show_a_migrating_key() {
        source.call("SET color red");
        migrateClient.send(MIGRATE_TO_TARGET + "color 0 1000");
        assertThat(source.call("KEYS *")).isEqualTo("1) \"color\"");
        assertThat(source.call("SCAN 0")).contains("\"color\"");
        assertThat(source.call("DBSIZE")).isEqualTo("(integer) 1");
    }

    @Test
    void flush_and_swapdb_wait_for_migrations_and_block_new_ones() {
        source.call("MSET a 1 b 2 c 3");
        migrateClient.send(MIGRATE_TO_TARGET + "a 0 1000");
        var flusher = source.client();
        flusher.send("FLUSHALL");
        var lateMigrateClient = source.client();
        lateMigrateClient.send(MIGRATE_TO_TARGET + "b 0 1000");
        assertThat(flusher.take() + lateMigrateClient.take()).isEmpty();
        assertThat(source.call("GET c")).isEqualTo("\"3\"");

        network.advance(20);

        assertThat(flusher.take()).isEqualTo("OK");
        assertThat(lateMigrateClient.take()).isEqualTo("NOKEY");
        assertThat(target.call("KEYS *")).isEqualTo("1) \"a\"");
        for (var command : List.of("FLUSHDB", "SWAPDB 0 1", "FLUSHALL ASYNC")) {
            source.call("SET d 4");
            migrateClient.take();
            migrateClient.send(MIGRATE_TO_TARGET + "d 0 1000 REPLACE");
            flusher.send(command);
            assertThat(flusher.take()).as(command).isEmpty();
            network.advance(20);
            assertThat(flusher.take()).as(command).isEqualTo("OK");
            assertThat(migrateClient.take()).as(command).isEqualTo("OK");
        }
    }

    @Test
    void shutdown_waits_for_in_flight_keys() {
        var existsAtExit = new ArrayList<String>();
        source.components()
                .shutdown()
                .onReadyToExit(() -> existsAtExit.add(target.call("EXISTS color")));
        source.call("SET color red");
        migrateClient.send(MIGRATE_TO_TARGET + "color 0 1000");
        source.client().send("SHUTDOWN");
        assertThat(existsAtExit).isEmpty();
        network.advance(200);
        assertThat(existsAtExit).containsExactly("(integer) 1");
        assertThat(source.call("DBSIZE")).isEqualTo("(integer) 0");
    }

    @Test
    void exec_blocks_while_any_of_its_keys_is_migrating() {
        source.call("MSET color red shape round");
        migrateClient.send(MIGRATE_TO_TARGET + "color 0 1000");
        var client = source.client();
        assertThat(client.call("MULTI")).isEqualTo("OK");
        assertThat(client.call("SET shape square")).isEqualTo("QUEUED");
        assertThat(client.call("EXISTS color")).isEqualTo("QUEUED");
        assertThat(client.call("EXEC")).isEmpty();
        assertThat(source.call("GET shape")).isEqualTo("\"round\"");
        network.advance(20);
        assertThat(client.take()).isEqualTo("1) OK\n2) (integer) 0");
    }

    @Test
    void migration_of_watched_key_aborts_transaction() {
        source.call("SET color red");
        var client = source.client();
        client.call("WATCH color");
        client.call("MULTI");
        client.call("SET shape round");
        migrateClient.send(MIGRATE_TO_TARGET + "color 0 1000");
        network.advance(20);
        assertThat(client.call("EXEC")).isEqualTo("(nil)");
    }

    @Test
    void blpop_is_not_served_while_one_of_its_keys_is_migrating() {
        source.call("RPUSH b 1");
        migrateClient.send(MIGRATE_TO_TARGET + "b 0 2000");
        network.partition(source, target);
        var waiter = source.client();
        waiter.send("BLPOP a b 1");
        assertThat(source.call("RPUSH a 2")).isEqualTo("(integer) 1");
        assertThat(waiter.take()).isEmpty();
        network.heal(source, target);
        network.advance(50);
        assertThat(waiter.take()).isEqualTo("1) \"a\"\n2) \"2\"");
    }

    @Test
    void client_blocked_on_migrating_key_keeps_timeout() {
        var waiter = source.client();
        waiter.send("BLPOP a b 1");
        source.call("SET b text");
        network.advance(500);
        migrateClient.send(MIGRATE_TO_TARGET + "b 0 1500");
        network.partition(source, target);
        source.call("RPUSH a 1");
        source.call("DEL a");
        network.advance(700);
        assertThat(waiter.take()).isEmpty();
        network.heal(source, target);
        network.advance(150);
        assertThat(migrateClient.take()).isEqualTo("OK");
        assertThat(waiter.take()).isEqualTo("(nil)");
    }

    @Test
    void expiry_is_deferred_until_migration_ends() {
        source.call("SET color red PX 100");
        network.partition(source, target);
        migrateClient.send(MIGRATE_TO_TARGET + "color 0 1000");
        network.advance(500);
        assertThat(source.call("DBSIZE")).isEqualTo("(integer) 1");
        assertThat(source.server().keyspaces().expiredKeys()).isZero();
        var reader = source.client();
        reader.send("GET color");
        network.advance(2000);
        assertThat(reader.take()).isEqualTo("(nil)");
        assertThat(source.server().keyspaces().expiredKeys()).isEqualTo(1);
    }

    @Test
    void migrating_key_is_not_evicted() {
        for (var policy : List.of("allkeys-random", "allkeys-lru", "volatile-ttl")) {
            source.call("FLUSHALL");
            source.call("CONFIG SET maxmemory 0 maxmemory-policy " + policy);
            source.call("SET color red EX 1000");
            network.partition(source, target);
            migrateClient.send(MIGRATE_TO_TARGET + "color 0 1000");
            source.call("SET shape round EX 2000");
            source.call("CONFIG SET maxmemory 1");
            network.advance(200);
            assertThat(source.call("KEYS *")).as(policy).isEqualTo("1) \"color\"");
            network.advance(2000);
            assertThat(source.call("DBSIZE")).as(policy).isEqualTo("(integer) 0");
            network.heal(source, target);
        }
    }

    @Test
    void sort_with_pattern_waits_for_in_flight_keys() {
        source.call("MSET weight_1 2 weight_2 1");
        source.call("RPUSH list 1 2");
        migrateClient.send(MIGRATE_TO_TARGET + "weight_1 0 1000");
        var client = source.client();
        assertThat(client.call("SORT list")).startsWith("1) \"1\"");
        assertThat(client.call("SORT list BY weight_*")).isEmpty();
        network.advance(20);
        assertThat(client.take()).startsWith("1) \"1\"");
    }

    @Test
    void migration_invalidates_tracking_client() {
        source.call("SET color red");
        var client = source.client();
        client.call("HELLO 3");
        client.call("CLIENT TRACKING ON");
        client.call("GET color");
        migrateClient.send(MIGRATE_TO_TARGET + "color 0 1000");
        network.advance(20);
        assertThat(client.take()).contains("invalidate", "color");
    }

    /// Queries both nodes at every millisecond of a fault-free migration.
    @Test
    void migrating_key_is_visible_on_exactly_one_node() {
        source.call("SET color red");
        network.fragmentWrites(9);
        migrateClient.send(MIGRATE_TO_TARGET + "color 0 1000");
        var sourceClients = new ArrayList<TestNetwork.Client>();
        for (int millis = 0; millis < 40; millis++) {
            var client = source.client();
            client.send("GET color");
            sourceClients.add(client);
            network.advance(1);
            if (target.call("EXISTS color").equals("(integer) 1")) {
                for (var reader : sourceClients) {
                    var reply = reader.take();
                    assertThat(reply).isNotEqualTo("\"red\"");
                }
            } else {
                assertThat(source.call("DBSIZE")).isEqualTo("(integer) 1");
            }
        }
        assertThat(migrateClient.take()).isEqualTo("OK");
        assertThat(source.call("EXISTS color")).isEqualTo("(integer) 0");
        assertThat(target.call("EXISTS color")).isEqualTo("(integer) 1");
    }
}
