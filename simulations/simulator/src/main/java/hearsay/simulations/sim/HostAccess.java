package hearsay.simulations.sim;

import hearsay.simulations.fault.Fault;
import hearsay.simulations.scenario.Scenario;
import hearsay.simulations.world.WorldPlan;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Finds the directives and commands with which a scenario makes a real server load code, or use
/// files outside its temporary directory. The model has only its simulated disk.
final class HostAccess {

    private static final Pattern DIRECTIVE =
            Pattern.compile(
                    "(?is)(loadmodule|unixsocket|[\\w-]*(file|-dir)) .+|enable-(module-command|protected-configs) (?!no$).*|rename-command module .+");

    /// CONFIG may have been renamed, so any command with `SET … dir` counts.
    private static final Pattern COMMAND =
            Pattern.compile("(?is)module load.*|.* set (.* )?dir .*");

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
                            if (!PLAIN_NAME.matcher(name).matches()
                                    || matches(DIRECTIVE, name + " " + value))
                                lines.add(name + " " + value);
                    });
        world.sentinelPlan().options().stream()
                .filter(option -> option.contains("\n"))
                .forEach(lines::add);
        scenario.allFaults()
                .flatMap(each -> commandsOf(each.fault()))
                .filter(command -> matches(COMMAND, command))
                .forEach(lines::add);
        return lines.stream().distinct().toList();
    }

    /// A server's C strings end at a NUL.
    private static boolean matches(Pattern pattern, String line) {
        List<String> words =
                WorldPlan.wordsOf(line).stream().map(word -> word.split("\0", -1)[0]).toList();
        return pattern.matcher(String.join(" ", words)).matches();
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
