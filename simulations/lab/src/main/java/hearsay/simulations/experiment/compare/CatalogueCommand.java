package hearsay.simulations.experiment.compare;

import hearsay.node.version.ServerVersion;
import hearsay.simulations.binary.ServerPlan;
import hearsay.simulations.binary.ServerProgram;
import hearsay.simulations.campaign.LocalSeedRunner;
import hearsay.simulations.campaign.SeedProgressBar;
import hearsay.simulations.campaign.SeedRange;
import hearsay.simulations.campaign.SeedResult;
import hearsay.simulations.campaign.ServerOption;
import hearsay.simulations.campaign.WorldPool;
import hearsay.simulations.check.MetricId;
import hearsay.simulations.console.JsonObject;
import hearsay.simulations.console.JsonReport;
import hearsay.simulations.deployment.ReportedVersion;
import hearsay.simulations.run.option.ExperimentOptions;
import hearsay.simulations.run.option.NumberOption;
import hearsay.simulations.scenario.RealServers;
import hearsay.simulations.scenario.Scenario;
import hearsay.simulations.scenario.ScenarioCatalogue;
import hearsay.simulations.scenario.ScenarioRun;
import hearsay.simulations.story.BadStory;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentLinkedQueue;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/// `hearsay dev compare catalogue`: uses a real server in virtual time as the oracle for the model.
@Command(
        name = "catalogue",
        sortOptions = false,
        mixinStandardHelpOptions = true,
        header = "Runs scenarios on the model and on a real server, both in virtual time.",
        description = {
            "A scenario runs on the --server of the version that it names, or else on the first.",
            "Exits with 1 if an invariant fails on one side only, if the medians of outage or lost writes differ by more than 10 %%, or if no scenario could be compared.",
            ""
        })
final class CatalogueCommand implements Callable<Integer> {

    private static final String ROW = "%-34s  %-15s  %-15s  %s%n";

    @Spec private CommandSpec spec = CommandSpec.create();

    @Parameters(
            arity = "0..*",
            paramLabel = "SCENARIO",
            description = "Names or files (default: all built-in scenarios outside the museum).")
    private List<String> names = new ArrayList<>();

    @Mixin private ServerOption servers = new ServerOption();

    @Mixin
    private ExperimentOptions options =
            new ExperimentOptions().withOption(NumberOption.SEEDS, 100).withSeed();

    private int sameCount;
    private int differentCount;

    @Override
    public Integer call() throws InterruptedException {
        if (servers.programs().isEmpty() || servers.programs().contains(Optional.empty()))
            throw options.usageError("Name only real servers, as in --server redis-server.");
        List<ServerProgram> programs =
                servers.programs().stream().flatMap(Optional::stream).toList();
        List<Scenario> scenarios =
                (names.isEmpty() ? ScenarioCatalogue.names() : names)
                        .stream()
                                .map(name -> ScenarioCatalogue.find(name, new TreeMap<>()))
                                .toList();
        PrintWriter out = spec.commandLine().getOut();
        out.printf(
                "Medians of %s seeds: the model / %s%n%n",
                options.get(NumberOption.SEEDS), ServerPlan.describe(servers.programs()));
        out.printf(ROW, "scenario", "outage, ms", "lost writes", "differences").flush();
        for (Scenario scenario : scenarios)
            compare(scenario, RealServers.choose(scenario, programs), out);
        out.printf(
                        "%n%s agree, %s differ, %s are refused.%n",
                        sameCount, differentCount, scenarios.size() - sameCount - differentCount)
                .flush();
        return differentCount == 0 && sameCount > 0 ? 0 : 1;
    }

    private void compare(Scenario scenario, List<ServerProgram> programs, PrintWriter out)
            throws InterruptedException {
        ServerVersion version = ReportedVersion.modelOf(programs.getFirst().release());
        Scenario onModel =
                scenario.withWorld(scenario.world().withDirective("hearsay-version", version.id()));
        var json = new JsonObject().put("name", onModel.name());
        Scenario onBinary;
        try {
            onBinary = RealServers.apply(onModel, programs.stream().map(Optional::of).toList());
        } catch (BadStory e) {
            out.printf(
                            ROW,
                            onModel.name(),
                            "",
                            "",
                            "refused: " + e.text().lines().findFirst().orElse(""))
                    .flush();
            JsonReport.add(out, "scenarios", json.put("refused", e.text()));
            return;
        }
        ModelComparison comparison;
        try (var bar =
                new SeedProgressBar(
                        onModel.name(),
                        2 * options.get(NumberOption.SEEDS),
                        spec.commandLine().getErr())) {
            // An invariant that cannot be seen from outside would fail on the model only.
            var visible =
                    onModel.invariants().stream()
                            .filter(onBinary.checkedInvariants()::contains)
                            .toList();
            comparison = new ModelComparison(run(onModel.with(visible), bar), run(onBinary, bar));
        }
        List<String> differences = comparison.differences();
        if (differences.isEmpty()) sameCount++;
        else differentCount++;
        out.printf(
                        ROW,
                        onModel.name(),
                        comparison.formatMedians(MetricId.OUTAGE),
                        comparison.formatMedians(MetricId.LOST_WRITES),
                        String.join("; ", differences))
                .flush();
        JsonReport.add(out, "scenarios", json.put("differences", differences));
    }

    private List<SeedResult> run(Scenario scenario, SeedProgressBar bar)
            throws InterruptedException {
        var results = new ConcurrentLinkedQueue<SeedResult>();
        new LocalSeedRunner(
                        seed -> ScenarioRun.of(scenario, seed),
                        WorldPool.maxParallelism(scenario, WorldPool.CORES))
                .run(
                        new SeedRange(
                                options.seed(),
                                options.seed() + options.get(NumberOption.SEEDS) - 1),
                        result -> {
                            results.add(result);
                            bar.onComplete(result);
                        });
        return List.copyOf(results);
    }
}
