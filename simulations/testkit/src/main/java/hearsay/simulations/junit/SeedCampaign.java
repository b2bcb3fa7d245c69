package hearsay.simulations.junit;

import hearsay.simulations.testkit.hosting.Simulator;
import hearsay.simulations.testkit.hosting.TestDoubt;
import java.lang.annotation.Annotation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.extension.ExtensionConfigurationException;

/// Runs a [Simulated] test with one seed after another, and reports the first that fails.
final class SeedCampaign {

    private static final String SEED_PROPERTY = "hearsay.seed";

    /// @param thrown a copy of the test's exception, or null
    /// @param isSkipped whether the exception is a failed assumption
    private record Run(Simulator.Outcome outcome, @Nullable Throwable thrown, boolean isSkipped) {

        /// Returns why the seed failed; empty if it passed.
        String failure() {
            String causes =
                    Stream.of(
                                    outcome.lostAssertion(),
                                    outcome.problem(),
                                    thrown == null ? "" : thrown.toString())
                            .filter(cause -> !cause.isEmpty())
                            .collect(Collectors.joining("\nThen: "));
            return causes.isEmpty() ? outcome.missedFault() : causes;
        }
    }

    private final Simulated settings;
    private final Annotation fixture;
    private final TestLifecycle test;
    private final Simulator.Plan plan;

    /// The doubts about the application, from the seed that has come closest to testing it.
    private volatile @Nullable List<TestDoubt> bestDoubts;

    /// The first doubt of each kind about the code of the test, which counts in any seed.
    private final Map<TestDoubt.Kind, TestDoubt> codeDoubts = new ConcurrentSkipListMap<>();

    private volatile String defaults = "";
    private volatile boolean acceptsUnfinishedThreads;

    /// @param fixture the annotation that requests the nodes
    SeedCampaign(Simulated settings, Annotation fixture, TestLifecycle test) {
        requirePositive("seeds", settings.seeds());
        requirePositive("timeLimitSeconds", settings.timeLimitSeconds());
        this.settings = settings;
        this.fixture = fixture;
        this.test = test;
        plan =
                new Simulator.Plan(
                        List.of(settings.faults()),
                        settings.randomFaults(),
                        Duration.ofSeconds(settings.timeLimitSeconds()),
                        test.testClass().getClassLoader(),
                        RequestedServer.find().orElse(settings.server()),
                        settings.capacity());
    }

    /// Returns the doubts about the test. One seed that has reached the application is enough.
    List<TestDoubt> doubts() {
        var all = new ArrayList<>(codeDoubts.values());
        all.addAll(Objects.requireNonNullElse(bestDoubts, List.of()));
        return all;
    }

    private void recordDoubts(Nodes nodes) {
        acceptsUnfinishedThreads = nodes.accepts(TestDoubt.Kind.UNFINISHED_THREAD);
        var doubts = new ArrayList<TestDoubt>();
        for (TestDoubt doubt : nodes.doubts()) {
            if (doubt.kind() == TestDoubt.Kind.LATE_RECORDING)
                codeDoubts.putIfAbsent(doubt.kind(), doubt);
            else doubts.add(doubt);
        }
        List<TestDoubt> best = bestDoubts;
        if (best == null || severity(doubts) < severity(best)) bestDoubts = doubts;
    }

    private static int severity(List<TestDoubt> doubts) {
        return doubts.stream().mapToInt(doubt -> doubt.isWarning() ? 1 : 2).max().orElse(0);
    }

    private static void requirePositive(String attribute, int value) {
        if (value < 1)
            throw new ExtensionConfigurationException(
                    attribute + " must be at least 1, but was " + value);
    }

    /// @throws AssertionError if a seed fails, or if a fault took effect with no seed
    void run() {
        String selected = System.getProperty(SEED_PROPERTY, "");
        long firstSeed = selected.isEmpty() ? settings.firstSeed() : parseSeed(selected);
        int count = selected.isEmpty() ? settings.seeds() : 1;
        int passedCount = 0;
        long faultCount = 0;
        Duration elapsed = Duration.ZERO;
        String skipReason = "";
        String lastHash = "";
        var idleFaults = new LinkedHashMap<String, String>();
        for (int i = 0; i < count; i++) {
            if (Thread.currentThread().isInterrupted())
                throw new AssertionError("interrupted after " + i + " of " + count + " seeds");
            Run run = simulate(firstSeed + i);
            if (run.isSkipped()) {
                skipReason = run.failure();
                continue;
            }
            if (!run.failure().isEmpty()) throw report(firstSeed + i, run);
            if (passedCount++ == 0) idleFaults.putAll(run.outcome().idleFaults());
            idleFaults.keySet().retainAll(run.outcome().idleFaults().keySet());
            lastHash = "seed %s has hash %016x".formatted(firstSeed + i, run.outcome().hash());
            if (!acceptsUnfinishedThreads && !run.outcome().unfinishedThreads().isEmpty())
                codeDoubts.putIfAbsent(
                        TestDoubt.Kind.UNFINISHED_THREAD,
                        TestDoubt.Kind.UNFINISHED_THREAD.because(
                                "With seed %s, the threads %s outlived the test and never finished, so their remaining assertions did not run. Join or stop them."
                                        .formatted(
                                                firstSeed + i, run.outcome().unfinishedThreads())));
            faultCount += run.outcome().faultCount();
            elapsed = elapsed.plus(run.outcome().elapsed());
        }
        Assumptions.assumeTrue(passedCount > 0, "every seed was skipped: " + skipReason);
        if (!idleFaults.isEmpty() && selected.isEmpty()) {
            var idle = idleFaults.entrySet().iterator().next();
            throw new AssertionError(
                    "the fault '%s' took effect with no seed, so the test did not exercise it: %s. A seed took %s on average."
                            .formatted(
                                    idle.getKey(),
                                    idle.getValue(),
                                    format(elapsed.dividedBy(passedCount))));
        }
        System.out.printf(
                "%s: %s of %s seeds passed, with %s scheduled faults in %s of virtual time; %s%n",
                shortName(), passedCount, count, faultCount, format(elapsed), lastHash);
    }

    private static long parseSeed(String text) {
        try {
            return Long.parseLong(text.strip());
        } catch (NumberFormatException e) {
            throw new ExtensionConfigurationException(
                    SEED_PROPERTY + " must be a whole number, but was '" + text + "'", e);
        }
    }

    private Run simulate(long seed) {
        var thrown = new AtomicReference<@Nullable Throwable>();
        var isSkipped = new AtomicBoolean();
        var outcome =
                HostingLoader.simulator()
                        .run(
                                plan,
                                seed,
                                hosting -> {
                                    Nodes nodes =
                                            HostingLoader.with(
                                                    hosting,
                                                    () -> HearsayExtension.Kind.start(fixture));
                                    defaults = nodes.describeDefaults();
                                    return copies -> {
                                        HostingLoader.useOnThisThread(hosting);
                                        Throwable failure = test.run(copies, nodes);
                                        if (failure == null) recordDoubts(nodes);
                                        if (failure == null) failure = nodes.takeUnappliedFaults();
                                        isSkipped.set(
                                                failure != null
                                                        && TestLifecycle.isFailedAssumption(
                                                                failure));
                                        thrown.set(
                                                failure == null ? null : ThrowableCopy.of(failure));
                                        return failure;
                                    };
                                });
        // A test that was stopped may have caught, or thrown, whatever stopped it.
        return outcome.problem().isEmpty()
                ? new Run(
                        outcome, thrown.get(), isSkipped.get() && outcome.lostAssertion().isEmpty())
                : new Run(outcome, null, false);
    }

    private AssertionError report(long seed, Run run) {
        var outcome = run.outcome();
        String name = test.testClass().getName() + "." + test.methodName() + "-seed-" + seed;
        var file = FailureLogFile.write(name, outcome.eventLog().get());
        String message =
                """
                seed %s failed after %s of virtual time: %s
                %s
                Repeat it with @Simulated(firstSeed = %s, seeds = 1, …), or: mvn test -Dtest='%s' -D%s=%s%s
                %sThe end of the event log%s:
                %s\
                """
                        .formatted(
                                seed,
                                format(outcome.elapsed()),
                                run.failure() + adviceOn(run.failure()),
                                compare(run, simulate(seed)),
                                seed,
                                shortName(),
                                SEED_PROPERTY,
                                seed,
                                plan.server().equals(settings.server())
                                        ? ""
                                        : " -D%s='%s'"
                                                .formatted(
                                                        RequestedServer.PROPERTY,
                                                        plan.server().replace("'", "'\\''")),
                                defaults,
                                file == null ? "" : " (all of it is in " + file + ")",
                                outcome.excerpt().get().stripTrailing());
        return new AssertionError(message, run.thrown());
    }

    /// Mockito's own advice is to use its inline mock maker, which a simulation cannot.
    private static String adviceOn(String failure) {
        return failure.contains("org.mockito.exceptions.base.")
                        || failure.contains("org.mockito.exceptions.misusing.")
                ? "\nIn virtual time, Mockito mocks by subclassing, whatever its settings. It cannot mock final classes, final or static methods, or constructors: put those behind an interface."
                : "";
    }

    private static String compare(Run first, Run second) {
        if (first.outcome().hash() == second.outcome().hash() && !second.failure().isEmpty())
            return "A second run failed with the same event log, hash %016x."
                    .formatted(first.outcome().hash());
        List<String> firstLines = first.outcome().eventLog().get().lines().toList();
        List<String> secondLines = second.outcome().eventLog().get().lines().toList();
        int common = 0;
        while (common < Math.min(firstLines.size(), secondLines.size())
                && firstLines.get(common).equals(secondLines.get(common))) common++;
        return "THE SEED DOES NOT REPEAT: a second run %s, and the event logs agree for %s of %s lines. The test depends on something outside the simulation, such as a file."
                .formatted(
                        second.failure().isEmpty() ? "passed" : "took another course",
                        common,
                        firstLines.size());
    }

    private String shortName() {
        String name = test.testClass().getName();
        return name.substring(name.lastIndexOf('.') + 1) + "#" + test.methodName();
    }

    private static String format(Duration time) {
        return String.format(Locale.ROOT, "%.3f s", time.toMillis() / 1000.0);
    }
}
