package hearsay.simulations.simulator.run.testbed;

import hearsay.gossip.migration.MigrationState;
import hearsay.node.version.ServerVersion;
import hearsay.simulations.faults.fault.Fault;
import hearsay.simulations.faults.fault.Replacement;
import hearsay.simulations.faults.testbed.Effect;
import hearsay.simulations.faults.testbed.Fact;
import hearsay.simulations.faults.testbed.FaultEvent;
import hearsay.simulations.faults.testbed.OperationState;
import hearsay.simulations.faults.testbed.ScenarioTestbed;
import hearsay.simulations.faults.testbed.Testbed;
import hearsay.simulations.observer.eventlog.PlatformEvents;
import hearsay.simulations.simulator.world.World;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import java.util.function.Function;

/// The workers, the Kubernetes and the insides of nodes, which only a simulation can reach.
record SimulatedPlatform(World world, Testbed testbed) implements ScenarioTestbed.Platform {

    private static final long NANOS_PER_MILLI = 1_000_000;
    private static final String ANSWERS_BUSY = "answers BUSY";

    @Override
    public Effect runLongCommand(
            int port, Fault.Busy.Kind kind, Function<FaultEvent, Runnable> pause) {
        var host = world.host(port);
        var components = host.components();
        if (components == null) return Effect.none("its nodes were down");
        boolean isScript = kind == Fault.Busy.Kind.SCRIPT && !components.isSentinel();
        var cause = isScript ? PlatformEvents.Cause.SCRIPT : PlatformEvents.Cause.COMMAND;
        var resume =
                pause.apply(
                        FaultEvent.of(port, FaultEvent.Type.PAUSE, "runs a long " + cause)
                                .withDetail(PlatformEvents.CAUSE, cause));
        long thresholdMillis = components.server().settings().server().busyReplyThresholdMillis();
        if (!isScript || thresholdMillis <= 0) return Effect.uncounted(resume);
        int startCount = host.startCount();
        BooleanSupplier isRunning = () -> host.isUp() && host.startCount() == startCount;
        var threshold =
                world.eventQueue()
                        .after(
                                Math.min(thresholdMillis, Integer.MAX_VALUE) * NANOS_PER_MILLI,
                                () -> {
                                    if (!isRunning.getAsBoolean()) return;
                                    host.setBusy(true);
                                    resume.run();
                                    testbed.log(
                                            FaultEvent.of(
                                                    port, FaultEvent.Type.FAULT, ANSWERS_BUSY));
                                });
        return Effect.uncounted(() -> {
            if (threshold.cancel()) {
                resume.run();
            } else if (isRunning.getAsBoolean()) {
                testbed.log(
                        FaultEvent.of(port, FaultEvent.Type.FAULT, "over: " + ANSWERS_BUSY)
                                .with(Fact.Kind.SCRIPT_ENDED));
                host.setBusy(false);
            }
        });
    }

    @Override
    public void restoreInitialFiles(int port) {
        world.host(port).restoreInitialFiles();
    }

    @Override
    public boolean replaceAtNextStart(int port, Replacement replacement) {
        var host = world.host(port);
        var plan = world.plan();
        var program =
                replacement
                        .server()
                        .map(plan.servers().named()::get)
                        .or(() -> replacement.version().flatMap(plan.servers()::find));
        boolean isReal = plan.programOf(port).isPresent();
        boolean needsProgram =
                replacement.server().isPresent() || (isReal && replacement.version().isPresent());
        if (needsProgram && (!isReal || program.isEmpty())) return false;
        if (replacement.hasNewAddress() && !plan.allowsNewAddresses()) return false;

        if (replacement.hasNewAddress()) world.moveAtNextStart(host);
        if (needsProgram) host.setProgram(program.orElseThrow());
        else if (replacement.version().isPresent()) host.setVersion(replacement.version());
        replacement
                .server()
                .or(() -> replacement.version().map(ServerVersion::id))
                .ifPresent(name ->
                        testbed.log(
                                FaultEvent.of(
                                        port, FaultEvent.Type.FAULT, "will come back as " + name)));
        return true;
    }

    @Override
    public Effect requestOfKubernetes(Fault.OnPods request, List<Integer> ports) {
        var controlPlane = Objects.requireNonNull(world.controlPlane());
        var isBusy = controlPlane.apply(request, ports.stream().map(world::host).toList());
        if (request instanceof Fault.DeletePod) return Effect.done();
        return Effect.done()
                .asOperation(() ->
                        isBusy.getAsBoolean()
                                ? OperationState.unfinished("not all pods had been replaced")
                                : OperationState.COMPLETED);
    }

    @Override
    public Map<String, Integer> workers() {
        var numbers = new LinkedHashMap<String, Integer>();
        for (var worker : world.workers()) numbers.put(worker.name(), worker.number());
        return numbers;
    }

    @Override
    public Effect pauseWorker(int number) {
        var worker =
                world.workers().stream()
                        .filter(each -> each.number() == number)
                        .findFirst()
                        .orElseThrow();
        worker.pause();
        return Effect.uncounted(worker::resume);
    }

    @Override
    public void setMigrationsHeld(MigrationState state, boolean isHeld) {
        for (var host : world.hosts()) {
            var components = host.components();
            var migrations = components == null ? null : components.slotMigrations();
            if (migrations != null) migrations.setHeld(state, isHeld);
        }
    }

    @Override
    public Effect impairLookups(Fault.Lookups fault, List<Integer> ports) {
        var service = world.managedService();
        // The only name of a managed primary belongs to its current master.
        return Objects.requireNonNull(world.dns())
                .impair(
                        fault,
                        name ->
                                service != null
                                        ? ports.contains(service.masterPort())
                                        : ports.stream()
                                                .map(world.plan()::podName)
                                                .anyMatch(name::equals));
    }
}
