package hearsay.simulations.launcher.deployment.input;

import hearsay.node.config.ByteStrings;
import hearsay.node.config.ConfigTokenizer;
import hearsay.simulations.launcher.deployment.Address;
import hearsay.simulations.launcher.deployment.Member;
import hearsay.simulations.launcher.deployment.Setting;
import hearsay.simulations.launcher.deployment.config.ConfigLine;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Parses the replies to CONFIG GET, ACL LIST and COMMAND INFO, and notices where a server has
/// refused to show its settings.
final class ConfigReplyParser {

    /// The line that [LiveQuery] writes for a server that is alive but has another password.
    static final String REFUSED_LOGIN = "refuses the login";

    private static final Pattern QUOTED = Pattern.compile("\"(?:[^\"\\\\]++|\\\\.)*+\"");
    private static final Pattern NUMBERING = Pattern.compile("^(?:\\d{1,5}[).#] *+)++");
    private static final Pattern RESP_MARKER = Pattern.compile("[*$%]\\d{1,9}|[\\[\\]{}],?");
    private static final Pattern ERROR =
            Pattern.compile("(?:\\(error\\)|-?(?:ERR|NOPERM|NOAUTH|WRONGPASS|DENIED)\\b).*");

    /// Directives that are also fields of other replies.
    private static final Set<String> AMBIGUOUS_NAMES =
            Set.of("port", "tls-port", "availability-zone", "slave-priority", "replica-announced");

    private record Value(String text, Line line, boolean isQuoted) {}

    private final ParsedInput input;
    private final List<Value> values = new ArrayList<>();

    private ConfigReplyParser(ParsedInput input) {
        this.input = input;
    }

    /// Must run before the other parsers, which drop errors and empty replies.
    static void parseRefusals(List<Line> lines, ParsedInput input) {
        Set<String> servers = new LinkedHashSet<>();
        for (Line line : lines) {
            Prompt prompt = line.prompt();
            String server = prompt.server().map(Address::toString).orElse("line " + line.number());
            boolean isError = ERROR.matcher(line.text()).matches();
            if (isError
                    && (prompt.isCommand("config", "get") || line.text().endsWith(REFUSED_LOGIN))) {
                servers.add(server);
                line.consume();
            } else if (prompt.isCommand("command", "info") && line.text().endsWith("(nil)")) {
                input.notices.unknown(
                        "the command %s, which is renamed or disabled on a server",
                        prompt.command().getLast().toUpperCase(Locale.ROOT));
                line.consume();
            }
        }
        if (!servers.isEmpty())
            input.notices.unknown(
                    "the settings that CONFIG GET was refused for (%s), which need a --user and --pass that may read them",
                    Member.abbreviate(List.copyOf(servers)));
    }

    static void parse(List<Line> lines, ParsedInput input) {
        var parser = new ConfigReplyParser(input);
        for (Line line : lines)
            if (!line.isComment() && (!line.rest().isEmpty() || line.text().endsWith("\"\"")))
                parser.split(line);
        parser.pair();
    }

    /// A terminal, JSON and CSV quote each value. A pipe prints one on each line.
    private void split(Line line) {
        String text = NUMBERING.matcher(line.text()).replaceFirst("");
        if (RESP_MARKER.matcher(text).matches() && line.prompt().isCommand("config", "get")) {
            line.consume();
        } else if (text.matches("[\\[{ ]*+\".*")) {
            Matcher quoted = QUOTED.matcher(text);
            while (quoted.find()) {
                List<String> words = ConfigTokenizer.split(ByteStrings.of(quoted.group()));
                String value = words == null ? "" : ByteStrings.toText(words.getFirst());
                values.add(new Value(value, line, true));
            }
        } else values.add(new Value(text, line, false));
    }

    private void pair() {
        Set<Line> understood = new HashSet<>();
        Set<Line> rejected = new HashSet<>();
        boolean followsPair = false;
        int index = 0;
        while (index < values.size()) {
            int count = take(index, followsPair);
            followsPair = count > 0;
            for (Value value : values.subList(index, index + Math.max(1, count)))
                (followsPair ? understood : rejected).add(value.line());
            index += Math.max(1, count);
        }
        understood.removeAll(rejected);
        understood.forEach(Line::consume);
    }

    /// Returns the number of values that were understood, from this one on.
    private int take(int index, boolean followsPair) {
        Value first = values.get(index);
        Line line = first.line();
        String location =
                line.prompt().server().map(Address::toString).orElse("line " + line.number());
        if (first.isQuoted() && first.text().startsWith("user ")) {
            input.addConfigLine(line, new ConfigLine(first.text(), location, true));
            return 1;
        }
        String name = first.text().toLowerCase(Locale.ROOT);
        if (!isName(first, followsPair)) return 0;
        boolean hasValue =
                index + 1 < values.size() && isValueOf(name, first, values.get(index + 1));
        String value = hasValue ? values.get(index + 1).text() : "";
        if (Setting.findByName(name).isPresent()) {
            if (!ConfigParser.addSetting(line, name, value, input)) return 0;
        } else if (hasValue || ConfigParser.isDirective(name)) {
            // Empty, `replicaof` is no valid line. Pasting loses a `bind` of `* -::*` in a pipe.
            if (!value.isEmpty() || !name.matches("bind|replicaof|slaveof"))
                input.addConfigLine(line, ConfigLine.reported(name, value, location));
        } else return 0;
        return hasValue ? 2 : 1;
    }

    private static boolean isName(Value value, boolean followsPair) {
        String name = value.text();
        boolean isInReply = followsPair || value.line().prompt().isCommand("config", "get");
        boolean isCompound = ConfigParser.COMPOUND_NAME.matcher(name).matches();
        if (name.contains(" ") || name.equals("sentinel")) return false;
        if (!ConfigParser.isDirective(name))
            return isInReply && (isCompound || (value.isQuoted() && name.matches("[a-z]++")));
        return isInReply || (!AMBIGUOUS_NAMES.contains(name) && (isCompound || value.isQuoted()));
    }

    /// An empty value is a blank line in a pipe, which is gone by now.
    private static boolean isValueOf(String name, Value first, Value next) {
        if (!first.line().prompt().equals(next.line().prompt())) return false;
        if (next.isQuoted() || first.isQuoted()) return next.isQuoted() && first.isQuoted();
        // These have values such as `save` and `user`, and are never empty.
        if (name.matches("shutdown-on-sig\\w+|syslog-facility")) return true;
        boolean followsBlank = next.line().number() > first.line().number() + 1;
        return !ConfigParser.isDirective(next.text())
                && !(followsBlank && next.text().matches("[a-z]++(?:-[a-z0-9]++){2,}+"));
    }
}
