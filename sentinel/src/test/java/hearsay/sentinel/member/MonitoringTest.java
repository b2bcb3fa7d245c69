package hearsay.sentinel.member;

import static hearsay.sentinel.harness.SentinelHarness.DOWN_AFTER_MILLIS;
import static hearsay.sentinel.harness.SentinelHarness.MASTER;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.client.connection.Reply;
import hearsay.sentinel.harness.SentinelHarness;
import hearsay.sentinel.hello.Hello;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("A monitoring Sentinel")
class MonitoringTest {

    @Test
    @DisplayName("D7.61: discovers replicas from the master's INFO and Sentinels from their hellos")
    void discovers_replicas_by_info_and_sentinels_by_hello() {
        var harness = SentinelHarness.of(1, 2, 3, 2);
        var sentinel = harness.sentinels.getFirst();
        assertThat(sentinel.hasLogged("+monitor master mymaster 10.0.0.1 6379 quorum 2")).isTrue();
        long replicaDiscoveryMillis =
                harness.awaitCondition(
                        "replicas",
                        15_000,
                        () -> sentinel.core().replicas(MASTER, sentinel.now()).size() == 2);
        assertThat(replicaDiscoveryMillis).isLessThan(11_000);
        assertThat(
                        sentinel.hasLogged(
                                "+slave slave 10.0.0.2:6380 10.0.0.2 6380 @ mymaster 10.0.0.1 6379"))
                .isTrue();
        long sentinelDiscoveryMillis =
                harness.awaitCondition("Sentinels", 5_000, harness::isDiscoveryComplete);
        assertThat(sentinelDiscoveryMillis).isLessThan(5_000);
        var peer = harness.sentinels.get(1);
        assertThat(
                        sentinel.hasLogged(
                                "+sentinel sentinel "
                                        + peer.id()
                                        + " 10.0.1.2 26380 @ mymaster 10.0.0.1 6379"))
                .isTrue();
        // The discovered instances are saved in the configuration file.
        var conf = sentinel.savedSettings.monitored().getFirst();
        assertThat(conf.knownReplicas()).hasSize(2);
        assertThat(conf.knownSentinels())
                .contains(new MonitoredMasterSettings.KnownSentinel("10.0.1.2", 26_380, peer.id()));
    }

    @Test
    @DisplayName("D7.61: sends a hello every two seconds to the master, replicas and Sentinels")
    void sends_hello_every_two_seconds() {
        var harness = SentinelHarness.createDiscovered(2, 1, 2, 2);
        harness.nodes.forEach(node -> node.receivedCommands.clear());
        harness.advance(20_000);
        String helloPrefix = "PUBLISH __sentinel__:hello 10.0.1.1,26379,";
        for (var node : harness.nodes) {
            assertThat(node.countReceived(helloPrefix)).isBetween(8L, 10L);
            assertThat(node.receivedCommands)
                    .anyMatch(line -> line.endsWith(",0,mymaster,10.0.0.1,6379,0"));
        }
        // Hellos also go directly to the other Sentinel, which pub/sub alone no longer reaches.
        harness.partition(harness.sentinels.get(1), harness.nodes.get(0));
        harness.partition(harness.sentinels.get(1), harness.nodes.get(1));
        harness.advance(10_000);
        var peer = harness.sentinels.get(1);
        var report = peer.core().sentinels(MASTER, peer.now()).getFirst();
        assertThat(Long.parseLong(report.get("last-hello-message"))).isLessThan(2_300);
    }

    @Test
    void repeats_an_unanswered_hello_at_every_tick() {
        var harness = new SentinelHarness(2);
        harness.addNodes(0);
        harness.sentinel(harness.newSettings(2)).start();
        harness.advance(1_000);
        var master = harness.nodes.getFirst();
        master.pause();
        harness.advance(5_000);
        master.resume();
        harness.advance(100);
        assertThat(master.countReceived("PUBLISH")).isGreaterThan(20);
    }

    @Test
    void counts_as_healthy_the_sentinels_without_further_flags() {
        var harness = SentinelHarness.createDiscovered(2, 1, 4, 4);
        var observer = harness.sentinels.getFirst();
        harness.sentinels.get(1).crash();
        harness.sentinels.get(2).pause();
        harness.nodes.getFirst().crash();
        for (int step = 0; step < 400; step++) {
            var flags =
                    observer.core().sentinels(MASTER, observer.now()).stream()
                            .map(peer -> peer.get("flags"));
            assertThat(observer.core().countHealthySentinels(MASTER))
                    .isEqualTo(flags.filter("sentinel"::equals).count());
            harness.advance(100);
        }
        assertThat(observer.core().countHealthySentinels(MASTER)).isZero();
    }

    @Test
    @DisplayName("D7.62: names its connections, and closes them when they stay silent")
    void names_connections_and_reconnects_silent_ones() {
        var harness = SentinelHarness.createDiscovered(3, 1, 1, 1);
        var sentinel = harness.sentinels.getFirst();
        var master = harness.nodes.getFirst();
        String id = sentinel.id().substring(0, 8);
        assertThat(master.receivedCommands)
                .contains(
                        "CLIENT SETNAME sentinel-" + id + "-cmd",
                        "CLIENT SETNAME sentinel-" + id + "-pubsub",
                        "SUBSCRIBE __sentinel__:hello");
        harness.advance(16_000);
        long setNameCount = master.countReceived("CLIENT SETNAME");
        master.pause();
        // After half of down-after the Sentinel reconnects, but does not mark the master as down
        // yet.
        harness.advance(DOWN_AFTER_MILLIS / 2 + 1_300);
        assertThat(sentinel.hasLogged("+sdown master")).isFalse();
        master.resume();
        harness.advance(500);
        assertThat(master.countReceived("CLIENT SETNAME sentinel-" + id + "-cmd"))
                .isEqualTo(setNameCount / 2 + 1);
        harness.advance(5_000);
        assertThat(sentinel.hasLogged("+sdown")).isFalse();
    }

    @Test
    @DisplayName("D7.62: shares one link to another Sentinel across all common masters")
    void shares_one_link_per_peer_across_masters() {
        var harness = new SentinelHarness(4);
        harness.addNodes(1);
        for (int i = 0; i < 2; i++) {
            var settings = harness.newSettings(2);
            var master = settings.monitored().getFirst();
            var secondMaster = MonitoredMasterSettings.of("second", "10.0.0.2", 6380, 2);
            harness.sentinel(settings.withMonitored(List.of(master, secondMaster))).start();
        }
        var sentinel = harness.sentinels.getFirst();
        harness.awaitCondition(
                "acquaintance",
                20_000,
                () ->
                        Stream.of(MASTER, "second")
                                .allMatch(name ->
                                        !sentinel.core()
                                                .sentinels(name, sentinel.now())
                                                .isEmpty()));
        for (var name : List.of(MASTER, "second")) {
            var report = sentinel.core().sentinels(name, sentinel.now()).getFirst();
            assertThat(report.get("link-refcount")).isEqualTo("2");
        }
        sentinel.applyEffects(sentinel.core().remove("second"));
        harness.advance(5_000);
        var report = sentinel.core().sentinels(MASTER, sentinel.now()).getFirst();
        assertThat(report.get("link-refcount")).isEqualTo("1");
        assertThat(report.get("flags")).isEqualTo("sentinel");
    }

    @Test
    @DisplayName("D7.62: logs a refused connection at debug level, and retries every second")
    void logs_refused_connection_and_retries_every_second() {
        var harness = SentinelHarness.createDiscovered(5, 0, 1, 1);
        var sentinel = harness.sentinels.getFirst();
        harness.nodes.getFirst().crash();
        harness.advance(10_000);
        assertThat(
                        sentinel.countLogged(
                                "-cmd-link-reconnection master mymaster 10.0.0.1 6379 #Connection"
                                        + " refused"))
                .isBetween(8L, 10L);
        assertThat(sentinel.hasLogged("-pubsub-link-reconnection master mymaster")).isTrue();
        // A connection attempt does not count as a valid reply.
        assertThat(sentinel.countLogged("+sdown")).isEqualTo(1);
        assertThat(sentinel.hasLogged("-sdown")).isFalse();
    }

    @Test
    @DisplayName("D7.63: pings every second, or every down-after if that is shorter")
    void pings_every_second_or_every_down_after_if_shorter() {
        var harness = SentinelHarness.createDiscovered(6, 0, 1, 1);
        var sentinel = harness.sentinels.getFirst();
        var master = harness.nodes.getFirst();
        master.receivedCommands.clear();
        harness.advance(20_000);
        assertThat(master.countReceived("PING")).isBetween(17L, 20L);
        assertThat(master.countReceived("INFO")).isBetween(1L, 2L);
        sentinel.applyEffects(
                sentinel.core()
                        .set(MASTER, List.of("down-after-milliseconds", "300"), sentinel.now()));
        master.receivedCommands.clear();
        harness.advance(20_000);
        assertThat(master.countReceived("PING")).isBetween(45L, 67L);
    }

    @Test
    @DisplayName("D7.63: accepts LOADING and MASTERDOWN as valid PING replies, but no other error")
    void only_loading_and_masterdown_errors_count_as_available() {
        var harness = SentinelHarness.createDiscovered(7, 0, 1, 1);
        var sentinel = harness.sentinels.getFirst();
        var master = harness.nodes.getFirst();
        master.pingReply = new Reply.Failure("LOADING Redis is loading the dataset in memory");
        harness.advance(10_000);
        master.pingReply = new Reply.Failure("MASTERDOWN Link with MASTER is down");
        harness.advance(10_000);
        assertThat(sentinel.hasLogged("+sdown")).isFalse();
        master.pingReply = new Reply.Failure("NOAUTH Authentication required.");
        harness.awaitCondition(
                "sdown", DOWN_AFTER_MILLIS + 2_000, () -> sentinel.hasLogged("+sdown master"));
    }

    @Test
    @DisplayName("D7.63: sends one SCRIPT KILL to a busy instance that is down")
    void sends_one_script_kill_to_busy_master() {
        var harness = SentinelHarness.createDiscovered(8, 0, 1, 1);
        var sentinel = harness.sentinels.getFirst();
        var master = harness.nodes.getFirst();
        master.pingReply = new Reply.Failure("BUSY Redis is busy running a script.");
        harness.advance(20_000);
        assertThat(sentinel.flags()).contains("s_down").contains("script_kill_sent");
        assertThat(master.countReceived("SCRIPT KILL")).isEqualTo(1);
        master.pingReply = new Reply.Status("PONG");
        harness.awaitCondition("up", 3_000, () -> sentinel.hasLogged("-sdown"));
        assertThat(sentinel.flags()).doesNotContain("script_kill_sent");
    }

    @Test
    @DisplayName(
            "D7.63: sends INFO every ten seconds, and every second to replicas during a failover")
    void polls_info_every_ten_seconds_and_faster_during_failover() {
        var harness = SentinelHarness.createDiscovered(9, 1, 1, 1);
        var replica = harness.nodes.get(1);
        harness.advance(10_000);
        replica.receivedCommands.clear();
        harness.advance(20_000);
        assertThat(replica.countReceived("INFO")).isBetween(1L, 2L);
        replica.priority = 0;
        harness.nodes.getFirst().crash();
        harness.advance(DOWN_AFTER_MILLIS + 1_000);
        replica.receivedCommands.clear();
        harness.advance(10_000);
        assertThat(replica.countReceived("INFO")).isBetween(8L, 10L);
    }

    @Test
    @DisplayName(
            "D7.64: marks a master down that reports the replica role for down-after plus two INFO periods")
    void marks_master_sdown_when_it_reports_replica_role() {
        var harness = SentinelHarness.createDiscovered(10, 1, 1, 1);
        var sentinel = harness.sentinels.getFirst();
        harness.nodes.get(1).replicate(null);
        harness.nodes.getFirst().replicate(harness.nodes.get(1));
        harness.awaitCondition("report", 11_000, () -> sentinel.hasLogged("-role-change master"));
        assertThat(
                        sentinel.hasLogged(
                                "-role-change master mymaster 10.0.0.1 6379 new reported role is slave"))
                .isTrue();
        long elapsedMillis =
                harness.awaitCondition("sdown", 40_000, () -> sentinel.hasLogged("+sdown master"));
        assertThat(elapsedMillis).isBetween(DOWN_AFTER_MILLIS + 20_000, DOWN_AFTER_MILLIS + 20_300);
    }

    @Test
    @DisplayName("D7.64: detects a restarted master, and may give it less time to come up")
    void applies_reboot_down_after_period_to_restarted_master() {
        var harness = SentinelHarness.createDiscovered(11, 0, 1, 1);
        var sentinel = harness.sentinels.getFirst();
        var master = harness.nodes.getFirst();
        sentinel.applyEffects(
                sentinel.core()
                        .set(
                                MASTER,
                                List.of(
                                        "master-reboot-down-after-period",
                                        "1000",
                                        "down-after-milliseconds",
                                        "60000"),
                                sentinel.now()));
        master.crash();
        master.restart();
        master.pingReply = new Reply.Failure("LOADING Redis is loading the dataset in memory");
        harness.awaitCondition(
                "reboot", 12_000, () -> sentinel.hasLogged("+reboot master mymaster"));
        assertThat(sentinel.flags()).contains("master_reboot");
        long elapsedMillis =
                harness.awaitCondition("sdown", 5_000, () -> sentinel.hasLogged("+sdown"));
        assertThat(elapsedMillis).isBetween(1_000L, 1_300L);
        master.pingReply = new Reply.Status("PONG");
        harness.awaitCondition("up", 3_000, () -> sentinel.hasLogged("-sdown"));
        assertThat(sentinel.flags()).isEqualTo("master");
    }

    @Test
    @DisplayName("D7.77: enters TILT for thirty seconds after a clock jump")
    void clock_jump_enters_tilt_for_thirty_seconds() {
        for (long jumpMillis : new long[] {5_000, -3_000}) {
            var harness = SentinelHarness.createDiscovered(12, 1, 1, 1);
            var sentinel = harness.sentinels.getFirst();
            sentinel.clockSkewMillis = jumpMillis;
            harness.advance(200);
            assertThat(sentinel.hasLogged("+tilt #tilt mode entered")).isTrue();
            assertThat(sentinel.hasLogged("+sdown")).isFalse();
            harness.nodes.getFirst().crash();
            harness.advance(20_000);
            assertThat(sentinel.hasLogged("+sdown")).isFalse();
            var info = sentinel.core().info(sentinel.now());
            assertThat(info.tilt()).isTrue();
            assertThat(info.tiltSinceSeconds()).isEqualTo(20);
            assertThat(info.totalTilts()).isEqualTo(1);
            long remainingMillis =
                    harness.awaitCondition(
                            "calm", 11_000, () -> sentinel.hasLogged("-tilt #tilt mode"));
            assertThat(remainingMillis).isBetween(9_500L, 10_000L);
            assertThat(sentinel.hasLogged("+sdown master")).isTrue();
            assertThat(sentinel.core().info(sentinel.now()).tiltSinceSeconds()).isEqualTo(-1);
        }
    }

    @Test
    @DisplayName("does not enter TILT after a stall during startup")
    void slow_startup_does_not_enter_tilt() {
        var harness = SentinelHarness.of(12, 1, 1, 1);
        var sentinel = harness.sentinels.getFirst();
        sentinel.clockSkewMillis = 5_000;
        harness.advance(3_000);
        assertThat(sentinel.hasLogged("+tilt")).isFalse();
        assertThat(sentinel.hasLogged("+sdown")).isFalse();
        harness.nodes.getFirst().crash();
        harness.awaitCondition("sdown", 4_000, () -> sentinel.hasLogged("+sdown master"));
    }

    @Test
    @DisplayName("D7.66, 77: in TILT, reports no master as down, but still votes and listens")
    void votes_but_reports_no_master_down_in_tilt() {
        var harness = SentinelHarness.createDiscovered(13, 1, 2, 2);
        var sentinel = harness.sentinels.getFirst();
        var master = harness.nodes.getFirst();
        master.crash();
        harness.awaitCondition("sdown", 5_000, () -> sentinel.hasLogged("+sdown master"));
        var core = sentinel.core();
        assertThat(core.isMasterDownByAddr(master.ip, master.port, 0, "*", sentinel.now()).value())
                .isEqualTo(new Report.MasterDown(true, "*", 0));
        sentinel.clockSkewMillis = 5_000;
        harness.advance(150);
        assertThat(core.isMasterDownByAddr(master.ip, master.port, 0, "*", sentinel.now()).value())
                .isEqualTo(new Report.MasterDown(false, "*", 0));
        assertThat(
                        core.isMasterDownByAddr(
                                        master.ip, master.port, 99, "c".repeat(40), sentinel.now())
                                .value())
                .isEqualTo(new Report.MasterDown(false, "c".repeat(40), 99));
        assertThat(
                        core.isMasterDownByAddr("10.9.9.9", 1, 99, "c".repeat(40), sentinel.now())
                                .value())
                .isEqualTo(new Report.MasterDown(false, "*", 0));
    }

    @Test
    @DisplayName("D7.61: recognizes a Sentinel at its new address, for all masters")
    void updates_address_of_moved_sentinel() {
        var harness = SentinelHarness.createDiscovered(14, 0, 2, 2);
        var sentinel = harness.sentinels.getFirst();
        var peer = harness.sentinels.get(1);
        publishHello(
                sentinel, new Hello("10.0.1.9", 27_000, peer.id(), 0, MASTER, "10.0.0.1", 6379, 0));
        assertThat(
                        sentinel.hasLogged(
                                "+sentinel-address-switch master mymaster 10.0.0.1 6379 ip"
                                        + " 10.0.1.9 port 27000 for "
                                        + peer.id()))
                .isTrue();
        var report = sentinel.core().sentinels(MASTER, sentinel.now()).getFirst();
        assertThat(report.get("port")).isEqualTo("27000");
    }

    @Test
    @DisplayName("D7.80: updates a moved Sentinel's address for every master that both monitor")
    void propagates_sentinel_address_change_to_all_masters() {
        var harness = new SentinelHarness(15);
        harness.addNodes(1);
        var settings = harness.newSettings(2);
        var secondMaster = MonitoredMasterSettings.of("second", "10.0.0.2", 6380, 2);
        var masters = List.of(settings.monitored().getFirst(), secondMaster);
        var sentinel = harness.sentinel(settings.withMonitored(masters)).start();
        String id = "d".repeat(40);
        for (var name : List.of(MASTER, "second")) {
            publishHello(sentinel, new Hello("10.0.1.8", 26_000, id, 0, name, "10.0.0.1", 6379, 0));
        }
        publishHello(sentinel, new Hello("10.0.1.9", 26_000, id, 0, MASTER, "10.0.0.1", 6379, 0));
        assertThat(
                        sentinel.hasLogged(
                                "+sentinel-address-update sentinel "
                                        + id
                                        + " 10.0.1.9 26000 @ mymaster 10.0.0.1 6379 1 additional"
                                        + " matching instances"))
                .isTrue();
        assertThat(sentinel.core().sentinels("second", sentinel.now()).getFirst().get("ip"))
                .isEqualTo("10.0.1.9");
    }

    @Test
    @DisplayName("D7.61: replaces a known Sentinel when a new one appears at its address")
    void new_sentinel_at_known_address_replaces_old_one() {
        var harness = SentinelHarness.createDiscovered(16, 0, 2, 2);
        var sentinel = harness.sentinels.getFirst();
        var peer = harness.sentinels.get(1);
        String newId = "e".repeat(40);
        publishHello(
                sentinel, new Hello(peer.ip, peer.port, newId, 0, MASTER, "10.0.0.1", 6379, 0));
        assertThat(sentinel.hasLogged("+sentinel-invalid-addr sentinel " + peer.id())).isTrue();
        assertThat(sentinel.core().sentinels(MASTER, sentinel.now())).hasSize(1);
        assertThat(sentinel.core().sentinels(MASTER, sentinel.now()).getFirst().get("runid"))
                .isEqualTo(newId);
    }

    @Test
    @DisplayName(
            "D7.61: forgets a Sentinel that announces an invalid address, until it announces a valid one")
    void removes_sentinel_with_invalid_address_until_next_valid_hello() {
        var harness = SentinelHarness.createDiscovered(19, 0, 3, 2);
        var sentinel = harness.sentinels.getFirst();
        var peer = harness.sentinels.get(1);
        publishHello(
                sentinel, new Hello(peer.ip, 70_000, peer.id(), 0, MASTER, "10.0.0.1", 6379, 0));
        assertThat(sentinel.hasLogged("+sentinel-address-switch master mymaster")).isTrue();
        assertThat(sentinel.core().sentinels(MASTER, sentinel.now())).hasSize(1);
        // The Sentinel's own next hello has the correct address again.
        harness.awaitCondition("acquaintance", 3_000, harness::isDiscoveryComplete);
    }

    @Test
    @DisplayName("D7.61: ignores malformed messages on the hello channel")
    void ignores_malformed_hello_messages() {
        var harness = SentinelHarness.createDiscovered(17, 0, 2, 2);
        var sentinel = harness.sentinels.getFirst();
        var before = sentinel.core().settings();
        for (var invalidMessage :
                List.of(
                        "",
                        "hello",
                        "10.0.1.1,x," + "f".repeat(40) + ",0,mymaster,10.0.0.1,6379,0",
                        "10.0.1.1,26379," + "f".repeat(40) + ",9,unknown,10.0.0.1,6379,9",
                        "nowhere,26379," + sentinel.id() + ",0,mymaster,10.0.0.1,6379,0",
                        "1,2,3,4,5,6,7,8,9")) {
            sentinel.applyEffects(
                    sentinel.core().publish(Hello.CHANNEL, invalidMessage, sentinel.now()));
        }
        assertThat(sentinel.core().settings()).isEqualTo(before);
        assertThat(sentinel.core().publish("news", "x", sentinel.now()).error())
                .isEqualTo("ERR Only HELLO messages are accepted by Sentinel instances.");
    }

    @Test
    @DisplayName("D7.62: shows a master that rejects the password as disconnected")
    void flags_master_disconnected_when_authentication_fails() {
        var harness = new SentinelHarness(20);
        harness.addNodes(0);
        var noAuth = new Reply.Failure("NOAUTH Authentication required.");
        harness.nodes.getFirst().pingReply = noAuth;
        harness.nodes.getFirst().subscribeError = noAuth;
        harness.sentinel(harness.newSettings(1)).start();
        harness.advance(DOWN_AFTER_MILLIS + 3_000);
        var sentinel = harness.sentinels.getFirst();
        var flags = sentinel.core().master(MASTER, sentinel.now()).get("flags");
        assertThat(flags).isEqualTo("s_down,o_down,master,disconnected");
    }

    @Test
    @DisplayName(
            "D7.82: authenticates with the master's credentials, and with separate ones to Sentinels")
    void authenticates_to_data_nodes_and_peer_sentinels() {
        var harness = new SentinelHarness(18);
        harness.addNodes(1);
        for (int i = 0; i < 2; i++) {
            var conf = harness.newSettings(2);
            var master = conf.monitored().getFirst().withAuth("watcher", "secret");
            harness.sentinel(conf.withMonitored(List.of(master)).withRequirePass("shared")).start();
        }
        harness.awaitCondition("acquaintance", 20_000, harness::isDiscoveryComplete);
        for (var node : harness.nodes)
            assertThat(node.countReceived("AUTH watcher secret")).isPositive();
        var sentCommands = new java.util.ArrayList<List<String>>();
        var sentinel = harness.sentinels.getFirst();
        // New credentials are sent on new connections.
        var result =
                sentinel.core().configSet(List.of("sentinel-user", "me", "sentinel-pass", "mine"));
        assertThat(result.effects()).anyMatch(effect -> effect instanceof SentinelEffect.Close);
        long now = sentinel.now() + 1_100;
        for (var effect : sentinel.core().onEvent(new SentinelEvent.Tick(), now)) {
            if (effect instanceof SentinelEffect.Send send) sentCommands.add(send.args());
        }
        assertThat(sentCommands).contains(List.of("AUTH", "me", "mine"));
    }

    @Test
    @DisplayName("D7.82: sends renamed commands under their new names")
    void sends_renamed_commands_under_new_names() {
        var harness = SentinelHarness.createDiscovered(19, 0, 1, 1);
        var sentinel = harness.sentinels.getFirst();
        sentinel.applyEffects(
                sentinel.core()
                        .set(MASTER, List.of("rename-command", "ping", "gnip"), sentinel.now()));
        harness.nodes.getFirst().receivedCommands.clear();
        harness.advance(5_000);
        assertThat(harness.nodes.getFirst().countReceived("gnip")).isPositive();
        assertThat(harness.nodes.getFirst().countReceived("PING")).isZero();
        assertThat(
                        sentinel.hasLogged(
                                "+set master mymaster 10.0.0.1 6379 rename-command ping gnip"))
                .isTrue();
        assertThat(sentinel.savedSettings.monitored().getFirst().renamedCommands())
                .containsEntry("PING", "gnip");
    }

    @Test
    @DisplayName("D7.82: resolves and announces hostnames, each only if enabled")
    void resolves_and_announces_hostnames_when_enabled() {
        var harness = new SentinelHarness(20);
        harness.addNodes(0);
        var conf = harness.newSettings(1);
        var masterByHostname = MonitoredMasterSettings.of(MASTER, "redis.example", 6379, 1);
        var sentinel =
                harness.sentinel(
                        conf.withHostnames(true, true).withMonitored(List.of(masterByHostname)));
        sentinel.machine =
                new SentinelMachine() {
                    @Override
                    public String resolve(String hostname) {
                        return "10.0.0.1";
                    }

                    @Override
                    public boolean isExecutable(String path) {
                        return false;
                    }
                };
        sentinel.start();
        harness.advance(12_000);
        assertThat(sentinel.hasLogged("+monitor master mymaster redis.example 6379 quorum 1"))
                .isTrue();
        assertThat(sentinel.core().masterAddress(MASTER))
                .isEqualTo(new Report.MasterAddress("redis.example", 6379));
        assertThat(sentinel.flags()).isEqualTo("master");
        assertThat(harness.nodes.getFirst().receivedCommands)
                .anyMatch(line -> line.endsWith(",mymaster,redis.example,6379,0"));
        sentinel.applyEffects(sentinel.core().configSet(List.of("announce-hostnames", "no")));
        assertThat(sentinel.core().masterAddress(MASTER))
                .isEqualTo(new Report.MasterAddress("10.0.0.1", 6379));
    }

    @Test
    @DisplayName("D7.82: announces the configured address")
    void announces_configured_ip_and_port() {
        var harness = SentinelHarness.createDiscovered(21, 0, 2, 2);
        var sentinel = harness.sentinels.getFirst();
        sentinel.applyEffects(
                sentinel.core()
                        .configSet(List.of("announce-ip", "192.168.0.7", "announce-port", "7")));
        harness.advance(3_000);
        assertThat(
                        harness.nodes
                                .getFirst()
                                .countReceived(
                                        "PUBLISH __sentinel__:hello 192.168.0.7,7,"
                                                + sentinel.id()))
                .isPositive();
        var peer = harness.sentinels.get(1);
        var report = peer.core().sentinels(MASTER, peer.now()).getFirst();
        assertThat(report.get("ip") + ":" + report.get("port")).isEqualTo("192.168.0.7:7");
    }

    private static void publishHello(
            hearsay.sentinel.harness.SentinelProcess sentinel, Hello hello) {
        sentinel.applyEffects(
                sentinel.core().publish(Hello.CHANNEL, hello.toString(), sentinel.now()));
    }
}
