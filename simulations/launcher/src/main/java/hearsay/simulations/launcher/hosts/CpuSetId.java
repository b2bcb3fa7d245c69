package hearsay.simulations.launcher.hosts;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/// Identifies the cores that this process may use. Two processes get the same identifier if they
/// share all their cores.
///
/// Several agents on one machine share their cores, unless each has its own cores (`taskset`) or
/// its own container with a separate CPU share.
final class CpuSetId {

    private static final Path BOOT_ID = Path.of("/proc/sys/kernel/random/boot_id");
    private static final Path PID_NAMESPACE = Path.of("/proc/self/ns/pid");
    private static final Path STATUS = Path.of("/proc/self/status");
    private static final String CPUS_ALLOWED_PREFIX = "Cpus_allowed_list:";

    private CpuSetId() {}

    /// Returns the identifier, or an empty string if the OS does not provide the information.
    static String identifier() {
        try (Stream<String> status = Files.lines(STATUS)) {
            String allowed =
                    status.filter(line -> line.startsWith(CPUS_ALLOWED_PREFIX))
                            .findFirst()
                            .map(line -> line.substring(CPUS_ALLOWED_PREFIX.length()).strip())
                            .orElse("");
            String container = Files.readSymbolicLink(PID_NAMESPACE).toString();
            return String.join(" ", Files.readString(BOOT_ID).strip(), container, allowed);
        } catch (IOException _) {
            return "";
        }
    }
}
