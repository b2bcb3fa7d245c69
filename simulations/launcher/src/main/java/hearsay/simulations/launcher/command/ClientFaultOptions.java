package hearsay.simulations.launcher.command;

import hearsay.simulations.console.CommandFailedException;
import hearsay.simulations.faults.fault.ClientFaultSyntax;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Spec;

/// Declares options of faults as command-line options, and collects their values.
@Command
final class ClientFaultOptions {

    private record Help(String label, String description) {}

    // spotless:off
    private static final Map<String, Help> HELP =
            Map.ofEntries(
                    Map.entry(
                            "command",
                            new Help(
                                    "NAMES",
                                    "Only these commands: INCR, SET,DEL, 'CLIENT|LIST' or @write.")),
                    Map.entry("key", new Help("GLOB", "Only commands with a matching key.")),
                    Map.entry(
                            "client",
                            new Help(
                                    "GLOB",
                                    "Only connections with this name from CLIENT SETNAME.")),
                    Map.entry(
                            "library",
                            new Help(
                                    "GLOB",
                                    "Only connections with this name from CLIENT SETINFO LIB-NAME.")),
                    Map.entry("user", new Help("GLOB", "Only connections of this ACL user.")),
                    Map.entry("address", new Help("GLOB", "Only connections from this IP:PORT.")),
                    Map.entry("skip", new Help("N", "Spares the first N matches.")),
                    Map.entry(
                            "times",
                            new Help(
                                    "N",
                                    "Applies at most N times (default: until it is removed).")),
                    Map.entry(
                            "probability",
                            new Help(
                                    "P", "Applies to a match with this probability: 0.1 or 10%%.")),
                    Map.entry(
                            "error",
                            new Help(
                                    "TEXT",
                                    "For error-reply: the error, such as 'LOADING try later'.")),
                    Map.entry(
                            "by",
                            new Help(
                                    "TIME",
                                    "For delay-command and delay-reply: the delay, such as 500ms.")),
                    Map.entry(
                            "bytes",
                            new Help(
                                    "SIZE",
                                    "For cut-reply: the bytes to send (default: half); for slow-reply: per second.")),
                    Map.entry(
                            "then",
                            new Help(
                                    "close|keep-open",
                                    "For drop-reply and cut-reply: the connection's fate (default: close).")),
                    Map.entry(
                            "signal",
                            new Help(
                                    "kill|term",
                                    "For restart and rolling-restart: how a node is stopped.")),
                    Map.entry(
                            "disk",
                            new Help(
                                    "kept|lost",
                                    "For restart: whether the node keeps its data (default: kept).")),
                    Map.entry(
                            "redis-conf",
                            new Help(
                                    "LINE",
                                    "For restart and rolling-restart: a directive to change, such as 'maxmemory 1gb'.")),
                    Map.entry(
                            "order",
                            new Help(
                                    "ORDER",
                                    "For rolling-restart: replicas-first (default), masters-first or by-port.")),
                    Map.entry(
                            "step",
                            new Help(
                                    "STEP",
                                    "For rolling-restart: whether a node (default) or a machine restarts at a time.")),
                    Map.entry(
                            "old-connections",
                            new Help(
                                    "close|readonly|silent|dropped",
                                    "For failover of a managed primary: the fate of the old master's connections.")),
                    Map.entry(
                            "down",
                            new Help(
                                    "TIME",
                                    "For rolling-restart: how long each node is down (default: 1s).")),
                    Map.entry(
                            "gap",
                            new Help(
                                    "TIME",
                                    "For rolling-restart: the time between two nodes (default: 10s).")),
                    Map.entry(
                            "clients",
                            new Help(
                                    "SIDE",
                                    "For a partition: everywhere (default), with-targets or with-others.")),
                    Map.entry(
                            "latency",
                            new Help("TIME", "For delay: the time that a packet takes.")),
                    Map.entry(
                            "file",
                            new Help("NAME", "For lose-file: the file, such as nodes.conf.")),
                    Map.entry(
                            "what",
                            new Help(
                                    "WHAT",
                                    "For heal: network, processes or everything (default).")),
                    Map.entry(
                            "kind",
                            new Help("KIND", "For failover: normal (default), force or takeover.")),
                    Map.entry(
                            "slots",
                            new Help(
                                    "RANGE",
                                    "For reshard and move-slots: the slots to move to the target, such as 0-99.")),
                    Map.entry(
                            "method",
                            new Help(
                                    "auto|atomic|key-by-key",
                                    "For reshard and move-slots: how the slots are moved.")));

    // spotless:on

    /// Options of faults that processes cannot have. They are parsed, so that the refusal of such a
    /// fault can name a runtime that has it.
    private static final List<String> HIDDEN =
            List.of(
                    "count",
                    "direction",
                    "grace-period",
                    "hold-for",
                    "hold-in",
                    "late",
                    "parallel",
                    "ppm",
                    "sync",
                    "type",
                    "volume");

    private final Map<String, OptionSpec> options = new LinkedHashMap<>();

    ClientFaultOptions(List<String> names) {
        for (String name : names) {
            var option = OptionSpec.builder(flagOf(name)).type(String.class);
            Help help = HELP.get(name);
            if (help == null) option.hidden(true);
            else option.paramLabel(help.label()).description(help.description());
            options.put(name, option.build());
        }
    }

    /// Returns the flag of an option. In other commands, `--slots` is a number of slots, and
    /// `--user` logs in.
    static String flagOf(String option) {
        return switch (option) {
            case "slots" -> "--slot-range";
            case "user" -> "--client-user";
            default -> "--" + option;
        };
    }

    /// Returns the options of all faults that a launched cluster can have.
    static ClientFaultOptions ofAllFaults() {
        var names = new ArrayList<>(ClientFaultSyntax.allOptions());
        HELP.keySet().stream()
                .filter(name -> !names.contains(name))
                .sorted()
                .toList()
                .forEach(names::add);
        names.addAll(HIDDEN);
        return new ClientFaultOptions(names);
    }

    @Spec(Spec.Target.MIXEE)
    void addTo(CommandSpec command) {
        options.values().forEach(command::addOption);
    }

    /// Returns the options that were given.
    Map<String, String> values() {
        Map<String, String> values = new LinkedHashMap<>();
        options.forEach((name, option) -> {
            String value = option.getValue();
            if (value != null) values.put(name, value);
        });
        return values;
    }

    /// Passes the options to a parser of [ClientFaultSyntax], whose errors become usage errors.
    <T> T parse(Function<Map<String, String>, T> parser) {
        try {
            return parser.apply(values());
        } catch (IllegalArgumentException e) {
            String message = String.valueOf(e.getMessage());
            String option = message.split(":", 2)[0];
            throw CommandFailedException.usage(
                    (option.equals("fault") ? option : flagOf(option))
                            + message.substring(option.length())
                            + ".");
        }
    }
}
