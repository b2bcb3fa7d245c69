package hearsay.simulations.launcher.command;

import static hearsay.simulations.launcher.command.LivePages.createSite;
import static hearsay.simulations.launcher.command.LivePages.serve;
import static hearsay.simulations.launcher.command.LivePages.withPage;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.node.host.FreePorts;
import hearsay.simulations.helpers.Browser;
import hearsay.simulations.launcher.live.LiveSite;
import hearsay.tiers.ExternalTools;
import hearsay.tiers.Soak;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.openqa.selenium.Keys;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.args.ClientType;
import redis.clients.jedis.params.ClientKillParams;

@DisplayName("The web page of a running cluster")
class WatchPageIT {

    /// A live page shows the steps of a command for four seconds, which a busy machine can miss.
    private static final String RECORD_STEPS_SCRIPT =
            """
            new MutationObserver(() => {
              const labels = [...document.querySelectorAll(".label.step")];
              if (labels.length > 0) window.steps = labels.map(each => each.textContent).join("; ");
            }).observe(document.body, { childList: true, subtree: true });
            """;

    private static final int FIRST_PORT = FreePorts.reserveRangeWithBuses(80);
    private static final int HEARSAY_PORT = FIRST_PORT + 30;

    /// A script that waits until the operations chart shows a nonzero value.
    private static final String AWAIT_OPERATIONS_SCRIPT =
            """
            return new Promise(done => {
                const look = () => [...document.querySelector('#charts .series').querySelectorAll('b')]
                    .some(each => each.textContent > 0) ? done() : requestAnimationFrame(look);
                look();
            });
            """;

    /// A script that clicks the first declaration of a failure, and returns its causes.
    private static final String SHOW_FAILURE_SCRIPT =
            """
            const filter = document.querySelector('#events input');
            filter.value = 'declares';
            filter.dispatchEvent(new Event('input'));
            document.querySelector('#events .line').click();
            return new Promise(done => requestAnimationFrame(() => requestAnimationFrame(
                () => done(document.querySelector('.inspector').innerText))));
            """;

    @Test
    void page_has_a_console_holds_a_migration_and_arms_a_client_fault() throws Exception {
        withPage(
                FIRST_PORT + 20,
                List.of("--jvms", "1"),
                (browser, _) -> {
                    holdAndFinishMigration(browser, FIRST_PORT + 20);
                    checkLimitsOfConsole(browser);
                    browser.click(".clients summary");
                    browser.awaitText(".clients option", "reset-connection");
                    browser.click(".clients .arm");
                    browser.awaitText(".clients li", "matched 0");
                    browser.click(".clients .start-log");
                    browser.awaitText(".orders li", "The command log is on.");
                    browser.click(".clients .show");
                    browser.awaitText(".clients pre", "Matching commands: 0");
                    browser.click(".clients .remove-fault");
                    browser.awaitText(".orders li", "Removed fault 1, never applied");
                });
    }

    /// A busy machine stalls a new JVM for up to ten seconds. So only the nodes that must notice
    /// the partition get a short node timeout, and only then. They cannot outvote a healthy master.
    @ParameterizedTest
    @CsvSource({"redis, 40", "akka, 50"})
    void picture_follows_gossip_migrations_and_a_failover(String bus, int offset) throws Exception {
        int port = FIRST_PORT + offset;
        withPage(
                port,
                List.of("--jvms", "3", "--cluster-bus", bus, "--cluster-node-timeout", "60s"),
                (browser, cluster) -> {
                    var hearsay = new ClusterCommands(cluster.directory());
                    browser.awaitText(".messages .routine title", "PING, from ");
                    browser.awaitText(".boxes text", bus.equals("akka") ? ": up, leader" : "JVM 3");
                    holdAndFinishMigration(browser, port);

                    hearsay.require("cluster reshard --slot 0-599 --to %s --yes", port + 1);
                    browser.awaitText(".ring .served title", "slots 0-599: " + (port + 1));
                    browser.awaitText("#charts", "redirects per second");

                    hearsay.require("partition %s", port + 1);
                    browser.awaitText(".node.cut-off .below", "cut off");
                    shortenNodeTimeout(port + 1);
                    browser.awaitText("#answer .sentences", "0-599 5461-10922");
                    for (int node : List.of(port + 4, port, port + 2)) shortenNodeTimeout(node);
                    browser.awaitText(".ring .served title", "slots 0-599: " + (port + 4));
                    assertThat(browser.executeScript(SHOW_FAILURE_SCRIPT))
                            .contains("came to know", (port + 1) + " does not answer");

                    browser.clickText("Now");
                    hearsay.require("kill %s", port + 4);
                    browser.awaitText(".ring .unserved title", "slots 0-599: no master");
                });
    }

    /// The probes' connections are closed, as they are when their master fails.
    @Test
    void nodes_that_refuse_the_login_or_hang_are_drawn_as_that_and_without_an_outage()
            throws Exception {
        int port = FIRST_PORT + 70;
        withPage(
                port,
                List.of("--cluster", "no", "--replicas", "1", "--enable-debug-command", "yes"),
                (browser, cluster) -> {
                    browser.awaitText("#answer .sentences", "Clients are served.");
                    checkAddressForgetsView(browser, port);
                    try (var master = new Jedis("127.0.0.1", port, 60_000);
                            var replica = new Jedis("127.0.0.1", port + 1, 60_000)) {
                        master.configSet("requirepass", "secret");
                        master.clientKill(new ClientKillParams().type(ClientType.NORMAL));
                        browser.awaitText("#answer .sentences", "cannot log in to " + port);
                        browser.awaitText(
                                "#answer .sentences",
                                "It is unknown whether all clients are served.");
                        assertThat(DrawnState.read(browser).discs().get("" + port))
                                .isEqualTo(new DrawnState.Disc("", "", "", "login refused"));
                        assertThat(browser.text("#cluster .whose")).doesNotContain("actual state");

                        replica.getConnection()
                                .sendCommand(
                                        () -> "DEBUG".getBytes(StandardCharsets.UTF_8),
                                        "SLEEP",
                                        "600");
                        replica.getConnection().getMany(0);
                        browser.awaitText("#cluster .node .below", "no answer");
                        assertThat(browser.text("#answer .sentences")).doesNotContain("be written");

                        master.configSet("requirepass", "");
                        browser.awaitText("#answer .sentences", "Clients are served.");
                        replica.getConnection().disconnect();
                        new ClusterCommands(cluster.directory()).require("kill %s", port + 1);
                    }
                });
    }

    private static void shortenNodeTimeout(int port) {
        try (var node = new Jedis("127.0.0.1", port, 60_000)) {
            node.configSet("cluster-node-timeout", "4000");
        }
    }

    @Test
    void picture_of_sentinels_has_their_opinions_and_votes() throws Exception {
        int port = FIRST_PORT + 60;
        withPage(
                port,
                List.of(
                        "--sentinels",
                        "3",
                        "--replicas",
                        "1",
                        "--down-after",
                        "2s",
                        // Sentinels that have split their votes wait for twice this time.
                        "--failover-timeout",
                        "5s",
                        "--sentinel-port",
                        "" + (port + 5)),
                (browser, cluster) -> {
                    new ClusterCommands(cluster.directory()).require("kill %s", port);
                    browser.awaitText("#legend", "finds an instance down (SDOWN)");
                    browser.awaitText("#legend", "has a quorum (ODOWN)");
                    browser.awaitText("#legend", "leads the failover");
                    browser.awaitText("#legend", "election message");
                    browser.awaitText("#legend", "becomes the master");
                    assertThat(browser.text("main")).doesNotContain("PFAIL");
                });
    }

    private static void holdAndFinishMigration(Browser browser, int target) {
        int source = target + 2;
        browser.select(".console select", "" + source);
        runCommand(browser, "SET greeting <i>hello</i>", "OK");
        browser.clickText("Hold a migration");
        browser.awaitText("#cluster .will", "slot 12714 move from " + source);
        browser.clickText("Do it");
        browser.awaitText(".orders li", "after moving 1 key");
        browser.awaitText(".open-slots", "Slot 12714 is half moved from " + source);
        browser.awaitText(".label.open-slot", "slot 12714: importing from " + source);
        browser.executeScript(RECORD_STEPS_SCRIPT);
        assertThat(runCommand(browser, "GET greeting", "<i>hello</i>"))
                .contains("slot 12714", "ASK 12714", target + ", after ASKING");
        assertThat(browser.executeScript("return window.steps"))
                .isEqualTo("1. ASK; 2. ASKING, then reply");
        browser.saveScreenshot(Path.of("target", "watch-ask.png"));
        browser.clickText("Finish the migration");
        browser.awaitText("#cluster .will", "The remaining keys move");
        browser.clickText("Do it");
        browser.awaitText(".orders li", "Moved 1 slot");
        assertThat(runCommand(browser, "127.0.0.1:7000> get greeting", "<i>hello</i>"))
                .contains("MOVED 12714");
        assertThat(browser.executeScript("return window.steps")).isEqualTo("1. MOVED; 2. reply");
        browser.saveScreenshot(Path.of("target", "watch-moved.png"));
    }

    private static void checkLimitsOfConsole(Browser browser) {
        runCommand(browser, "BLPOP queue 0", "No reply came within 3 s");
        runCommand(browser, "RPUSH queue job", "(integer) 1");
        runCommand(browser, "LPOP queue", "job");
        runCommand(browser, "SETRANGE big 100000 x", "100001");
        runCommand(browser, "GET big", "longer than 64 kB");
        runCommand(browser, "SUBSCRIBE news", "needs a connection that stays open");
        runCommand(browser, "GET 'key", "unbalanced quotes");
    }

    private static String runCommand(Browser browser, String line, String expected) {
        browser.type(".console input", line + Keys.ENTER);
        browser.awaitText(".console li:first-child", expected);
        return browser.text(".console li:first-child");
    }

    @Test
    void page_that_starts_after_a_failover_shows_the_kill_and_the_earlier_roles() throws Exception {
        ExternalTools.require("redis-server");
        int port = FIRST_PORT + 10;
        try (Browser browser = Browser.start();
                var cluster = new TemporaryCluster(new PrintWriter(new StringWriter()))) {
            var hearsay = new ClusterCommands(cluster.directory());
            hearsay.require("up --on redis-server --port %s --cluster-node-timeout 3000", port);
            assertThat(hearsay.run("wait failover --timeout 0")).contains("no failover is due");
            hearsay.require("kill %s", port);
            hearsay.require("wait failover");
            hearsay.require("pause %s", port + 3);
            assertThat(hearsay.run("wait failover --timeout 0"))
                    .contains((port + 3) + " has no replica that answers");
            try (LiveSite site = createSite(cluster)) {
                Thread server = Thread.startVirtualThread(() -> serve(site));
                browser.open(URI.create(site.address()));
                browser.awaitText("#legend", "killed");
                browser.awaitText("#legend", "becomes the master");
                browser.awaitText("#legend", "paused");
                browser.awaitText("#cluster .traffic", "cannot be seen");
                browser.saveScreenshot(Path.of("target", "watch-past.png"));
                assertThat(statesOf(browser, 0)).isEqualTo("up master,down master");
                assertThat(statesOf(browser, 3)).isEqualTo("up replica,up master,paused master");
                server.interrupt();
            }
            cluster.markSucceeded();
        }
    }

    /// Returns the distinct states in a node's lane, in order.
    private static String statesOf(Browser browser, int lane) {
        return browser.executeScript(
"""
return new Promise(done => new EventSource('/events' + location.search).addEventListener('more', event => {
  event.target.close();
  const rows = JSON.parse(event.data).selves.filter(row => row[1] === %s);
  done([...new Set(rows.map(row => row[2] + ' ' + row[3]))].join());
}));
"""
                        .formatted(lane));
    }

    /// Selects a node and an action, and waits for the preview of its effects.
    private static void selectAction(
            Browser browser, int port, String button, String expectedPreview) {
        browser.clickText("" + port);
        browser.awaitText("#cluster .choice b", "" + port);
        browser.clickText(button);
        browser.awaitText("#cluster .will", expectedPreview);
    }

    @Test
    @Soak
    void page_reshards_and_kills_redis_master_and_shows_failover() throws Exception {
        ExternalTools.require("redis-server");
        withPage(
                FIRST_PORT,
                List.of("--on", "redis-server", "--cluster-node-timeout", "1000"),
                (browser, cluster) -> {
                    browser.awaitText("#answer .sentences", "Clients are served.");
                    reshard(browser);
                    addAndRemoveReplica(browser);
                    browser.clickText("Send some load");
                    browser.awaitText("#cluster .choice", "Stop the load");
                    browser.executeScript(AWAIT_OPERATIONS_SCRIPT);
                    killMaster(browser);
                    selectAction(
                            browser,
                            FIRST_PORT + 1,
                            "Cut off",
                            "which does not support partitions");
                    browser.clickText("Cancel");

                    cluster.down();
                    browser.awaitText("#notice", "The cluster was stopped");
                });
    }

    private static void reshard(Browser browser) {
        selectAction(browser, FIRST_PORT + 1, "Move its slots", "1000 of the 5462 slots");
        browser.clickText("" + (FIRST_PORT + 2));
        browser.awaitText("#cluster .will", "move to " + (FIRST_PORT + 2));
        browser.clickText("Do it");
        browser.awaitText("#cluster [role=status]", "Moved 1000 slots");
        browser.clickText("" + (FIRST_PORT + 1));
        browser.awaitText("#cluster .choice", "master of 4462 slots");
    }

    private static void addAndRemoveReplica(Browser browser) {
        int newPort = FIRST_PORT + 6;
        selectAction(
                browser,
                FIRST_PORT + 2,
                "Add a replica",
                "It becomes a replica of " + (FIRST_PORT + 2));
        browser.clickText("Do it");
        browser.awaitText("#cluster [role=status]", "Making it a replica");
        selectAction(browser, newPort, "Remove", "All other nodes forget it");
        browser.clickText("Do it");
        browser.awaitText("#cluster [role=status]", "Removed 127.0.0.1:" + newPort);
        browser.awaitText("#cluster .node .below", "removed");
        browser.press(Keys.ESCAPE);
    }

    private static void killMaster(Browser browser) {
        int replicaPort = FIRST_PORT + 3;
        selectAction(
                browser, FIRST_PORT, "Kill", "until its replica " + replicaPort + " takes over");
        browser.clickText("Do it");
        browser.awaitText("#cluster [role=status]", "Killed " + FIRST_PORT);
        browser.awaitText("#cluster .whose", "This is the actual state");
        browser.awaitText(".undo", "Start " + FIRST_PORT);
        browser.type("#events input", "vote");
        browser.awaitText("#events .line span", "votes for " + replicaPort);
        browser.awaitText("#events .line span", "has a majority of votes");
        browser.awaitText("#answer .sentences", "slots 0-5460 could not be written for");

        browser.executeScript("document.activeElement.blur()");
        browser.press(Keys.ESCAPE);
        browser.press(Keys.ARROW_LEFT);
        browser.awaitText("#cluster .now", replicaPort + " has a majority of votes");
        assertThat(browser.texts("#cluster .node .below")).contains("down");
    }

    /// The master keeps accepting writes for the node timeout, which is long enough for some writes
    /// even on a busy machine.
    @Test
    @Soak
    void page_partitions_master_and_shows_lost_writes() throws Exception {
        withPage(
                HEARSAY_PORT,
                List.of("--jvms", "3", "--cluster-node-timeout", "4000"),
                (browser, _) -> {
                    browser.awaitText("#answer .sentences", "Clients are served.");
                    selectAction(
                            browser,
                            HEARSAY_PORT,
                            "Cut off",
                            "Its replica " + (HEARSAY_PORT + 3) + " takes over");
                    browser.clickText("Do it");
                    browser.awaitText("#cluster [role=status]", "do not reach each other");
                    browser.awaitText("#cluster .node .below", "cut off");
                    browser.awaitText("#answer .sentences", "acknowledged write");

                    browser.clickText("Heal the partition");
                    browser.awaitText("#cluster .will", "All nodes reach each other again");
                    browser.clickText("Do it");
                    browser.awaitText("#cluster [role=status]", "All nodes reach each other again");
                    browser.awaitText("#events .line span", "healed: " + HEARSAY_PORT);
                });
    }

    /// A reload would otherwise return to the view.
    private static void checkAddressForgetsView(Browser browser, int port) {
        browser.clickText("" + port);
        browser.awaitText("#cluster .whose", "" + port);
        // The page writes this itself only after a pause in its updates.
        browser.executeScript("history.replaceState(null, '', '#t=1&eyes=%s')".formatted(port));
        browser.press(Keys.ESCAPE);
        browser.awaitText("#cluster .whose", "This is ");
        assertThat(browser.currentUrl()).doesNotContain("eyes=");
    }
}
