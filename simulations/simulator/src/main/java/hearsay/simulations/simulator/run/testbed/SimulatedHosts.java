package hearsay.simulations.simulator.run.testbed;

import hearsay.node.version.ServerVersion;
import hearsay.simulations.faults.fault.Latency;
import hearsay.simulations.faults.fault.LatencySampler;
import hearsay.simulations.faults.syntax.FileLine;
import hearsay.simulations.faults.testbed.Effect;
import hearsay.simulations.faults.testbed.Machines;
import hearsay.simulations.faults.testbed.NoHits;
import hearsay.simulations.faults.testbed.Processes;
import hearsay.simulations.simulator.world.DataPlan;
import hearsay.simulations.simulator.world.Host;
import hearsay.simulations.simulator.world.World;
import hearsay.simulations.simulator.world.disk.DiskSpeed;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;

/// The processes, disks and clocks of a simulated world.
public record SimulatedHosts(World world) implements Processes, Machines {

    private static final double MILLION = 1e6;

    @Override
    public boolean isUp(int port) {
        return world.host(port).isUp();
    }

    @Override
    public boolean isPaused(int port) {
        return world.host(port).isSuspended();
    }

    @Override
    public long startCount(int port) {
        return world.host(port).startCount();
    }

    @Override
    public void kill(int port) {
        world.host(port).crash();
    }

    @Override
    public void terminate(int port) {
        world.host(port).terminate();
    }

    @Override
    public void start(int port) {
        world.host(port).start();
    }

    @Override
    public void pause(int port) {
        world.host(port).pause();
    }

    @Override
    public void resume(int port) {
        world.host(port).resume();
    }

    @Override
    public void reconfigure(int port, List<String> directives) {
        world.host(port).addDirectives(FileLine.asOverrides(directives));
    }

    @Override
    public void replaceDisk(int port) {
        world.host(port).replaceDisk();
    }

    @Override
    public boolean startBySupervisor(int port) {
        var supervisor = world.host(port).supervisor();
        if (supervisor != null) supervisor.onPowerRestored();
        return supervisor != null;
    }

    @Override
    public Effect loseFile(int port, String name) {
        var host = world.host(port);
        boolean existed = host.disk().contents().containsKey(host.pathOf(name));
        host.deleteFile(name);
        return existed
                ? Effect.done(failedReads(host, name), NoHits.notMissed(name))
                : Effect.none("its nodes had no file " + name);
    }

    @Override
    public boolean cutPower(int port) {
        if (!isUp(port)) return false;
        world.host(port).powerCut();
        return true;
    }

    @Override
    public Runnable jumpClock(int port, Duration step) {
        var clock = world.host(port).clock();
        clock.jump(step.toNanos());
        return () -> clock.jump(-step.toNanos());
    }

    @Override
    public Runnable driftClock(int port, double partsPerMillion) {
        var clock = world.host(port).clock();
        double previous = clock.drift();
        clock.drift(partsPerMillion / MILLION);
        return () -> clock.drift(previous);
    }

    @Override
    public Effect slowDownDisk(int port, Latency sync) {
        var disk = world.host(port).disk();
        disk.slowDown(
                new DiskSpeed(new LatencySampler(sync)::sample, DiskSpeed.SSD.nanosPerByte()));
        return new Effect(
                disk::restoreSpeed, fromNow(disk.counts()::timedSyncs), NoHits.NO_DELAYED_SYNC);
    }

    @Override
    public Effect fillDisk(int port) {
        var disk = world.host(port).disk();
        disk.setCapacity(disk.usedBytes());
        return new Effect(
                () -> disk.setCapacity(Long.MAX_VALUE),
                fromNow(disk.counts()::failedWrites),
                NoHits.NO_WRITE);
    }

    @Override
    public Effect failNextSync(int port) {
        var disk = world.host(port).disk();
        disk.failNextSync();
        return Effect.done(fromNow(disk.counts()::failedSyncs), NoHits.NO_SYNC);
    }

    @Override
    public Effect makeUnreadable(int port, String file) {
        var host = world.host(port);
        host.disk().makeUnreadable(host.pathOf(file));
        return new Effect(
                () -> host.disk().makeReadable(host.pathOf(file)),
                failedReads(host, file),
                NoHits.notRead(file));
    }

    private static LongSupplier failedReads(Host host, String file) {
        return fromNow(() -> host.disk().counts().failedReads(host.pathOf(file)));
    }

    private static LongSupplier fromNow(LongSupplier count) {
        long before = count.getAsLong();
        return () -> count.getAsLong() - before;
    }

    @Override
    public Runnable install(int port, ServerVersion version) {
        var host = world.host(port);
        var previous = host.version();
        host.setVersion(Optional.of(version));
        return () -> host.setVersion(previous);
    }

    @Override
    public boolean isHealthy(int port) {
        var host = world.host(port);
        var status = host.status();
        if (status == null || host.isPaused() || status.isLoading() || !status.isInSync())
            return false;
        var cluster = status.cluster();
        return cluster == null || cluster.isOk();
    }

    @Override
    public Duration restartAllowance() {
        var plan = world.plan();
        if (plan.platform().data().isEmpty()) return Duration.ZERO;
        DataPlan data = plan.platform().data().get();
        Duration work =
                data.forkTime()
                        .plus(data.snapshotTime())
                        .plus(data.loadTime())
                        .plus(data.fullSyncTime());
        return work.plus(plan.detectionTimeout()).multipliedBy(3);
    }
}
