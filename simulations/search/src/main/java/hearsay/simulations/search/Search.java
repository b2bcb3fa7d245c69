package hearsay.simulations.search;

import hearsay.gossip.version.Release;
import hearsay.node.version.ServerVersion;
import hearsay.simulations.simulator.answer.Verdict;
import hearsay.simulations.simulator.experiment.runner.Exploration;
import hearsay.simulations.simulator.experiment.runner.LocalExplorer;
import hearsay.simulations.simulator.experiment.runner.SeedResult;
import hearsay.simulations.simulator.judge.invariant.Invariant;
import hearsay.simulations.simulator.judge.invariant.InvariantResult;
import hearsay.simulations.simulator.run.scenario.Scenario;
import hearsay.simulations.simulator.run.syntax.ScenarioFormatter;
import hearsay.simulations.simulator.world.RulesPlan;
import hearsay.simulations.simulator.world.binary.ServerPlan;
import hearsay.simulations.simulator.world.binary.ServerProgram;
import hearsay.simulations.simulator.world.doubt.Doubt;
import hearsay.simulations.simulator.world.doubt.Doubt.Kind;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Stream;

/// Draws trials until its time or its runs are used up, and examines their results.
final class Search implements Exploration {

    /// @param examples the number of findings that are shrunk and written for each symptom
    /// @param maxRuns ends the search before its time, which makes one on a single thread
    ///   repeatable
    record Plan(long seed, Duration duration, long maxRuns, int examples) {}

    /// @param finding present if the journal has counted this run, which only lacks its folder
    private record Run(Trial trial, Optional<Tally.Finding> finding) {}

    private static final long REPORT_MILLIS = 10_000;

    private final Plan plan;
    private final ServerPlan servers;
    private final Optional<RulesPlan> rules;
    private final Journal journal;
    private final FindingWriter findings;
    private final Optional<RealTimeCheck> realTime;
    private final Consumer<String> progress;
    private final long startNanos = System.nanoTime();

    // Guarded by this.
    private final Tally tally = new Tally();
    private final Map<String, Integer> failures = new TreeMap<>();
    private final Set<Path> examplesInProgress = new HashSet<>(); // never iterated
    private final Map<Long, Run> started = new HashMap<>(); // never iterated
    private final Queue<Run> repeats = new ArrayDeque<>();
    private final Set<String> consultedRules = new TreeSet<>();
    private final TrialGenerator generator;
    private final long earlierMillis;
    private long probeCount;
    private long trialCount;
    private long reportedMillis;

    /// @param earlier the lines of the journal from before an interruption
    Search(
            Plan plan,
            ServerPlan servers,
            Optional<RulesPlan> rules,
            Journal journal,
            List<Journal.Line> earlier,
            FindingWriter findings,
            Optional<RealTimeCheck> realTime,
            Consumer<String> progress) {
        this.plan = plan;
        this.servers = servers;
        this.rules = rules;
        this.journal = journal;
        this.findings = findings;
        this.realTime = realTime;
        this.progress = progress;
        for (Journal.Line line : earlier) {
            consultedRules.addAll(line.consultedRules());
            line.notJudged().ifPresent(reason -> failures.merge(reason, 1, Integer::sum));
            // A folder is missing if its shrinking was interrupted, or if fewer were asked for.
            Optional<Tally.Finding> finding = tally.add(line);
            if (finding.filter(each -> each.runCount() == 1 && lacksFolder(each)).isPresent())
                repeats.add(new Run(line.trial().orElseThrow(), finding));
        }
        earlierMillis = tally.millis();
        reportedMillis = earlierMillis;
        // A search that resumes must not repeat its trials.
        generator =
                new TrialGenerator(
                        new SplittableRandom(plan.seed() + (tally.runCount() << Integer.SIZE)));
    }

    /// Records the time that the search has run.
    synchronized void finish() {
        journal.append(
                new Journal.Line(tally.runCount(), millis(), Optional.empty(), Optional.empty()));
    }

    synchronized Verdict verdict() {
        List<InvariantResult> violations = new ArrayList<>();
        for (Symptom symptom : tally.symptoms().keySet())
            violations.add(
                    new InvariantResult.Violated(
                            new Invariant(symptom.invariant(), ""), symptom.text(), 0, ""));
        List<Doubt> doubts = new ArrayList<>(Kind.NO_RESULT.ofEach(failures.keySet()));
        if (tally.runCount() == 0)
            doubts.add(
                    Kind.NO_RESULT.of(
                            "No run was completed. Give the search more time with --for."));
        else if (consultedRules.isEmpty() && failures.isEmpty())
            rules.map(RulesPlan::neverConsulted).map(Kind.UNUSED_RULES::of).ifPresent(doubts::add);
        if (rules.isPresent() && !consultedRules.isEmpty())
            for (String rule : rules.get().rulesClass().overrides())
                if (!consultedRules.contains(rule)) doubts.add(rules.get().untested(rule));
        return Verdict.of(violations, doubts);
    }

    Tally tally() {
        return tally;
    }

    /// Returns why runs could not be judged, with their numbers.
    Map<String, Integer> failures() {
        return failures;
    }

    private long millis() {
        return earlierMillis + Duration.ofNanos(System.nanoTime() - startNanos).toMillis();
    }

    private boolean isOver() {
        return System.nanoTime() - startNanos > plan.duration().toNanos();
    }

    @Override
    public synchronized Optional<Probe> next() {
        if (isOver()) return Optional.empty();
        if (!repeats.isEmpty()) return Optional.of(start(repeats.remove()));
        if (trialCount >= plan.maxRuns()) return Optional.empty();
        trialCount++;
        Trial trial =
                rules.isPresent() ? generator.drawForRules(releases()) : generator.draw(releases());
        return Optional.of(start(new Run(trial, Optional.empty())));
    }

    private List<Release> releases() {
        return servers.initial().stream()
                .map(program ->
                        program.map(ServerProgram::release).orElse(ServerVersion.DEFAULT.release()))
                .toList();
    }

    private Probe start(Run run) {
        var probe = new Probe(++probeCount, textOf(run.trial()));
        started.put(probe.number(), run);
        return probe;
    }

    @Override
    public void onComplete(SeedResult result) {
        Run run = take(result);
        Optional<Symptom> symptom = Symptom.of(result.failedVerdicts());
        if (!result.isOfCompletedProbe() && symptom.isEmpty()) {
            onFailure(run.trial(), describeFailure(result));
        } else if (run.finding().isPresent()) {
            writeExample(run.trial(), run.finding().get());
        } else {
            Optional<Trial> reduced =
                    symptom.map(found -> Trigger.reduce(run.trial(), each -> has(each, found)));
            record(reduced, symptom)
                    .ifPresent(finding -> writeExample(reduced.orElseThrow(), finding));
        }
    }

    private synchronized Run take(SeedResult result) {
        List<String> consulted = rules.map(result::consultedRules).orElse(List.of());
        if (consultedRules.addAll(consulted))
            journal.append(new Journal.Line(tally.runCount(), millis(), consulted));
        return Objects.requireNonNull(started.remove(result.seed()));
    }

    private boolean has(Trial trial, Symptom symptom) {
        return Symptom.of(scenarioOf(trial)).equals(Optional.of(symptom));
    }

    /// Returns a trial's scenario as an agent reads it.
    private Scenario scenarioOf(Trial trial) {
        return LocalExplorer.scenarioOf(new Probe(0, textOf(trial)), servers);
    }

    private String textOf(Trial trial) {
        Scenario scenario = trial.toScenario();
        return ScenarioFormatter.of(scenario.withWorld(scenario.world().withRules(rules)));
    }

    private static String describeFailure(SeedResult result) {
        for (InvariantResult verdict : result.failedVerdicts())
            if (verdict instanceof InvariantResult.Unknown unknown) return unknown.reason();
        return "This machine's agent is of an older version. Start it again.";
    }

    /// Keeps the first run with each reason, because a server that hangs may be a finding too.
    private synchronized void onFailure(Trial trial, String failure) {
        String reason = Symptom.withoutNames(failure.lines().findFirst().orElse(""));
        journal.append(
                new Journal.Line(
                        tally.runCount(),
                        millis(),
                        Optional.empty(),
                        Optional.empty(),
                        Optional.of(reason)));
        if (failures.merge(reason, 1, Integer::sum) > 1) return;
        try {
            progress.accept(
                    "Not judged: %s%n  %s"
                            .formatted(
                                    reason,
                                    findings.writeUnjudged(scenarioOf(trial), reason, failure)));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private synchronized Optional<Tally.Finding> record(
            Optional<Trial> trial, Optional<Symptom> symptom) {
        var line = new Journal.Line(tally.runCount() + 1, millis(), trial, symptom);
        Optional<Tally.Finding> finding = tally.add(line);
        boolean isReportDue = line.millis() - reportedMillis >= REPORT_MILLIS;
        if (isReportDue || symptom.isPresent()) journal.append(line);
        if (isReportDue) {
            reportedMillis = line.millis();
            progress.accept(
                    "%s s: %s runs, %s"
                            .formatted(line.millis() / 1000, line.runCount(), tally.describe()));
        }
        return finding;
    }

    private void writeExample(Trial trial, Tally.Finding finding) {
        if (!claim(finding)) return;
        Symptom symptom = finding.symptom();
        Path folder = findings.folderOf(symptom, finding.number());
        Optional<Scenario> smallest = shrinkAndWrite(trial, finding);
        if (smallest.isPresent()) {
            progress.accept(
                    "Found: %s, after %s%n  %s".formatted(symptom, finding.trigger(), folder));
            realTime.ifPresent(check -> check.submit(smallest.get(), symptom, folder));
        } else {
            release(folder);
            onFailure(trial, "The run does not repeat on this machine.\nIt had: " + symptom);
        }
    }

    /// Prefers a trial without Kubernetes, which shrinking does not remove.
    private Optional<Scenario> shrinkAndWrite(Trial trial, Tally.Finding finding) {
        Optional<Trial> plainest =
                Stream.concat(trial.withoutPods().stream(), Stream.of(trial))
                        .filter(each -> has(each, finding.symptom()))
                        .findFirst();
        if (plainest.isEmpty()) return Optional.empty();
        try {
            return findings.write(
                    scenarioOf(plainest.get()), finding.symptom(), finding.number(), this::isOver);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private synchronized void release(Path folder) {
        examplesInProgress.remove(folder);
    }

    private synchronized boolean claim(Tally.Finding finding) {
        return lacksFolder(finding)
                && examplesInProgress.add(findings.folderOf(finding.symptom(), finding.number()));
    }

    /// The text of a finding is written last, so a folder without it was interrupted.
    private boolean lacksFolder(Tally.Finding finding) {
        Path folder = findings.folderOf(finding.symptom(), finding.number());
        return finding.number() <= plan.examples() && !Files.exists(folder.resolve("finding.txt"));
    }
}
