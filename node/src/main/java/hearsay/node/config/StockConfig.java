package hearsay.node.config;

import hearsay.node.version.ServerVersion;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/// The configuration of a server version that starts without a file, to which others are compared.
/// Values are in the form of CONFIG GET.
public record StockConfig(ServerVersion version) {

    /// Returns the current name of a directive that may be given by its alias.
    public static String canonicalName(String name) {
        Directive<?> directive = Directives.find(name);
        return directive == null ? name : directive.name();
    }

    public List<String> names() {
        return DirectiveTable.of(version).all().stream().map(Directive::name).toList();
    }

    /// Returns the default; empty if this version lacks the directive.
    public Optional<String> get(String name) {
        return Optional.ofNullable(DirectiveTable.of(version).find(name))
                .map(Directive::formatDefault);
    }

    /// Returns the value that a directive has after some lines; empty if this version refuses them.
    ///
    /// @param lines the arguments of each line of redis.conf, separated by line breaks
    public Optional<String> normalize(String name, String lines) {
        Directive<?> directive = DirectiveTable.of(version).find(name);
        if (directive == null) return Optional.empty();
        Object value = directive.defaultValue();
        boolean isFirst = true;
        try {
            for (String line : lines.split("\n", -1)) {
                Object parsed = directive.parse(argumentsOf(directive, line), value);
                value = isFirst ? parsed : directive.merge(value, parsed);
                isFirst = false;
            }
        } catch (ConfigException _) {
            return Optional.empty();
        }
        return Optional.of(directive.format(value));
    }

    /// Returns those of the expected values that a server with these directives does not have.
    public SortedMap<String, String> findMissing(
            Map<String, String> expected, Map<String, String> directives) {
        SortedMap<String, String> missing = new TreeMap<>();
        expected.forEach((name, value) -> {
            String lines = directives.get(name);
            String actual =
                    lines == null ? get(name).orElse("") : normalize(name, lines).orElse(lines);
            if (!actual.equals(value)) missing.put(name, value);
        });
        return missing;
    }

    /// Returns whether a directive has its default after the lines, which are as in [#normalize].
    public boolean isDefault(String name, String lines) {
        return get(name).isPresent() && get(name).equals(normalize(name, lines));
    }

    private static List<String> argumentsOf(Directive<?> directive, String line) {
        List<String> words = ConfigTokenizer.split(line);
        boolean isMultiArg = directive.type().isMultiArg();
        if (words != null && words.size() == 1 && isMultiArg)
            words = ConfigTokenizer.split(words.getFirst());
        if (words == null || (words.size() > 1 && !isMultiArg))
            throw new ConfigException("wrong number of arguments");
        return words.isEmpty() ? List.of("") : words;
    }
}
