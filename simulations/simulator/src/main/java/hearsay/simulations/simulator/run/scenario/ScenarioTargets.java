package hearsay.simulations.simulator.run.scenario;

import hearsay.simulations.faults.syntax.FaultKeywords;
import hearsay.simulations.faults.syntax.ScenarioSection;
import hearsay.simulations.observer.protocol.FieldType;
import hearsay.simulations.simulator.world.Original;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;

/// The words by which a scenario selects nodes. They are collected before its world is built,
/// because they decide how a real deployment is copied.
///
/// @param isBuiltIn true if the scenario ships with Hearsay, and so says nothing about the user's
///   deployment
/// @param isStudy true if the scenario's times follow the settings of the copy
public record ScenarioTargets(SortedSet<String> words, boolean isBuiltIn, boolean isStudy) {

    private static final Set<String> TARGET_KEYS =
            Set.of("node", "from", "to", "of", "replica-of", "write-fixture");
    private static final List<String> NESTING_KEYS = List.of("random", "any-order", "with");

    public static ScenarioTargets of(ScenarioSection document, String file) {
        SortedSet<String> words = new TreeSet<>();
        for (String key : List.of("faults", "steps"))
            for (ScenarioSection entry : document.sections(key)) collect(entry, words);
        ScenarioSection nodes = document.section("world").section("nodes");
        words.addAll(nodes.keys());
        for (String key : nodes.keys()) collect(nodes.section(key), words);
        boolean isBuiltIn = isBuiltIn(document, file);
        return new ScenarioTargets(words, isBuiltIn, isBuiltIn && file.startsWith(Study.PREFIX));
    }

    private static void collect(ScenarioSection entry, Set<String> words) {
        ScenarioSection section = entry.withoutAliases();
        for (String key : section.keys())
            if (TARGET_KEYS.contains(key)
                    || FaultKeywords.PARSERS.containsKey(key)
                    || FieldType.of(key) == FieldType.NODES)
                words.addAll(Original.namesIn(section.text(key, "")));
        words.addAll(Original.namesInCommand(section.text("command", "")));
        for (String key : NESTING_KEYS)
            for (ScenarioSection inner : section.sections(key)) collect(inner, words);
    }

    /// A user's file in the working directory may have the name of a built-in scenario, so the
    /// description must match too.
    public static boolean isBuiltIn(ScenarioSection document, String file) {
        String name = file.replaceFirst("\\.conf$", "");
        String about = '"' + document.text("about", "") + '"';
        return BuiltInSources.find(name).filter(source -> source.contains(about)).isPresent();
    }
}
