package hearsay.simulations.launcher.packets;

import hearsay.simulations.console.CommandFailedException;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/// Records which cluster on this machine owns which [Subnet]. A claim is a symbolic link. Creating
/// one fails if the name exists, so two clusters never get the same subnet.
///
/// ```
/// /run/hearsay/0 -> /home/ann/shop/.hearsay
/// /run/hearsay/0.socket                          the relay's control socket
/// ```
public final class SubnetClaims {

    private static final Path DIRECTORY = Path.of("/run/hearsay");
    private static final Path ROUTES = Path.of("/proc/net/route");

    /// Grace period for a new claim: a launcher writes the cluster's plan a few milliseconds after
    /// claiming.
    private static final Duration GRACE_PERIOD = Duration.ofMinutes(1);

    private SubnetClaims() {}

    /// Claims the first subnet that is used neither by a cluster nor by another network of this
    /// machine.
    public static Subnet claimAny(Path clusterDirectory) {
        for (int number = 0; number < Subnet.COUNT; number++) {
            var subnet = new Subnet(number);
            removeIfStale(subnet);
            if (!isRouted(subnet) && tryClaim(subnet, clusterDirectory)) return subnet;
        }
        throw new CommandFailedException(
                "All networks from %s to %s are in use on this machine (ip route)."
                        .formatted(
                                new Subnet(0).address(0), new Subnet(Subnet.COUNT - 1).address(0)));
    }

    /// Ensures that this cluster owns the subnet, for example after a reboot.
    public static void claim(Subnet subnet, Path clusterDirectory) {
        removeIfStale(subnet);
        if (!tryClaim(subnet, clusterDirectory))
            throw new CommandFailedException(
                    "The addresses of this cluster, %s to %s, are in use by the cluster in %s. Stop that one first."
                            .formatted(
                                    subnet.address(Subnet.LOCAL_HOST),
                                    subnet.address(Subnet.LAST_NODE),
                                    owner(subnet)));
    }

    public static void release(Subnet subnet) throws IOException {
        Files.deleteIfExists(socketPath(subnet));
        Files.deleteIfExists(link(subnet));
    }

    public static Path socketPath(Subnet subnet) {
        return DIRECTORY.resolve(subnet.number() + ".socket");
    }

    private static Path link(Subnet subnet) {
        return DIRECTORY.resolve(Integer.toString(subnet.number()));
    }

    private static boolean tryClaim(Subnet subnet, Path clusterDirectory) {
        try {
            Files.createDirectories(DIRECTORY);
            Files.createSymbolicLink(link(subnet), clusterDirectory);
            return true;
        } catch (FileAlreadyExistsException _) {
            return owner(subnet).equals(clusterDirectory);
        } catch (IOException e) {
            throw CommandFailedException.cannotWrite(DIRECTORY, e);
        }
    }

    private static Path owner(Subnet subnet) {
        try {
            return Files.readSymbolicLink(link(subnet));
        } catch (IOException _) {
            return Path.of("");
        }
    }

    /// Removes a stale claim. A cluster directory can be deleted or moved while its network still
    /// exists.
    private static void removeIfStale(Subnet subnet) {
        Path link = link(subnet);
        try {
            if (!Files.exists(link, LinkOption.NOFOLLOW_LINKS)) return;
            Instant createdAt =
                    Files.getLastModifiedTime(link, LinkOption.NOFOLLOW_LINKS).toInstant();
            if (isUsed(subnet) || createdAt.isAfter(Instant.now().minus(GRACE_PERIOD))) return;
            PacketRelay.requestReload(socketPath(subnet));
        } catch (IOException _) {
            // There is no relay to stop.
        }
        Namespaces.deleteAll(subnet);
        try {
            release(subnet);
        } catch (IOException e) {
            throw new CommandFailedException("Cannot delete " + link + ": " + e.getMessage());
        }
    }

    private static boolean isUsed(Subnet subnet) {
        try {
            return NetworkPlan.read(owner(subnet))
                    .filter(plan -> plan.subnet().equals(subnet))
                    .isPresent();
        } catch (CommandFailedException _) {
            return true;
        }
    }

    /// Returns whether the machine has another route to these addresses, apart from the default
    /// route.
    private static boolean isRouted(Subnet subnet) {
        try {
            List<String> lines = Files.readAllLines(ROUTES);
            return lines.stream()
                    .skip(1)
                    .anyMatch(line -> routeOverlaps(subnet, line.split("\\s+", -1)));
        } catch (IOException _) {
            return false;
        }
    }

    /// @param route device, destination, gateway, flags, three counters, mask; addresses are
    ///   little-endian hexadecimal
    private static boolean routeOverlaps(Subnet subnet, String[] route) {
        int mask = Integer.reverseBytes(Integer.parseUnsignedInt(route[7], 16));
        int destination = Integer.reverseBytes(Integer.parseUnsignedInt(route[1], 16));
        return mask != 0
                && !route[0].equals(subnet.deviceName())
                && subnet.overlaps(destination, mask);
    }
}
