package hearsay.node.port;

import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;

/// A node's view of its process and host, and the ability to pause itself.
///
/// Sizes are in bytes. Unknown values are 0 or the empty string. CPU times and the resident size
/// may be up to 10 ms old.
public interface Machine {

    /// Memory usage.
    ///
    /// @param used heap in use, including uncollected garbage
    /// @param committed heap committed by the process
    /// @param limit the maximum heap size, or `Long.MAX_VALUE` if unknown
    /// @param resident the resident set size of the process
    /// @param physical the machine's physical memory
    record Memory(long used, long committed, long limit, long resident, long physical) {}

    /// CPU time, in microseconds.
    record CpuTime(long systemMicros, long userMicros) {

        public static final CpuTime NONE = new CpuTime(0, 0);
    }

    Memory memory();

    /// Returns the current effective heap limit: the limit from [#memory], or less if the machine
    /// is short of memory.
    default long heapLimit() {
        return memory().limit();
    }

    /// Returns the maximum number of open files and connections, or 0 if unknown.
    default long maxOpenFiles() {
        return 0;
    }

    /// Triggers a concurrent garbage collection if heap usage, including garbage, exceeds `bytes`.
    default void collectIfAbove(long bytes) {}

    /// Allocates a large array on another thread, because the system may take a while to provide
    /// the memory.
    ///
    /// @param callback called on that thread with the array, or with an empty array if memory is
    ///   exhausted
    /// @return false if this environment does not support it, in which case nothing happens
    default boolean allocateAsync(int length, Consumer<byte[]> callback) {
        return false;
    }

    /// Runs a garbage collection now and releases the freed memory. May take a while.
    void collectGarbage();

    /// Returns a report on the JVM's memory pools and collectors, one per line.
    String memoryReport();

    /// Returns the CPU time of the whole process.
    CpuTime processCpuTime();

    /// Returns the CPU time of the calling thread.
    CpuTime threadCpuTime();

    /// Returns a cryptographically secure generator for passwords.
    ///
    /// @param rng the node's own generator, which suffices where there is no attacker
    default RandomGenerator secureRandom(RandomGenerator rng) {
        return rng;
    }

    long processId();

    /// Returns the OS name, release and architecture: `Linux 6.1.0 x86_64`.
    String operatingSystem();

    int archBits();

    /// Returns the path of the process's executable.
    String executable();

    /// Returns the allocator's name, for `mem_allocator`.
    String allocator();

    /// Returns the I/O multiplexer's name, for `multiplexing_api`.
    String multiplexingApi();

    /// Pauses the node for the given time, making its clients and peers wait. In a real process the
    /// thread sleeps; a simulation holds back the node's input and output.
    void stall(long micros);

    /// Reports that the node waits for the target of a MIGRATE, during which Redis does nothing
    /// else. A simulation stops everything but the migration links. A real process goes on serving.
    ///
    /// @param checkTimeout replaces the ticks that a stopped node does not get
    default void awaitMigration(CompletionStage<?> done, Runnable checkTimeout) {}

    /// A simulated node drops and refuses the stored data that its version would. A real process
    /// must open all that an earlier release of Hearsay has opened.
    default boolean isSimulated() {
        return false;
    }

    /// Returns the data that a simulation declares this process to hold.
    default DeclaredData declaredData() {
        return DeclaredData.NONE;
    }

    /// Returns the current observer of the node's data, which may change while the node runs.
    default DataObserver dataObserver() {
        return DataObserver.NONE;
    }
}
