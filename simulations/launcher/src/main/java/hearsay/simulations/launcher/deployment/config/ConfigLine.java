package hearsay.simulations.launcher.deployment.config;

import hearsay.node.config.ByteStrings;
import hearsay.node.config.ConfigTokenizer;
import hearsay.node.config.Directive;
import hearsay.node.config.Directives;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/// One directive: a line of a file, an option of a command line, or a pair in the reply to CONFIG
/// GET.
///
/// @param text the line in the syntax of redis.conf
/// @param location for messages, such as `line 3 of redis.conf`
/// @param isReported true if a running server reported the value, which it has thus accepted
public record ConfigLine(String text, String location, boolean isReported) {

    /// Marks a value that the input does not show, such as a Secret. It is a private-use character.
    public static final String HIDDEN = "\uE000";

    /// Returns the line, unless it is blank or a comment.
    public static Optional<ConfigLine> of(String text, String location) {
        String line = text.strip();
        return line.isEmpty() || line.startsWith("#")
                ? Optional.empty()
                : Optional.of(new ConfigLine(line, location, false));
    }

    public static ConfigLine reported(String name, String value, String location) {
        return new ConfigLine(name + " " + quote(value), location, true);
    }

    /// Returns the value as one argument of a line.
    public static String quote(String value) {
        return ConfigTokenizer.quote(ByteStrings.of(value));
    }

    /// Returns the directive's current name, even if the line uses an alias.
    public String name() {
        String name = words().isEmpty() ? "" : words().getFirst().toLowerCase(Locale.ROOT);
        Directive<?> directive = Directives.find(name);
        return directive == null ? name : directive.name();
    }

    public List<String> arguments() {
        return words().stream().skip(1).toList();
    }

    /// Returns the name in [DirectiveRole]'s table, which has two words for a Sentinel's
    /// directives.
    String tableName() {
        boolean isSentinel = name().equals("sentinel") && !arguments().isEmpty();
        return isSentinel ? "sentinel " + arguments().getFirst().toLowerCase(Locale.ROOT) : name();
    }

    boolean hasHiddenValue() {
        return arguments().stream().anyMatch(argument -> argument.contains(HIDDEN));
    }

    /// With unbalanced quotes, which the server refuses, the words are those between spaces.
    private List<String> words() {
        List<String> words = ConfigTokenizer.split(ByteStrings.of(text));
        return words == null
                ? List.of(text.split("\\s+", -1))
                : words.stream().map(ByteStrings::toText).toList();
    }
}
