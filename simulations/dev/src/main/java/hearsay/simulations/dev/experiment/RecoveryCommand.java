package hearsay.simulations.dev.experiment;

import static hearsay.simulations.run.option.NumberOption.MASTERS;
import static hearsay.simulations.run.option.NumberOption.NODE_TIMEOUT;
import static hearsay.simulations.run.option.NumberOption.SEEDS;

import hearsay.node.version.ServerVersion;
import hearsay.simulations.console.CommandFailedException;
import hearsay.simulations.console.JsonObject;
import hearsay.simulations.console.JsonReport;
import hearsay.simulations.console.Table;
import hearsay.simulations.console.TimeOption;
import hearsay.simulations.launcher.deployment.ReportedVersion;
import hearsay.simulations.launcher.process.ParallelTasks;
import hearsay.simulations.run.ExperimentPage;
import hearsay.simulations.run.HelpOption;
import hearsay.simulations.run.option.ExperimentOptions;
import hearsay.simulations.simulator.command.sim.HeartbeatsOption;
import hearsay.simulations.simulator.command.sim.ServerOption;
import hearsay.simulations.simulator.output.page.CurvesData;
import hearsay.simulations.simulator.output.page.CurvesData.Curve;
import hearsay.simulations.simulator.output.page.CurvesData.Plot;
import hearsay.simulations.simulator.output.page.ReportOption;
import hearsay.simulations.simulator.run.MemoryEstimate;
import hearsay.simulations.simulator.world.HeartbeatMode;
import hearsay.simulations.simulator.world.WorldPlan;
import hearsay.simulations.simulator.world.binary.ServerPlan;
import hearsay.simulations.syntax.InvalidScenarioException;
import java.io.IOException;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.function.ToDoubleFunction;
import org.slf4j.LoggerFactory;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/// `hearsay dev recovery`: measures how long a large cluster has unserved slots after many masters
/// die at once, as a function of their number.
@Command(
        name = "recovery",
        sortOptions = false,
        header = "Kills many masters at once in virtual time, and measures the recovery.",
        description = {
            "For each percentage, forms a cluster and kills that share of its masters at once. Measures the time until"
                    + " every slot is served again and all surviving nodes know it.",
            "",
            "Valkey measured this in 2025 on 2,000 machines ("
                    + RecoveryCommand.ARTICLE_URL
                    + "). Its results, counted from the first suspicion, are in the last column.",
            ""
        },
        footer = {"", "Example:", "  ${ROOT-COMMAND-NAME} dev recovery --masters 30 --dead 10"})
final class RecoveryCommand implements Callable<Integer> {

    /// Seconds from the first suspicion until all slots were served, by percentage of dead masters.
    /// Measured for Valkey 9.0 on 2,000 machines with a node timeout of 15 s, and read from the
    /// chart in the article.
    private static final Map<Double, Integer> VALKEY_RECOVERY_SECONDS =
            Map.of(0.1, 9, 10.0, 11, 25.0, 14, 33.0, 24, 50.0, 52);

    static final String ARTICLE_URL = "https://valkey.io/blog/1-billion-rps";

    /// @param percent the percentage of masters that die
    /// @param bySubject the runs of each subject, one per seed
    private record DataPoint(
            double percent, int deadCount, List<List<MassFailureRecovery>> bySubject) {}

    /// The subject of a curve: a version of the model, or a real server.
    private record Subject(String id, ServerVersion version, ServerPlan servers) {}

    @Spec private CommandSpec spec = CommandSpec.create();

    @Mixin
    private ExperimentOptions options =
            new ExperimentOptions()
                    .withOption(
                            MASTERS, 100, "Number of masters, each with a replica; Valkey had 1000")
                    .withOption(NODE_TIMEOUT, 15_000)
                    .withOption(
                            SEEDS, 1, "Number of runs of each case, of which the median is shown")
                    .withSeed();

    private int masterCount;

    @Option(
            names = "--dead",
            paramLabel = "PERCENT,...",
            split = ",",
            defaultValue = "1,5,10,25,50",
            description =
                    "Percentages of the masters to kill, each in a new cluster (default: ${DEFAULT-VALUE}).")
    private List<Double> deadPercentages = List.of();

    @Option(
            names = "--version",
            paramLabel = "VERSION,...",
            split = ",",
            defaultValue = "redis-7.2,valkey-9.0",
            description =
                    "Server versions whose election rules to compare (default: ${DEFAULT-VALUE}).")
    private List<String> versions = List.of();

    @Option(
            names = "--stall",
            paramLabel = "TIME",
            converter = TimeOption.IntMillis.class,
            description =
                    "Pauses one surviving master once the dead ones are suspected. After half the node timeout all"
                            + " nodes have pinged it, which gives it every failure report (default: 0).")
    private int stallMillis;

    @Option(
            names = "--server",
            paramLabel = "PROGRAM",
            description =
                    "Adds the curve of this real redis-server or valkey-server, in virtual time (Linux). Each node is a process.")
    private Optional<String> server = Optional.empty();

    @Mixin HelpOption help = new HelpOption();

    @Mixin private HeartbeatsOption heartbeatsOption = new HeartbeatsOption();

    @Mixin private ReportOption report = new ReportOption();

    @Override
    public Integer call() throws IOException, InterruptedException {
        masterCount = options.get(MASTERS);
        var subjects = subjects();
        validate();
        PrintWriter out = spec.commandLine().getOut();
        var points = new TreeMap<Integer, DataPoint>();
        var runs = new ArrayList<Callable<MassFailureRecovery>>();
        int parallelism = Math.min(maxWorlds(), Runtime.getRuntime().availableProcessors());
        for (double percent : deadPercentages) {
            var point = new DataPoint(percent, deadCount(percent), new ArrayList<>());
            if (points.putIfAbsent(point.deadCount, point) != null) continue;
            for (var subject : subjects) {
                var recoveries = new ArrayList<MassFailureRecovery>();
                point.bySubject.add(recoveries);
                for (int i = 0; i < options.get(SEEDS); i++) {
                    var stall = Duration.ofMillis(stallMillis);
                    long seed = options.seed() + i;
                    var recovery =
                            new MassFailureRecovery(
                                    plan().withServers(subject.servers),
                                    point.deadCount,
                                    subject.version,
                                    seed,
                                    stall);
                    recoveries.add(recovery);
                    var name = runName(subject, point, seed);
                    runs.add(() -> run(recovery, name, parallelism == 1, out));
                }
            }
        }
        // Initialize logging up front: it prints a warning if several threads race to initialize
        // it.
        LoggerFactory.getILoggerFactory();
        var _ = ParallelTasks.run(parallelism, runs);
        out.println();
        out.print(table(subjects, points.values()));
        JsonReport.put(out, "masters", masterCount);
        JsonReport.put(out, "fastHeartbeats", hasFastHeartbeats());
        for (var point : points.values())
            for (int i = 0; i < subjects.size(); i++)
                for (var recovery : point.bySubject.get(i))
                    JsonReport.add(out, "runs", toJson(point, subjects.get(i), recovery));
        if (hasFastHeartbeats()) out.println(HeartbeatMode.FAST_NOTICE);
        out.flush();
        report.write(curves(subjects, points.values()), out);
        return 0;
    }

    private List<Subject> subjects() {
        var subjects = new ArrayList<Subject>();
        for (String name : versions) {
            ServerVersion modelled = parseVersion(name);
            subjects.add(new Subject(modelled.id(), modelled, ServerPlan.MODEL));
        }
        server.flatMap(ServerOption::find)
                .ifPresent(program ->
                        subjects.add(
                                new Subject(
                                        "real " + program.describe(),
                                        ReportedVersion.modelOf(program.release()),
                                        new ServerPlan(List.of(Optional.of(program)), List.of()))));
        return subjects;
    }

    private String runName(Subject subject, DataPoint point, long seed) {
        return "%s, %s of %s masters%s: "
                .formatted(
                        subject.id(),
                        point.deadCount,
                        masterCount,
                        options.get(SEEDS) == 1 ? "" : ", seed " + seed);
    }

    /// Returns the median, which is infinite if at least half of the runs never recovered.
    private static double median(
            List<MassFailureRecovery> runs, ToDoubleFunction<MassFailureRecovery> seconds) {
        double[] sorted = runs.stream().mapToDouble(seconds).sorted().toArray();
        return (sorted[(sorted.length - 1) / 2] + sorted[sorted.length / 2]) / 2;
    }

    private static JsonObject toJson(
            DataPoint point, Subject subject, MassFailureRecovery recovery) {
        boolean recovered = Double.isFinite(recovery.recoverySeconds());
        return new JsonObject()
                .put("version", subject.id())
                .put("seed", recovery.seed())
                .put("deadMasters", point.deadCount)
                .put("recoverySeconds", recovered ? recovery.recoverySeconds() : null)
                .put("secondsSinceSuspicion", recovered ? recovery.secondsSinceSuspicion() : null);
    }

    private WorldPlan plan() {
        var timeout = Duration.ofMillis(options.get(NODE_TIMEOUT));
        return heartbeatsOption.applyTo(WorldPlan.of(masterCount, 1, timeout));
    }

    private boolean hasFastHeartbeats() {
        return plan().heartbeatMode() == HeartbeatMode.FAST;
    }

    /// @param isOnlyWorld true if no other world runs concurrently
    private static MassFailureRecovery run(
            MassFailureRecovery recovery, String name, boolean isOnlyWorld, PrintWriter out) {
        // Garbage-collecting the previous world is cheap now, but takes seconds once this one is
        // built.
        if (isOnlyWorld) System.gc();
        recovery.run(text -> {
            out.println(name + text);
            out.flush();
        });
        return recovery;
    }

    private Table table(List<Subject> subjects, Collection<DataPoint> points) {
        var headings = new ArrayList<>(List.of("dead masters of " + masterCount));
        for (var subject : subjects)
            headings.addAll(List.of(subject.id() + ", s", "from the first suspicion"));
        headings.add("published by Valkey");
        var table = new Table(headings.toArray(String[]::new));
        for (var point : points) {
            var row = new ArrayList<>(List.of(Integer.toString(point.deadCount)));
            for (var runs : point.bySubject) {
                double total = median(runs, MassFailureRecovery::recoverySeconds);
                double sinceSuspicion = median(runs, MassFailureRecovery::secondsSinceSuspicion);
                row.add(MassFailureRecovery.formatSeconds(total));
                row.add(MassFailureRecovery.formatSeconds(sinceSuspicion));
            }
            row.add(Objects.toString(VALKEY_RECOVERY_SECONDS.get(point.percent), ""));
            table.addRow(row.toArray(String[]::new));
        }
        return table;
    }

    private CurvesData curves(List<Subject> subjects, Collection<DataPoint> points) {
        var curves = new ArrayList<Curve>();
        for (int i = 0; i < subjects.size(); i++) {
            var seconds = new TreeMap<Double, Double>();
            for (var point : points)
                seconds.put(
                        point.percent,
                        median(point.bySubject.get(i), MassFailureRecovery::secondsSinceSuspicion));
            var name =
                    "%s, %s nodes in virtual time".formatted(subjects.get(i).id(), 2 * masterCount);
            curves.add(new Curve(name, "", seconds));
        }
        var published = new TreeMap<Double, Double>();
        VALKEY_RECOVERY_SECONDS.forEach(
                (percent, seconds) -> published.put(percent, (double) seconds));
        curves.add(new Curve("Valkey 9.0 on 2000 machines", ARTICLE_URL, published));
        return new CurvesData(
                spec.name(),
                "Many masters die at once: how long until every slot is served again?"
                        + (hasFastHeartbeats() ? " " + HeartbeatMode.FAST_NOTICE : ""),
                ExperimentPage.reproduceCommand(spec),
                "dead masters, %",
                List.of(new Plot("seconds from the first suspicion", curves)));
    }

    /// Returns the number of masters to kill: at least one, but few enough to leave the majority
    /// needed to elect replicas.
    private int deadCount(double percent) {
        return Math.clamp(Math.round(masterCount * percent / 100), 1, (masterCount - 1) / 2);
    }

    private static ServerVersion parseVersion(String name) {
        return ServerVersion.fromId(name.strip())
                .orElseThrow(() ->
                        new CommandFailedException(
                                CommandFailedException.INVALID_FILE,
                                "--version: unknown cluster version '" + name.strip() + "'."));
    }

    private void validate() {
        if (masterCount < 3)
            throw CommandFailedException.usage(
                    "--masters must be at least 3, so that a majority is left to vote.");

        if (stallMillis < 0)
            throw CommandFailedException.usage(
                    "--stall must be at least 0, but was %s.".formatted(stallMillis));
        for (double percent : deadPercentages) {
            if (!(percent > 0 && percent <= 50))
                throw CommandFailedException.usage(
                        "--dead must be more than 0 and at most 50, but was %s. Without a majority no replica is elected."
                                .formatted(percent));
        }
        if (!report.validationError().isEmpty())
            throw CommandFailedException.usage(report.validationError());
    }

    /// Returns the number of worlds that fit in memory at the same time.
    private int maxWorlds() {
        try {
            return MemoryEstimate.forCurrentJvm().maxWorlds("recovery", 2L * masterCount);
        } catch (InvalidScenarioException e) {
            throw new CommandFailedException(
                    CommandFailedException.INVALID_FILE, String.valueOf(e.getMessage()));
        }
    }
}
