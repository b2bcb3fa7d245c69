package hearsay.simulations.generated;

import com.typesafe.config.ConfigFactory;
import hearsay.node.config.Directives;
import hearsay.simulations.simulator.world.ModelledDirectives;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Lists the words of the scenario language, as Hearsay's errors about an unknown word name them.
///
/// A word is the path of a key, or `fault NAME`, `on EVENT`, `kind NAME` or `directive NAME`. The
/// words of faults include the keys of their times.
final class Vocabulary {

    private static final Pattern CHOICES = Pattern.compile("'unheard'; expected .*?one of (.*)");
    private static final Pattern KEY = Pattern.compile("([a-z-]+) = ([a-z-]*)");

    private Vocabulary() {}

    static Set<String> ofLanguage(Cli cli) {
        Set<String> words = new TreeSet<>();
        addKeys("", cli, words);
        addKeys("workload.", cli, words);
        addKeys("world.nodes.7000.", cli, words);
        for (String name : choices("fault = at = 1s, unheard = 1", cli)) words.add("fault " + name);
        for (String name : choices("fault = on = unheard, crash = all", cli))
            words.add("on " + name);
        for (String name : choices("workload.kind = unheard", cli)) words.add("kind " + name);
        for (var directive : Directives.ALL)
            if (ModelledDirectives.roleOf(directive) == ModelledDirectives.Role.ACTS)
                words.add("directive " + directive.name());
        return words;
    }

    /// Returns the words that an entry of a draft uses.
    static Set<String> of(String entry) {
        String key = Draft.keyOf(entry);
        String value = Draft.valueOf(entry);
        if (key.equals("fault"))
            return KEY.matcher(value)
                    .results()
                    .flatMap(word ->
                            Stream.of(
                                    "fault " + word.group(1), word.group(1) + " " + word.group(2)))
                    .collect(Collectors.toSet());
        if (key.equals("load"))
            return Set.of("kind " + ConfigFactory.parseString(value).getString("kind"));
        Set<String> words = new TreeSet<>();
        words.add(key);
        if (key.equals("workload.kind")) words.add("kind " + value);
        if (key.startsWith("world.redis-conf."))
            words.add(key.replace("world.redis-conf.", "directive "));
        for (var leaf : ConfigFactory.parseString(entry).entrySet())
            for (String path = normalize(leaf.getKey());
                    !path.isEmpty();
                    path = path.replaceFirst("\\.?[^.]+$", "")) words.add(path);
        return words;
    }

    private static void addKeys(String section, Cli cli, Set<String> words) {
        for (String key : choices(section + "unheard = 1", cli)) {
            words.add(normalize(section + key));
            // These sections have names, or keys that are listed elsewhere.
            if (!key.matches("redis-conf|invariants|steps|fix|rate-changes")
                    && !section.contains("nodes")) addKeys(section + key + ".", cli, words);
        }
    }

    private static List<String> choices(String entry, Cli cli) {
        var draft =
                new Draft(
                                1,
                                List.of(
                                        "lasts = invalid",
                                        "workload.kind = sets",
                                        "workload.arrivals = independent"))
                        .with(entry);
        Matcher choices = CHOICES.matcher(cli.execute(draft.toString()).errors());
        return choices.find() ? List.of(choices.group(1).split(", ")) : List.of();
    }

    /// All nodes have the same keys, and so do all probes.
    private static String normalize(String path) {
        return path.replaceAll("\\.\"?70\\d\\d\"?", "")
                .replaceAll("(startup|liveness|readiness)\\.(?=.)", "probe.");
    }
}
