package hearsay.simulations.launcher.deployment.input;

import hearsay.node.config.Directives;
import hearsay.simulations.launcher.deployment.Setting;
import hearsay.simulations.launcher.deployment.config.ConfigLine;
import hearsay.simulations.launcher.deployment.config.DirectiveRole;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/// Finds the lines of a redis.conf or sentinel.conf, and the settings in any other form of text.
final class ConfigParser {

    /// Nearly all directives have several words in their name, which titles rarely have.
    static final Pattern COMPOUND_NAME = Pattern.compile("[a-z][a-z0-9]*+(?:[-_.][a-z0-9]++)++");

    private static final Pattern PLAIN_VALUE =
            Pattern.compile("(?i)yes|no|-?\\d++(?:[kmg]b?)?|\"[^\"]*+\"");

    private ConfigParser() {}

    /// Records the directives among the lines that no other parser has understood, and those of
    /// Sentinels, which [SentinelConfParser] has read for their members.
    static void parseFiles(List<Line> lines, ParsedInput input) {
        List<Line> content = lines.stream().filter(line -> !line.isComment()).toList();
        boolean followsDirective = false;
        for (int i = 0; i < content.size(); i++) {
            Line line = content.get(i);
            String[] words = line.text().toLowerCase(Locale.ROOT).split("\\s+", 3);
            boolean isInFile =
                    followsDirective || (i + 1 < content.size() && isKnown(content.get(i + 1)));
            followsDirective = isKnown(line) || isUnknownDirective(line, words, isInFile);
            if (!followsDirective) continue;
            input.addConfigLine(line, new ConfigLine(line.text(), "line " + line.number(), false));
            // The other parsers decide whether a line about a member or a setting is understood.
            if (!words[0].matches("sentinel|replicaof|slaveof")
                    && Setting.findByName(words[0]).isEmpty()) line.consume();
        }
    }

    static boolean isDirective(String name) {
        return Directives.find(name) != null || DirectiveRole.of(name).isPresent();
    }

    private static boolean isKnown(Line line) {
        String[] words = line.text().toLowerCase(Locale.ROOT).split("\\s+", 3);
        if (words.length < 2) return false;
        if (words[0].equals("sentinel")) return isDirective("sentinel " + words[1]);
        return !line.rest().isEmpty() && isDirective(words[0]);
    }

    private static boolean isUnknownDirective(Line line, String[] words, boolean isInFile) {
        if (words.length < 2 || !line.rest().equals(line.text())) return false;
        if (words[0].equals("sentinel")) return COMPOUND_NAME.matcher(words[1]).matches();
        boolean hasPlainValue = words.length == 2 && PLAIN_VALUE.matcher(words[1]).matches();
        boolean isCompound = COMPOUND_NAME.matcher(words[0]).matches();
        if (words[0].endsWith(".conf")) return false;
        return isInFile
                ? isCompound || (hasPlainValue && line.text().matches("[a-z]{3,}+\\s.*"))
                : isCompound && hasPlainValue;
    }

    /// Finds the settings that decide a failover, whatever punctuation surrounds them.
    static void parseSettings(LineTokens tokens, ParsedInput input) {
        for (int index = 0; index < tokens.size(); index++)
            if (addSetting(tokens.line(index), tokens.get(index), tokens.get(index + 1), input))
                tokens.consume(index, index + 2);
    }

    /// @return false if the name is no [Setting], or the review cannot work with the value
    static boolean addSetting(Line line, String name, String text, ParsedInput input) {
        Optional<Setting> setting = Setting.findByName(name);
        String value = text.toLowerCase(Locale.ROOT);
        if (setting.isEmpty() || !setting.get().accepts(value)) return false;
        input.countEntry();
        input.configValues.add(
                new ParsedInput.ConfigValue(line.prompt(), line.number(), setting.get(), value));
        return true;
    }
}
