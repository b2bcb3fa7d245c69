package hearsay.simulations.simulator.command.specification;

import hearsay.simulations.simulator.experiment.runner.SeedRange;
import hearsay.simulations.simulator.run.scenario.Scenario;
import hearsay.simulations.syntax.InvalidScenarioException;
import java.io.File;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// A server under test, with a label that no other server of the command has.
///
/// @param argument `[NAME=]PROGRAM[@RELEASE]`, as it was given
record ServerColumn(String argument, TestedServer server, String label, boolean isBaseline) {

    private static final Pattern ARGUMENT =
            Pattern.compile("(?s)(?:([^=/]+)=)?(.*?)(?:@(\\d[^@/]*))?");

    /// Returns the columns, beginning with that of the baseline.
    ///
    /// @throws InvalidScenarioException if an argument is invalid
    static List<ServerColumn> parseAll(Optional<String> baseline, List<String> arguments) {
        List<ServerColumn> columns = new ArrayList<>();
        baseline.ifPresent(argument -> columns.add(parse(argument, true)));
        arguments.forEach(argument -> columns.add(parse(argument, false)));
        Set<String> taken = new HashSet<>(); // never iterated
        List<ServerColumn> distinct = new ArrayList<>();
        for (ServerColumn column : columns) {
            boolean needsPath =
                    columns.stream()
                            .anyMatch(other ->
                                    other.label.equals(column.label)
                                            && !other.server.name().equals(column.server.name()));
            String stem = column.label + (needsPath ? " (" + column.server.name() + ")" : "");
            ServerColumn named = column.withLabel(stem);
            for (int n = 2; !taken.add(named.junitName()); n++)
                named = column.withLabel(stem + " #" + n);
            distinct.add(named);
        }
        return distinct;
    }

    private static ServerColumn parse(String argument, boolean isBaseline) {
        Matcher parts = ARGUMENT.matcher(argument);
        // The name of an existing file may contain the separators.
        boolean isSplit = !new File(argument).isFile() && parts.matches();
        try {
            TestedServer server = TestedServer.find(isSplit ? parts.group(2) : argument);
            if (isSplit && parts.group(3) != null) server = server.asRelease(parts.group(3));
            String label = isSplit && parts.group(1) != null ? parts.group(1) : server.label();
            return new ServerColumn(
                    argument, server, isBaseline ? label + " (baseline)" : label, isBaseline);
        } catch (InvalidScenarioException e) {
            if (!isBaseline) throw e;
            throw new InvalidScenarioException(
                    e.problems().stream()
                            .map(each ->
                                    new InvalidScenarioException.Problem(
                                            "--baseline", 0, each.text()))
                            .toList());
        }
    }

    /// Plans the runs of a test. A user's rules are the change under test, so a baseline keeps
    /// Redis'.
    ///
    /// @throws InvalidScenarioException if the test cannot run on the server
    RuleRuns plan(Scenario test, SeedRange seeds, boolean needsDiagram) {
        if (!isBaseline) return new RuleRuns(test, server, seeds, needsDiagram);
        Scenario stock = test.withWorld(test.world().withRules(Optional.empty()));
        var runs = new RuleRuns(stock, server, seeds, needsDiagram);
        runs.countLoggedEvents();
        return runs;
    }

    private ServerColumn withLabel(String newLabel) {
        return new ServerColumn(argument, server, newLabel, isBaseline);
    }

    /// Returns the label without dots, at which CI servers split the name of a class.
    String junitName() {
        return label.replace('.', '_');
    }
}
