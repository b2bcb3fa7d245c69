package hearsay.simulations.simulator.load.pattern;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import hearsay.client.connection.Reply;
import hearsay.client.demonstration.Demonstration;
import hearsay.client.demonstration.Settings;
import hearsay.client.demonstration.Worker;
import hearsay.client.routing.RedisClient;
import hearsay.client.routing.RequestFailed;
import hearsay.client.routing.Session;
import hearsay.node.config.ConfigTokenizer;
import hearsay.simulations.faults.fault.Quantities;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// A scripted user who types commands one at a time and reads the replies. Each line of `commands`
/// has one of these forms:
///
/// ```
/// > SET stock 5                  via a cluster client, which routes to the right node
/// 2> GET stock                   to the second master only
/// 2b> GET stock                  the same, on another connection
/// left: > GET stock              records the reply as a metric named left
/// 1> INFO stats | sync_full      keeps only the lines with this prefix
/// 1> CLUSTER SETSLOT 7 NODE id-of:2
/// wait 500ms
/// ```
public final class ScriptedSession implements Demonstration {

    private static final Pattern LINE_PATTERN =
            Pattern.compile("(?:([A-Za-z][^:>]*): )?(?:([0-9]+)([a-z]?))?> (.+)");
    private static final Pattern WAIT_PATTERN = Pattern.compile("wait ([0-9]{1,9}) ?(ms|s|m)");
    private static final String NODE_ID_PREFIX = "id-of:";
    private static final String FILTER_SEPARATOR = " | ";

    private final List<String> lines;
    private final Map<String, Session> connections = new LinkedHashMap<>();
    private final Map<Integer, String> nodeIds = new TreeMap<>();
    private boolean hasRun;

    /// Settings: `commands` holds the lines.
    public ScriptedSession(Settings settings) {
        lines =
                settings.text("commands", "")
                        .lines()
                        .map(String::strip)
                        .filter(trimmed -> !trimmed.isEmpty())
                        .toList();
        if (lines.isEmpty())
            throw new IllegalArgumentException("commands: expected lines such as '> SET stock 5'");
        for (String line : lines) validate(line);
    }

    /// Returns the commands that the lines of a text would send.
    public static Stream<String> commandsIn(String text) {
        return text.lines()
                .map(line -> LINE_PATTERN.matcher(line.strip()))
                .filter(Matcher::matches)
                .map(ScriptedSession::commandOf);
    }

    private static String commandOf(Matcher line) {
        return line.group(4).split(" \\| ", 2)[0];
    }

    private static void validate(String line) {
        if (WAIT_PATTERN.matcher(line).matches()) return;
        Matcher matcher = LINE_PATTERN.matcher(line);
        if (!matcher.matches())
            throw new IllegalArgumentException(
                    "commands: '%s' is not a valid line; expected one such as '> SET stock 5', '2> GET stock' or 'wait 500ms'"
                            .formatted(line));
        if (splitArgs(matcher.group(4)).length == 0)
            throw new IllegalArgumentException(
                    "commands: unbalanced quotes in '%s'".formatted(line));
    }

    @Override
    public void work(Worker worker) {
        if (hasRun) return;
        hasRun = true;
        try {
            for (String line : lines) execute(line, worker);
        } finally {
            connections.values().forEach(Session::close);
        }
    }

    private void execute(String line, Worker worker) {
        Matcher waitMatcher = WAIT_PATTERN.matcher(line);
        if (waitMatcher.matches()) {
            worker.world()
                    .sleep(Quantities.parseDuration(waitMatcher.group(1) + waitMatcher.group(2)));
            new SessionLine(
                            "",
                            "(" + waitMatcher.group(1) + " " + waitMatcher.group(2) + " later)",
                            "")
                    .recordTo(worker, 0);
            return;
        }
        Matcher matcher = LINE_PATTERN.matcher(line);
        if (!matcher.matches()) throw new IllegalStateException(line);
        Reply reply = applyFilter(matcher.group(4), send(matcher, worker));
        String name = matcher.group(1) == null ? "" : matcher.group(1);
        String input = line.substring(name.isEmpty() ? 0 : name.length() + 2);
        new SessionLine(name, input, reply.pretty()).recordTo(worker, numericValue(reply));
    }

    private Reply send(Matcher matcher, Worker worker) {
        String[] args = splitArgs(commandOf(matcher));
        try {
            for (int i = 0; i < args.length; i++) args[i] = expandNodeId(args[i], worker);
            if (matcher.group(2) == null) return worker.redis().call(args);
            RedisClient master = master(matcher.group(2), worker);
            return connections
                    .computeIfAbsent(
                            matcher.group(2) + matcher.group(3), _ -> master.openSession(""))
                    .call(args);
        } catch (RequestFailed e) {
            return new Reply.Failure("no answer: " + e.getMessage());
        } catch (IllegalArgumentException refused) {
            return new Reply.Failure(String.valueOf(refused.getMessage()));
        }
    }

    /// Expands an argument such as `id-of:2` to the node ID of the second master.
    private String expandNodeId(String arg, Worker worker) {
        if (!arg.startsWith(NODE_ID_PREFIX)) return arg;
        String number = arg.substring(NODE_ID_PREFIX.length());
        return nodeIds.computeIfAbsent(
                Integer.valueOf(number),
                _ -> master(number, worker).call("CLUSTER", "MYID").text());
    }

    /// @throws IllegalArgumentException if there is no master with that number
    private static RedisClient master(String number, Worker worker) {
        int position = Integer.parseInt(number);
        if (position >= 1 && position <= worker.masters().size())
            return worker.masters().get(position - 1);
        throw new IllegalArgumentException("there is no master " + number);
    }

    private static Reply applyFilter(String command, Reply reply) {
        int separatorIndex = command.lastIndexOf(FILTER_SEPARATOR);
        boolean isText = reply instanceof Reply.Bulk || reply instanceof Reply.Verbatim;
        if (separatorIndex < 0 || !isText) return reply;
        String prefix = command.substring(separatorIndex + FILTER_SEPARATOR.length());
        String lines =
                reply.text()
                        .lines()
                        .filter(line -> line.startsWith(prefix))
                        .collect(Collectors.joining("\n"));
        return new Reply.Status(lines);
    }

    /// Splits a line into arguments as redis-cli does. Returns an empty array if a quote is
    /// unbalanced.
    private static String[] splitArgs(String command) {
        List<String> args = ConfigTokenizer.split(new String(command.getBytes(UTF_8), ISO_8859_1));
        if (args == null) return new String[0];
        List<String> text = new ArrayList<>();
        for (String arg : args) text.add(new String(arg.getBytes(ISO_8859_1), UTF_8));
        return text.toArray(new String[0]);
    }

    /// Returns the numeric value of a reply: the length of an array, or 0 if it is not a number.
    private static long numericValue(Reply reply) {
        return switch (reply) {
            case Reply.Int integer -> integer.value();
            case Reply.Array array -> array.items().size();
            case Reply.Bulk text when text.text().matches("-?[0-9]{1,18}") ->
                    Long.parseLong(text.text());
            case Reply.Status field when field.text().matches("[a-z0-9_]+:[0-9]{1,18}") ->
                    Long.parseLong(field.text().substring(field.text().indexOf(':') + 1));
            default -> 0;
        };
    }
}
