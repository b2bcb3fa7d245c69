package hearsay.simulations.launcher.packets;

import hearsay.simulations.console.CommandFailedException;
import hearsay.simulations.console.ProgramName;
import hearsay.simulations.launcher.program.LocalSystem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Checks that this process may create network namespaces and devices, and explains what to do if
/// not.
public final class NetworkPrivileges {

    private static final Path TUN_DEVICE = Path.of("/dev/net/tun");
    private static final Path STATUS = Path.of("/proc/self/status");
    private static final String CAPABILITIES_PREFIX = "CapEff:";

    /// Capability bits, as numbered in linux/capability.h.
    private static final long NET_ADMIN = 1L << 12;

    private static final long SYS_ADMIN = 1L << 21;

    private NetworkPrivileges() {}

    public static void require() {
        missingPrerequisite()
                .ifPresent(text -> {
                    throw new CommandFailedException(text);
                });
    }

    /// Returns a message that names the missing prerequisite and its remedy, or empty if nothing is
    /// missing.
    public static Optional<String> missingPrerequisite() {
        if (!System.getProperty("os.name", "").equals("Linux"))
            return Optional.of(
                    """
                    --own-network needs Linux network namespaces, and this is not Linux. Instead:
                      a virtual machine or a container with Linux
                      without --own-network: %s partition cuts Hearsay nodes off from each other, on any system\
                    """
                            .formatted(ProgramName.NAME));
        for (String program : List.of("ip", "nsenter"))
            if (LocalSystem.findOnPath(program).isEmpty())
                return Optional.of(
                        "--own-network needs the program %s, which is not on the PATH. Install it (Debian: apt-get install iproute2 util-linux)."
                                .formatted(program));
        if (!Files.exists(TUN_DEVICE))
            return Optional.of(
                    """
                    --own-network needs %s, which does not exist.
                      on a machine:    modprobe tun
                      in a container:  docker run --privileged ...\
                    """
                            .formatted(TUN_DEVICE));
        long needed = NET_ADMIN | SYS_ADMIN;
        if ((readCapabilities() & needed) != needed)
            return Optional.of(
                    """
                    Only root may create networks. Run this and all other commands for such a cluster as root:
                      on a machine:    sudo %s ...
                      in a container:  docker run --privileged ...\
                    """
                            .formatted(ProgramName.NAME));
        return Optional.empty();
    }

    private static long readCapabilities() {
        try (Stream<String> lines = Files.lines(STATUS)) {
            return lines.filter(line -> line.startsWith(CAPABILITIES_PREFIX))
                    .map(line -> line.substring(CAPABILITIES_PREFIX.length()).strip())
                    .mapToLong(digits -> Long.parseUnsignedLong(digits, 16))
                    .findFirst()
                    .orElse(0);
        } catch (IOException _) {
            return 0;
        }
    }
}
