package hearsay.simulations.review;

import hearsay.simulations.console.CommandFailedException;
import hearsay.simulations.console.InterruptHook;
import hearsay.simulations.console.OutputPath;
import hearsay.simulations.console.ProgramName;
import hearsay.simulations.console.ShellQuoting;
import hearsay.simulations.console.TimeOption;
import hearsay.simulations.faults.text.TextFileReader;
import hearsay.simulations.launcher.command.ClusterAddressOptions;
import hearsay.simulations.launcher.deployment.Inventory;
import hearsay.simulations.launcher.deployment.Setting;
import hearsay.simulations.launcher.deployment.input.InfoDataReader;
import hearsay.simulations.launcher.deployment.input.InventoryReader;
import hearsay.simulations.launcher.deployment.input.LiveQuery;
import hearsay.simulations.launcher.deployment.places.PlacesFile;
import hearsay.simulations.review.kubernetes.DataProfile;
import hearsay.simulations.review.kubernetes.KubernetesReviewer;
import hearsay.simulations.review.kubernetes.ManifestSettings;
import hearsay.simulations.review.manifest.ManifestReader;
import hearsay.simulations.review.manifest.Manifests;
import hearsay.simulations.review.output.ReviewJson;
import hearsay.simulations.review.output.ReviewPage;
import hearsay.simulations.review.output.ReviewText;
import hearsay.simulations.review.scripts.ScriptRunner;
import hearsay.simulations.review.verdict.Review;
import hearsay.simulations.review.verdict.ReviewEffort;
import hearsay.simulations.review.verdict.ReviewQuery;
import hearsay.simulations.review.verdict.ReviewVerdict;
import hearsay.simulations.review.verdict.Reviewer;
import hearsay.simulations.simulator.command.sim.ServerOption;
import hearsay.simulations.simulator.command.sim.TerminalProgress;
import hearsay.simulations.simulator.output.page.ReportOption;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/// `hearsay review`: finds the failures that would stop a cluster or Sentinel group.
@Command(
        name = "review",
        sortOptions = false,
        mixinStandardHelpOptions = true,
        header = "Finds the failures that would stop your cluster or Sentinel group.",
        description = {
            "Without FILE, it asks the running servers, with commands that only read. That also shows disconnected replicas and settings, which most files do not. Failures are simulated on a copy in virtual time.",
            ""
        },
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {
            "0:safe: its layout survives any one failure; with --ok-to-stop or --plan: yes",
            "1:unsafe: it does not, or is down already; with --ok-to-stop or --plan: no",
            "2:the command line is invalid",
            "3:there is no cluster",
            "4:cannot tell; the output lists what to provide",
            "64:an input file is invalid",
            "70:the review itself failed"
        },
        footer = {
            "",
            "Examples:",
            "  ${ROOT-COMMAND-NAME} review --port 7000",
            "  ${ROOT-COMMAND-NAME} review --port 7000 --places pods.txt --ok-to-stop worker-3",
            "  redis-cli -h 10.2.0.1 cluster nodes | ${ROOT-COMMAND-NAME} review -",
            "  helm template shop ./chart | ${ROOT-COMMAND-NAME} review - --data 20gb --writes 5mb",
            "  ${ROOT-COMMAND-NAME} review nodes.txt --places pods.txt --manifests redis.yaml --data 20gb --writes 5mb"
        })
public final class ReviewCommand implements Callable<Integer> {

    private static final String PAGE_TITLE = "review";

    private final TerminalProgress progress = TerminalProgress.line();

    @Spec private CommandSpec spec = CommandSpec.create();

    @Parameters(
            arity = "0..*",
            paramLabel = "FILE",
            description =
                    "CLUSTER NODES, SHARDS or SLOTS, a nodes.conf, or the output of redis-cli --cluster check; a"
                            + " sentinel.conf, or SENTINEL MASTERS, REPLICAS and SENTINELS. INFO and CONFIG GET may"
                            + " follow. Further files and directories are Kubernetes manifests, which are also reviewed alone. - is standard input."
                            + " At most 16 MB and 2000 nodes.")
    private List<String> files = new ArrayList<>();

    @Mixin private ClusterAddressOptions addressOptions = new ClusterAddressOptions();

    @Option(
            names = "--places",
            paramLabel = "FILE",
            description =
                    "The machine and zone of each address: lines 'address machine [zone]', or the output of kubectl"
                            + " get pods -o wide and get nodes -L topology.kubernetes.io/zone. Without it, each"
                            + " address counts as a machine.")
    private Optional<Path> placesPath = Optional.empty();

    @Option(
            names = "--node-timeout",
            paramLabel = "TIME",
            converter = TimeOption.IntMillis.class,
            description = "With FILE: the cluster's cluster-node-timeout (default: 15s).")
    private Optional<Integer> nodeTimeout = Optional.empty();

    @Option(
            names = "--ok-to-stop",
            paramLabel = "NAME",
            description =
                    "Answers whether this machine, zone, pod or node may be stopped now. For a yes, a FILE must"
                            + " show the replicas' links, as INFO replication does.")
    private Optional<String> stopTarget = Optional.empty();

    @Option(
            names = "--plan",
            paramLabel = "restart",
            description =
                    "Prints the order in which to restart all machines, the failovers before each, and those that spread the masters evenly again.")
    private Optional<Plan> plan = Optional.empty();

    @Mixin private ManifestOptions manifestOptions = new ManifestOptions();

    @Mixin private ServerOption servers = new ServerOption();

    @Mixin private ReportOption report = new ReportOption();

    @Option(names = "--json", description = "Prints the result as JSON.")
    private boolean json;

    @Option(
            names = "--save",
            paramLabel = "DIR",
            description =
                    "Writes the trials as scenarios for sim, and the replies of running servers.")
    private Optional<Path> saveDir = Optional.empty();

    private boolean hasPrinted;

    enum Plan {
        restart
    }

    private record ServerOutput(String source, String text) {}

    /// Exit code 1 means "unsafe", so no other problem may use it.
    @Override
    public Integer call() throws InterruptedException {
        try (var _ = InterruptHook.open(() -> printOnce(json ? ReviewJson.ofInterruption() : ""))) {
            return review().exitCode();
        } catch (CommandFailedException error) {
            throw error.exitCode() == CommandFailedException.FAILED
                    ? CommandFailedException.usage(error.text())
                    : error;
        } catch (IOException e) {
            throw new CommandFailedException(
                    CommandFailedException.INTERNAL_ERROR, CommandFailedException.ofIo(e).text());
        } finally {
            spec.commandLine().getOut().flush();
        }
    }

    private ReviewVerdict review() throws IOException, InterruptedException {
        checkOptions();
        Optional<ReviewDirectory> savedReview =
                saveDir.isEmpty()
                        ? Optional.empty()
                        : Optional.of(new ReviewDirectory(saveDir.get()));
        ReviewQuery query = buildQuery();
        boolean isSurvey = query instanceof ReviewQuery.SingleFailures;
        ReviewEffort effort =
                isSurvey || report.isRequested() || savedReview.isPresent()
                        ? ReviewEffort.FULL
                        : ReviewEffort.RULES_ONLY;
        Review review = answer(query, effort.on(servers.programs()), savedReview);
        progress.close();
        printOnce(json ? ReviewJson.of(review) : ReviewText.of(review, isSurvey));
        PrintWriter messages = json ? spec.commandLine().getErr() : spec.commandLine().getOut();
        if (savedReview.isPresent())
            savedReview.get().writeScenarios(review.scenarios(), servers.toArguments(), messages);
        if (report.isRequested())
            report.write(PAGE_TITLE, ReviewPage.of(review, commandLine()), messages);
        messages.flush();
        return review.verdict();
    }

    /// The review may still finish while the JVM handles an interrupt.
    private synchronized void printOnce(String result) {
        if (hasPrinted) return;
        hasPrinted = true;
        spec.commandLine().getOut().print(result);
        spec.commandLine().getOut().flush();
    }

    private Review answer(
            ReviewQuery query, ReviewEffort effort, Optional<ReviewDirectory> savedReview)
            throws IOException, InterruptedException {
        var manifestFiles = new ManifestFiles();
        manifestOptions.files().forEach(manifestFiles::read);
        Optional<ServerOutput> text = readFiles(manifestFiles);
        Map<String, String> manifestTexts = manifestFiles.texts();
        Consumer<String> onFailure = failure -> progress.show("Simulating: " + failure + " fails");
        if (manifestTexts.isEmpty()) {
            manifestOptions.requireUnused();
            return Reviewer.review(loadInventory(text, savedReview), query, effort, onFailure);
        }
        if (!(query instanceof ReviewQuery.SingleFailures))
            throw CommandFailedException.usage(
                    "--ok-to-stop and --plan take the servers and --places, but no manifests.");
        if (!servers.names().isEmpty())
            throw CommandFailedException.usage(
                    "--server does not work with manifests, whose trials declare data that only the model can pretend to hold. Use --run-scripts, which starts real servers.");
        DataProfile data =
                text.flatMap(output -> InfoDataReader.find(output.text(), output.source()))
                        .map(info -> manifestOptions.data(info))
                        .orElseGet(() -> manifestOptions.data());
        text = text.filter(output -> !InventoryReader.isOnlyInfo(output.text(), output.source()));
        // Without FILE, only an explicit address asks for a live review.
        boolean hasServers = text.isPresent() || addressOptions.hasPort();
        if (!hasServers && (placesPath.isPresent() || nodeTimeout.isPresent()))
            throw CommandFailedException.usage(
                    "--places and --node-timeout need the servers: name their output as FILE or give --port, and the manifests with --manifests.");
        Manifests manifests = readManifests(manifestTexts);
        Inventory inventory =
                hasServers
                        ? loadInventory(text, savedReview)
                                .mapDeployments(
                                        deployment -> ManifestSettings.apply(deployment, manifests))
                        : new Inventory(List.of(), Set.of(), List.of(), List.of());
        return Reviewer.review(inventory, query, effort, onFailure)
                .with(KubernetesReviewer.review(manifests, inventory.deployments(), data));
    }

    private Manifests readManifests(Map<String, String> texts) {
        Manifests manifests = ManifestReader.read(texts, manifestOptions.assumptions());
        if (!manifestOptions.runsScripts()) return manifests;
        progress.show("Running the scripts on a copy");
        return ManifestReader.read(
                texts,
                manifestOptions.assumptions(),
                ScriptRunner.run(texts, manifests, manifestOptions.imageFiles()));
    }

    /// Adds the manifests among the files, and returns the one file that is none.
    private Optional<ServerOutput> readFiles(ManifestFiles manifests) {
        Optional<ServerOutput> output = Optional.empty();
        for (String file : files) {
            if (ManifestFiles.isDirectory(file)) {
                manifests.read(file);
                continue;
            }
            String text = InventoryReader.readText(file);
            if (ManifestReader.looksLikeManifest(text)) manifests.add(file, text);
            else if (addressOptions.hasPort())
                throw CommandFailedException.usage("Name a file or a port, not both.");
            else if (output.isPresent())
                throw CommandFailedException.usage(
                        "Neither %s nor %s is a manifest. Put the servers' output into one file, and name a places file with --places."
                                .formatted(
                                        output.get().source(), InventoryReader.sourceName(file)));
            else
                output =
                        Optional.of(
                                new ServerOutput(
                                        InventoryReader.sourceName(file),
                                        InventoryReader.withIncludes(text, file, _ -> {})));
        }
        return output;
    }

    private void checkOptions() {
        manifestOptions.check();
        if (stopTarget.isPresent() && !servers.names().isEmpty())
            throw CommandFailedException.usage(
                    "--ok-to-stop is answered without a trial. Remove --server.");
        if (!Setting.NODE_TIMEOUT.accepts(nodeTimeout.orElse(1).toString()))
            throw CommandFailedException.usage(
                    "--node-timeout must be 1 to %s ms, but was %s."
                            .formatted(Setting.MAX_TIMEOUT_MILLIS, nodeTimeout.orElseThrow()));
        if (stopTarget.isPresent() && plan.isPresent())
            throw CommandFailedException.usage("Use either --ok-to-stop or --plan.");
        if (!report.validationError().isEmpty())
            throw CommandFailedException.usage(report.validationError());
        List<Path> inputs = new ArrayList<>(placesPath.stream().toList());
        Stream.concat(files.stream(), manifestOptions.files().stream())
                .forEach(name -> inputs.add(Path.of(name)));
        if (inputs.stream().filter(Path.of("-")::equals).count() > 1)
            throw CommandFailedException.usage("Only one input can be standard input (-).");
        for (Path input : inputs)
            if (report.path(PAGE_TITLE)
                    .filter(page -> OutputPath.isSameFile(page, input))
                    .isPresent())
                throw CommandFailedException.usage(
                        "--report would overwrite the input %s. Name another file."
                                .formatted(input));
    }

    private ReviewQuery buildQuery() {
        if (stopTarget.isPresent())
            return new ReviewQuery.OkToStop(
                    TextFileReader.withPlainSpaces(stopTarget.get()).strip());
        return plan.isPresent() ? new ReviewQuery.Restart() : new ReviewQuery.SingleFailures();
    }

    /// @param text the content of FILE; empty to ask the running servers
    private Inventory loadInventory(
            Optional<ServerOutput> text, Optional<ReviewDirectory> savedReview)
            throws IOException, InterruptedException {
        Inventory inventory;
        Optional<PlacesFile> placesFile = placesPath.map(PlacesFile::read);
        if (text.isPresent()) {
            inventory = InventoryReader.read(text.get().text(), text.get().source(), placesFile);
        } else {
            progress.show("Asking the servers");
            try (var connector = addressOptions.clusterOrSentinelConnections()) {
                String transcript = LiveQuery.transcript(connector);
                if (savedReview.isPresent()) savedReview.get().writeReplies(transcript);
                inventory = LiveQuery.read(transcript, placesFile);
            } finally {
                progress.close();
            }
        }
        if (nodeTimeout.isEmpty()) return inventory;
        return inventory.mapDeployments(deployment ->
                deployment.isCluster()
                        ? deployment.with(Setting.NODE_TIMEOUT, nodeTimeout.get().toString())
                        : deployment);
    }

    /// Returns this command without its password, because the page may be shared.
    private String commandLine() {
        List<String> args = new ArrayList<>();
        boolean nextIsPassword = false;
        for (String arg : spec.commandLine().getParseResult().originalArgs()) {
            boolean isPassword = arg.matches("--pass(word)?(=.*)?");
            if (!nextIsPassword && !isPassword) args.add(ShellQuoting.quote(arg));
            nextIsPassword = isPassword && !arg.contains("=");
        }
        return ProgramName.NAME + " " + String.join(" ", args);
    }
}
