package hearsay.simulations.experiment.pods;

import hearsay.simulations.console.CommandFailedException;
import hearsay.simulations.program.LocalSystem;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/// A pod network: a bridge, and a namespace with a fresh address for each pod.
///
/// The launcher's private network does not fit here, because it gives a node one address for life.
/// The bridge has a namespace of its own, so this machine gets no device and no route. Each
/// namespace is held by a process that reads from this JVM, and disappears with it.
final class PodNetwork implements AutoCloseable {

    private static final String PREFIX = "10.244.";

    private final Namespace bridge = new Namespace();
    private int podCount;

    PodNetwork() throws IOException {
        bridge.configure("link add bridge0 type bridge\nlink set bridge0 up\n");
    }

    /// @throws CommandFailedException unless this process may create network namespaces
    static void requirePrivileges() {
        try {
            LocalSystem.run(
                    List.of("unshare", "--net", "ip", "link", "add", "bridge0", "type", "bridge"),
                    "");
        } catch (CommandFailedException e) {
            throw CommandFailedException.usage(
                    "This experiment creates network namespaces. It needs Linux, root, iproute2 and util-linux. "
                            + e.text());
        }
    }

    /// The network namespace of one pod.
    final class Sandbox implements AutoCloseable {

        private final Namespace namespace = new Namespace();
        private final int number;

        private Sandbox(int number) throws IOException {
            this.number = number;
            bridge.configure(
                    "link add pod%1$s type veth peer name eth0 netns %2$s\nlink set pod%1$s master bridge0 up\n"
                            .formatted(number, namespace.holder.pid()));
            namespace.configure(
                    "link set lo up\naddr add %s/16 dev eth0\nlink set eth0 up\n"
                            .formatted(address()));
        }

        String address() {
            return PREFIX + (number / 250) + "." + (number % 250 + 1);
        }

        List<String> enterCommand() {
            return namespace.enterCommand();
        }

        /// Removes the address at once. The namespace itself may outlive its sockets.
        @Override
        public void close() {
            try {
                if (!Thread.currentThread().isInterrupted())
                    bridge.configure("link del pod" + number + "\n");
            } finally {
                namespace.close();
            }
        }
    }

    Sandbox createSandbox() throws IOException {
        return new Sandbox(nextNumber());
    }

    private synchronized int nextNumber() {
        return ++podCount;
    }

    @Override
    public void close() {
        bridge.close();
    }

    private static final class Namespace {

        final Process holder =
                new ProcessBuilder("unshare", "--net", "sh", "-c", "echo && exec cat").start();

        /// Waits for the holder's first line. Before that, its namespace is still this machine's.
        Namespace() throws IOException {
            if (holder.getInputStream().read() < 0) throw new IOException("unshare --net failed");
        }

        List<String> enterCommand() {
            if (!holder.isAlive())
                throw new CommandFailedException("A pod's network namespace is gone.");
            return List.of("nsenter", "--net=/proc/" + holder.pid() + "/ns/net");
        }

        void configure(String ipCommands) {
            List<String> command = new ArrayList<>(enterCommand());
            command.addAll(List.of("ip", "-batch", "-"));
            LocalSystem.run(command, ipCommands);
        }

        void close() {
            holder.destroyForcibly().onExit().join();
        }
    }
}
