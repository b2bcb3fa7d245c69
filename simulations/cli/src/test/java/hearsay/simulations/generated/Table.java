package hearsay.simulations.generated;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.random.RandomGenerator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Parses the tables of worlds, features and harms.
///
/// ```
/// <name> text                      defines a macro for the lines below
/// [cluster sentinel] entries       begins a section: its topologies, and entries for all its rows
/// key = (a|b); key = <name>        a row of entries, with a random choice
/// ```
///
/// [Draft] explains the keys.
final class Table {

    private static final Pattern MACRO = Pattern.compile("(<\\w+>) (.*)");
    private static final Pattern SECTION = Pattern.compile("\\[([a-z ]+)] ?(.*)");
    private static final Pattern INNERMOST_CHOICE = Pattern.compile("\\(([^()]*)\\)");

    record Row(List<String> topologies, List<String> section, List<String> entries) {}

    private Table() {}

    static List<Row> read(String name) {
        Map<String, String> macros = new TreeMap<>();
        List<Row> rows = new ArrayList<>();
        List<String> topologies = List.of();
        List<String> section = List.of();
        for (String line : TextFiles.resource(name)) {
            if (line.isBlank() || line.startsWith("#")) continue;
            for (var macro : macros.entrySet())
                line = line.replace(macro.getKey(), macro.getValue());
            Matcher macro = MACRO.matcher(line);
            Matcher heading = SECTION.matcher(line);
            if (macro.matches()) macros.put(macro.group(1), macro.group(2));
            else if (heading.matches()) {
                topologies = List.of(heading.group(1).split(" "));
                section = split(heading.group(2));
            } else rows.add(new Row(topologies, section, split(line)));
        }
        return List.copyOf(rows);
    }

    /// Replaces each choice by one of its alternatives.
    static String resolve(String template, RandomGenerator random) {
        Matcher choice = INNERMOST_CHOICE.matcher(template);
        if (!choice.find()) return template;
        String chosen = pick(List.of(choice.group(1).split("\\|", -1)), random);
        return resolve(choice.replaceFirst(Matcher.quoteReplacement(chosen)), random);
    }

    static <T> T pick(List<T> alternatives, RandomGenerator random) {
        return alternatives.get(random.nextInt(alternatives.size()));
    }

    private static List<String> split(String entries) {
        return entries.isEmpty() ? List.of() : List.of(entries.split("; "));
    }
}
