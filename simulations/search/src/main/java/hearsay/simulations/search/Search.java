package hearsay.simulations.search;

import hearsay.simulations.binary.ServerPlan;
import hearsay.simulations.campaign.Exploration;
import hearsay.simulations.campaign.LocalExplorer;
import hearsay.simulations.campaign.SeedResult;
import hearsay.simulations.check.Verdict;
import hearsay.simulations.scenario.RealServers;
import hearsay.simulations.scenario.Scenario;
import hearsay.simulations.scenario.ScenarioFormatter;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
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
import java.util.function.Consumer;
import java.util.stream.Stream;

/// Draws trials until its time or its runs are used up, and examines their results.
final class Search implements Exploration {

    /// @param examples the number of runs that are shrunk and written for each symptom
    /// @param maxRuns ends the search before its time, which makes one on a single thread
    ///   repeatable
    record Plan(long seed, Duration duration, long maxRuns, int examples) {}

    /// @param isRepeat whether the journal has counted this run, which only lacks its example
    private record Started(Trial trial, Probe probe, boolean isRepeat) {}

    private static final long REPORT_MILLIS = 10_000;

    private final Plan plan;
    private final ServerPlan servers;
    private final Journal journal;
    private final FindingWriter findings;
    private final Optional<RealTimeCheck> realTime;
    private final Consumer<String> progress;
    private final long startNanos = System.nanoTime();

    // Guarded by this.
    private final Tally tally = new Tally();
    private final Map<String, Integer> failures = new TreeMap<>();
    private final Set<Path> examplesInProgress = new HashSet<>(); // never iterated
    private final Map<Long, Started> started = new HashMap<>(); // never iterated
    private final Queue<Trial> repeats = new ArrayDeque<>();
    private final TrialGenerator generator;
    private final long earlierMillis;
    private long probeCount;
    private long trialCount;
    private long reportedMillis;

    /// @param earlier the lines of the journal from before an interruption
    Search(
            Plan plan,
            ServerPlan servers,
            Journal journal,
            List<Journal.Line> earlier,
            FindingWriter findings,
            Optional<RealTimeCheck> realTime,
            Consumer<String> progress) {
        this.plan = plan;
        this.servers = servers;
        this.journal = journal;
        this.findings = findings;
        this.realTime = realTime;
        this.progress = progress;
        for (Journal.Line line : earlier) {
            tally.add(line);
            line.trial().ifPresent(trial -> resume(trial, line));
        }
        earlierMillis = tally.millis();
        reportedMillis = earlierMillis;
        // A search that resumes must not repeat its trials.
        generator =
                new TrialGenerator(
                        new SplittableRandom(plan.seed() + (tally.runCount() << Integer.SIZE)));
    }

    /// An example is missing if its shrinking was interrupted, or if fewer were asked for.
    private void resume(Trial trial, Journal.Line line) {
        if (line.symptom().isEmpty()) return;
        Symptom symptom = line.symptom().get();
        long number = Objects.requireNonNull(tally.symptoms().get(symptom)).runCount();
        if (number <= plan.examples() && !isWritten(findings.folderOf(symptom, (int) number)))
            repeats.add(trial);
    }

    /// Records the time that the search has run.
    synchronized void finish() {
        journal.append(
                new Journal.Line(tally.runCount(), millis(), Optional.empty(), Optional.empty()));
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
        if (!repeats.isEmpty()) return Optional.of(start(repeats.remove(), true));
        if (trialCount >= plan.maxRuns()) return Optional.empty();
        trialCount++;
        return Optional.of(start(generator.draw(), false));
    }

    private Probe start(Trial trial, boolean isRepeat) {
        var probe = new Probe(++probeCount, ScenarioFormatter.of(trial.toScenario()));
        started.put(probe.number(), new Started(trial, probe, isRepeat));
        return probe;
    }

    @Override
    public void onComplete(SeedResult result) {
        Started run = take(result.seed());
        Optional<Symptom> symptom = Symptom.of(result.failedVerdicts());
        if (!result.isOfCompletedProbe() && symptom.isEmpty()) {
            onFailure(run.probe(), describeFailure(result));
            return;
        }
        if (!run.isRepeat()) record(run.trial(), symptom);
        symptom.ifPresent(found -> writeExample(run, found));
    }

    private synchronized Started take(long number) {
        return Objects.requireNonNull(started.remove(number));
    }

    private static String describeFailure(SeedResult result) {
        for (Verdict verdict : result.failedVerdicts())
            if (verdict instanceof Verdict.Unknown unknown) return unknown.reason();
        return "This machine's agent is of an older version. Start it again.";
    }

    /// Keeps the first run with each reason, because a server that hangs may be a finding too.
    private synchronized void onFailure(Probe probe, String failure) {
        String reason = Symptom.withoutNames(failure.lines().findFirst().orElse(""));
        if (failures.merge(reason, 1, Integer::sum) > 1) return;
        try {
            progress.accept(
                    "Not judged: %s%n  %s"
                            .formatted(
                                    reason,
                                    findings.writeUnjudged(
                                            LocalExplorer.scenarioOf(probe, servers),
                                            reason,
                                            failure)));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private synchronized void record(Trial trial, Optional<Symptom> symptom) {
        var line =
                new Journal.Line(
                        tally.runCount() + 1, millis(), symptom.map(found -> trial), symptom);
        tally.add(line);
        boolean isReportDue = line.millis() - reportedMillis >= REPORT_MILLIS;
        if (isReportDue || symptom.isPresent()) journal.append(line);
        if (!isReportDue) return;
        reportedMillis = line.millis();
        progress.accept(
                "%s s: %s runs, %s symptoms"
                        .formatted(line.millis() / 1000, line.runCount(), tally.symptoms().size()));
    }

    private void writeExample(Started run, Symptom symptom) {
        for (int number = 1; number <= plan.examples(); number++) {
            Path folder = findings.folderOf(symptom, number);
            if (!claim(folder)) continue;
            Optional<Scenario> smallest = shrinkAndWrite(run, symptom, number);
            if (smallest.isPresent()) {
                progress.accept("Found: %s%n  %s".formatted(symptom, folder));
                realTime.ifPresent(check -> check.submit(smallest.get(), symptom, folder));
            } else {
                release(folder);
                onFailure(
                        run.probe(),
                        "The run does not repeat on this machine.\nIt had: " + symptom);
            }
            return;
        }
    }

    private Optional<Scenario> shrinkAndWrite(Started run, Symptom symptom, int number) {
        Optional<Scenario> scenario =
                variantsOf(run)
                        .filter(each -> Symptom.of(each).equals(Optional.of(symptom)))
                        .findFirst();
        if (scenario.isEmpty()) return Optional.empty();
        try {
            return findings.write(scenario.get(), symptom, number, this::isOver);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// Returns the scenario of a run, preceded by one without Kubernetes, which shrinking does not
    /// remove.
    private Stream<Scenario> variantsOf(Started run) {
        return Stream.concat(
                run.trial().withoutPods().stream()
                        .map(trial -> RealServers.apply(trial.toScenario(), servers.initial())),
                Stream.of(LocalExplorer.scenarioOf(run.probe(), servers)));
    }

    private synchronized void release(Path folder) {
        examplesInProgress.remove(folder);
    }

    private synchronized boolean claim(Path folder) {
        return !isWritten(folder) && examplesInProgress.add(folder);
    }

    /// The text of a finding is written last, so a folder without it was interrupted.
    private static boolean isWritten(Path folder) {
        return Files.exists(folder.resolve("finding.txt"));
    }
}
