package hearsay.simulations.generated;

import java.util.List;
import java.util.stream.Stream;

/// A part of the scenario language that the generator can add to a scenario.
///
/// @param template the feature's own entry
/// @param context the entries without which it would have no effect
record Feature(String template, List<String> topologies, List<String> context) {

    static final List<Feature> ALL = Table.read("features.txt").stream().map(Feature::of).toList();

    enum Group {
        FAULT,
        WORKLOAD,
        PATTERN,
        WORLD
    }

    private static Feature of(Table.Row row) {
        var context = Stream.concat(row.section().stream(), row.entries().stream().skip(1));
        return new Feature(row.entries().getFirst(), row.topologies(), context.toList());
    }

    Group group() {
        if (template.startsWith("fault ")) return Group.FAULT;
        if (template.startsWith("load ")) return Group.PATTERN;
        return template.startsWith("workload.") ? Group.WORKLOAD : Group.WORLD;
    }
}
