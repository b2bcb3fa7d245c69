package hearsay.simulations.simulator.run.syntax;

import static hearsay.simulations.simulator.run.scenario.BuiltInSources.DIRECTORY;
import static hearsay.simulations.simulator.run.scenario.BuiltInSources.SUFFIX;

import hearsay.simulations.faults.syntax.SpellingSuggester;
import hearsay.simulations.faults.text.InputException;
import hearsay.simulations.faults.text.TextFileReader;
import hearsay.simulations.simulator.run.scenario.BuiltInSources;
import hearsay.simulations.simulator.run.scenario.Scenario;
import hearsay.simulations.syntax.InvalidScenarioException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/// The scenarios that ship with Hearsay, one file each in the resource directory `scenarios`.
/// Scenarios that reproduce known Redis bugs are in the subdirectory `museum`, and their names
/// start with `museum/`.
public final class ScenarioCatalogue {

    private static final String KNOWN_BUG_PREFIX = "museum/";

    /// The tests of the protocol specification have names such as `protocol/election/majority`.
    public static final String PROTOCOL_PREFIX = "protocol/";

    private static final List<String> PROTOCOL_SECTIONS =
            List.of(
                    "gossip",
                    "failure",
                    "election",
                    "epoch",
                    "manual",
                    "replica",
                    "routing",
                    "migration",
                    "replication",
                    "sentinel");

    private ScenarioCatalogue() {}

    /// Returns the names of the tests of the protocol specification, section by section.
    public static List<String> protocolNames() {
        return PROTOCOL_SECTIONS.stream()
                .map(section -> PROTOCOL_PREFIX + section + "/")
                .flatMap(prefix -> names(DIRECTORY + "/" + prefix).stream().map(prefix::concat))
                .toList();
    }

    /// Returns the tests in a part of the specification, such as `election` or `election/majority`.
    public static List<String> protocolNames(String part) {
        return protocolNames().stream()
                .filter(name -> ("/" + name + "/").contains("/" + part + "/"))
                .toList();
    }

    /// Returns whether the argument names tests of the specification rather than a user's files.
    public static boolean isProtocolName(String nameOrFile) {
        return nameOrFile.startsWith(PROTOCOL_PREFIX)
                && nameOrFile.indexOf('.') < 0
                && !Files.exists(Path.of(nameOrFile));
    }

    /// Returns the scenario names in alphabetical order, excluding the known-bug scenarios.
    public static List<String> names() {
        return names(DIRECTORY);
    }

    /// Returns the names of the known-bug scenarios, such as `museum/data-age`, in alphabetical
    /// order.
    public static List<String> knownBugNames() {
        return names(DIRECTORY + "/" + KNOWN_BUG_PREFIX).stream()
                .map(KNOWN_BUG_PREFIX::concat)
                .toList();
    }

    private static List<String> names(String path) {
        return ResourceDirectory.names(ScenarioCatalogue.class, path, SUFFIX);
    }

    /// Loads a built-in scenario with its default parameters.
    ///
    /// @throws InvalidScenarioException if no scenario has that name
    public static Scenario scenario(String name) {
        return scenario(name, new TreeMap<>());
    }

    /// Loads a built-in scenario with the given parameter values.
    ///
    /// @param settings parameter values by name
    /// @throws InvalidScenarioException if no scenario has that name, or a setting is invalid
    public static Scenario scenario(String name, SortedMap<String, String> settings) {
        return ScenarioFile.read(readSource(name), name + SUFFIX, settings);
    }

    /// Returns the source text of a built-in scenario.
    ///
    /// @throws InvalidScenarioException if no scenario has that name
    public static String readSource(String name) {
        var source = BuiltInSources.find(name);
        if (source.isPresent()) return source.get();
        List<String> candidates =
                name.startsWith(KNOWN_BUG_PREFIX)
                        ? knownBugNames()
                        : name.startsWith(PROTOCOL_PREFIX) ? protocolNames() : names();
        String suggestion =
                knownBugNames().contains(KNOWN_BUG_PREFIX + name)
                        ? "'" + KNOWN_BUG_PREFIX + name + "'"
                        : SpellingSuggester.formatChoices(name, candidates);
        throw new InvalidScenarioException(
                List.of(
                        new InvalidScenarioException.Problem(
                                name,
                                0,
                                "there is neither a scenario nor a file of that name; expected "
                                        + suggestion)));
    }

    /// Loads a built-in scenario or a file in order to run it, and executes the servers that it
    /// names. The argument denotes a file if it contains a dot or a slash, or if it is not a
    /// built-in name and such a file exists.
    ///
    /// @throws InvalidScenarioException if the scenario is missing or invalid
    public static Scenario find(String nameOrFile, SortedMap<String, String> settings) {
        return find(nameOrFile, settings, false);
    }

    /// @param isForRealServers true if no node is modelled, so that a file may set any directive
    public static Scenario find(
            String nameOrFile, SortedMap<String, String> settings, boolean isForRealServers) {
        return RealServers.probeNamed(read(nameOrFile, settings, ReadOptions.of(isForRealServers)));
    }

    /// Returns whether the argument denotes a user's file rather than a built-in scenario.
    public static boolean isFile(String nameOrFile) {
        if (isKnownBugName(nameOrFile) || isProtocolName(nameOrFile)) return false;
        return nameOrFile.indexOf('/') >= 0
                || nameOrFile.indexOf('.') >= 0
                || (Files.isRegularFile(Path.of(nameOrFile)) && !names().contains(nameOrFile));
    }

    /// Like [#find(String, SortedMap)], but executes nothing.
    public static Scenario read(
            String nameOrFile, SortedMap<String, String> settings, ReadOptions options) {
        if (!isFile(nameOrFile)) return scenario(nameOrFile, settings);
        if (!Files.exists(Path.of(nameOrFile)) || Files.isDirectory(Path.of(nameOrFile)))
            throw new InvalidScenarioException(
                    List.of(
                            new InvalidScenarioException.Problem(
                                    nameOrFile, 0, unreadableReason(nameOrFile))));
        try {
            return ScenarioFile.read(
                    TextFileReader.read(Path.of(nameOrFile)), nameOrFile, settings, options);
        } catch (InputException e) {
            throw new InvalidScenarioException(
                    List.of(
                            new InvalidScenarioException.Problem(
                                    nameOrFile, e.line(), e.reason())));
        }
    }

    /// Returns whether the argument names a known-bug scenario rather than a user's file.
    public static boolean isKnownBugName(String nameOrFile) {
        return nameOrFile.startsWith(KNOWN_BUG_PREFIX)
                && nameOrFile.indexOf('.') < 0
                && !Files.exists(Path.of(nameOrFile));
    }

    private static String unreadableReason(String file) {
        Path path = Path.of(file);
        if (Files.isDirectory(path))
            return "is a directory; expected a file, or the name of a built-in scenario";
        String name = ScenarioFile.nameOf(file);
        return names().contains(name)
                ? "there is no such file; the built-in scenario is called " + name
                : "there is no such file";
    }
}
