package hearsay.simulations.simulator.world;

import hearsay.node.port.DataObserver;
import hearsay.node.port.DeclaredData;
import hearsay.node.port.Machine;
import java.util.concurrent.CompletionStage;
import java.util.function.BiConsumer;
import java.util.function.LongConsumer;
import java.util.function.Supplier;

/// The machine information that a simulated node sees: a small, constant machine on which nothing
/// takes any time.
///
/// @param processId the process ID, which changes with each restart
/// @param pause pauses the node for the given number of microseconds
/// @param block see [#awaitMigration]
record SimulatedMachine(
        long processId,
        LongConsumer pause,
        BiConsumer<CompletionStage<?>, Runnable> block,
        DeclaredData declaredData,
        Supplier<DataObserver> observer)
        implements Machine {

    private static final long MIB = 1024 * 1024;

    @Override
    public Memory memory() {
        return new Memory(2 * MIB, 8 * MIB, Long.MAX_VALUE, 16 * MIB, 1024 * MIB);
    }

    @Override
    public void collectGarbage() {}

    @Override
    public String memoryReport() {
        return "A machine of a simulation keeps no account of its memory.\n";
    }

    @Override
    public CpuTime processCpuTime() {
        return CpuTime.NONE;
    }

    @Override
    public CpuTime threadCpuTime() {
        return CpuTime.NONE;
    }

    @Override
    public String operatingSystem() {
        return "Hearsay simulation";
    }

    @Override
    public int archBits() {
        return 64;
    }

    @Override
    public String executable() {
        return "/usr/bin/hearsay";
    }

    @Override
    public String allocator() {
        return "jvm";
    }

    @Override
    public String multiplexingApi() {
        return "simulated";
    }

    @Override
    public void stall(long micros) {
        pause.accept(micros);
    }

    @Override
    public void awaitMigration(CompletionStage<?> done, Runnable checkTimeout) {
        block.accept(done, checkTimeout);
    }

    @Override
    public DataObserver dataObserver() {
        return observer.get();
    }

    @Override
    public boolean isSimulated() {
        return true;
    }
}
