package hearsay.simulations.launcher.packets;

import hearsay.simulations.launcher.program.LocalSystem;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/// Manages one network namespace per node, using iproute2's `ip netns`. Each namespace has a device
/// with the node's address and a route to the cluster's subnet only.
public final class Namespaces {

    private static final Path NETNS_DIRECTORY = Path.of("/run/netns");

    /// The device name inside a namespace, as on a separate machine.
    private static final String INNER_DEVICE = "eth0";

    private Namespaces() {}

    /// Returns the command prefix that runs a program in the namespace of the node with that port.
    /// The program keeps the pid of the started process.
    public static List<String> enterCommand(Subnet subnet, int port) {
        return List.of("nsenter", "--net=" + NETNS_DIRECTORY.resolve(subnet.namespaceName(port)));
    }

    /// Moves a node's device into its namespace, creating the namespace if necessary.
    static void add(Subnet subnet, int port, String address) {
        String name = subnet.namespaceName(port);
        if (!Files.exists(NETNS_DIRECTORY.resolve(name))) runIp(List.of("netns", "add", name), "");
        runIp(
                List.of(
                        "link",
                        "set",
                        subnet.deviceNameOf(port),
                        "netns",
                        name,
                        "name",
                        INNER_DEVICE),
                "");
        runIp(List.of("-n", name, "link", "set", "lo", "up"), "");
        begin(List.of("-n", name), INNER_DEVICE, address);
    }

    /// Assigns an address to a device of this machine and brings it up.
    static void begin(String device, String address) {
        begin(List.of(), device, address);
    }

    private static void begin(List<String> namespaceArgs, String device, String address) {
        List<String> args = new ArrayList<>(namespaceArgs);
        args.addAll(List.of("-batch", "-"));
        runIp(
                args,
                """
                link set dev %1$s addrgenmode none
                addr add %2$s/%3$s dev %1$s
                link set dev %1$s txqueuelen 1000 up
                """
                        .formatted(device, address, Subnet.PREFIX_LENGTH));
    }

    static void delete(Subnet subnet, int port) {
        String name = subnet.namespaceName(port);
        if (Files.exists(NETNS_DIRECTORY.resolve(name)))
            runIp(List.of("netns", "delete", name), "");
    }

    /// Deletes all remaining namespaces of the subnet.
    public static void deleteAll(Subnet subnet) {
        try (DirectoryStream<Path> entries =
                Files.newDirectoryStream(NETNS_DIRECTORY, subnet.deviceName() + "-*")) {
            for (Path entry : entries)
                runIp(List.of("netns", "delete", entry.getFileName().toString()), "");
        } catch (IOException _) {
            // No namespace has ever been created on this machine.
        }
    }

    private static void runIp(List<String> args, String input) {
        List<String> command = new ArrayList<>(List.of("ip"));
        command.addAll(args);
        LocalSystem.run(command, input);
    }
}
