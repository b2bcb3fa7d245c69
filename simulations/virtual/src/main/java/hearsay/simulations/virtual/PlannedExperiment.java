package hearsay.simulations.virtual;

import hearsay.simulations.simulator.command.sim.ServerOption;
import hearsay.simulations.simulator.command.specification.ProtocolTest;
import hearsay.simulations.simulator.command.specification.RuleRuns;
import hearsay.simulations.simulator.command.specification.TestedServer;
import hearsay.simulations.simulator.experiment.museum.KnownBug;
import hearsay.simulations.simulator.experiment.rerun.Rerunner;
import hearsay.simulations.simulator.experiment.rerun.SecondRuns;
import hearsay.simulations.simulator.experiment.runner.Experiment;
import hearsay.simulations.simulator.experiment.runner.Results;
import hearsay.simulations.simulator.experiment.runner.RunJournal;
import hearsay.simulations.simulator.experiment.runner.SeedRange;
import hearsay.simulations.simulator.experiment.runner.Sweep;
import hearsay.simulations.simulator.experiment.runner.Variant;
import hearsay.simulations.simulator.experiment.runner.VariantResults;
import hearsay.simulations.simulator.experiment.runner.WorldPool;
import hearsay.simulations.simulator.judge.limit.Criteria;
import hearsay.simulations.simulator.judge.limit.Limit;
import hearsay.simulations.simulator.judge.limit.LimitSyntax;
import hearsay.simulations.simulator.judge.metric.Unit;
import hearsay.simulations.simulator.output.report.CommandLineBuilder;
import hearsay.simulations.simulator.output.report.OutputDirectory;
import hearsay.simulations.simulator.run.scenario.Scenario;
import hearsay.simulations.simulator.run.scenario.Study;
import hearsay.simulations.simulator.run.syntax.RealServers;
import hearsay.simulations.simulator.run.syntax.ScenarioCatalogue;
import hearsay.simulations.simulator.world.binary.ServerProgram;
import hearsay.simulations.simulator.world.doubt.Doubt.Kind;
import hearsay.simulations.testkit.hosting.Experiments.Argument;
import hearsay.simulations.testkit.hosting.Experiments.Option;
import hearsay.simulations.testkit.hosting.Experiments.Plan;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import java.util.stream.Stream;

/// Builds and runs the experiment that a user's program has described.
record PlannedExperiment(Plan plan) {

    ExperimentAnswer run() throws IOException, InterruptedException {
        var sweep =
                new Sweep(
                        valuesOf(Option.SWEEP)
                                .map(words ->
                                        new Sweep.Axis(
                                                words.getFirst(), words.subList(1, words.size())))
                                .toList(),
                        settings());
        return plan.isProtocolTest() ? runProtocolTest(sweep) : runScenario(sweep);
    }

    private ExperimentAnswer runScenario(Sweep sweep) throws IOException, InterruptedException {
        List<Optional<ServerProgram>> programs =
                all(Option.SERVER).stream().map(ServerOption::find).toList();
        SeedRange seeds = seeds().orElse(SeedRange.DEFAULT);
        List<Variant> variants =
                sweep.variants(
                        settings -> load(settings, programs),
                        seeds,
                        programs.stream().anyMatch(Optional::isPresent));
        Optional<Path> directory = last(Option.OUT).map(Path::of);
        if (directory.isPresent()) {
            Optional<String> conflict = OutputDirectory.findSummaryConflict(directory.get());
            if (conflict.isPresent()) throw new IllegalArgumentException(conflict.get());
        }
        Results first =
                experimentOf(variants)
                        .asChoice()
                        .journal(
                                directory.map(path ->
                                        new RunJournal(
                                                path,
                                                RulesClassPath.withDependencies(variants),
                                                /* resumes= */ true)))
                        .run();
        Rerunner rerunner = rerunner(programs);
        boolean isSweep = !first.first().variant().settings().isEmpty();
        SecondRuns settled = isSweep ? SecondRuns.NONE : rerunner.settle(first.first());
        var answer =
                new ExperimentAnswer(
                        isSweep
                                ? rerunner.settle(first, sweep::settingsOf)
                                : Results.ofChoice(List.of(settled.applyTo(first.first()))),
                        sweep,
                        commandOf(variants, plan.scenario(), all(Option.SERVER)),
                        Optional.empty(),
                        lazyAdvice(rerunner, first.first(), settled));
        if (directory.isPresent()) answer.save(directory.get());
        return answer;
    }

    private Rerunner rerunner(List<Optional<ServerProgram>> programs) {
        return new Rerunner(
                changes -> {
                    SortedMap<String, String> settings = settings();
                    settings.putAll(changes);
                    return load(settings, programs);
                },
                OptionalInt.empty(),
                variants -> experimentOf(variants).run().variants());
    }

    /// Most tests pass without printing their answer, and so need no advice.
    private static Supplier<SecondRuns> lazyAdvice(
            Rerunner rerunner, VariantResults first, SecondRuns settled) {
        var made = new AtomicReference<SecondRuns>();
        return () -> {
            if (made.get() == null) made.set(advise(rerunner, first, settled));
            return Objects.requireNonNull(made.get());
        };
    }

    private static SecondRuns advise(Rerunner rerunner, VariantResults first, SecondRuns settled) {
        try {
            return rerunner.advise(first, settled);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return settled;
        }
    }

    private Scenario load(
            SortedMap<String, String> settings, List<Optional<ServerProgram>> programs) {
        if (ScenarioCatalogue.isKnownBugName(plan.scenario())
                && !settings.containsKey(KnownBug.RULES_PARAMETER))
            throw new IllegalArgumentException(
                    "An exhibit compares a bug with its fix, which hearsay sim does. To run it as a plain scenario, set or sweep its rules.");
        boolean areAllReal = !programs.isEmpty() && programs.stream().allMatch(Optional::isPresent);
        Scenario scenario =
                RealServers.apply(
                        ScenarioCatalogue.find(plan.scenario(), settings, areAllReal), programs);
        scenario.requireObservableMessages();
        if (scenario.programs().stream().anyMatch(program -> program.kind().equals("class")))
            throw new IllegalArgumentException(
                    "Experiment cannot run workloads with kind = class. Use VirtualTime.check, or hearsay sim --class-path.");
        return scenario.withCriteria(Study.combine(scenario, criteria()));
    }

    private ExperimentAnswer runProtocolTest(Sweep sweep) throws IOException, InterruptedException {
        if (!sweep.axes().isEmpty()
                || last(Option.OUT).isPresent()
                || all(Option.SERVER).size() > 1)
            throw new IllegalArgumentException(
                    "A protocol test takes one server, and neither sweep nor out. Use Experiment.of for those.");
        var server = TestedServer.find(last(Option.SERVER).orElse("model"));
        List<ProtocolTest> tests =
                ProtocolTest.load(
                        List.of(plan.scenario()), settings(), server.program().isPresent());
        if (tests.size() > 1)
            throw new IllegalArgumentException(
                    "%s has %s tests. Name one of them, or call tests()."
                            .formatted(plan.scenario(), tests.size()));
        Scenario written = tests.getFirst().scenario();
        Scenario test = written.withCriteria(written.criteria().with(criteria()));
        var runs =
                new RuleRuns(
                        test,
                        server,
                        seeds().orElse(SeedRange.defaultFor(test)),
                        /* needsDiagram= */ false);
        Results results = experimentOf(List.of(runs.variant())).run();
        SortedMap<String, String> settings = settings();
        if (server.program().isEmpty())
            settings.put("world.version", results.first().scenario().world().modelVersion());
        var command =
                commandOf(
                        List.of(results.first().variant()),
                        tests.getFirst().name(),
                        server.program().isEmpty() ? List.of() : all(Option.SERVER));
        return new ExperimentAnswer(
                results,
                new Sweep(List.of(), settings),
                command,
                Optional.of(runs.resultOf(results.first())),
                () -> SecondRuns.NONE);
    }

    private Experiment experimentOf(List<Variant> variants) {
        return new Experiment(variants)
                .threads(last(Option.PARALLEL).map(Integer::parseInt).orElse(WorldPool.CORES));
    }

    private CommandLineBuilder commandOf(
            List<Variant> variants, String scenario, List<String> servers) {
        return new CommandLineBuilder(
                scenario,
                settings(),
                List.of(),
                RulesClassPath.of(variants),
                Optional.empty(),
                servers,
                criteria());
    }

    private Criteria criteria() {
        return new Criteria(
                valuesOf(Option.LIMIT).map(PlannedExperiment::limitOf).toList(),
                last(Option.CONFIDENCE)
                        .map(Criteria::parseConfidence)
                        .orElse(OptionalDouble.empty()),
                !all(Option.STRICT).isEmpty(),
                all(Option.ACCEPT).stream().map(Kind::parseWarning).toList());
    }

    private static Limit limitOf(List<String> words) {
        if (words.size() == 1) return Limit.parse(words.getFirst());
        var metric = LimitSyntax.parseMetric(words.getFirst());
        // The syntax of limits would read a fraction, while the metric's values are percentages.
        if (metric.unit() == Unit.SHARE && words.getLast().matches("0\\..*|1"))
            throw new IllegalArgumentException(
                    "%s is in percent, as in 99.5, but its limit was %s"
                            .formatted(metric.name(), words.getLast()));
        return Limit.parse(
                "worst %s %s %s"
                        .formatted(
                                metric.name(), metric.isLowWorse() ? ">=" : "<=", words.getLast()));
    }

    private Optional<SeedRange> seeds() {
        return last(Option.SEEDS).map(SeedRange::parse);
    }

    private SortedMap<String, String> settings() {
        SortedMap<String, String> settings = new TreeMap<>();
        valuesOf(Option.SET).forEach(words -> settings.put(words.getFirst(), words.getLast()));
        return settings;
    }

    private Optional<String> last(Option option) {
        return all(option).reversed().stream().findFirst();
    }

    private List<String> all(Option option) {
        return valuesOf(option).map(List::getFirst).toList();
    }

    private Stream<List<String>> valuesOf(Option option) {
        return plan.arguments().stream()
                .filter(argument -> argument.option() == option)
                .map(Argument::values);
    }
}
