package hearsay.tiers;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.support.descriptor.ClassSource;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;

/// Appends the CPU seconds and elapsed seconds of each test class to `target/cpu-times.txt`, for
/// `.ci/slowest`. The CPU time includes the child processes that have exited. Works only on Linux.
public final class CpuTimeListener implements TestExecutionListener {

    private static final Path STAT = Path.of("/proc/self/stat");
    private static final Path TARGET = Path.of("target");
    private static final double TICKS_PER_SECOND = 100;

    private record Start(String className, double cpuSeconds, long nanos) {}

    private final Map<TestIdentifier, Start> starts = new ConcurrentHashMap<>();

    @Override
    public void executionStarted(TestIdentifier test) {
        if (test.getSource().orElse(null) instanceof ClassSource source
                && !source.getClassName().contains("$")
                && Files.exists(STAT)
                && Files.isDirectory(TARGET))
            starts.put(test, new Start(source.getClassName(), cpuSeconds(), System.nanoTime()));
    }

    @Override
    public void executionFinished(TestIdentifier test, TestExecutionResult result) {
        Start start = starts.remove(test);
        if (start == null) return;
        String line =
                String.format(
                        Locale.ROOT,
                        "%7.1f %7.1f  %s%n",
                        cpuSeconds() - start.cpuSeconds(),
                        (System.nanoTime() - start.nanos()) / 1e9,
                        start.className());
        try {
            Files.writeString(
                    TARGET.resolve("cpu-times.txt"),
                    line,
                    StandardOpenOption.CREATE,
                    StandardOpenOption.APPEND);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// Returns the sum of `utime`, `stime`, `cutime` and `cstime`.
    private static double cpuSeconds() {
        try {
            String stat = Files.readString(STAT);
            String[] fields = stat.substring(stat.lastIndexOf(')') + 2).split(" ", -1);
            return Arrays.stream(fields, 11, 15).mapToLong(Long::parseLong).sum()
                    / TICKS_PER_SECOND;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
