package hearsay.simulations.launcher.command;

import hearsay.simulations.console.JsonOption;
import hearsay.simulations.console.JsonReport;
import hearsay.simulations.launcher.live.LiveSite;
import hearsay.simulations.launcher.process.LaunchedClusterView;
import hearsay.simulations.launcher.process.ProcessDirectory;
import hearsay.simulations.launcher.process.StateFile;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/// `hearsay watch`: shows a running cluster in a browser.
@Command(
        name = "watch",
        mixinStandardHelpOptions = true,
        description = {
            "Shows the live cluster in a browser: suspicions, votes, failovers, and their"
                    + " effect on clients. The page can also kill, pause, partition, fail over and"
                    + " reshard. Ctrl-C stops the page; the cluster keeps running."
        },
        footer = {"", "Example:", "  ${ROOT-COMMAND-NAME} watch --port 8080"})
public final class WatchCommand implements Callable<Integer> {

    @Spec private CommandSpec spec = CommandSpec.create();

    @Mixin JsonOption jsonOption = new JsonOption();
    @Mixin private LaunchedCluster cluster = new LaunchedCluster();

    @Option(
            names = "--port",
            paramLabel = "PORT",
            description = "The page's port, on 127.0.0.1 (default: 8379, or a free one).")
    private Optional<Integer> port = Optional.empty();

    @Option(
            names = "--no-probe",
            description =
                    "Writes no keys. By default the page writes a counter to each shard ten times a"
                            + " second, under hearsay:watch:{…}, to measure availability, latency and lost"
                            + " writes.")
    private boolean noProbe;

    @Override
    public Integer call() throws Exception {
        StateFile state = cluster.state();
        PrintWriter out = spec.commandLine().getOut();
        LaunchedClusterView view = cluster.viewWithLogs();
        try (var site =
                new LiveSite(
                        view,
                        state,
                        port,
                        !noProbe,
                        new WebPageCommands(
                                new ClusterCommandRunner(cluster.options()),
                                cluster.dirOption()))) {
            Runtime.getRuntime()
                    .addShutdownHook(new Thread(() -> closeSite(site, view), "end of page"));
            out.println("Open: " + site.address());
            out.println("Ctrl-C stops the page; the cluster keeps running.");
            out.flush();
            JsonReport.put(out, "url", site.address());
            JsonReport.finish(out);
            site.run();
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
        return 0;
    }

    /// Closes the site and deletes the logs that were copied from other machines for it.
    private void closeSite(LiveSite site, LaunchedClusterView view) {
        site.close();
        try {
            if (cluster.hostedCluster().isPresent())
                new ProcessDirectory(view.directory()).clear(true);
        } catch (IOException e) {
            System.err.println("Cannot delete " + view.directory() + ": " + e.getMessage());
        }
    }
}
