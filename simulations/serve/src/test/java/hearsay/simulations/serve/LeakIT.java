package hearsay.simulations.serve;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.UnixOperatingSystemMXBean;
import hearsay.node.host.FreePorts;
import hearsay.tiers.Eventually;
import hearsay.tiers.Soak;
import java.lang.management.BufferPoolMXBean;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import redis.clients.jedis.Jedis;

@Isolated
@DisplayName("Removed groups")
final class LeakIT {

    /// The timeouts are long so that a busy machine causes no failover.
    private static final List<String> TYPES =
            List.of(
                    "single",
                    "cluster, nodeTimeout: 60s",
                    "sentinel, downAfter: 60s",
                    "managed, downAfter: 60s");

    /// Allows for caches and lazily loaded classes. A group that stays reachable holds far more.
    private static final long MAX_GROWTH_BYTES = 8 << 20;

    /// @param memoryBytes the live heap and direct buffers
    private record Usage(Set<String> threads, long openFiles, long memoryBytes) {

        static Usage now() {
            System.gc();
            var threads = new TreeSet<String>();
            for (var thread : Thread.getAllStackTraces().keySet())
                // The JDK's pools grow and shrink by themselves.
                if (!thread.getName().startsWith("ForkJoinPool")) threads.add(thread.toString());
            var system = (UnixOperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean();
            long bytes = ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed();
            for (var pool : ManagementFactory.getPlatformMXBeans(BufferPoolMXBean.class))
                bytes += pool.getMemoryUsed();
            return new Usage(threads, system.getOpenFileDescriptorCount(), bytes);
        }
    }

    @Test
    void a_few_leave_no_threads_ports_files_or_memory_behind() {
        assertNothingLeftAfter(8);
    }

    @Soak
    @Test
    void five_hundred_leave_no_threads_ports_files_or_memory_behind() {
        assertNothingLeftAfter(500);
    }

    private static void assertNothingLeftAfter(int groupCount) {
        try (var api = new ApiClient()) {
            for (String type : TYPES) useAndRemove(api, type);
            Usage before = Usage.now();
            for (int i = 0; i < groupCount; i++) useAndRemove(api, TYPES.get(i % TYPES.size()));
            // A pool that was never shut down ends its idle thread after a minute.
            Eventually.holdsWithin(
                    Duration.ofSeconds(45),
                    () -> {
                        Usage after = Usage.now();
                        assertThat(after.threads).isSubsetOf(before.threads);
                        assertThat(after.openFiles).isLessThanOrEqualTo(before.openFiles);
                        assertThat(after.memoryBytes - before.memoryBytes)
                                .isLessThan(MAX_GROWTH_BYTES);
                        System.out.printf(
                                "%s groups: threads %s -> %s, open files %s -> %s, memory %s -> %s kB%n",
                                groupCount,
                                before.threads.size(),
                                after.threads.size(),
                                before.openFiles,
                                after.openFiles,
                                before.memoryBytes >> 10,
                                after.memoryBytes >> 10);
                    });
        }
    }

    /// Removes a group while it has data, a client, an event stream, a timer and a paused node.
    private static void useAndRemove(ApiClient api, String type) {
        var group = api.create("type: " + type);
        int master = group.port(0);
        try (var client =
                        new Jedis(
                                "127.0.0.1",
                                type.startsWith("managed") ? group.port() : master,
                                10_000);
                var _ = api.lines(group.path() + "/events")) {
            group.inject("fault: delay-reply, command: SETRANGE, by: 1ms");
            client.setrange("b", 2 << 20, "x");
            group.call(master, "PING");
            group.inject("fault: pause, target: %s, for: 1h", master);
            assertThat(group.remove()).isEmpty();
        }
        var ports = new ArrayList<>(List.of(group.port()));
        for (int i = 0; i < group.json().getJSONArray("nodes").length(); i++)
            ports.add(group.port(i));
        assertThat(ports).allMatch(FreePorts::isFree);
    }
}
