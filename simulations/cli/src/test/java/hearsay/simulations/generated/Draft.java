package hearsay.simulations.generated;

import java.util.ArrayList;
import java.util.List;
import java.util.random.RandomGenerator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// A scenario as a list of entries, which can be added and removed one by one.
///
/// @param entries each is `key = value`. `workload.KEY` belongs to the first workload. `fault` and
///   `load` may be repeated, and hold a whole fault and a whole further workload
record Draft(long seed, List<String> entries) {

    private static final String WORKLOAD = "workload.";

    static String keyOf(String entry) {
        return entry.substring(0, entry.indexOf(" = "));
    }

    static String valueOf(String entry) {
        return entry.substring(entry.indexOf(" = ") + 3);
    }

    Draft with(String entry) {
        String key = keyOf(entry);
        var result = new ArrayList<>(entries);
        if (!key.matches("fault|load")) result.removeIf(old -> keyOf(old).equals(key));
        result.add(entry);
        return new Draft(seed, List.copyOf(result));
    }

    Draft with(List<String> templates, RandomGenerator random) {
        Draft result = this;
        for (String template : templates) result = result.with(Table.resolve(template, random));
        return result;
    }

    Draft withSeed(long newSeed) {
        return new Draft(newSeed, entries);
    }

    /// Removes the entries in which the regular expression occurs.
    Draft without(String regex) {
        return new Draft(
                seed,
                entries.stream().filter(Pattern.compile(regex).asPredicate().negate()).toList());
    }

    /// Returns whether the regular expression occurs in an entry.
    boolean has(String regex) {
        return entries.stream().anyMatch(Pattern.compile(regex).asPredicate());
    }

    List<String> values(String key) {
        return entries.stream()
                .filter(entry -> keyOf(entry).equals(key))
                .map(Draft::valueOf)
                .toList();
    }

    double seconds(String key, double byDefault) {
        return values(key).stream().map(Draft::parseSeconds).findFirst().orElse(byDefault);
    }

    static double parseSeconds(String duration) {
        return Double.parseDouble(duration.replaceAll("m?s", ""))
                / (duration.endsWith("ms") ? 1000 : 1);
    }

    double lasts() {
        return seconds("lasts", 60);
    }

    boolean hasOperation() {
        return has("^fault.* (rolling-restart|rolling-update|drain|reshard) =");
    }

    boolean mayEndEarly() {
        return has("^(steps|ends-when-healthy)");
    }

    boolean hasIndependentArrivals() {
        return !has("^workload.arrivals = after-reply");
    }

    /// Returns the text of the scenario file.
    @Override
    public String toString() {
        List<String> lines = new ArrayList<>(List.of("about = generated", "seed = " + seed));
        lines.addAll(without("^(fault |load |workload\\.)").entries);
        List<String> workloads = new ArrayList<>(values("load"));
        workloads.addFirst(
                entries.stream()
                        .filter(entry -> entry.startsWith(WORKLOAD))
                        .map(entry -> entry.substring(WORKLOAD.length()))
                        .collect(Collectors.joining(", ")));
        lines.add("workloads = " + formatList(workloads));
        lines.add("faults = " + formatList(values("fault")));
        return String.join(", ", lines);
    }

    private static String formatList(List<String> objects) {
        return objects.stream().map(object -> "{ " + object + " }").toList().toString();
    }
}
