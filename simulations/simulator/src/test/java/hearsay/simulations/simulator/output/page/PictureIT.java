package hearsay.simulations.simulator.output.page;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.simulations.helpers.Browser;
import hearsay.simulations.observer.eventlog.EventLogEntry;
import hearsay.simulations.observer.traffic.MessageContent.Kind;
import hearsay.simulations.observer.traffic.RecordedMessage;
import hearsay.simulations.simulator.experiment.runner.SeedRuns;
import hearsay.simulations.simulator.run.QuickScenario;
import hearsay.simulations.simulator.run.RunResult;
import hearsay.tiers.ComputeOnly;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.openqa.selenium.Keys;

/// The picture of a simulated run, in a browser.
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@ComputeOnly
class PictureIT {
    private static final long MILLI = 1_000_000;
    private static final String LOAD =
            "workloads = [{ kind = counters, rate = 100, keys = 300 }]\n";

    /// Steps through the events, and returns the texts of which some letters overlap.
    private static final String OVERPRINTS_SCRIPT =
            """
            const frame = () => new Promise(done => requestAnimationFrame(() => setTimeout(done)));
            const lettersOf = (text) => Array.from({ length: text.getNumberOfChars() }, (_, i) => {
              const { x, y, width, height } = text.getExtentOfChar(i);
              return new DOMPoint(x + width / 2, y + height / 2).matrixTransform(text.getScreenCTM());
            });
            return (async () => {
              const found = new Set();
              for (let i = 0; i < 40; i++) {
                const texts = [...document.querySelectorAll('#cluster > svg text')].map(text => [text.textContent, lettersOf(text)]);
                const size = 9 * document.querySelector('#cluster > svg').getScreenCTM().a;
                texts.forEach(([one, letters], at) => texts.slice(0, at).forEach(([other, others]) => {
                  if (letters.some(a => others.some(b => Math.hypot(a.x - b.x, a.y - b.y) < size))) found.add(`${one} / ${other}`);
                }));
                document.body.dispatchEvent(new KeyboardEvent('keydown', { key: 'ArrowRight', bubbles: true }));
                await frame();
              }
              return [...found].join('; ');
            })();
            """;

    private Path file;
    private Browser browser;
    private RunResult run;

    @BeforeAll
    void startBrowser(@TempDir Path directory) {
        file = directory.resolve("page.html");
        browser = Browser.start();
    }

    @AfterAll
    void closeBrowser() {
        if (browser != null) browser.close();
    }

    @Test
    void failover_shows_its_gossip_and_its_votes() throws IOException {
        simulate(LOAD + "lasts = 12s, faults = [{ at = 3s, crash = 7000 }]");
        openAt(at(3000));
        assertThat(browser.text("#cluster .now")).startsWith("3.000 s 7000 killed");
        openAt(afterAHeartbeat());
        assertDrawnAreRecorded(afterAHeartbeat());
        String colour = colourOfSlots("0-5460");

        EventLogEntry failed = first("failed");
        openAt(failed.nanos());
        assertThat(browser.text(".inspector"))
                .contains(
                        "How " + failed.source() + " came to know",
                        "→ " + failed.source(),
                        "7000 does not answer");
        assertThat(owners()).contains("0-5460:");

        browser.click(".inspector button");
        browser.awaitText(".inspector", "Gossip about 7000");

        openAt(first("elected").nanos() + MILLI);
        assertThat(browser.text("#cluster p.tally"))
                .contains("7003 has won", "No answer from 7000");
        assertThat(owners()).contains("0-5460:7003");
        assertThat(colourOfSlots("0-5460")).isEqualTo(colour);
        assertNoSlotOfADeadOwnerIsServed();
    }

    @Test
    void heartbeat_can_be_read_with_the_keyboard() throws IOException {
        simulate("lasts = 3s");
        openAt(afterAHeartbeat());
        browser.executeScript("document.querySelector('.messages .routine').focus()");
        browser.press(Keys.ENTER);
        browser.awaitText(".inspector", "Sender: ");
    }

    @Test
    void held_migration_is_open_on_both_nodes_and_redirects_the_client() throws IOException {
        simulate(
                """
                lasts = 6s, faults = [
                  { at = 1s, send = 7000, command = "SET {b}secret 1" }
                  { at = 2s, send = 7001, command = "CLUSTER SETSLOT 3300 IMPORTING id-of:7000" }
                  { at = 2100ms, send = 7000, command = "CLUSTER SETSLOT 3300 MIGRATING id-of:7001" }
                  { at = 3s, send = 7000, command = "MIGRATE host-of:7001 7001 {b}secret 0 1000" }
                  { at = 4s, send = 7000, command = "GET {b}secret" }]
                """);
        openAt(at(3100));
        assertThat(drawn()).contains("RESTORE-ASKING: 1 key, from 7000 to 7001");
        openAt(at(4100));
        assertThat(browser.texts(".label.open-slot"))
                .containsExactlyInAnyOrder(
                        "slot 3300: migrating to 7001", "slot 3300: importing from 7000");
        assertThat(drawn()).contains("ASK 3300 to 7001, from 7000 to a client");
        assertThat(browser.texts(".node .keys").subList(0, 2)).containsExactly("0 keys", "1 key");
        assertDrawnAreRecorded(at(4100));
        assertThat(run.traffic().notable().toString()).doesNotContain("secret");
    }

    @Test
    void reshard_changes_the_ring_and_gives_the_moved_slots_their_own_row() throws IOException {
        simulate(
                LOAD
                        + "lasts = 14s, faults = [{ at = 1s, reshard = 7001, slots = 0-599 }, { at = 9s, crash = 7001 }]");
        openAt(at(500));
        String colour = colourOfSlots("5461-10922");
        openAt(at(8500));
        assertThat(owners()).contains("0-599:7001", "600-5460:7000");
        assertThat(colourOfSlots("0-599")).isEqualTo(colour).isEqualTo(colourOfSlots("5461-10922"));
        assertThat(browser.text("#charts")).contains("redirects per second", "MOVED");
        assertThat(
                        browser.executeScript(
                                "return JSON.parse(data.textContent).shards.find(row => row.name === '0-599').outages.length"))
                .isEqualTo("1");
        assertNoSlotOfADeadOwnerIsServed();
        // The page of 6cb25b603 for a failover had 378 kB.
        assertThat(Files.size(file)).isLessThan(2 * 378_000);
    }

    @Test
    void partition_stops_the_heartbeats_of_its_side() throws IOException {
        simulate(
                "world.zones = a b c, lasts = 9s, faults = [{ at = 2s, isolate = 7000, for = 6s }]");
        RecordedMessage stuck =
                run.traffic().routine().stream()
                        .filter(each -> each.sentNanos() > at(2000) && each.from().equals("7000"))
                        .min(Comparator.comparingLong(RecordedMessage::sentNanos))
                        .orElseThrow();
        openAt(stuck.sentNanos() + MILLI);
        assertThat(browser.texts(".node.cut-off .below")).containsExactly("cut off");
        assertThat(browser.texts(".messages .head:is(.cross, .pause)")).isNotEmpty();
        assertThat(browser.texts(".boxes text"))
                .containsExactlyInAnyOrder("zone a", "zone b", "zone c");
        assertDrawnAreRecorded(stuck.sentNanos() + MILLI);
    }

    @Test
    void refused_vote_is_in_the_tally() throws IOException {
        simulate(
                """
                world.nodes.7006.replica-of = 7000, lasts = 9s
                faults = [{ at = 1s, crash = 7000 }, { at = 1s, drop = all, type = auth-ack }]
                """);
        EventLogEntry refusal = first("refuses-vote");
        openAt(refusal.nanos() + 10 * MILLI);
        assertThat(browser.text("#cluster p.tally")).contains(refusal.source() + " refuses: ");
    }

    @Test
    void sentinel_failover_shows_opinions_votes_and_orders() throws IOException {
        simulate(
                "world { replicas = 2, sentinels.count = 3 }, lasts = 14s, faults = [{ at = 3s, crash = 7000 }]");
        openAt(afterAHeartbeat());
        assertDrawnAreRecorded(afterAHeartbeat());
        assertThat(run.traffic().routine())
                .extracting(each -> each.content().text())
                .contains("PING", "PONG", "hello: the master of mymaster is 7000 in epoch 0");

        openAt(first("odown").nanos());
        assertThat(browser.text(".inspector")).contains("(SDOWN)", "reply: 7000 is down");
        EventLogEntry elected = first("sentinel-elected");
        openAt(elected.nanos());
        assertThat(browser.text(".inspector")).contains("I vote for " + elected.source());
        openAt(first("sentinel-orders-promotion").nanos() + 5 * MILLI);
        assertThat(drawn())
                .anyMatch(text -> text.startsWith("REPLICAOF NO ONE, from " + elected.source()));
        openAt(first("repoints").nanos() + 5 * MILLI);
        assertThat(drawn()).anyMatch(text -> text.matches("REPLICAOF 700\\d, from .*"));
    }

    @Test
    void large_cluster_draws_the_heartbeats_of_the_selected_node_only() throws IOException {
        simulate("world { masters = 10, replicas = 1 }, lasts = 3s");
        long nanos =
                run.traffic().routine().stream()
                                .filter(each -> each.from().equals("7004"))
                                .toList()
                                .get(30)
                                .sentNanos()
                        + MILLI;
        openAt(nanos);
        assertThat(drawn()).isEmpty();
        browser.clickText("7004");
        browser.awaitText("#cluster .whose", "as 7004 sees it");
        assertThat(drawn()).isNotEmpty().allMatch(text -> text.contains("7004"));
    }

    @Test
    void tally_without_messages_has_the_votes_of_the_logs() throws IOException {
        simulate(
                "world { replicas = 2, sentinels.count = 3 }, lasts = 14s, faults = [{ at = 3s, crash = 7000 }]");
        Files.writeString(
                file,
                Files.readString(file)
                        .replace("\"isSeen\":true", "\"isSeen\":false")
                        .replace("\"kind\":\"vote\"", "\"kind\":\"news\""));

        openAt(first("sentinel-elected").nanos() + 10 * MILLI);

        assertThat(browser.text("#cluster p.tally"))
                .containsPattern("Votes from \\d+, \\d+")
                .doesNotContain("No answer");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "world.zones = a b c, faults = [{ at = 2s, isolate = 7000, for = 5s }, { at = 3s, crash = 7004 }]",
                "faults = [{ at = 1s, reshard = 7001, slots = 0-9 }, { at = 2s, reshard = 7002, slots = 10-19 }, { at = 4s, crash = 7001 }]",
                "world.masters = 7, faults = [{ at = 2s, crash = 7000 }, { at = 2s, isolate = 7003 }]",
                "world { replicas = 2, sentinels.count = 3 }, faults = [{ at = 2s, isolate = 7000 }]"
            })
    void whole_picture_is_on_the_first_screen_and_no_label_overprints_another(String faults)
            throws IOException {
        simulate(LOAD + "lasts = 9s, " + faults);
        browser.emulateScreen(1280, 800, 1);

        openAt(at(1000));

        assertThat(
                        browser.executeScript(
                                "return document.querySelector('#cluster > svg').getBoundingClientRect().bottom <= innerHeight"))
                .isEqualTo("true");
        assertThat(browser.executeScript(OVERPRINTS_SCRIPT)).isEmpty();
    }

    private void simulate(String scenario) throws IOException {
        var parsed = QuickScenario.read("about = test\n" + scenario, "test.conf", new TreeMap<>());
        run = SeedRuns.recorded(parsed, 1);
        assertThat(run.hash())
                .as("the hash of a recorded run")
                .isEqualTo(SeedRuns.of(parsed, 1).hash());
        new SavedPage(file).write(new RunData(run, ""));
    }

    private long afterAHeartbeat() {
        return run.traffic().routine().get(20).arrivedNanos() + 10 * MILLI;
    }

    private long at(long scenarioMillis) {
        return run.clock().toTimer(scenarioMillis * MILLI);
    }

    private EventLogEntry first(String type) {
        return run.eventLog().entries().stream()
                .filter(entry -> entry.is(type) && entry.nanos() >= at(0))
                .findFirst()
                .orElseThrow();
    }

    private void openAt(long nanos) {
        browser.open(URI.create(file.toUri() + "#t=" + run.clock().formatMicros(nanos)));
        browser.awaitText("#cluster .whose", "actual state");
    }

    private List<String> drawn() {
        return browser.texts(".messages .message title");
    }

    private List<String> owners() {
        return List.of(
                browser.executeScript(
                                "return [...document.querySelectorAll('.ring > g')].map(g => g.dataset.slots + ':' + g.dataset.owner).join()")
                        .split(","));
    }

    private String colourOfSlots(String slots) {
        return browser.executeScript(
                "return document.querySelector('[data-slots=\"%s\"] .slots').getAttribute('stroke')"
                        .formatted(slots));
    }

    /// A still picture has the messages that were on their way in the last 300 ms.
    private void assertDrawnAreRecorded(long nanos) {
        long from = nanos - 300 * MILLI;
        List<String> recorded =
                Stream.concat(run.traffic().routine().stream(), run.traffic().notable().stream())
                        .filter(each ->
                                each.sentNanos() <= nanos
                                        && (each.isLost() ? each.sentNanos() : each.arrivedNanos())
                                                >= from)
                        .map(each ->
                                "%s, from %s to %s"
                                        .formatted(
                                                each.content().text(),
                                                each.from(),
                                                each.content().kind() == Kind.REDIRECT
                                                        ? "a client"
                                                        : each.to()))
                        .toList();
        assertThat(drawn()).isNotEmpty().containsExactlyInAnyOrderElementsOf(recorded);
    }

    /// Steps through all events from the first fault on.
    private void assertNoSlotOfADeadOwnerIsServed() {
        openAt(first("crash").nanos());
        String script =
                """
                const frame = () => new Promise(done => requestAnimationFrame(() => requestAnimationFrame(done)));
                return (async () => {
                  let deadCount = 0;
                  for (let i = 0; i < 30; i++) {
                    const dead = [...document.querySelectorAll('.node')].filter(node => node.querySelector('.below').textContent === 'down').map(node => node.firstChild.textContent);
                    deadCount += dead.length;
                    if ([...document.querySelectorAll('.ring .served')].some(slots => dead.includes(slots.dataset.owner))) return 'served';
                    document.body.dispatchEvent(new KeyboardEvent('keydown', { key: 'ArrowRight', bubbles: true }));
                    await frame();
                  }
                  return deadCount > 0 ? 'not served' : 'no node was down';
                })();
                """;
        assertThat(browser.executeScript(script)).isEqualTo("not served");
    }
}
