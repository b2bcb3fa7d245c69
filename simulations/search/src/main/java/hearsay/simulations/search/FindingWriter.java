package hearsay.simulations.search;

import hearsay.simulations.console.ProgramName;
import hearsay.simulations.console.ShellQuoting;
import hearsay.simulations.simulator.experiment.runner.Shrinker;
import hearsay.simulations.simulator.judge.invariant.Invariant;
import hearsay.simulations.simulator.judge.invariant.InvariantResult;
import hearsay.simulations.simulator.output.page.RunData;
import hearsay.simulations.simulator.output.page.SavedPage;
import hearsay.simulations.simulator.output.report.OutputDirectory;
import hearsay.simulations.simulator.output.report.ViolationFormatter;
import hearsay.simulations.simulator.run.RunPlan;
import hearsay.simulations.simulator.run.RunResult;
import hearsay.simulations.simulator.run.ScenarioRun;
import hearsay.simulations.simulator.run.scenario.Scenario;
import hearsay.simulations.simulator.run.syntax.ScenarioFormatter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/// Shrinks a run that has a symptom, and writes it to a folder that a maintainer can use.
final class FindingWriter {

    private static final int MAX_ATTEMPTS = 80;
    private static final int MAX_NAME_LENGTH = 60;

    private static final Invariant RESPONSIVENESS =
            new Invariant(Symptom.ENDLESS_LOOP.invariant(), "A server returns to its event loop.");

    private final Path directory;
    private final List<String> serverArguments;

    /// @param serverArguments the options that name the servers and the user's classes on a command
    ///   line
    FindingWriter(Path directory, List<String> serverArguments) {
        this.directory = directory;
        this.serverArguments = serverArguments;
    }

    /// Returns the folder of a symptom, which has one folder for each finding.
    Path folderOf(Symptom symptom) {
        String words =
                symptom.text()
                        .toLowerCase(Locale.ROOT)
                        .replaceAll("\\bn\\b", "")
                        .replaceAll("[^a-z]+", "-");
        String name =
                words.substring(0, Math.min(words.length(), MAX_NAME_LENGTH))
                        .replaceAll("^-|-$", "");
        return directory.resolve("%s-%04x".formatted(name, symptom.toString().hashCode() & 0xffff));
    }

    Path folderOf(Symptom symptom, int number) {
        return folderOf(symptom).resolve(Integer.toString(number));
    }

    /// Writes an example, and returns its shrunk scenario; empty if that does not repeat.
    ///
    /// @param found a scenario that has the symptom with its seed
    /// @param isOver tests whether the search has ended, which cuts the shrinking short
    Optional<Scenario> write(Scenario found, Symptom symptom, int number, BooleanSupplier isOver)
            throws IOException {
        long seed = found.seed().orElseThrow();
        Predicate<Scenario> shows =
                candidate ->
                        !isOver.getAsBoolean()
                                && Symptom.of(candidate).equals(Optional.of(symptom));
        // Fixed times and ports are easier to read, and to shrink, than events and roles.
        Scenario resolved = found.with(found.workloads(), record(found, seed).injectedFaults());
        Scenario shrunk =
                new Shrinker(shows, _ -> {}, MAX_ATTEMPTS)
                        .shrink(shows.test(resolved) ? resolved : found);
        Scenario smallest = FindingSteps.of(shrunk, symptom, shows);
        RunResult result = record(smallest, smallest.seed().orElseThrow());
        Optional<InvariantResult.Violated> violation = Symptom.violationIn(result.verdicts());
        // A machine that stalls makes a turn look endless.
        if (violation.isEmpty()) return Optional.empty();
        Path folder = folderOf(symptom, number);
        new OutputDirectory(folder).write(result);
        String replay =
                symptom.equals(Symptom.ENDLESS_LOOP)
                        ? commandFor("sim", folder.resolve("story.conf"))
                        : commandFor("replay", folder);
        new SavedPage(folder.resolve("run.html")).write(new RunData(result, replay));
        Files.writeString(
                folder.resolve("finding.txt"),
                describe(result, violation.get(), replay)
                        + "As a protocol test: %s%n"
                                .formatted(
                                        commandFor(
                                                "check protocol", folder.resolve("story.conf"))));
        return Optional.of(smallest);
    }

    private static RunResult record(Scenario scenario, long seed) {
        return ScenarioRun.start(
                RunPlan.of(scenario, seed).recorded(),
                run -> run.completeOrViolate(RESPONSIVENESS));
    }

    /// Writes a run that ended without a verdict, and returns its folder.
    Path writeUnjudged(Scenario scenario, String reason, String failure) throws IOException {
        Path folder = Files.createDirectories(folderOf(new Symptom("", "not judged: " + reason)));
        Path file = Files.writeString(folder.resolve("story.conf"), ScenarioFormatter.of(scenario));
        Files.writeString(
                folder.resolve("error.txt"),
                "%s%n%nRun it again: %s%n".formatted(failure, commandFor("sim", file)));
        return folder;
    }

    private String commandFor(String name, Path input) {
        return "%s %s %s".formatted(ProgramName.NAME, name, ShellQuoting.quote(input.toString()))
                + serverArguments.stream()
                        .map(argument -> " " + ShellQuoting.quote(argument))
                        .collect(Collectors.joining());
    }

    private static String describe(
            RunResult result, InvariantResult.Violated violation, String replay) {
        return """
        Servers:  %s
        Expected: %s
        Happened: %s

        The scenario, with seed %s:

        %s
        %s\
        """
                .formatted(
                        String.join(" and ", result.scenario().world().servers().describe())
                                + result.scenario().world().describeRules(),
                        violation.invariant().description(),
                        result.eventLog().names().replaceIds(violation.text()),
                        result.seed(),
                        ScenarioFormatter.of(result.scenario()),
                        ViolationFormatter.format(result, violation, replay));
    }
}
