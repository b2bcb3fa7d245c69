package hearsay.simulations.simulator.output.report;

import hearsay.simulations.console.ProgramName;
import hearsay.simulations.console.ShellQuoting;
import hearsay.simulations.faults.fault.Quantities;
import hearsay.simulations.simulator.experiment.branch.BranchPoint;
import hearsay.simulations.simulator.judge.limit.Criteria;
import hearsay.simulations.simulator.world.HeartbeatMode;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.stream.Collectors;

/// Builds the command lines that reproduce a run.
///
/// @param scenario the scenario's name or file
/// @param settings parameters that override the scenario's own
/// @param invariants invariant overrides, such as `linearizable=off`
/// @param classPath location of the scenario's custom classes; "" if it has none
/// @param heartbeatMode the mode that overrides the scenario's own, if any
/// @param servers the arguments of `--server`
/// @param criteria those that were added to the scenario's own
public record CommandLineBuilder(
        String scenario,
        SortedMap<String, String> settings,
        List<String> invariants,
        String classPath,
        Optional<HeartbeatMode> heartbeatMode,
        List<String> servers,
        Criteria criteria) {

    public CommandLineBuilder(
            String scenario, SortedMap<String, String> settings, List<String> invariants) {
        this(scenario, settings, invariants, "", Optional.empty(), List.of(), Criteria.NONE);
    }

    public CommandLineBuilder withSettings(SortedMap<String, String> newSettings) {
        return new CommandLineBuilder(
                scenario, newSettings, invariants, classPath, heartbeatMode, servers, criteria);
    }

    public String replayCommand(long seed) {
        return ProgramName.NAME
                + " replay "
                + seed
                + " "
                + scenarioArguments()
                + criteriaArguments();
    }

    public String simCommand(long seed) {
        return ProgramName.NAME
                + " sim "
                + scenarioArguments()
                + criteriaArguments()
                + " --seed "
                + seed;
    }

    /// Returns the command that shows a run in the browser. The caller appends the seed.
    public String watchCommandPrefix() {
        return ProgramName.NAME
                + " sim "
                + scenarioArguments()
                + criteriaArguments()
                + " --watch --seed ";
    }

    public String branchCommand(long seed, List<BranchPoint> points) {
        var text = new StringBuilder(simCommand(seed));
        for (BranchPoint point : points) {
            text.append(" --at ").append(Quantities.of(point.at()));
            for (String fault : point.faults())
                text.append(" --fault ").append(ShellQuoting.quote(fault));
        }
        return text.toString();
    }

    /// Returns the command that replays a file in which this scenario was saved.
    public String replayFileCommand(String file) {
        return ProgramName.NAME + " replay " + ShellQuoting.quote(file) + fileArguments();
    }

    public String seeds(String range) {
        return ProgramName.NAME
                + " sim "
                + scenarioArguments()
                + criteriaArguments()
                + " --seeds "
                + range;
    }

    private String criteriaArguments() {
        return criteria.toArguments().stream()
                .map(word -> " " + ShellQuoting.quote(word))
                .collect(Collectors.joining());
    }

    private String scenarioArguments() {
        var text = new StringBuilder(ShellQuoting.quote(scenario));
        settings.forEach((name, value) ->
                text.append(" --set ").append(ShellQuoting.quote(name + "=" + value)));
        for (String invariant : invariants) text.append(" --invariant ").append(invariant);
        heartbeatMode.ifPresent(mode -> text.append(" --heartbeats ").append(mode));
        return text + fileArguments();
    }

    /// Returns the options that a saved scenario lacks, because their paths belong to one machine.
    public String fileArguments() {
        var text = new StringBuilder();
        for (String server : servers) text.append(" --server ").append(ShellQuoting.quote(server));
        if (!classPath.isEmpty())
            text.append(" --class-path ").append(ShellQuoting.quote(classPath));
        return text.toString();
    }
}
