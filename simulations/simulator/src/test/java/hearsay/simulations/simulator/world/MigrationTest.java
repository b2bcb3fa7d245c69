package hearsay.simulations.simulator.world;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.simulations.simulator.world.network.ActiveNetworkFault;
import hearsay.simulations.simulator.world.network.NetworkRoute;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/// Migrates keys of the open slot 3300 (hash tag `{b}`) from 7000 to 7001 in virtual time, while a
/// client reads them and follows ASK.
@DisplayName("MIGRATE in virtual time")
class MigrationTest {

    private static final long MILLI = 1_000_000L;
    private static final int SLOT = 3300;
    private static final int KEY_COUNT = 10;

    private final World world = new World(plan(), 1);
    private final SimulatedCli cli = new SimulatedCli(world);
    private final Host source = world.host(7000);
    private final Host target = world.host(7001);
    private final Host replica = world.host(7003);

    private static WorldPlan plan() {
        return WorldPlan.of(3, 1, Duration.ofSeconds(2))
                .withDirective("enable-debug-command", "yes");
    }

    @BeforeEach
    void startImportingSlot() {
        world.runFor(10_000 * MILLI);
        assertThat(cli.call(target, "CLUSTER SETSLOT " + SLOT + " IMPORTING " + id(source)))
                .isEqualTo("+OK");
    }

    @AfterEach
    void close() {
        world.close();
    }

    @Test
    @DisplayName("7: a key is on exactly one node at all times, and its deletion is replicated")
    void keys_stay_readable_throughout_migration() {
        populateSource();
        var migration = cli.begin(source, migrateCommand("1000"));
        int lookupCount = 0;
        while (migration.reply.isEmpty()) {
            assertThat(locate("{b}0")).isNotNull();
            lookupCount++;
        }
        assertThat(lookupCount).isPositive();
        assertThat(migration.reply.toString()).isEqualTo("+OK\r\n");
        world.runFor(100 * MILLI);
        for (int i = 0; i < KEY_COUNT; i++) assertThat(locate("{b}" + i)).isEqualTo(target);
        assertThat(cli.call(replica, "CLUSTER COUNTKEYSINSLOT " + SLOT)).isEqualTo(":0");
    }

    @Test
    @DisplayName(
            "7: a connection reset at any time loses no key, and MIGRATE with REPLACE leaves one copy")
    void migrate_loses_no_keys_on_connection_reset() {
        for (long micros = 0; micros < 3_000; micros += 50) {
            assertNoKeyLost(
                    "cut after " + micros + " µs",
                    micros,
                    () -> {
                        world.network().reset(sourceTargetRoute());
                        return () -> {};
                    });
        }
    }

    @Test
    @DisplayName(
            "7: a partition at any time loses no key, and MIGRATE with REPLACE leaves one copy")
    void migrate_loses_no_keys_in_partition() {
        for (long micros = 0; micros < 3_000; micros += 250) {
            assertNoKeyLost(
                    "cut off after " + micros + " µs",
                    micros,
                    () -> {
                        ActiveNetworkFault cut = world.network().cut(sourceTargetRoute());
                        return cut::end;
                    });
        }
    }

    @Test
    void migrate_completes_after_target_wakes_from_debug_sleep() {
        populateSource();
        var debugSleep = cli.begin(target, "DEBUG SLEEP 1.5");
        world.runFor(10 * MILLI);
        long startNanos = world.nanos();
        var migration = cli.begin(source, migrateCommand("5000"));
        var ping = cli.begin(target, "PING");
        world.runFor(1400 * MILLI);
        assertThat(migration.reply + "" + ping.reply + debugSleep.reply).isEmpty();
        while (migration.reply.isEmpty()) world.runFor(MILLI);
        assertThat(migration.reply.toString()).isEqualTo("+OK\r\n");
        assertThat((world.nanos() - startNanos) / MILLI).isBetween(1480L, 1520L);
        assertThat(debugSleep.reply.toString()).isEqualTo("+OK\r\n");
        assertThat(ping.reply.toString()).isEqualTo("+PONG\r\n");
    }

    @Test
    void master_sleeping_beyond_node_timeout_is_replaced() {
        cli.begin(source, "DEBUG SLEEP 8");
        world.runFor(7_000 * MILLI);
        assertThat(Objects.requireNonNull(replica.member()).isMaster()).isTrue();
        assertThat(Objects.requireNonNull(source.member()).isMaster()).isTrue();
        world.runFor(5_000 * MILLI);
        assertThat(Objects.requireNonNull(source.member()).isMaster()).isFalse();
    }

    private interface ErrorKind {
        /// Starts the fault and returns an action that ends it.
        Runnable begin();
    }

    private void assertNoKeyLost(String name, long afterMicros, ErrorKind fault) {
        populateSource();
        var migration = cli.begin(source, migrateCommand("300"));
        world.runFor(afterMicros * 1000);
        var undo = fault.begin();
        world.runFor(700 * MILLI);
        undo.run();
        world.runFor(50 * MILLI);
        assertThat(migration.reply.toString()).as(name).isNotEmpty();
        boolean moved = migration.reply.toString().startsWith("+OK");
        for (int i = 0; i < KEY_COUNT; i++) {
            var location = locate("{b}" + i);
            assertThat(location).as(name).isNotNull();
            if (moved) assertThat(location).as(name).isEqualTo(target);
        }
        assertThat(cli.call(source, migrateCommand("1000 REPLACE"))).as(name).isIn("+OK", "+NOKEY");
        for (int i = 0; i < KEY_COUNT; i++) {
            assertThat(locate("{b}" + i)).as(name).isEqualTo(target);
        }
    }

    /// Puts the keys on the source only, and opens the slot.
    private void populateSource() {
        assertThat(cli.call(source, "CLUSTER SETSLOT " + SLOT + " STABLE")).isEqualTo("+OK");
        for (int i = 0; i < KEY_COUNT; i++) {
            cli.begin(target, "ASKING\r\nDEL {b}" + i);
            cli.begin(source, "SET {b}" + i + " value" + i);
        }
        world.runFor(20 * MILLI);
        assertThat(cli.call(source, "CLUSTER COUNTKEYSINSLOT " + SLOT)).isEqualTo(":" + KEY_COUNT);
        assertThat(cli.call(target, "CLUSTER COUNTKEYSINSLOT " + SLOT)).isEqualTo(":0");
        assertThat(cli.call(source, "CLUSTER SETSLOT " + SLOT + " MIGRATING " + id(target)))
                .isEqualTo("+OK");
    }

    private String migrateCommand(String options) {
        var command =
                new StringBuilder("MIGRATE " + target.ip() + " " + target.port() + " \"\" 0 ");
        command.append(options).append(" KEYS");
        for (int i = 0; i < KEY_COUNT; i++) command.append(" {b}").append(i);
        return command.toString();
    }

    /// Returns the node that serves a key's value to a client, or null if none does.
    private @Nullable Host locate(String key) {
        var sourceReply = cli.call(source, "GET " + key);
        if (sourceReply.startsWith("$6")) return source;
        assertThat(sourceReply).startsWith("-ASK " + SLOT + " " + target.ip());
        return cli.call(target, "ASKING\r\nGET " + key).startsWith("+OK\r\n$6") ? target : null;
    }

    private static String id(Host host) {
        return Objects.requireNonNull(host.member()).myId().toString();
    }

    private NetworkRoute sourceTargetRoute() {
        return NetworkRoute.between(List.of(source.ip()), List.of(target.ip()));
    }
}
