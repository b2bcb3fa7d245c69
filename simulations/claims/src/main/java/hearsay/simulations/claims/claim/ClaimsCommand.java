package hearsay.simulations.claims.claim;

import hearsay.simulations.console.CommandFailedException;
import hearsay.simulations.console.JsonObject;
import hearsay.simulations.console.JsonOption;
import hearsay.simulations.console.JsonReport;
import hearsay.simulations.console.ProgramName;
import hearsay.simulations.console.Table;
import hearsay.simulations.launcher.command.CommandLines;
import hearsay.simulations.simulator.answer.Outcome;
import hearsay.simulations.simulator.command.sim.SeedsOption;
import hearsay.simulations.simulator.command.sim.ServerOption;
import hearsay.simulations.simulator.command.sim.SimCommand;
import hearsay.simulations.simulator.command.sim.TerminalProgress;
import hearsay.simulations.simulator.output.page.ReportOption;
import hearsay.simulations.simulator.output.page.RunData;
import hearsay.simulations.simulator.run.syntax.ScenarioFormatter;
import hearsay.simulations.simulator.world.binary.ServerPlan;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/// `hearsay check claims`: lists and tests common claims about Redis.
@Command(
        name = "claims",
        aliases = "claim",
        sortOptions = false,
        mixinStandardHelpOptions = true,
        header = "Tests common claims about Redis, and reports whether they hold.",
        description = {"Without ID, lists all claims with their verdicts.", ""},
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {
            "0:every claim had its expected verdict",
            "1:a claim did not",
            "2:there is no such claim, or the command line is invalid",
            "4:a claim is undecided, uses an unknown metric, or needs a program that is not installed",
            "64:a claim file is invalid"
        },
        footer = {
            "",
            "Examples:",
            "  ${ROOT-COMMAND-NAME} check claim R01",
            "  ${ROOT-COMMAND-NAME} check claim R01 --seeds 1000",
            "  ${ROOT-COMMAND-NAME} check claim R01 --watch",
            "  ${ROOT-COMMAND-NAME} check claims --all --report book.html"
        })
public final class ClaimsCommand implements Callable<Integer> {

    @Spec private CommandSpec spec = CommandSpec.create();

    @Mixin JsonOption jsonOption = new JsonOption();

    @Parameters(
            arity = "0..*",
            paramLabel = "ID",
            description = "The claims to test: IDs such as R01, or claim files.")
    private List<String> claimIds = new ArrayList<>();

    @Option(
            names = "--watch",
            description =
                    "Shows the run on a page until Ctrl-C; for claims that run in virtual time.")
    private boolean watch;

    @Option(
            names = "--port",
            paramLabel = "PORT",
            description = "The port for --watch, on 127.0.0.1 (default: 8379, or a free one).")
    private Optional<Integer> port = Optional.empty();

    @Option(names = "--seed", paramLabel = "N", description = "The seed of the first run.")
    private Optional<Long> seed = Optional.empty();

    @Option(
            names = "--seeds",
            paramLabel = SeedsOption.LABEL,
            converter = SeedsOption.Converter.class,
            description =
                    "Maximum number of runs, for claims that run in virtual time. A range also names the first seed.")
    private SeedsOption seeds = SeedsOption.ofCount(Integer.MAX_VALUE);

    @Option(
            names = "--fault",
            paramLabel = "FAULT",
            description =
                    "An additional fault, injected halfway through the scenario: \"pause = any master, for = 5s\"; may be"
                            + " repeated.")
    private List<String> faults = new ArrayList<>();

    @Option(
            names = "--all",
            description =
                    "Tests all claims, with at most 100 seeds and a tenth of the data. Takes 15 minutes on two cores.")
    private boolean all;

    @Mixin private ServerOption servers = new ServerOption();

    @Mixin private ReportOption report = new ReportOption();

    @Override
    public Integer call() throws IOException, InterruptedException {
        PrintWriter out = spec.commandLine().getOut();
        seeds.checkAgainstSeed(spec);

        if (watch && claimIds.size() != 1)
            throw usageError("--watch needs exactly one claim, as in: check claim R01 --watch");
        if (port.isPresent() && !watch) throw usageError("--port requires --watch.");
        if (all && !claimIds.isEmpty()) throw usageError("Use either --all or claim IDs.");
        if (!report.validationError().isEmpty()) throw usageError(report.validationError());
        if (claimIds.isEmpty() && !all) {
            if (report.isRequested()) throw usageError("--report needs --all, or claim IDs.");
            if (!servers.names().isEmpty()) throw usageError("--server needs --all, or claim IDs.");
            out.print(claimTable());
            for (Claim claim : ClaimCatalogue.all()) JsonReport.add(out, "claims", toJson(claim));
            out.printf("%nTest one: %s check claim R01%n", ProgramName.NAME);
            out.flush();
            return 0;
        }
        List<Claim> claims = all ? allClaims() : selectedClaims();
        if (watch) return watch(claims.getFirst());
        return runAll(claims, out);
    }

    private int runAll(List<Claim> claims, PrintWriter out)
            throws IOException, InterruptedException {
        List<ClaimOutcome> outcomes = new ArrayList<>();
        Map<String, String> skipReasons = new LinkedHashMap<>();
        var results = EnumSet.of(Outcome.PASSED);
        String generator = RunData.generatorInfo();
        if (!servers.names().isEmpty()) {
            String names = ServerPlan.describe(servers.programs());
            out.println("The servers are " + names + ", in virtual time.");
            JsonReport.putAll(out, Map.of("servers", names));
            generator += ", on " + names;
        }
        for (Claim claim : claims) {
            try (var progress = TerminalProgress.line()) {
                ClaimOutcome outcome =
                        new ClaimExperiment(claim, scale(), firstSeed(), faults, progress::show)
                                .on(servers.programs())
                                .run();
                outcomes.add(outcome);
                JsonReport.add(out, "claims", toJson(outcome));
                results.add(judge(outcome));
                progress.close();
                if (all) out.println(claim.id() + "  " + OutcomeFormatter.verdictSentence(outcome));
                else out.println(OutcomeFormatter.of(outcome));
                List<String> violated = outcome.verdictOfRuns().violated();
                if (!all && !violated.isEmpty())
                    out.println("Violated in these runs: " + String.join(", ", violated) + ".");
            } catch (CommandFailedException e) {
                results.add(Outcome.UNDECIDED);
                skipReasons.put(claim.id(), e.text());
                JsonReport.add(out, "claims", toJson(claim).put("skipped", e.text()));
                out.println(claim.id() + "  " + e.text());
            }
            out.flush();
        }
        if (report.isRequested())
            report.write("claims", ClaimsReport.of(claims, outcomes, skipReasons, generator), out);
        return Collections.max(results).exitCode();
    }

    private static Outcome judge(ClaimOutcome outcome) {
        if (outcome.isAsExpected()) return Outcome.PASSED;
        if (outcome.verdictOfRuns().outcome() == Outcome.VIOLATED) return Outcome.VIOLATED;
        return outcome.gaps().isEmpty() && outcome.isDecided()
                ? Outcome.VIOLATED
                : Outcome.UNDECIDED;
    }

    private static JsonObject toJson(Claim claim) {
        return new JsonObject()
                .put("id", claim.id())
                .put("statement", claim.statement())
                .put("expectedVerdict", claim.verdict());
    }

    private static JsonObject toJson(ClaimOutcome outcome) {
        return toJson(outcome.claim())
                .put("verdict", outcome.isDecided() ? outcome.verdict() : null)
                .put("undecidedBecause", outcome.gaps())
                .put("result", outcome.verdictOfRuns().toJson())
                .put("asExpected", outcome.isAsExpected())
                .put("answer", outcome.answer());
    }

    /// Leaves out the measurements in real time if a server is to run in virtual time.
    private List<Claim> allClaims() {
        return ClaimCatalogue.all().stream()
                .filter(claim -> servers.names().isEmpty() || !claim.isMeasured())
                .toList();
    }

    /// Returns the requested claims in chapter order.
    private List<Claim> selectedClaims() {
        return claimIds.stream()
                .map(ClaimCatalogue::find)
                .sorted(Comparator.comparing(Claim::chapter).thenComparing(Claim::id))
                .toList();
    }

    private OptionalLong firstSeed() {
        return seed.map(OptionalLong::of).orElse(seeds.first());
    }

    private ClaimScale scale() {
        ClaimScale base = all ? ClaimScale.FULL_REPORT : ClaimScale.FULL;
        return new ClaimScale(Math.min(seeds.count(), base.seeds()), base.dataSetPercent());
    }

    private static Table claimTable() {
        var table = new Table("", "", "claim");
        for (Claim claim : ClaimCatalogue.all())
            table.addRow(claim.id(), claim.verdict().toString(), claim.statement());
        return table;
    }

    /// Shows the claim's scenario with `hearsay sim --watch`.
    private int watch(Claim claim) throws IOException {
        if (!(claim.trials().getFirst().subject() instanceof Trial.Simulated simulated))
            throw usageError(
                    claim.id() + " is measured on real processes: there is nothing to watch.");
        var scenario = ClaimExperiment.buildScenario(claim, simulated, faults);
        Path directory = Files.createTempDirectory("hearsay-claim");
        Path file = directory.resolve(claim.id() + ".conf");
        // Files are deleted in reverse order of registration.
        directory.toFile().deleteOnExit();
        file.toFile().deleteOnExit();
        Files.writeString(file, ScenarioFormatter.of(scenario));
        List<String> args = new ArrayList<>(List.of(file.toString(), "--watch"));
        firstSeed().ifPresent(first -> args.addAll(List.of("--seed", Long.toString(first))));
        port.ifPresent(number -> args.addAll(List.of("--port", Integer.toString(number))));
        args.addAll(servers.toArguments());
        var sim = CommandLines.of(new SimCommand());
        sim.setOut(spec.commandLine().getOut()).setErr(spec.commandLine().getErr());
        return sim.execute(args.toArray(new String[0]));
    }

    private ParameterException usageError(String text) {
        return new ParameterException(spec.commandLine(), text);
    }
}
