package hearsay.simulations.simulator.command.specification;

import hearsay.simulations.faults.syntax.SpellingSuggester;
import hearsay.simulations.simulator.run.scenario.Scenario;
import hearsay.simulations.simulator.run.step.Step;
import hearsay.simulations.simulator.run.syntax.ReadOptions;
import hearsay.simulations.simulator.run.syntax.ScenarioCatalogue;
import hearsay.simulations.syntax.InvalidScenarioException;
import java.io.IOException;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.function.Function;
import java.util.stream.Stream;

/// A scenario whose steps state a rule.
///
/// @param name the argument with which `sim` runs it
public record ProtocolTest(String name, Scenario scenario) {

    private static final String SOURCE_DIRECTORY =
            "simulations/simulator/src/main/resources/scenarios/";

    /// Returns its path. That of a built-in test is relative to a clone of Hearsay.
    String file() {
        return ScenarioCatalogue.isProtocolName(name) ? SOURCE_DIRECTORY + name + ".conf" : name;
    }

    /// Returns the name of its directory.
    String section() {
        Path parent = Path.of(name).getParent();
        return parent == null ? "tests" : String.valueOf(parent.getFileName());
    }

    /// Returns whether a node has its own version or server.
    boolean choosesServers() {
        return scenario.world().observedNodes().stream()
                .anyMatch(node -> node.overrides().choosesServer());
    }

    /// Reads tests, and executes nothing.
    ///
    /// @param arguments files, directories, and sections or tests of the specification; none for
    ///   all of that
    /// @throws InvalidScenarioException with the errors of all tests
    public static List<ProtocolTest> load(
            List<String> arguments, SortedMap<String, String> settings, boolean isForRealServers)
            throws IOException {
        return load(
                arguments,
                name -> ScenarioCatalogue.read(name, settings, ReadOptions.of(isForRealServers)));
    }

    static List<ProtocolTest> load(List<String> arguments, Function<String, Scenario> reader)
            throws IOException {
        Set<String> names =
                new LinkedHashSet<>(
                        arguments.isEmpty() ? ScenarioCatalogue.protocolNames() : List.of());
        for (String argument : arguments) names.addAll(expand(argument));
        List<ProtocolTest> tests = new ArrayList<>();
        List<InvalidScenarioException.Problem> errors = new ArrayList<>();
        for (String name : names) {
            try {
                Scenario scenario = reader.apply(name);
                scenario.requireObservableMessages();
                if (!checksSomething(scenario))
                    throw error(
                            name,
                            "tests nothing; expected steps with an expect, a never or a reply, or with an invariant that is switched on");

                tests.add(new ProtocolTest(name, scenario));
            } catch (InvalidScenarioException e) {
                errors.addAll(e.problems());
            }
        }
        if (!errors.isEmpty()) throw new InvalidScenarioException(errors);
        return tests;
    }

    private static boolean checksSomething(Scenario scenario) {
        return scenario.hasSteps()
                && (!scenario.requiredInvariants().isEmpty()
                        || scenario.expectations().steps().stream()
                                .flatMap(Step::flatten)
                                .anyMatch(Step::isCheck));
    }

    /// Returns the tests in a file, a directory or a part of the specification.
    public static List<String> expand(String argument) throws IOException {
        if (Files.isRegularFile(Path.of(argument))) return List.of(argument);
        if (Files.isDirectory(Path.of(argument))) {
            try (Stream<Path> files = Files.walk(Path.of(argument), FileVisitOption.FOLLOW_LINKS)) {
                List<String> names =
                        files.filter(file ->
                                        String.valueOf(file.getFileName())
                                                        .matches("(?i)[^.].*\\.conf")
                                                && !Files.isDirectory(file))
                                .map(Path::toString)
                                .sorted()
                                .toList();
                if (names.isEmpty())
                    throw error(
                            argument,
                            "has no tests; expected files whose names end in .conf, or protocol/NAME for a section of the specification");
                return names;
            }
        }
        List<String> names = ScenarioCatalogue.protocolNames(argument);
        if (names.isEmpty())
            throw error(
                    argument,
                    "is neither a file, a directory nor a part of the specification; expected "
                            + SpellingSuggester.formatChoices(
                                    argument,
                                    ScenarioCatalogue.protocolNames().stream()
                                            .map(name -> name.split("/", -1)[1])
                                            .distinct()
                                            .toList()));
        return names;
    }

    private static InvalidScenarioException error(String where, String text) {
        return new InvalidScenarioException(
                List.of(new InvalidScenarioException.Problem(where, 0, text)));
    }
}
