package hearsay.simulations.faults.fault;

import hearsay.node.command.Commands;
import hearsay.node.config.SizeSyntax;
import hearsay.node.dispatch.Command;
import hearsay.node.dispatch.CommandTable;
import hearsay.node.fault.ClientFaultRule;
import hearsay.node.fault.ClientFaultRule.Action;
import hearsay.node.fault.ClientFaultRule.CutReply;
import hearsay.node.fault.ClientFaultRule.DelayCommand;
import hearsay.node.fault.ClientFaultRule.DelayReply;
import hearsay.node.fault.ClientFaultRule.DropReply;
import hearsay.node.fault.ClientFaultRule.ErrorReply;
import hearsay.node.fault.ClientFaultRule.RefuseConnections;
import hearsay.node.fault.ClientFaultRule.ResetConnection;
import hearsay.node.fault.ClientFaultRule.Silence;
import hearsay.node.fault.ClientFaultRule.SlowReply;
import hearsay.node.fault.CommandFilter;
import hearsay.node.fault.ForeignCommands;
import hearsay.node.version.ServerVersion;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The words for faults on client connections: a keyword and named options. Scenarios, the command
/// line, HTTP and the test kit all go through this class. Errors start with the field's name.
public final class ClientFaultSyntax {

    /// The options that select commands, for a fault or a query of the command log.
    public static final List<String> FILTER_OPTIONS =
            List.of("command", "key", "client", "library", "user", "address");

    private static final List<String> COUNT_OPTIONS = List.of("skip", "times", "probability");

    private record Word(
            String keyword,
            List<String> ownOptions,
            Function<Map<String, String>, Action> action,
            String description) {}

    private static final Pattern CONTROL = Pattern.compile("\\p{Cc}");

    private static final List<Word> WORDS =
            List.of(
                    new Word(
                            "reset-connection",
                            List.of(),
                            _ -> new ResetConnection(),
                            "closes the connection instead of executing the command"),
                    new Word(
                            "error-reply",
                            List.of("error"),
                            options -> new ErrorReply(error(options)),
                            "replies with an error instead of executing the command"),
                    new Word(
                            "delay-command",
                            List.of("by"),
                            options -> new DelayCommand(delay(options)),
                            "executes the command late, even if the client has given up"),
                    new Word(
                            "silence",
                            List.of(),
                            _ -> new Silence(),
                            "holds the connection's traffic until the fault is removed"),
                    new Word(
                            "drop-reply",
                            List.of("then"),
                            options -> new DropReply(keepsOpen(options)),
                            "executes the command and loses its reply"),
                    new Word(
                            "cut-reply",
                            List.of("bytes", "then"),
                            options ->
                                    new CutReply(bytes(options, CutReply.HALF), keepsOpen(options)),
                            "executes the command and sends only the start of its reply"),
                    new Word(
                            "delay-reply",
                            List.of("by"),
                            options -> new DelayReply(delay(options)),
                            "executes the command and sends its reply late"),
                    new Word(
                            "slow-reply",
                            List.of("bytes"),
                            options -> new SlowReply(rate(options)),
                            "executes the command and sends its reply at so many bytes per second"),
                    new Word(
                            "refuse-connections",
                            List.of(),
                            _ -> new RefuseConnections(),
                            "closes new connections before their first command"));

    private ClientFaultSyntax() {}

    public static List<String> keywords() {
        return WORDS.stream().map(Word::keyword).toList();
    }

    public static boolean isKeyword(String word) {
        return keywords().contains(word);
    }

    /// Returns the options that a fault accepts: its own, then the matchers, then the counts.
    public static List<String> options(String keyword) {
        var matchers = keyword.equals("refuse-connections") ? List.of("address") : FILTER_OPTIONS;
        return Stream.of(word(keyword).ownOptions(), matchers, COUNT_OPTIONS)
                .flatMap(List::stream)
                .toList();
    }

    /// Returns the options that at least one fault accepts.
    public static List<String> allOptions() {
        return keywords().stream()
                .flatMap(keyword -> options(keyword).stream())
                .distinct()
                .toList();
    }

    /// Returns a fault's effect in one line, for help texts.
    public static String describe(String keyword) {
        return word(keyword).description();
    }

    /// @throws IllegalArgumentException if the keyword or an option is unknown, missing or invalid
    public static ClientFaultRule parse(String keyword, Map<String, String> options) {
        requireKnown(options, options(keyword), keyword);
        var probability = options.get("probability");
        return new ClientFaultRule(
                word(keyword).action().apply(options),
                filter(options),
                integer(options, "skip", 0, 0),
                integer(options, "times", 1, ClientFaultRule.UNLIMITED),
                probability == null ? 1 : probability(probability));
    }

    /// Parses a query of the command log, made of [#FILTER_OPTIONS].
    ///
    /// @throws IllegalArgumentException if an option is unknown or invalid
    public static CommandFilter parseFilter(Map<String, String> options) {
        requireKnown(options, FILTER_OPTIONS, "the command log");
        return filter(options);
    }

    /// Returns the options that [#parse] turns into the rule, without those that have their
    /// default.
    public static Map<String, String> toOptions(ClientFaultRule rule) {
        var options = new LinkedHashMap<String, String>();
        switch (rule.action()) {
            case RefuseConnections _ -> {}
            case ResetConnection _ -> {}
            case Silence _ -> {}
            case ErrorReply error -> options.put("error", error.error());
            case DelayCommand delay -> options.put("by", Quantities.of(delay.by()));
            case DelayReply delay -> options.put("by", Quantities.of(delay.by()));
            case SlowReply slow -> options.put("bytes", Long.toString(slow.bytesPerSecond()));
            case DropReply drop -> options.put("then", drop.keepOpen() ? "keep-open" : "");
            case CutReply cut -> {
                if (cut.bytes() != CutReply.HALF) options.put("bytes", Long.toString(cut.bytes()));
                options.put("then", cut.keepOpen() ? "keep-open" : "");
            }
        }
        var filter = rule.filter();
        var commands =
                filter.commands().stream()
                        .map(name -> name.startsWith("@") ? name : name.toUpperCase(Locale.ROOT));
        options.put("command", String.join(",", commands.toList()));
        options.put("key", filter.key());
        options.put("client", filter.client());
        options.put("library", filter.library());
        options.put("user", filter.user());
        options.put("address", filter.address());
        options.values().removeIf(String::isEmpty);
        if (rule.skip() > 0) options.put("skip", Long.toString(rule.skip()));
        if (rule.times() != ClientFaultRule.UNLIMITED)
            options.put("times", Long.toString(rule.times()));
        if (rule.probability() < 1)
            options.put("probability", BigDecimal.valueOf(rule.probability()).toPlainString());
        return Collections.unmodifiableMap(options);
    }

    /// Formats a rule for people to read: `drop-reply command=INCR times=1`.
    public static String format(ClientFaultRule rule) {
        var text = new StringBuilder(rule.action().keyword());
        toOptions(rule)
                .forEach((name, value) ->
                        text.append(' ')
                                .append(name)
                                .append('=')
                                .append(value.contains(" ") ? '"' + value + '"' : value));
        // A pattern may contain characters that would move a terminal's cursor.
        return CONTROL.matcher(text)
                .replaceAll(match -> "\\\\x%02x".formatted((int) match.group().charAt(0)));
    }

    private static Word word(String keyword) {
        for (var word : WORDS) if (word.keyword().equals(keyword)) return word;
        throw invalid("fault", "one of " + String.join(", ", keywords()), keyword);
    }

    private static void requireKnown(
            Map<String, String> options, List<String> known, String owner) {
        for (var name : new TreeSet<>(options.keySet())) {
            if (known.contains(name)) continue;
            throw new IllegalArgumentException(
                    "%s: not an option of %s; expected %s"
                            .formatted(name, owner, String.join(", ", known)));
        }
    }

    private static CommandFilter filter(Map<String, String> options) {
        return new CommandFilter(
                commands(options.get("command")),
                pattern(options, "key"),
                pattern(options, "client"),
                pattern(options, "library"),
                pattern(options, "user"),
                pattern(options, "address"));
    }

    /// Parses command names. A misspelt one is an error, because it would silently match nothing.
    private static List<String> commands(@Nullable String text) {
        var names = new ArrayList<String>();
        if (text == null) return names;
        for (var given : text.split(",", -1)) {
            var name = given.strip().replaceFirst("\\s+", "|").toLowerCase(Locale.ROOT);
            if (name.isEmpty() || !isKnownCommand(name))
                throw invalid("command", "a command such as INCR, CLIENT|LIST or @write", given);
            names.add(name);
        }
        return names;
    }

    /// Returns whether any server version has the command. The default version comes first, because
    /// its table usually exists already.
    private static boolean isKnownCommand(String name) {
        return ForeignCommands.contains(name)
                || name.equals("sentinel")
                || name.startsWith("sentinel|")
                || contains(Commands.table(ServerVersion.DEFAULT), name)
                || contains(Commands.allVersions(), name);
    }

    private static boolean contains(CommandTable table, String name) {
        if (!name.startsWith("@")) return table.findByFullName(name) != null;
        return table.all().stream()
                .flatMap(command ->
                        Stream.concat(Stream.of(command), command.subcommands().stream()))
                .map(Command::categories)
                .anyMatch(categories -> categories.contains(name.substring(1)));
    }

    private static String pattern(Map<String, String> options, String name) {
        var pattern = options.get(name);
        if (pattern == null) return "";
        if (pattern.isEmpty()) throw invalid(name, "a name or a glob pattern", pattern);
        return pattern;
    }

    private static String error(Map<String, String> options) {
        var error = options.get("error");
        if (error == null) throw invalid("error", "an error such as 'LOADING try later'", null);
        return error.startsWith("-") ? error.substring(1) : error;
    }

    private static Duration delay(Map<String, String> options) {
        var text = options.get("by");
        try {
            return Quantities.parseDuration(text == null ? "" : text);
        } catch (IllegalArgumentException _) {
            throw invalid("by", "a duration such as 500ms or 3s", text);
        }
    }

    private static long rate(Map<String, String> options) {
        if (!options.containsKey("bytes")) throw invalid("bytes", "bytes per second", null);
        return bytes(options, 1);
    }

    private static boolean keepsOpen(Map<String, String> options) {
        var then = options.getOrDefault("then", "close");
        if (!then.equals("close") && !then.equals("keep-open"))
            throw invalid("then", "close or keep-open", then);
        return then.equals("keep-open");
    }

    private static double probability(String text) {
        try {
            return Quantities.parseFraction(text);
        } catch (IllegalArgumentException _) {
            throw invalid("probability", "a number up to 1 or a percentage", text);
        }
    }

    private static long bytes(Map<String, String> options, long fallback) {
        var text = options.get("bytes");
        if (text == null) return fallback;
        long bytes = SizeSyntax.REDIS_CONF.parse(text).orElse(0);
        if (bytes < 1) throw invalid("bytes", "a size such as 100 or 4kb", text);
        return bytes;
    }

    private static long integer(Map<String, String> options, String name, long min, long fallback) {
        var text = options.get(name);
        if (text == null) return fallback;
        if (!text.strip().matches("[0-9]{1,18}") || Long.parseLong(text.strip()) < min)
            throw invalid(name, "a whole number from " + min, text);
        return Long.parseLong(text.strip());
    }

    private static IllegalArgumentException invalid(
            String field, String expected, @Nullable String given) {
        return new IllegalArgumentException(
                "%s: expected %s, but %s"
                        .formatted(
                                field,
                                expected,
                                given == null ? "it is missing" : "was '" + given + "'"));
    }
}
