package hearsay.simulations.virtual;

import hearsay.simulations.simulator.run.syntax.CapacitySyntax;
import hearsay.simulations.simulator.world.CapacityPlan;
import hearsay.simulations.simulator.world.binary.ServerPlan;
import hearsay.simulations.simulator.world.binary.ServerProgram;
import hearsay.simulations.simulator.world.preload.PreloadedProgram;
import hearsay.simulations.testkit.hosting.Hosting;
import hearsay.simulations.testkit.hosting.Simulator;
import hearsay.simulations.virtual.jvm.VirtualJvm;
import hearsay.simulations.virtual.jvm.rewrite.ApplicationLoader;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/// Runs one seed of a test: its group as a world, and its code as that world's only worker.
public final class VirtualSimulator implements Simulator {

    /// A program is examined once, not with each seed.
    private static final Map<String, ServerProgram> PROGRAMS = new ConcurrentHashMap<>();

    private final Function<ClassLoader, ApplicationLoader> loaders;

    public VirtualSimulator() {
        this(ApplicationLoader::of);
    }

    /// @param loaders returns the loader that simulates the classes of a plan
    VirtualSimulator(Function<ClassLoader, ApplicationLoader> loaders) {
        this.loaders = loaders;
    }

    @Override
    public Outcome run(Plan plan, long seed, Function<Hosting, Body> setUp) {
        var loader = loaders.apply(plan.classes());
        var outcome = run(plan, seed, setUp, loader);
        // A new loader has no generated class that could be in the way.
        return loader.isRetired() ? run(plan, seed, setUp, loaders.apply(plan.classes())) : outcome;
    }

    private static Outcome run(
            Plan plan, long seed, Function<Hosting, Body> setUp, ApplicationLoader loader) {
        return VirtualJvm.supervise(() -> {
            // Akka and the simulator find their resources through the context class loader.
            Thread.currentThread().setContextClassLoader(VirtualSimulator.class.getClassLoader());
            CapacityPlan capacity = capacityOf(plan);
            var faults = new FaultSchedule(plan);
            try (var hosting =
                    new VirtualHosting(seed, serversOf(plan), capacity, loader, faults::stop)) {
                Body body = setUp.apply(hosting);
                return new SeedRun(plan, hosting, faults, loader).run(body);
            }
        });
    }

    private static CapacityPlan capacityOf(Plan plan) {
        CapacityPlan capacity = CapacitySyntax.parse(plan.capacity());
        if (capacity.hasCosts() && !plan.server().isEmpty())
            throw new UnsupportedOperationException(
                    "only the model gives commands a duration, so the capacity would not apply to %s. Remove the capacity or the server."
                            .formatted(plan.server()));
        return capacity;
    }

    private static ServerPlan serversOf(Plan plan) {
        if (plan.server().isEmpty()) return ServerPlan.MODEL;
        ServerProgram program = PROGRAMS.computeIfAbsent(plan.server(), PreloadedProgram::find);
        return new ServerPlan(List.of(Optional.of(program)), List.of());
    }
}
