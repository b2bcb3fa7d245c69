package hearsay.simulations.launcher.command;

import hearsay.node.host.LocalListeners;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/// Finds the process that listens on a port, as far as the OS reveals it.
public final class PortInspector {

    private static final Path PROC = Path.of("/proc");
    private static final String TCP_LISTEN_STATE = "0A";

    private PortInspector() {}

    /// Returns true if a server could bind the port now. Lingering closed connections (TIME_WAIT)
    /// do not count.
    public static boolean isFree(String host, int port) {
        try (var socket = new ServerSocket()) {
            socket.setReuseAddress(true);
            socket.bind(new InetSocketAddress(InetAddress.getByName(host), port));
            return true;
        } catch (IOException _) {
            return false;
        }
    }

    /// Returns a warning if a port that [is free][#isFree] has a server at another address.
    static Optional<String> sharedPortWarning(int port) {
        if (!LocalListeners.existOn(port)) return Optional.empty();
        return Optional.of(
                ("Warning: %s listens on port %s at another address, so a client may reach it instead of the node."
                                + " Choose another --port to avoid that.")
                        .formatted(describeOwner(port), port));
    }

    /// Describes the port's owner, such as `redis-server (pid 4711)`.
    public static String describeOwner(int port) {
        return findListenerPid(port)
                .flatMap(ProcessHandle::of)
                .map(p -> "%s (pid %s)".formatted(nameOf(p), p.pid()))
                .orElse("another process");
    }

    /// Returns the program's name, recognizing a JVM that runs a Hearsay node.
    private static String nameOf(ProcessHandle process) {
        String program;
        try {
            program = Files.readString(PROC.resolve(process.pid() + "/comm")).strip();
        } catch (IOException _) {
            return "a process";
        }
        if (!program.equals("java")) return program;
        List<String> arguments = process.info().arguments().map(List::of).orElse(List.of());
        return arguments.contains("hearsay.node.Main") ? "a hearsay node" : "java";
    }

    /// Linux only: looks up the socket's inode in /proc/net/tcp and finds the process that has it
    /// open.
    private static Optional<Long> findListenerPid(int port) {
        for (String table : List.of("net/tcp", "net/tcp6")) {
            try {
                String portSuffix = String.format(Locale.ROOT, ":%04X", port);
                for (String line : Files.readAllLines(PROC.resolve(table))) {
                    String[] fields = line.strip().split("\\s+", -1);
                    if (fields.length > 9
                            && fields[1].endsWith(portSuffix)
                            && fields[3].equals(TCP_LISTEN_STATE)) {
                        Optional<Long> pid = findOwner("socket:[" + fields[9] + "]");
                        if (pid.isPresent()) return pid;
                    }
                }
            } catch (IOException _) {
                return Optional.empty();
            }
        }
        return Optional.empty();
    }

    private static Optional<Long> findOwner(String socket) {
        return ProcessHandle.allProcesses()
                .map(ProcessHandle::pid)
                .filter(pid -> hasOpenSocket(pid, socket))
                .findFirst();
    }

    private static boolean hasOpenSocket(long pid, String socket) {
        Path fdDirectory = PROC.resolve(pid + "/fd");
        try (DirectoryStream<Path> files = Files.newDirectoryStream(fdDirectory)) {
            for (Path file : files) {
                if (Files.readSymbolicLink(file).toString().equals(socket)) return true;
            }
        } catch (IOException | java.nio.file.DirectoryIteratorException _) {
            // The process belongs to another user or has just exited.
        }
        return false;
    }
}
