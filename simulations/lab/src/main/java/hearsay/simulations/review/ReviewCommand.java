package hearsay.simulations.review;

import hearsay.simulations.campaign.CommandText;
import hearsay.simulations.console.IndentedJson;
import hearsay.simulations.console.ProgramName;
import hearsay.simulations.console.Refusal;
import hearsay.simulations.console.Table;
import hearsay.simulations.launch.ClusterAt;
import hearsay.simulations.page.ReportOption;
import hearsay.simulations.process.reshard.NodeTrouble;
import hearsay.simulations.process.reshard.Reach;
import hearsay.simulations.reshard.ClusterPicture;
import hearsay.simulations.reshard.SeenNode;
import hearsay.simulations.review.Trials.Tried;
import hearsay.simulations.review.watched.LiveSentinel;
import hearsay.simulations.review.watched.WatchedAnswer;
import hearsay.simulations.structure.PlacedCluster;
import hearsay.simulations.structure.PlacedNode;
import hearsay.simulations.structure.Places;
import hearsay.simulations.structure.StructureFile;
import hearsay.simulations.structure.StructureFile.Structure;
import hearsay.simulations.structure.ToldVersion;
import hearsay.simulations.structure.WatchedGroup;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/// `hearsay review`: what would break a cluster, tried on a copy.
@Command(
        name = "review",
        sortOptions = false,
        mixinStandardHelpOptions = true,
        header = "Says what would break your cluster, tried on a copy in virtual time.",
        description = {
            "Without FILE, all nodes of a running cluster are asked, by commands that only read.",
            ""
        },
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {
            "0:no single process, machine or zone stops it; with --ok-to-stop: yes; with --plan: no client misses a slot",
            "1:one does, or the cluster is down; with --ok-to-stop: no",
            "2:the text or the command line is wrong",
            "3:there is no cluster"
        },
        footer = {
            "",
            "For instance:",
            "  hearsay review --port 7000",
            "  redis-cli -h 10.2.0.1 cluster nodes | hearsay review -",
            "  hearsay review nodes.txt --places places.txt"
        })
public final class ReviewCommand implements Callable<Integer> {

    private static final int NO = 1;
    private static final int WRONG = 2;
    private static final int LONGEST_TIMEOUT = 3_600_000;

    @Spec private CommandSpec spec = CommandSpec.create();

    @Parameters(
            arity = "0..1",
            paramLabel = "FILE",
            description =
                    "CLUSTER NODES, CLUSTER SHARDS, a nodes.conf, or what redis-cli --cluster check prints; a"
                            + " sentinel.conf, or SENTINEL MASTERS, REPLICAS and SENTINELS; - is the standard input.")
    private Optional<String> file = Optional.empty();

    @Mixin private ClusterAt at = new ClusterAt();

    @Option(
            names = "--places",
            paramLabel = "FILE",
            description =
                    "Which machine and zone each address is in: lines 'address machine [zone]', or what kubectl get"
                            + " pods -o wide and get nodes -L topology.kubernetes.io/zone print. Without it each address"
                            + " is taken for a machine.")
    private Optional<Path> places = Optional.empty();

    @Option(
            names = "--node-timeout",
            paramLabel = "MS",
            description = "With FILE: the cluster's cluster-node-timeout (default: 15000).")
    private Optional<Integer> nodeTimeout = Optional.empty();

    @Option(
            names = "--ok-to-stop",
            paramLabel = "NAME",
            description =
                    "Only says whether this machine, zone or node may be stopped now, also by the exit code.")
    private Optional<String> stopped = Optional.empty();

    @Option(
            names = "--plan",
            paramLabel = "restart",
            description =
                    "Prints in which order to restart all machines, and which replicas take over first.")
    private Optional<Planned> planned = Optional.empty();

    @Mixin private ReportOption report = new ReportOption();

    @Option(names = "--json", description = "Prints all that was found as JSON.")
    private boolean json;

    enum Planned {
        restart
    }

    private String assumption = "";
    private List<String> contradictions = List.of();
    private ClusterSettings settings = ClusterSettings.usual();

    @Override
    public Integer call() throws IOException, InterruptedException {
        PrintWriter out = spec.commandLine().getOut();
        try {
            refuseNonsense();
            Structure structure =
                    file.isPresent() ? StructureFile.read(file.get(), places) : live();
            if (stopped.isPresent() || planned.isPresent()) structure = structure.whole();
            if (file.isPresent()) contradictions = structure.cut();
            assumption = structure.assumption();
            settings = structure.version().map(settings::as).orElse(settings);
            if (structure.cluster().isEmpty()) return watched(structure.watched(), out);
            PlacedCluster cluster = structure.cluster().get();
            if (nodeTimeout.isPresent()) settings = settings.withNodeTimeout(nodeTimeout.get());
            if (stopped.isPresent()) {
                StopAnswer answer = StopAnswer.of(cluster, stopped.get());
                answer.sentences().forEach(out::println);
                return answer.isAllowed() ? 0 : NO;
            }
            if (planned.isPresent()) return restart(cluster, out);
            Review.Found found;
            try (var progress = new ReviewProgress(spec.commandLine().getErr())) {
                if (Review.isLarge(cluster)) progress.counted(cluster);
                found = new Review(cluster, settings, progress::tries).run();
            }
            List<String> answer = new ArrayList<>(contradictions);
            answer.addAll(ReviewAnswer.of(found, settings));
            if (json) out.print(ReviewJson.of(found, answer, settings));
            else print(found, answer, out);
            if (report.isWanted()) {
                var page = new ReviewPage(found);
                report.write(
                        "review",
                        page.text(
                                answer,
                                new Review(cluster, settings, text -> {}).plan(cluster),
                                command()),
                        out);
            }
            return found.isDown() || !found.fatal().isEmpty() ? NO : 0;
        } finally {
            out.flush();
        }
    }

    private void refuseNonsense() {
        int millis = nodeTimeout.orElse(1);
        if (millis < 1 || millis > LONGEST_TIMEOUT)
            throw new Refusal(
                    WRONG, "--node-timeout is 1 to %s milliseconds.".formatted(LONGEST_TIMEOUT));
        if (file.isPresent() && at.namesPort())
            throw new Refusal(WRONG, "Name a file or a port, not both.");
    }

    /// Without the words that only its user may read.
    private String command() {
        List<String> words = new ArrayList<>();
        boolean isSecret = false;
        for (String word : spec.commandLine().getParseResult().originalArgs()) {
            boolean isPassword = word.matches("--pass(word)?(=.*)?");
            if (!isSecret && !isPassword) words.add(CommandText.quoted(word));
            isSecret = isPassword && !word.contains("=");
        }
        return ProgramName.NAME + " " + String.join(" ", words);
    }

    private int restart(PlacedCluster cluster, PrintWriter out) {
        for (PlacedNode node : cluster.nodes()) {
            if (node.runs()) continue;
            out.println(
                    "No: %s has failed. Mend that first; a review without --plan says more."
                            .formatted(node.name()));
            return NO;
        }
        RestartPlan plan = RestartPlan.of(cluster);
        var review = new Review(cluster, settings, text -> {});
        RestartTrial trial = RestartTrial.of(cluster, plan, review.plan(cluster), 1);
        RestartAnswer.of(cluster, plan, trial).forEach(out::println);
        return trial.hasEnded() && trial.missingMillis() == 0 ? 0 : NO;
    }

    private void print(Review.Found found, List<String> answer, PrintWriter out) {
        answer.forEach(out::println);
        if (found.singles().isEmpty()) return;
        var table = new Table("what ends", "alike", "masters", "served again after", "at worst");
        for (Tried tried : found.singles())
            table.row(
                    tried.failure().text(),
                    Integer.toString(tried.alike().size()),
                    Integer.toString(tried.loss().mastersGone().size()),
                    tried.isFatal() ? "never" : time(tried.medianMillis()),
                    tried.isFatal() ? "" : time(tried.worstMillis()));
        out.println();
        out.print(table);
        out.println();
        ReviewAnswer.interruptions(found).forEach(out::println);
        if (!assumption.isEmpty()) out.println(assumption);
        if (!settings.assumed().isEmpty())
            out.println("Assumed, for they were not told: " + assumed() + ".");
    }

    private String assumed() {
        return String.join(
                ", ",
                settings.assumed().stream()
                        .map(name -> name + " " + settings.directives().get(name))
                        .toList());
    }

    private static String time(long millis) {
        return millis == 0 ? "at once" : ReviewAnswer.seconds(millis);
    }

    /// What all nodes say, or what a Sentinel says.
    private Structure live() throws IOException, InterruptedException {
        try (var reach = at.reach()) {
            String sentinel = at.namesPort() ? LiveSentinel.ask(reach.first(), at.host()) : "";
            if (!sentinel.isEmpty())
                return new Structure(
                        Optional.empty(),
                        StructureFile.watched(sentinel, places),
                        "",
                        ToldVersion.in(reach.first().call("INFO", "server").text()),
                        List.of());
            ClusterPicture picture = picture(reach);
            List<SeenNode> seen = new ArrayList<>(picture.suspected());
            picture.views().values().stream()
                    .flatMap(List::stream)
                    .filter(node -> node.flags().contains("handshake"))
                    .forEach(seen::add);
            AskedNodes asked = AskedNodes.of(reach, picture);
            settings = asked.settings();
            contradictions = new ArrayList<>(Contradictions.in(picture));
            contradictions.addAll(asked.differences());
            Places known =
                    places.isEmpty() && !asked.zones().isEmpty()
                            ? Places.inZones(asked.zones())
                            : StructureFile.places(
                                    places, reach.first().call("CLUSTER", "NODES").text());
            PlacedCluster cluster = PlacedCluster.of(seen, known);
            return new Structure(
                    Optional.of(cluster),
                    List.of(),
                    StructureFile.assumption(known, places, cluster));
        } catch (NodeTrouble silent) {
            throw new Refusal(silent.text());
        }
    }

    private static ClusterPicture picture(Reach reach) throws InterruptedException {
        try {
            return reach.picture();
        } catch (Refusal none) {
            if (!none.text().contains("cluster support disabled")) throw none;
            throw new Refusal(
                    Refusal.NOTHING_THERE,
                    none.text() + "\nIf Sentinels watch it, name the port of one: --port 26379");
        }
    }

    /// Of each master that the Sentinels watch.
    private int watched(List<WatchedGroup> groups, PrintWriter out) {
        if (stopped.isPresent() || planned.isPresent() || report.isWanted())
            throw new Refusal(
                    WRONG,
                    "--ok-to-stop, --plan and --report are for clusters, not for Sentinels.");
        boolean stops = false;
        List<Object> all = new ArrayList<>();
        for (WatchedGroup group : groups) {
            WatchedAnswer answer = WatchedAnswer.of(group, settings.version());
            stops |= answer.stops();
            Map<String, Object> one = new LinkedHashMap<>();
            one.put("master", group.name());
            one.put("answer", answer.sentences());
            one.put("stops", answer.stops());
            all.add(one);
            if (json) continue;
            answer.sentences().forEach(out::println);
            out.println();
            out.println(answer.table());
        }
        if (json) out.print(IndentedJson.of(Map.of("watched", all)));
        return stops ? NO : 0;
    }
}
