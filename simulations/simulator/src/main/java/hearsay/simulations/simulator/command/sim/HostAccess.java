package hearsay.simulations.simulator.command.sim;

import hearsay.simulations.faults.fault.Fault;
import hearsay.simulations.simulator.load.pattern.ScriptedSession;
import hearsay.simulations.simulator.run.scenario.Scenario;
import hearsay.simulations.simulator.world.WorldPlan;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Finds the directives and commands with which a scenario makes a real server load code, run a
/// program, or use files outside its temporary directory. The model has only its simulated disk.
///
/// One rule judges a setting, whether it is in redis.conf, in sentinel.conf or in a command. It
/// goes by the form of the name and the value, so that it also covers modules and later versions.
final class HostAccess {

    private static final Pattern NAMES_A_PATH =
            Pattern.compile("include|loadmodule|unixsocket|dir|.*(file|[-_.]dir|path|script)");

    private static final Pattern LIFTS_A_PROTECTION =
            Pattern.compile(
                    "enable-(module-command|protected-configs) (?!no$).*|deny-scripts-reconfig (?!yes$).*|rename-command module .+",
                    Pattern.DOTALL);

    /// The settings in which a slash is no sign of a path.
    private static final Pattern HAS_FREE_TEXT =
            Pattern.compile(
                    ".*(pass|auth|user)|rename-command|proc-title-template|cluster-announce-human-nodename|availability-zone");

    /// Another name could hide a directive behind quotes or a line break.
    private static final Pattern PLAIN_NAME = Pattern.compile("[\\w.-]+");

    private HostAccess() {}

    static List<String> linesOf(Scenario scenario) {
        WorldPlan world = scenario.world();
        List<String> lines = new ArrayList<>();
        for (int port = world.firstPort(); port <= world.lastPort(); port++)
            world.directivesOf(port)
                    .forEach((name, values) -> {
                        for (String value : WorldPlan.valuesOf(values))
                            if (reachesHost(name, value)) lines.add(name + " " + value);
                    });
        for (String option : world.sentinelPlan().options()) {
            String[] parts = option.split("\\s+", 2);
            if (option.contains("\n") || reachesHost(parts[0], parts.length > 1 ? parts[1] : ""))
                lines.add(option);
        }
        commandsOf(scenario).filter(HostAccess::isHostCommand).forEach(lines::add);
        return lines.stream().distinct().toList();
    }

    private static boolean reachesHost(String name, String value) {
        return !PLAIN_NAME.matcher(name).matches()
                || isHostSetting(name.toLowerCase(Locale.ROOT), String.join(" ", wordsOf(value)));
    }

    private static boolean isHostSetting(String name, String value) {
        if (LIFTS_A_PROTECTION.matcher(name + " " + value).matches()) return true;
        if (NAMES_A_PATH.matcher(name).matches()) return !value.isEmpty();
        return (value.contains("/") || value.equals(".."))
                && !HAS_FREE_TEXT.matcher(name).matches();
    }

    /// CONFIG and SENTINEL may have been renamed, so any command with the subcommand SET counts.
    private static boolean isHostCommand(String command) {
        List<String> words = wordsOf(command);
        if (words.size() < 3) return false;
        if (words.getFirst().equals("module")) return words.get(1).startsWith("load");
        return words.get(1).equals("set")
                && IntStream.range(2, words.size() - 1)
                        .anyMatch(i -> isHostSetting(words.get(i), words.get(i + 1)));
    }

    /// Returns the words in lower case. A server's C strings end at a NUL.
    private static List<String> wordsOf(String line) {
        return WorldPlan.wordsOf(line).stream()
                .map(word -> word.split("\0", -1)[0].toLowerCase(Locale.ROOT))
                .toList();
    }

    private static Stream<String> commandsOf(Scenario scenario) {
        return Stream.concat(
                scenario.allFaults().flatMap(each -> commandsOf(each.fault())),
                scenario.programs().stream()
                        .flatMap(program -> program.settings().values().stream())
                        .flatMap(ScriptedSession::commandsIn));
    }

    private static Stream<String> commandsOf(Fault fault) {
        return switch (fault) {
            case Fault.Order order -> Stream.of(order.command());
            case Fault.Random(var choices) ->
                    choices.stream().flatMap(choice -> commandsOf(choice.fault()));
            default -> Stream.empty();
        };
    }
}
