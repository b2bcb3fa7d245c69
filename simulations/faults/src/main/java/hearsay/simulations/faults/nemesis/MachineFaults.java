package hearsay.simulations.faults.nemesis;

import hearsay.simulations.faults.fault.Latency;
import hearsay.simulations.faults.fault.Quantities;
import hearsay.simulations.faults.testbed.Effect;
import hearsay.simulations.faults.testbed.Fact;
import hearsay.simulations.faults.testbed.FaultEvent;
import hearsay.simulations.faults.testbed.Machines;
import hearsay.simulations.faults.testbed.Testbed;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;

/// Injects faults into clocks and disks, and logs their start and end for each node.
final class MachineFaults {

    private final Testbed testbed;

    MachineFaults(Testbed testbed) {
        this.testbed = testbed;
    }

    Effect jumpClocks(List<Integer> ports, Duration step) {
        return logged(
                ports,
                "the clock is set by " + Quantities.of(step),
                Fact.Kind.CLOCK_CHANGED,
                port -> onClock(port, step.isZero(), machines().jumpClock(port, step)));
    }

    Effect driftClocks(List<Integer> ports, double partsPerMillion) {
        return logged(
                ports,
                "the clock is %s ppm too fast".formatted(partsPerMillion),
                Fact.Kind.CLOCK_CHANGED,
                port ->
                        onClock(
                                port,
                                partsPerMillion == 0,
                                machines().driftClock(port, partsPerMillion)));
    }

    /// A running node reads its clock all the time, so a node that runs is one hit.
    private Effect onClock(int port, boolean isZero, Runnable undo) {
        if (isZero) return new Effect(undo, () -> 0, "it changes the clock by 0");
        var processes = testbed.processes();
        boolean wasUp = processes.isUp(port);
        long starts = processes.startCount(port);
        return new Effect(
                undo,
                () -> wasUp || processes.startCount(port) > starts ? 1 : 0,
                "its nodes were down all the time");
    }

    Effect slowDownDisks(List<Integer> ports, Latency sync) {
        return logged(ports, "an fsync takes " + sync, port -> machines().slowDownDisk(port, sync));
    }

    Effect fillDisks(List<Integer> ports) {
        return logged(ports, "the disk is full", machines()::fillDisk);
    }

    Effect failNextSync(List<Integer> ports) {
        return logged(ports, "the next fsync fails", machines()::failNextSync);
    }

    Effect makeUnreadable(List<Integer> ports, String file) {
        return logged(
                ports,
                "the file " + file + " is unreadable",
                Fact.Kind.FILE_UNREADABLE,
                port -> machines().makeUnreadable(port, file));
    }

    Effect loseFile(List<Integer> ports, String file) {
        return logged(
                ports,
                "the file " + file + " is lost",
                Fact.Kind.FILES_LOST,
                port -> testbed.processes().loseFile(port, file));
    }

    private Machines machines() {
        return testbed.machines().orElseThrow();
    }

    private Effect logged(List<Integer> ports, String text, Function<Integer, Effect> fault) {
        return logged(ports, text, Fact.Kind.NONE, fault);
    }

    private Effect logged(
            List<Integer> ports, String text, Fact fact, Function<Integer, Effect> fault) {
        return Effect.onEach(
                ports,
                port -> {
                    testbed.log(FaultEvent.of(port, FaultEvent.Type.FAULT, text).with(fact));
                    Effect effect = fault.apply(port);
                    return effect.withUndo(() -> {
                        testbed.log(FaultEvent.of(port, FaultEvent.Type.FAULT, "over: " + text));
                        effect.undo().run();
                    });
                });
    }
}
