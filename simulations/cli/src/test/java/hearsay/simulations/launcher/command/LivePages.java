package hearsay.simulations.launcher.command;

import hearsay.simulations.helpers.Browser;
import hearsay.simulations.launcher.live.LiveSite;
import hearsay.simulations.launcher.process.LaunchedClusterView;
import hearsay.simulations.launcher.process.StateFile;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Opens the live page of a launched cluster in a browser.
final class LivePages {

    private LivePages() {}

    /// A user's interaction with the page.
    interface PageAction {
        void to(Browser browser, TemporaryCluster cluster) throws Exception;
    }

    static void withPage(int port, List<String> options, PageAction action) throws Exception {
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
                browser.awaitText("#cluster .node", "master");
                action.to(browser, cluster);
                server.interrupt();
            }
            cluster.markSucceeded();
        }
    }

    static LiveSite createSite(TemporaryCluster cluster) throws IOException {
        return new LiveSite(
                LaunchedClusterView.of(cluster.directory()),
                StateFile.read(cluster.directory()).orElseThrow(),
                Optional.of(0),
                true,
                new WebPageCommands(ClusterCommandRunner.forDirectory(cluster.directory()), ""));
    }

    static void serve(LiveSite site) {
        try {
            site.run();
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }
}
