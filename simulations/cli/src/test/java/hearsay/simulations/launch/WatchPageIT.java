package hearsay.simulations.launch;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.node.host.FreePorts;
import hearsay.simulations.helpers.Browser;
import hearsay.simulations.live.LiveSite;
import hearsay.simulations.process.LaunchedClusterView;
import hearsay.simulations.process.StateFile;
import hearsay.tiers.ExternalTools;
import hearsay.tiers.Soak;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.openqa.selenium.Keys;

@DisplayName("The web page of a running cluster")
class WatchPageIT {

    private static final int FIRST_PORT = FreePorts.reserveRangeWithBuses(40);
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

    /// A user's interaction with the page.
    private interface PageAction {
        void to(Browser browser, TemporaryCluster cluster) throws Exception;
    }

    private static void withPage(int port, List<String> options, PageAction action)
            throws Exception {
        List<String> args = new ArrayList<>(options);
        args.addAll(List.of("--port", "" + port));
        try (Browser browser = Browser.start();
                var cluster = new TemporaryCluster(new PrintWriter(new StringWriter()))) {
            CommandLines.run(
                    new UpCommand(),
                    Stream.concat(Stream.of("--dir=" + cluster.directory()), args.stream())
                            .toList());
            try (LiveSite site = createSite(cluster)) {
                Thread server = Thread.startVirtualThread(() -> serve(site));
                browser.open(URI.create(site.address()));
                browser.awaitText("#beliefs th", "" + (port + 3));
                action.to(browser, cluster);
                server.interrupt();
            }
            cluster.markSucceeded();
        }
    }

    @Test
    void the_page_arms_and_removes_a_client_fault() throws Exception {
        withPage(
                FIRST_PORT + 20,
                List.of("--jvms", "1"),
                (browser, cluster) -> {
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

    private static LiveSite createSite(TemporaryCluster cluster) throws IOException {
        return new LiveSite(
                LaunchedClusterView.of(cluster.directory()),
                StateFile.read(cluster.directory()).orElseThrow(),
                Optional.of(0),
                true,
                new WebPageCommands(ClusterCommandRunner.forDirectory(cluster.directory()), ""));
    }

    private static void serve(LiveSite site) {
        try {
            site.run();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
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
        browser.awaitText("#cluster .whose", FIRST_PORT + " is down and has no view");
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
                (browser, cluster) -> {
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

                    browser.press(Keys.ESCAPE);
                    browser.clickText("Heal the partition");
                    browser.awaitText("#cluster .will", "All nodes reach each other again");
                    browser.clickText("Do it");
                    browser.awaitText("#cluster [role=status]", "All nodes reach each other again");
                    browser.awaitText("#events .line span", "healed: " + HEARSAY_PORT);
                });
    }
}
