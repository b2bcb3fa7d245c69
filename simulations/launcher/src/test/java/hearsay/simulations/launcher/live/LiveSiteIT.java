package hearsay.simulations.launcher.live;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.simulations.console.CommandFailedException;
import hearsay.simulations.helpers.Browser;
import hearsay.simulations.launcher.process.LaunchedClusterView;
import hearsay.simulations.launcher.process.LaunchedMember;
import hearsay.simulations.launcher.process.ProcessDirectory;
import hearsay.simulations.launcher.process.StateFile;
import hearsay.simulations.launcher.program.NodeKind;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The cluster under test exists only as files: its processes have already exited.
@DisplayName("The page of an unhealthy cluster")
class LiveSiteIT {

    /// A pid above any system's limit.
    private static final long NO_PID = 999_999_999;

    @TempDir private Path directory = Path.of("");
    private final CountDownLatch releaseLatch = new CountDownLatch(1);

    /// Allows one command at a time, and blocks the first until the test releases it.
    private final class BlockingCommands implements LauncherCommands {
        private boolean isBusy;

        @Override
        public String run(List<String> args, MoveProgress progress) {
            synchronized (this) {
                if (isBusy)
                    throw new CommandFailedException(
                            "Another hearsay command is changing the cluster.");
                isBusy = true;
            }
            try {
                releaseLatch.await();
            } catch (InterruptedException _) {
                Thread.currentThread().interrupt();
            }
            return "Restarted " + args.getLast();
        }

        @Override
        public String commandLine(List<String> args) {
            return "./hearsay " + String.join(" ", args);
        }
    }

    @BeforeEach
    void writeStateOfExitedNodes() {
        new StateFile(true, List.of(), List.of(exitedMember(7000), exitedMember(7001)))
                .write(directory);
    }

    private static LaunchedMember exitedMember(int port) {
        return new LaunchedMember(
                "127.0.0.1", port, NodeKind.HEARSAY, NO_PID, System.currentTimeMillis() - 5000);
    }

    private LiveSite startSite() throws IOException {
        StateFile state = StateFile.read(directory).orElseThrow();
        var site =
                new LiveSite(
                        LaunchedClusterView.of(directory),
                        state,
                        Optional.of(0),
                        false,
                        new BlockingCommands());
        Thread.startVirtualThread(() -> {
            try {
                site.run();
            } catch (InterruptedException _) {
                Thread.currentThread().interrupt();
            }
        });
        return site;
    }

    @Test
    void page_reports_unreadable_log_stopped_cluster_and_lost_server() throws Exception {
        var node = new ProcessDirectory(directory.resolve("7000"));
        Files.createDirectories(directory.resolve("7000"));
        Files.writeString(node.log(), "<log level=notice>Server started</log>\n");
        try (Browser browser = Browser.start();
                LiveSite site = startSite()) {
            browser.open(URI.create(site.address()));
            browser.awaitText("#events > .hint", "The log of 7000 cannot be read");
            assertThat(browser.texts("#cluster .node .below")).containsExactly("down", "down");

            Files.writeString(directory.resolve("hearsay.state"), "hearsay 1\nno");
            browser.awaitText("#notice", "Cannot parse");
            browser.awaitText("#cluster .whose", "The present state is unknown.");
            StateFile.delete(directory);
            browser.awaitText("#notice", "The cluster was stopped");
            site.close();
            browser.awaitText("#notice", "The page's server does not answer");
        }
    }

    @Test
    void server_that_sends_nothing_on_an_open_connection_is_reported() throws Exception {
        try (Browser browser = Browser.start();
                LiveSite site = startSite()) {
            browser.open(URI.create(site.address()));

            String notice =
                    browser.executeScript(
                            """
                            window.EventSource = EventTarget;
                            return import("hearsay/live").then(({ listen }) => new Promise(done => listen(null, null, done)));
                            """);

            assertThat(notice).contains("The page's server does not answer");
        }
    }

    @Test
    void concurrent_action_is_shown_and_second_one_rejected() throws Exception {
        try (Browser browser = Browser.start();
                LiveSite site = startSite()) {
            browser.open(URI.create(site.address()));
            CompletableFuture<HttpResponse<String>> secondResponse =
                    postActionFromSecondClient(site);
            browser.awaitText("#cluster [role=status]", "./hearsay restart 7000");

            browser.clickText("7001");
            browser.clickText("Start");
            browser.awaitText("#cluster .will", "with its old ID");
            browser.clickText("Do it");
            browser.awaitText("#cluster .refused", "Another hearsay command");

            releaseLatch.countDown();
            browser.awaitText("#cluster [role=status]", "Restarted 7000");
            assertThat(secondResponse.get().body()).contains("Restarted 7000");
        }
    }

    /// Redis refuses writes to all shards while any slot has no master, so each failure also
    /// interrupts the other shards for a while.
    @Test
    void page_reports_longest_outage_of_last_failure() throws Exception {
        try (Browser browser = Browser.start();
                LiveSite site = startSite()) {
            browser.open(URI.create(site.address()));
            browser.executeScript(
                    """
                    import("hearsay/probe").then(({ sayHowItIs }) => {
                      const shard = (name, ...outages) => ({ name, isOut: false, outages });
                      const shards = [
                        shard("0-5460", [50000, 52000]),
                        shard("5461-10922", [1000, 9000], [51300, 52100]),
                      ];
                      const said = document.createElement("p");
                      said.id = "said";
                      said.append(sayHowItIs({ shards, lost: [], unseenAt: () => [] }, { clock: String, lasting: (ms) => `${ms} ms` }).join(" "));
                      document.body.append(said);
                    });
                    """);
            browser.awaitText(
                    "#said", "Keys in slots 0-5460 could not be written for 2000 ms, until 52000.");
        }
    }

    private static CompletableFuture<HttpResponse<String>> postActionFromSecondClient(LiveSite site)
            throws IOException, InterruptedException {
        var address = URI.create(site.address());
        HttpClient client = HttpClient.newHttpClient();
        HttpRequest withoutToken = HttpRequest.newBuilder(address.resolve("/")).build();
        assertThat(client.send(withoutToken, HttpResponse.BodyHandlers.ofString()).statusCode())
                .as("the page, for another local user")
                .isEqualTo(403);
        HttpRequest request =
                HttpRequest.newBuilder(address.resolve("/do"))
                        .header("X-Hearsay-Token", address.getQuery().replace("token=", ""))
                        .POST(HttpRequest.BodyPublishers.ofString("command=restart&node=7000"))
                        .build();
        return client.sendAsync(request, HttpResponse.BodyHandlers.ofString());
    }
}
