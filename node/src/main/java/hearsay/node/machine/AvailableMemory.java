package hearsay.node.machine;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/// Reads how much more memory Linux can give this process: the smaller of what is available on the
/// machine and in the container. The file cache counts as free.
///
/// cgroup v1 and v2 provide the same three values under different names.
final class AvailableMemory {

    private static final String UNLIMITED = "max";

    private final Path meminfo;
    private final List<Cgroup> cgroups;

    /// The memory accounting files of a control group that may have a limit.
    private record Cgroup(Path limit, Path usage, Path statFile, String fileCacheField) {}

    AvailableMemory() {
        this(Path.of("/sys/fs/cgroup"), Path.of("/proc"));
    }

    /// @param cgroupRoot the cgroup mount point
    /// @param procfs the procfs mount point
    AvailableMemory(Path cgroupRoot, Path procfs) {
        meminfo = procfs.resolve("meminfo");
        cgroups = findGroups(cgroupRoot, procfs.resolve("self/cgroup"));
    }

    /// Returns the available memory in bytes, or `Long.MAX_VALUE` if the Linux files do not exist.
    long readBytes() {
        long kilobytes = value(meminfo, "MemAvailable:");
        long available = kilobytes < 0 ? Long.MAX_VALUE : kilobytes * 1024;
        for (var group : cgroups) available = Math.min(available, availableIn(group));
        return available;
    }

    private static long availableIn(Cgroup group) {
        long limit = readNumber(group.limit);
        long usage = readNumber(group.usage);
        if (limit < 0 || usage < 0) return Long.MAX_VALUE;
        long cached = value(group.statFile, group.fileCacheField);
        return Math.max(0, limit - usage + Math.max(0, cached));
    }

    /// Returns this process's cgroups that have a memory limit. A missing path is not an error,
    /// because a container's own cgroup is mounted as the root.
    private static List<Cgroup> findGroups(Path root, Path membershipFile) {
        var limitedGroups = new ArrayList<Cgroup>();
        for (var line : readLines(membershipFile)) {
            var fields = line.split(":", 3);
            if (fields.length < 3) continue;
            boolean isV2 = fields[0].equals("0") && fields[1].isEmpty();
            if (!isV2 && !List.of(fields[1].split(",", -1)).contains("memory")) continue;
            var mount = isV2 ? root : root.resolve("memory");
            var ownGroup = mount.resolve(fields[2].replaceFirst("^/+", ""));
            for (var directory :
                    ownGroup.equals(mount) ? List.of(mount) : List.of(ownGroup, mount)) {
                var group = isV2 ? v2Group(directory) : v1Group(directory);
                if (readNumber(group.limit) >= 0) limitedGroups.add(group);
            }
        }
        return limitedGroups;
    }

    private static Cgroup v1Group(Path directory) {
        return new Cgroup(
                directory.resolve("memory.limit_in_bytes"),
                directory.resolve("memory.usage_in_bytes"),
                directory.resolve("memory.stat"),
                "total_inactive_file");
    }

    private static Cgroup v2Group(Path directory) {
        return new Cgroup(
                directory.resolve("memory.max"),
                directory.resolve("memory.current"),
                directory.resolve("memory.stat"),
                "inactive_file");
    }

    /// Returns the number on the line that starts with `name`, or -1.
    private static long value(Path file, String name) {
        for (var line : readLines(file)) {
            var fields = line.trim().split("\\s+");
            if (fields.length > 1 && fields[0].equals(name)) return parse(fields[1]);
        }
        return -1;
    }

    private static long readNumber(Path file) {
        var lines = readLines(file);
        return lines.isEmpty() ? -1 : parse(lines.getFirst().trim());
    }

    /// Parses a number, returning -1 for "unlimited": `max` in cgroup v2, a value near the maximum
    /// in v1.
    private static long parse(String text) {
        if (text.equals(UNLIMITED) || !text.matches("[0-9]{1,18}")) return -1;
        return Long.parseLong(text);
    }

    private static List<String> readLines(Path file) {
        try {
            return Files.readAllLines(file);
        } catch (IOException _) {
            return List.of();
        }
    }
}
