package hearsay.simulations.simulator.command.sim;

import hearsay.simulations.console.ProgramName;
import hearsay.simulations.console.ShellQuoting;
import hearsay.simulations.simulator.run.scenario.Scenario;
import hearsay.simulations.simulator.run.syntax.ReadOptions;
import hearsay.simulations.simulator.run.syntax.ScenarioCatalogue;
import hearsay.simulations.simulator.world.WorldPlan;
import hearsay.simulations.simulator.world.binary.ServerProgram;
import hearsay.simulations.syntax.InvalidScenarioException;
import java.io.File;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;

/// Reads the scenario of a command, and decides what it may use on this machine: programs, files
/// outside its folder, and [HostAccess] through a real server.
public final class ScenarioGuard {

    public enum Mode {
        /// The user asked to run the scenario. Each use is announced first, and is remembered.
        RUN,
        /// Only what the user has named or run before is allowed.
        REPLAY,
        /// Like [#REPLAY], and no outside file is read, because a result folder never needs one.
        REPLAY_FOLDER
    }

    private final Mode mode;
    private final List<ServerProgram> namedByUser;
    private final PrintWriter messages;
    private final Approvals approvals = Approvals.ofUser();
    private final Set<String> announced = new HashSet<>(); // never iterated

    /// @param namedByUser the real servers of the command line
    public ScenarioGuard(Mode mode, List<ServerProgram> namedByUser, PrintWriter messages) {
        this.mode = mode;
        this.namedByUser = namedByUser;
        this.messages = messages;
    }

    /// Returns a scenario that may be run. Nothing that it names has been executed yet.
    ///
    /// @param settings those of the command line. The user has named what they name
    /// @throws InvalidScenarioException if it is invalid, or uses something that the mode forbids
    public Scenario read(
            String nameOrFile, SortedMap<String, String> settings, boolean isForRealServers) {
        var options =
                new ReadOptions(isForRealServers, path -> checkFile(nameOrFile, settings, path));
        Scenario scenario = ScenarioCatalogue.read(nameOrFile, settings, options);
        if (!ScenarioCatalogue.isFile(nameOrFile)) return scenario;
        try {
            checkServers(nameOrFile, settings, scenario);
            scenario.fix().ifPresent(fix -> checkServers(nameOrFile, settings, fix.scenario()));
        } catch (IllegalArgumentException e) {
            throw new InvalidScenarioException(
                    List.of(
                            new InvalidScenarioException.Problem(
                                    nameOrFile, 0, String.valueOf(e.getMessage()))));
        }
        return scenario;
    }

    /// Returns whether a file lies outside a folder, once symbolic links are followed.
    static boolean isOutside(Path file, Path folder) {
        return Files.exists(file) && !realPath(file).startsWith(realPath(folder));
    }

    private void checkFile(String scenario, Map<String, String> settings, Path file) {
        if (mode != Mode.RUN && settings.values().stream().anyMatch(value -> isPath(value, file)))
            return;
        if (!isOutside(file, Path.of(scenario).resolveSibling(""))) return;
        String action = "reads %s, which is outside its folder".formatted(realPath(file));
        if (mode == Mode.REPLAY_FOLDER)
            throw new IllegalArgumentException(
                    "the scenario "
                            + printable(action)
                            + "; copy the file into the folder if you want replay to read it");
        check(scenario, settings, action, keyOfScenario(scenario) + action);
    }

    /// Compares without following links, because the scenario's folder may have a link of any name.
    private static boolean isPath(String text, Path file) {
        return new File(text).equals(file.toFile());
    }

    /// Returns whether a line is a directive that the user has set.
    private static boolean isSetting(String line, Map<String, String> settings) {
        return settings.entrySet().stream()
                .anyMatch(setting ->
                        line.equals(lastPartOf(setting.getKey()) + " " + setting.getValue())
                                || (lastPartOf(setting.getKey()).equals("sentinel-conf")
                                        && line.equals(setting.getValue())));
    }

    private static String lastPartOf(String key) {
        return key.substring(key.lastIndexOf('.') + 1);
    }

    private void checkServers(String file, Map<String, String> settings, Scenario scenario) {
        scenario.world()
                .servers()
                .named()
                .forEach((name, program) -> {
                    boolean isNamed =
                            namedByUser.stream()
                                    .anyMatch(named ->
                                            realPath(named.path())
                                                    .equals(realPath(program.path())));
                    if (!isNamed && (mode == Mode.RUN || !isSetting("server " + name, settings)))
                        check(
                                file,
                                settings,
                                "runs the program " + program.path(),
                                Approvals.keyOfProgram(program.path()));
                });
        if (namedByUser.isEmpty() && !scenario.world().servers().hasRealServers()) return;
        for (String line : HostAccess.linesOf(scenario))
            if (mode == Mode.RUN || !isSetting(line, settings))
                check(
                        file,
                        settings,
                        "passes '%s' to a real server".formatted(line),
                        keyOfLine(file, line));
    }

    /// The line of a module is approved with the module's content, so that the folder of its run
    /// can be replayed. Any other line is approved for one scenario.
    private static String keyOfLine(String scenario, String line) {
        List<String> words = WorldPlan.wordsOf(line);
        var module =
                new File(
                        words.size() > 1 && words.getFirst().equals("loadmodule")
                                ? words.get(1)
                                : "");
        return (module.isAbsolute() && module.isFile()
                        ? Approvals.keyOfProgram(module.toPath())
                        : keyOfScenario(scenario))
                + line;
    }

    private static String keyOfScenario(String scenario) {
        return realPath(Path.of(scenario)) + "\n";
    }

    private void check(String file, Map<String, String> settings, String action, String key) {
        if (mode != Mode.RUN && !approvals.contains(key))
            throw new IllegalArgumentException(
                    "the scenario %s. replay allows only what you have named or run before, as recorded in %s. If you trust it, run it once: %s"
                            .formatted(
                                    printable(action),
                                    approvals.directory(),
                                    simCommand(file, settings)));
        if (mode == Mode.RUN) approvals.add(key);
        if (announced.add(action)) messages.printf("%s %s.%n", file, printable(action)).flush();
    }

    private String simCommand(String file, Map<String, String> settings) {
        var command = new StringBuilder(ProgramName.NAME + " sim " + ShellQuoting.quote(file));
        settings.forEach((key, value) ->
                command.append(" --set ").append(ShellQuoting.quote(key + "=" + value)));
        for (ServerProgram program : namedByUser)
            command.append(" --server ").append(ShellQuoting.quote(program.path()));
        return command.toString();
    }

    /// Control characters could erase the message from a terminal.
    private static String printable(String text) {
        return text.replaceAll("\\p{Cc}", "?");
    }

    private static Path realPath(Path path) {
        try {
            return path.toRealPath();
        } catch (IOException _) {
            return path.toAbsolutePath().normalize();
        }
    }
}
