package hearsay.node.host;

import static java.nio.charset.StandardCharsets.US_ASCII;

import hearsay.node.DifferentialServers;
import hearsay.node.config.CommandLine;
import hearsay.node.config.DiskConfigFiles;
import hearsay.node.config.LoadedConfig;
import hearsay.node.config.RedisConf;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(300)
class CohostedNodeShutdownIT {

    @TempDir Path directory;

    /// The process keeps running as long as any of its nodes does.
    @Test
    void cohosted_peer_marks_shut_down_node_as_failed() throws Exception {
        int port = FreePorts.reserve();
        int busPort = FreePorts.reserve();
        int peerPort = FreePorts.reserve();
        var host =
                NodeHost.start(
                        List.of(config(port, busPort), config(peerPort, FreePorts.reserve())));
        try {
            call(peerPort, "CLUSTER ADDSLOTSRANGE 0 16383");
            call(peerPort, "CLUSTER MEET 127.0.0.1 " + port + " " + busPort);
            DifferentialServers.awaitCondition(
                    () -> call(port, "CLUSTER INFO").contains("cluster_state:ok"));
            call(port, "SHUTDOWN NOSAVE");
            DifferentialServers.awaitCondition(
                    () -> call(peerPort, "CLUSTER NODES").contains("master,fail "));
        } finally {
            host.stop();
        }
    }

    private LoadedConfig config(int port, int busPort) throws IOException {
        var nodeDir = Files.createDirectory(directory.resolve("" + port)).toString();
        var args =
                List.of(
                        "--port",
                        "" + port,
                        "--bind",
                        "127.0.0.1",
                        "--dir",
                        nodeDir,
                        "--cluster-enabled",
                        "yes",
                        "--cluster-port",
                        "" + busPort,
                        "--cluster-node-timeout",
                        "3000");
        return RedisConf.read(
                CommandLine.parse(args), new DiskConfigFiles(directory, System.in), _ -> true);
    }

    /// Sends an inline command and returns all replies until the connection closes.
    private static String call(int port, String command) throws IOException {
        try (var socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
            socket.getOutputStream().write((command + "\r\nQUIT\r\n").getBytes(US_ASCII));
            return new String(socket.getInputStream().readAllBytes(), US_ASCII);
        }
    }
}
