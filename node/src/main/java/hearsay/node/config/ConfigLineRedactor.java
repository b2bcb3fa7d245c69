package hearsay.node.config;

import java.util.regex.Pattern;

/// Redacts passwords from a line of redis.conf so that it can be quoted in an error.
///
/// The line is invalid, so it cannot be parsed reliably: a quote or a letter of the directive may
/// be missing. Everything after a name that suggests a password is therefore hidden.
final class ConfigLineRedactor {

    private static final Pattern DIRECTIVE_NAME =
            Pattern.compile("[\\s\"']*(?:sentinel[\\s\"']+)?([\\w-]*)", Pattern.CASE_INSENSITIVE);

    /// Matches the start of a `user` line, up to the user's name. A mistyped rule can hold a
    /// password anywhere.
    private static final Pattern USER_NAME = Pattern.compile("\\S+\\s+[\\w\"'.:@-]+");

    private ConfigLineRedactor() {}

    static String of(String line) {
        var matcher = DIRECTIVE_NAME.matcher(line);
        if (!matcher.lookingAt()) return line;
        var name = matcher.group(1);
        if (matcher.end() == line.length()) return line;
        if (name.equalsIgnoreCase("user")) {
            var user = USER_NAME.matcher(line);
            return line.substring(0, user.lookingAt() ? user.end() : matcher.end()) + " (redacted)";
        }
        if (!isSecret(ConfigTokenizer.toLowerCase(name))) return line;
        return line.substring(0, matcher.end()) + " (redacted)";
    }

    private static boolean isSecret(String name) {
        var directive = Directives.find(name);
        return name.contains("pass")
                || directive != null && directive.is(Directive.Trait.SENSITIVE);
    }
}
