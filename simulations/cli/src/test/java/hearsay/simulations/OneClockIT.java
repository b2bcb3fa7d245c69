package hearsay.simulations;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.tiers.ComputeOnly;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.json.JSONArray;
import org.json.JSONObject;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Checks that all input and output of a simulation counts from the scenario's start.
@ComputeOnly
class OneClockIT {

    private static final String SCENARIO =
            """
            about = "A command runs twice, and then a master crashes."
            lasts = 8s, world.node-timeout = 1s, invariants.runs-once.command = INCR
            workloads = [{ kind = counters, clients = 2, rate = 20, arrivals = after-reply, connection.resend = true }]
            faults = [
              { at = 1s, drop-reply = 7001, command = INCR, times = 1 }
              { at = 3s, crash = 7000 }
            ]
            """;

    @TempDir private static Path directory;
    private static String scenario = "";
    private static JsonResult run;

    /// The time of the election in `events.jsonl`, with which the other outputs are compared.
    private static long electedNanos;

    @BeforeAll
    static void runScenario() throws IOException {
        scenario = Files.writeString(directory.resolve("twice.conf"), SCENARIO).toString();
        run =
                JsonResult.run(
                        "sim",
                        scenario,
                        "--second-runs=0",
                        "--all",
                        "--out=" + saved(""),
                        "--report=" + directory.resolve("page.html"));
        electedNanos = nanosOf("elected");
    }

    @Test
    void fault_has_the_time_of_its_scenario_and_the_boot_has_negative_times() throws IOException {
        assertThat(nanosOf("crash")).isEqualTo(3_000_000_000L);
        assertThat(read("events.txt")).startsWith("   -").contains("    3.000  7000      crash");
        assertThat(run.errors()).contains("   3.0 s  7000 crashed");
        assertThat(first(run.json(), "/shards/failovers").getLong("failedNanos"))
                .isEqualTo(3_000_000_000L);
        assertThat(first(run.json(), "/service/ranges/0/vacancies").getLong("fromNanos"))
                .isEqualTo(3_000_000_000L);
        assertThat(run.json().getJSONObject("service").getLong("untilNanos"))
                .isEqualTo(8_000_000_000L);
    }

    @Test
    void election_has_the_same_time_in_every_output() throws IOException {
        String printed = seconds(electedNanos, 3);

        assertThat(read("events.txt")).contains(" " + printed + "  7003      elected");
        assertThat(read("shiviz.log")).contains("\n" + printed + " elected:");
        assertThat(
                        find(
                                        objects(new JSONObject(read("trace.json")), "/traceEvents"),
                                        "name",
                                        "elected")
                                .getBigDecimal("ts"))
                .isEqualByComparingTo(BigDecimal.valueOf(electedNanos, 3));
        assertThat(first(run.json(), "/shards/failovers").getLong("electedNanos"))
                .isEqualTo(electedNanos);
        assertThat(first(run.json(), "/shards/masters").getLong("untilNanos"))
                .isEqualTo(electedNanos);
        assertThat(first(run.json(), "/service/ranges/0/outages").getLong("untilNanos"))
                .isEqualTo(electedNanos);
        assertThat(
                        find(objects(run.json(), "/timeline/changes"), "state", "master")
                                .getLong("fromNanos"))
                .isEqualTo(electedNanos);
        assertThat(first(replay("--words=elected").json(), "/events").getLong("nanos"))
                .isEqualTo(electedNanos);
        assertThat(Files.readString(directory.resolve("page.html")))
                .containsPattern(
                        "\\[%s0*,\\d,\"elected\""
                                .formatted(
                                        Pattern.quote(
                                                new BigDecimal(seconds(electedNanos, 6))
                                                        .movePointRight(3)
                                                        .stripTrailingZeros()
                                                        .toPlainString())));
    }

    @Test
    void trace_has_no_negative_times_because_perfetto_would_drop_them() throws IOException {
        assertThat(objects(new JSONObject(read("trace.json")), "/traceEvents"))
                .allMatch(event -> event.optDouble("ts", 0) >= 0 && event.optDouble("dur", 0) >= 0)
                .anyMatch(event ->
                        event.getString("name").equals("master") && event.getDouble("ts") == 0);
    }

    @Test
    void request_has_the_same_times_in_the_history_and_in_the_csv_file() throws IOException {
        String[] request = read("requests.csv").lines().toList().get(1).split(",", -1);
        long sentNanos = Long.parseLong(request[5]);

        assertThat(sentNanos).isBetween(0L, 1_000_000_000L).isEqualTo(Long.parseLong(request[4]));
        assertThat(read("history.txt").strip())
                .startsWith(seconds(sentNanos, 6))
                .contains(seconds(Long.parseLong(request[6]), 6));
    }

    @Test
    void violation_has_the_times_of_the_event_log_and_of_the_command_log() throws IOException {
        String lost = seconds(nanosOf("client-fault"), 3);
        JSONObject violation = find(objects(run.json(), "/verdicts"), "invariant", "runs-once");
        String repeated = seconds(violation.getLong("nanos"), 3);

        assertThat(violation.getString("text"))
                .contains("at " + lost + " s (reply lost)", "again on 7001 at " + repeated + " s");
        assertThat(read("commands.txt"))
                .containsPattern(" " + lost + "  7001 .* LOST +INCR")
                .containsPattern(" " + repeated + "  7001 .* DELIVERED +INCR");
        assertThat(run.errors())
                .contains(
                        "VIOLATED runs-once, seed 1, at " + repeated + " s,",
                        lost + "  7001      client-fault");
    }

    @Test
    void node_is_elected_at_its_printed_time_and_not_a_millisecond_earlier() {
        assertThat(askRole(seconds(electedNanos, 3))).contains("\"master\"");
        assertThat(askRole(seconds(electedNanos - 1_000_000, 3))).contains("\"slave\"");
    }

    @Test
    void branch_at_the_printed_time_of_an_event_follows_that_event() {
        String printed = seconds(electedNanos, 3);

        JsonResult branch =
                JsonResult.run("sim", scenario, "--at", printed, "--fault", "crash = 7003");

        assertThat(first(branch.json(), "/shards/failovers").getLong("electedNanos"))
                .isEqualTo(electedNanos);
        assertThat(objects(branch.json(), "/timeline/changes"))
                .filteredOn(change ->
                        change.getString("subject").equals("7003")
                                && change.getString("state").equals("down"))
                .extracting(change -> change.getLong("fromNanos"))
                .containsExactly(new BigDecimal(printed).movePointRight(9).longValueExact());
    }

    @Test
    void replay_finds_an_event_by_its_printed_time() {
        String printed = seconds(electedNanos, 3);

        assertThat(objects(replay("--since", printed, "--until", printed).json(), "/events"))
                .allMatch(event -> seconds(event.getLong("nanos"), 3).equals(printed))
                .anyMatch(event -> event.getString("word").equals("elected"));
        List<JSONObject> around = objects(replay("--around", printed).json(), "/events");
        assertThat(around)
                .filteredOn(event -> event.getLong("nanos") < electedNanos)
                .hasSizeBetween(5, 21);
        assertThat(around).anyMatch(event -> event.getString("word").equals("elected"));
    }

    @Test
    void replay_takes_the_negative_times_of_the_boot() {
        assertThat(objects(replay("--until", "-0.001").json(), "/events"))
                .isNotEmpty()
                .allMatch(event -> event.getLong("nanos") < 0);
        assertThat(first(replay("--around", "-2s").json(), "/events").getLong("nanos"))
                .isNegative();
    }

    /// A replica with the wrong password never gets in sync.
    @Test
    void scenario_starts_at_0_even_if_its_boot_times_out() throws IOException {
        Path file =
                Files.writeString(
                        directory.resolve("stuck.conf"),
                        """
                        about = stuck, lasts = 2s, faults = [{ at = 1s, crash = 7001 }]
                        world { age = young, redis-conf { requirepass = secret, masterauth = wrong } }
                        """);

        List<JSONObject> events =
                objects(
                        JsonResult.run("replay", "1", file.toString(), "--second-runs=0").json(),
                        "/events");

        assertThat(events.getFirst().getLong("nanos")).isLessThan(-29_000_000_000L);
        assertThat(find(events, "word", "crash").getLong("nanos")).isEqualTo(1_000_000_000L);
    }

    @Test
    void replay_warns_only_of_a_folder_whose_times_count_from_the_boot() throws IOException {
        Path earlier = Files.createDirectory(directory.resolve("earlier"));
        Files.writeString(earlier.resolve("story.conf"), read("story.conf"));
        var result = new JSONObject(read("figures.json"));
        result.getJSONObject("service").put("fromNanos", 8_600_000_000L);
        Files.writeString(earlier.resolve("figures.json"), result.toString());

        assertThat(JsonResult.run("replay", earlier.toString(), "--second-runs=0").errors())
                .contains("count from the boot", "as recorded");
        assertThat(replay().errors()).doesNotContain("count from the boot");
    }

    private static String askRole(String time) {
        return CliResult.run("sim", scenario, "--at", time, "--ask", "ROLE", "--node", "7003")
                .assertSuccess();
    }

    private static JsonResult replay(String... options) {
        return JsonResult.run(
                Stream.concat(
                                Stream.of("replay", saved("").toString(), "--second-runs=0"),
                                Stream.of(options))
                        .toArray(String[]::new));
    }

    private static long nanosOf(String word) throws IOException {
        return find(read("events.jsonl").lines().map(JSONObject::new).toList(), "word", word)
                .getLong("nanos");
    }

    private static String seconds(long nanos, int decimals) {
        return BigDecimal.valueOf(nanos, 9)
                .setScale(decimals, RoundingMode.CEILING)
                .toPlainString();
    }

    private static JSONObject find(List<JSONObject> objects, String member, String value) {
        return objects.stream()
                .filter(each -> each.getString(member).equals(value))
                .findFirst()
                .orElseThrow();
    }

    private static JSONObject first(JSONObject json, String pointer) {
        return objects(json, pointer).getFirst();
    }

    private static List<JSONObject> objects(JSONObject json, String pointer) {
        var array = (JSONArray) json.query(pointer);
        return IntStream.range(0, array.length()).mapToObj(array::getJSONObject).toList();
    }

    private static String read(String name) throws IOException {
        return Files.readString(saved(name));
    }

    private static Path saved(String name) {
        return directory.resolve("out").resolve(name);
    }
}
