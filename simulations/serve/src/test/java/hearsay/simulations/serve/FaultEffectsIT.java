package hearsay.simulations.serve;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.simulations.faults.syntax.ImmediateFault;
import hearsay.tiers.Eventually;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.Socket;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.json.JSONArray;
import org.json.JSONObject;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

@DisplayName("A fault without effect in hearsay serve")
final class FaultEffectsIT {

    private static final String SINGLE = "type: single";
    private static final String FOUR_MASTERS =
            "type: cluster, masters: 4, replicas: 0, nodeTimeout: 60s";
    private static final String PAIR = "type: cluster, masters: 1, nodeTimeout: 60s";

    /// These keywords throw unless they have an effect, or, like `heal`, need none.
    private static final List<String> ALWAYS_EFFECTIVE =
            List.of(
                    "restart, target: any replica",
                    "rolling-restart, target: any replica, down: 1ms",
                    "send, target: all, command: PING",
                    "heal",
                    "failover");

    @AutoClose private static final ApiClient API = new ApiClient();

    /// A fault that is injected twice into one group: first without effect, then with one.
    ///
    /// @param fault may have a placeholder for the port of the first node
    /// @param spoil takes away the fault's effect, until the group is healed
    /// @param reason a part of the explanation for the first injection
    /// @param prepare runs before the second injection
    /// @param trigger runs after it
    private record Row(
            String group,
            String fault,
            Consumer<TestGroup> spoil,
            String reason,
            Consumer<TestGroup> prepare,
            Consumer<TestGroup> trigger) {

        @Override
        public String toString() {
            return fault;
        }
    }

    private static Stream<Row> rows() {
        Consumer<TestGroup> save = call("SAVE");
        return Stream.of(
                client("reset-connection"),
                client("error-reply, error: 'ERR no'"),
                client("delay-command, by: 1ms"),
                client("silence"),
                client("drop-reply"),
                client("cut-reply"),
                client("delay-reply, by: 1ms"),
                client("slow-reply, bytes: 1000"),
                client("refuse-connections"),
                process("crash", "crash", "already down"),
                process("stop", "crash", "already down"),
                process("power-cut", "power-cut", "already down"),
                process("pause", "pause", "already paused"),
                process("clock-jump, by: 1s", "crash", "were down"),
                process("clock-drift, ppm: 100", "crash", "were down"),
                network("isolate, target: %s", "cut no connection"),
                network("halves", "cut no connection"),
                network("ring", "cut no connection"),
                network("bridge, target: %s", "cut no connection"),
                network("mute, target: %s", "cut no connection"),
                network("deaf, target: %s", "cut no connection"),
                network("hold, target: %s", "cut no connection"),
                network("reset-links, target: all", "no connection"),
                network("delay, target: all, latency: 1ms", "no traffic"),
                network("loss, target: all, probability: 1", "no traffic"),
                network("duplication, target: all, probability: 1", "no traffic"),
                network("reordering, target: all, probability: 1, late: 1ms", "no traffic"),
                network("bandwidth, target: all, bytes: 1000", "no traffic"),
                network("drop, target: all, type: publish", "no traffic"),
                new Row(
                        PAIR,
                        "release",
                        nothing(),
                        "no hold names its nodes",
                        inject("hold, target: master"),
                        nothing()),
                new Row(SINGLE, "full-disk", nothing(), "appendonly yes", nothing(), save),
                new Row(SINGLE, "slow-disk, sync: 1ms", nothing(), "no fsync", nothing(), save),
                new Row(
                        SINGLE,
                        "failed-sync",
                        nothing(),
                        "no node synced",
                        inject("restart, disk: lost"),
                        save),
                new Row(
                        SINGLE,
                        "unreadable-file, file: dump.rdb",
                        save,
                        "no node read",
                        nothing(),
                        call("DEBUG RELOAD NOSAVE")),
                new Row(
                        SINGLE,
                        "lose-file, file: dump.rdb",
                        save,
                        "no node looked",
                        save,
                        inject("restart")),
                reshard("reshard"),
                reshard("move-slots"),
                new Row(
                        PAIR,
                        "lose-writes",
                        call("SET earlier 1"),
                        "no write reached",
                        nothing(),
                        call("SET later 1").andThen(FaultEffectsIT::endLastFault)));
    }

    private static Row client(String fault) {
        return new Row(
                SINGLE, fault, nothing(), "check its matchers", nothing(), FaultEffectsIT::ping);
    }

    private static Row process(String fault, String spoiler, String reason) {
        return new Row(SINGLE, fault, inject(spoiler), reason, nothing(), nothing());
    }

    private static Row network(String fault, String reason) {
        return new Row(
                FOUR_MASTERS,
                fault,
                inject("crash, target: all"),
                reason,
                FaultEffectsIT::awaitLinks,
                call("PUBLISH channel message"));
    }

    private static Row reshard(String keyword) {
        return new Row(
                FOUR_MASTERS,
                keyword + ", target: master of slot 0, slots: 1",
                nothing(),
                "already had",
                inject("reshard, target: master of slot 16383, slots: 1"),
                nothing());
    }

    private static Consumer<TestGroup> nothing() {
        return _ -> {};
    }

    private static Consumer<TestGroup> inject(String fault) {
        return group -> group.inject("optional: true, fault: " + fault);
    }

    private static Consumer<TestGroup> call(String command) {
        return group ->
                API.succeed(
                        "POST",
                        group.path() + "/call",
                        "command: " + new JSONArray(command.split(" ")));
    }

    private static void awaitLinks(TestGroup group) {
        Eventually.holds(() ->
                assertThat(group.call(group.port(0), "CLUSTER NODES"))
                        .doesNotContain("disconnected"));
    }

    private static void endLastFault(TestGroup group) {
        group.end(group.get("/faults").getJSONArray("faults").length());
    }

    /// Sends a command, and keeps the connection until the last fault has hit it.
    private static void ping(TestGroup group) {
        try (var socket = new Socket(InetAddress.getLoopbackAddress(), group.port())) {
            socket.getOutputStream().write("PING\r\n".getBytes(UTF_8));
            group.await(
                    "until: applied, fault: %s",
                    group.get("/faults").getJSONArray("faults").length());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Test
    void the_table_has_every_keyword() {
        var keywords =
                (JSONArray)
                        API.document.query(
                                "/components/schemas/FaultRequest/properties/fault/enum");
        assertThat(
                        Stream.concat(rows().map(Row::fault), ALWAYS_EFFECTIVE.stream())
                                .map(fault -> fault.split(",", 2)[0]))
                .hasSameElementsAs(
                        keywords.toList().stream()
                                .map(word -> ImmediateFault.currentName((String) word))
                                .toList());
    }

    @ParameterizedTest
    @MethodSource("rows")
    void is_unmatched_and_one_with_an_effect_is_not(Row row) {
        var group = API.create(row.group);
        row.spoil.accept(group);
        int idle = group.inject("fault: " + row.fault, group.port(0));
        group.end(idle);
        group.inject("fault: heal");
        if (row.group.equals(PAIR)) group.await("until: healthy");

        row.prepare.accept(group);
        int effective = group.inject("fault: " + row.fault, group.port(0));
        row.trigger.accept(group);
        group.await("until: applied, fault: %s", effective);

        var unmatched = group.remove();
        assertThat(unmatched)
                .extracting(fault -> ((JSONObject) fault).get("id"))
                .containsExactly(idle);
        assertThat(unmatched.getJSONObject(0).getString("reason"))
                .contains(row.reason, "'optional'");
    }

    @Test
    void actions_that_cannot_miss_are_never_unmatched() {
        var group = API.create(PAIR);
        for (String fault : ALWAYS_EFFECTIVE) {
            group.inject("fault: " + fault);
            group.await("until: healthy");
        }
        assertThat(group.remove()).isEmpty();
    }

    @Test
    void replicas_have_no_connection_to_cut_or_delay() {
        var group = API.create("type: managed, replicas: 2");
        String link = "target: '%s to %s'".formatted(group.port(1), group.port(2));
        group.inject("fault: isolate, " + link);
        group.inject("fault: delay, latency: 1s, " + link);
        group.call(group.port(0), "SET a 1");
        group.await("until: replicated");
        assertThat(group.remove()).hasSize(2);
    }

    @Test
    void heal_cancels_the_loss_of_writes() {
        var group = API.create("type: managed");
        group.inject("fault: lose-writes");
        group.call(group.port(0), "SET a 1");
        group.inject("fault: heal");
        group.await("until: replicated");
        assertThat(group.call(group.port(1), "GET a")).isEqualTo("1");
        assertThat(group.remove().getJSONObject(0).getString("reason")).contains("healed");
    }
}
