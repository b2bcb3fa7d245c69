package hearsay.simulations.simulator.command.sim;

import hearsay.simulations.simulator.experiment.runner.Sweep;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Option;

/// The picocli mixin for `--sweep`.
public final class SweepOptions {

    @Option(
            names = "--sweep",
            paramLabel = "NAME=A,B,C",
            description =
                    "Compares these values of a parameter, a directive or the version, with the same seeds. Several make a grid of up to "
                            + Sweep.MAX_POINTS
                            + " points.")
    private List<String> sweeps = new ArrayList<>();

    public boolean isSweep() {
        return !sweeps.isEmpty();
    }

    public List<String> toArguments() {
        return sweeps.stream().map("--sweep="::concat).toList();
    }

    /// @param fixed the values of `--set`
    public Sweep toSweep(Map<String, String> fixed) {
        return new Sweep(sweeps.stream().map(Sweep.Axis::parse).toList(), fixed);
    }
}
