package hearsay.simulations.simulator.command.sim;

import hearsay.simulations.console.TimeOption;
import hearsay.simulations.simulator.experiment.branch.BranchPoint;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.stream.IntStream;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;

/// The options that add faults to a run from some moments on.
final class BranchOptions {
    private static final String AT = "--at";
    private static final String FAULT = "--fault";

    @Option(
            names = AT,
            paramLabel = "TIME",
            converter = TimeOption.Moment.class,
            description =
                    "A time since the scenario's start, at which to inject --fault or to send --ask; may be repeated, each before its faults.")
    private List<Duration> moments = new ArrayList<>();

    @Option(
            names = FAULT,
            paramLabel = "FAULT",
            description =
                    "The fault to inject at --at, in scenario syntax: \"pause = 7003, for = 5s\";"
                            + " may be repeated.")
    private List<String> faults = new ArrayList<>();

    boolean hasMoment() {
        return !moments.isEmpty();
    }

    Duration firstMoment() {
        return moments.getFirst();
    }

    void check(boolean isAsking, CommandSpec spec) {
        if (isAsking && moments.size() > 1)
            throw new ParameterException(spec.commandLine(), "--ask takes one --at.");
        if (isAsking) return;
        if (hasMoment()
                ? points(spec).stream().anyMatch(point -> point.faults().isEmpty())
                : !faults.isEmpty())
            throw new ParameterException(
                    spec.commandLine(),
                    "--at and --fault must be used together: --at 19.5 --fault \"crash = master of slot 0\"");
    }

    /// Gives each fault to the moment before it on the command line, or else to the first.
    List<BranchPoint> points(CommandSpec spec) {
        List<List<String>> groups =
                moments.stream().<List<String>>map(_ -> new ArrayList<>()).toList();
        Iterator<String> remaining = faults.iterator();
        int momentCount = 0;
        for (OptionSpec option : spec.commandLine().getParseResult().matchedOptions()) {
            if (option.longestName().equals(AT)) momentCount++;
            if (option.longestName().equals(FAULT))
                groups.get(Math.max(0, momentCount - 1)).add(remaining.next());
        }
        return IntStream.range(0, moments.size())
                .mapToObj(i -> new BranchPoint(moments.get(i), groups.get(i)))
                .toList();
    }
}
