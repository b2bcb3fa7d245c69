package hearsay.simulations.virtual;

import hearsay.simulations.faults.text.ControlCharacters;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Rewrites the options in the simulator's advice as the methods of `Experiment`: `--set a=b`
/// becomes `set("a", "b")`. Whole command lines stay, because they are meant for a shell.
final class JavaWording {
    private static final String COMMAND_LINE = "hearsay (?:sim|replay|check) .*";
    private static final String SETTING =
            "--set\\s\"?(?<name>[\\w.-]*\\w)(?:=(?<value>[^\"\\n-]+(?=\")|[^\\s)]*[\\w%])\"?)?";
    private static final String HEARTBEATS = "--heartbeats\\s(?<heartbeats>\\w+)";
    private static final String OPTION =
            "--(?<option>set|sweep|seeds|limit|confidence|strict|server|parallel|out|accept)\\b";
    private static final Pattern MENTION =
            Pattern.compile(
                    "(?<![\\w-])(?:"
                            + String.join("|", COMMAND_LINE, SETTING, HEARTBEATS, OPTION)
                            + ")");

    private JavaWording() {}

    /// Also escapes control characters, because build tools print the text to a terminal.
    static String of(String text) {
        return MENTION.matcher(ControlCharacters.escape(text))
                .replaceAll(mention -> Matcher.quoteReplacement(translate(mention)));
    }

    private static String translate(MatchResult mention) {
        if (mention.group("name") != null)
            return setCall(mention.group("name"), mention.group("value"));
        if (mention.group("heartbeats") != null)
            return setCall("world.heartbeats", mention.group("heartbeats"));
        return switch (mention.group("option")) {
            case null -> mention.group();
            case "accept" -> "acceptDoubt(…)";
            case String option -> option + "(…)";
        };
    }

    private static String setCall(String name, @Nullable String value) {
        return "set(\"%s\", %s)".formatted(name, value == null ? "…" : '"' + value + '"');
    }
}
