package hearsay.simulations.launcher.command;

import hearsay.simulations.console.CommandFailedException;
import hearsay.simulations.console.JsonOption;
import hearsay.simulations.console.JsonReport;
import hearsay.simulations.console.TimeOption;
import hearsay.simulations.launcher.live.FailoverProgress;
import hearsay.simulations.launcher.process.ClusterConditions;
import hearsay.simulations.launcher.process.ClusterOverview;
import hearsay.simulations.launcher.process.ClusterOverview.Row;
import hearsay.simulations.launcher.process.FailoverBaseline;
import hearsay.simulations.launcher.process.PrimaryProcess;
import hearsay.simulations.launcher.process.StateFile;
import java.io.PrintWriter;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/// `hearsay wait`: blocks until a launched cluster is in a given state.
@Command(
        name = "wait",
        mixinStandardHelpOptions = true,
        description = {
            "Waits until a condition holds.",
            "",
            "  healthy     all running nodes are healthy, and agree on masters that are running",
            "  replicated  every running replica has all writes that were made before this command",
            "  failover    a replica has replaced its master, and all nodes that it reaches know it",
            "",
            "A failover counts even if it completed earlier, provided that it came after the launch,"
                    + " after the last command that acted on a master, and after the last wait failover.",
            ""
        },
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {
            "0:the condition holds",
            "1:the timeout has passed",
            "2:usage error",
            "3:there is no cluster"
        },
        footer = {"", "Example:", "  ${ROOT-COMMAND-NAME} wait failover --timeout 30s"})
public final class WaitCommand implements Callable<Integer> {

    private static final int POLL_MILLIS = 25;

    @Spec private CommandSpec spec = CommandSpec.create();

    @Mixin JsonOption jsonOption = new JsonOption();

    @Mixin private LaunchedCluster cluster = new LaunchedCluster();

    @Parameters(paramLabel = "healthy|replicated|failover", description = "The condition.")
    private String condition = "";

    @Option(
            names = "--timeout",
            paramLabel = "TIME",
            converter = TimeOption.Seconds.class,
            defaultValue = "60s",
            description = "The timeout; 0 checks once (default: ${DEFAULT-VALUE}).")
    private int timeoutSeconds;

    private long startNanos;

    @Override
    public Integer call() throws InterruptedException {
        if (timeoutSeconds < 0)
            throw CommandFailedException.usage(
                    "--timeout must not be negative, but was " + timeoutSeconds + ".");
        startNanos = System.nanoTime();
        switch (condition) {
            case "healthy" -> {
                await(ClusterConditions::whyNotHealthy);
                out().println("All running nodes are healthy.");
            }
            case "replicated" -> awaitReplicated();
            case "failover" -> awaitFailover();
            default ->
                    throw CommandFailedException.usage(
                            "The condition must be healthy, replicated or failover, but was '%s'."
                                    .formatted(condition));
        }
        return 0;
    }

    private void awaitReplicated() throws InterruptedException {
        // The offsets to reach come from the first overview in which every master answers.
        ClusterOverview earlier = await(ClusterConditions::whyOffsetsAreUnknown).overview();
        await(conditions -> conditions.whyNotReplicated(earlier));
        out().println("All running replicas have caught up.");
    }

    private void awaitFailover() throws InterruptedException {
        StateFile state = cluster.state();
        Set<Integer> replicas =
                FailoverBaseline.read(cluster.directory())
                        .orElseGet(() ->
                                FailoverBaseline.reset(
                                        cluster.directory(), cluster.overview(state)));
        ClusterConditions result = await(conditions -> conditions.whyNotFailedOver(replicas));
        FailoverBaseline.reset(cluster.directory(), result.overview());
        for (Row master : result.promoted(replicas)) {
            out().println(master.member().port() + " is a master now.");
            JsonReport.add(out(), "promoted", master.member().port());
        }
    }

    /// Polls the cluster until the function returns no obstacle.
    private ClusterConditions await(Function<ClusterConditions, Optional<String>> findObstacle)
            throws InterruptedException {
        while (true) {
            StateFile state = cluster.state();
            var conditions =
                    new ClusterConditions(
                            cluster.overview(state),
                            cluster.activeCuts(state),
                            PrimaryProcess.of(cluster.directory()));
            Optional<String> obstacle = findObstacle.apply(conditions);
            double seconds = (System.nanoTime() - startNanos) / 1e9;
            if (obstacle.isEmpty() || seconds >= timeoutSeconds) {
                JsonReport.put(out(), "seconds", seconds);
                ClusterJson.putNodes(out(), conditions.overview());
                if (obstacle.isEmpty()) return conditions;
                List<String> reasons = describeProgress(conditions.overview());
                JsonReport.put(out(), "waitingFor", reasons);
                throw new CommandFailedException(
                        "Timed out after %s s: %s.%n%s%n%s"
                                .formatted(
                                        timeoutSeconds,
                                        obstacle.get(),
                                        reasons.stream()
                                                .map(line -> line + "\n")
                                                .collect(Collectors.joining()),
                                        conditions.overview().table().toString().strip()));
            }
            TimeUnit.MILLISECONDS.sleep(POLL_MILLIS);
        }
    }

    private List<String> describeProgress(ClusterOverview overview) {
        var reasons = new FailoverProgress(overview, cluster.directory()).describe();
        boolean isNothingDue =
                condition.equals("failover") && reasons.isEmpty() && overview.isHealthy();
        return isNothingDue
                ? List.of("Every master answers and none is suspected, so no failover is due yet.")
                : reasons;
    }

    private PrintWriter out() {
        return spec.commandLine().getOut();
    }
}
