package hearsay.simulations.launcher.process;

import hearsay.node.fault.CommandFilter;
import hearsay.node.fault.FaultControl;
import hearsay.node.fault.LoggedCommand;
import hearsay.simulations.console.JsonObject;
import hearsay.simulations.console.Table;
import java.io.IOException;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;

/// The matching entries of the command logs of some endpoints.
///
/// @param commands in the order of their arrival
/// @param warnings a sentence for each endpoint whose log is missing from the result
public record LoggedCommands(List<LoggedCommand> commands, List<String> warnings) {

    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("HH:mm:ss.SSS", Locale.ROOT)
                    .withZone(ZoneId.systemDefault());

    private static final Pattern CONTROL_CHARACTER = Pattern.compile("\\p{Cc}");

    /// @param proxyPorts the ports of a proxy whose entries are wanted; empty for all entries
    public static LoggedCommands query(
            List<FaultEndpoint> endpoints, Set<Integer> proxyPorts, CommandFilter filter) {
        List<LoggedCommand> commands = new ArrayList<>();
        List<String> warnings = new ArrayList<>();
        for (FaultEndpoint endpoint : endpoints) {
            try {
                commands.addAll(readLog(endpoint, filter));
            } catch (IOException e) {
                warnings.add("Cannot read the log of " + endpoint.describe(e));
            }
        }
        if (!proxyPorts.isEmpty())
            commands.removeIf(command -> !proxyPorts.contains(command.node()));
        commands.sort(Comparator.comparingLong(LoggedCommand::timeMillis));
        return new LoggedCommands(commands, warnings);
    }

    private static List<LoggedCommand> readLog(FaultEndpoint endpoint, CommandFilter filter)
            throws IOException {
        List<LoggedCommand> commands = new ArrayList<>();
        while (true) {
            long after = commands.isEmpty() ? 0 : commands.getLast().sequence();
            List<LoggedCommand> page =
                    FaultControl.parseLog(endpoint.call(FaultControl.findRequest(filter, after)));
            commands.addAll(page);
            if (page.size() < FaultControl.PAGE_SIZE) return commands;
        }
    }

    /// Returns only the most recent entries.
    public LoggedCommands last(int count) {
        int size = commands.size();
        return new LoggedCommands(commands.subList(Math.max(0, size - count), size), warnings);
    }

    public Table table() {
        var table =
                new Table(
                        "time",
                        "node",
                        "client",
                        "command",
                        "outcome",
                        "reply",
                        "delivery",
                        "fault");
        for (LoggedCommand command : commands)
            table.addRow(
                    TIME.format(Instant.ofEpochMilli(command.timeMillis())),
                    Integer.toString(command.node()),
                    command.client().isEmpty() ? command.address() : command.client(),
                    printable(String.join(" ", command.args())),
                    keyword(command.outcome()),
                    printable(command.reply()),
                    keyword(command.delivery()),
                    command.faultId() == 0 ? "-" : Long.toString(command.faultId()));
        return table;
    }

    public List<JsonObject> toJson() {
        return commands.stream().map(LoggedCommands::toJson).toList();
    }

    private static JsonObject toJson(LoggedCommand command) {
        return new JsonObject()
                .put("timeMillis", command.timeMillis())
                .put("node", command.node())
                .put("connection", command.connection())
                .put("address", command.address())
                .put("client", command.client())
                .put("library", command.library())
                .put("user", command.user())
                .put("command", command.command())
                .put("args", command.args())
                .put("keys", command.keys())
                .put("outcome", keyword(command.outcome()))
                .put("reply", command.reply())
                .put("delivery", keyword(command.delivery()))
                .put("faultId", command.faultId() == 0 ? null : command.faultId());
    }

    private static String keyword(Enum<?> value) {
        return value.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /// Keeps a client's data from controlling the terminal.
    private static String printable(String text) {
        return CONTROL_CHARACTER.matcher(text).replaceAll("?");
    }
}
