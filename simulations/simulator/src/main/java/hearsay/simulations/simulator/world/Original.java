package hearsay.simulations.simulator.world;

import hearsay.simulations.simulator.world.doubt.Doubt;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The relation of a world to the deployment that it copies.
///
/// @param targets for each of the user's names, such as a port or an address, the ports in the copy
/// @param refusals for each name that selects no single node, the reason
/// @param notes doubts about what the copy has added, renamed or left out
/// @param masterName the name under which the user's Sentinels monitor their master
public record Original(
        SortedMap<String, String> targets,
        SortedMap<String, String> refusals,
        List<Doubt> notes,
        Optional<String> masterName) {

    public static final Original NONE = ofNotes(List.of());

    /// Matches a word of a target, together with a word before it that changes its meaning.
    private static final Pattern NAME =
            Pattern.compile("(?:(?:slot|key|any|zone|machine) +(?!of ))?[^\\s,]+");

    private static final Pattern PLACEHOLDER = Pattern.compile("((?:id|host)-of:)(\\S+)");

    private static final Pattern ADDRESS = Pattern.compile("host-of:(\\S+) +(\\d+)\\b");

    public static Original ofNotes(List<Doubt> notes) {
        return new Original(new TreeMap<>(), new TreeMap<>(), List.copyOf(notes), Optional.empty());
    }

    public boolean isCopy() {
        return notes.stream().anyMatch(note -> note.kind() == Doubt.Kind.COPIED_INPUT);
    }

    public Original withNotes(List<Doubt> newNotes) {
        return new Original(targets, refusals, newNotes, masterName);
    }

    /// Returns the words of a target that [#resolve] may replace.
    public static List<String> namesIn(String target) {
        return NAME.matcher(target).results().map(name -> name.group()).toList();
    }

    /// Returns the names after `id-of:` and `host-of:`.
    public static List<String> namesInCommand(String command) {
        return PLACEHOLDER.matcher(command).results().map(name -> name.group(2)).toList();
    }

    /// Replaces the user's names in a target by the ports of the copy.
    ///
    /// @throws IllegalArgumentException if a name is ambiguous, or its node was left out
    public String resolve(String target) {
        return NAME.matcher(target)
                .replaceAll(name -> Matcher.quoteReplacement(resolveName(name.group())));
    }

    /// Replaces the user's names after `id-of:` and `host-of:`, and the port that follows a host.
    public String resolveInCommand(String command) {
        String withPorts =
                ADDRESS.matcher(command)
                        .replaceAll(match ->
                                Matcher.quoteReplacement(
                                        "host-of:%s %s"
                                                .formatted(
                                                        match.group(1),
                                                        resolveName(
                                                                refusals.containsKey(match.group(2))
                                                                        ? match.group(1)
                                                                        : match.group(2)))));
        return PLACEHOLDER
                .matcher(withPorts)
                .replaceAll(match ->
                        Matcher.quoteReplacement(match.group(1) + resolveName(match.group(2))));
    }

    private String resolveName(String name) {
        String refusal = refusals.get(name);
        if (refusal != null) throw new IllegalArgumentException("'%s' %s".formatted(name, refusal));
        return targets.getOrDefault(name, name);
    }
}
