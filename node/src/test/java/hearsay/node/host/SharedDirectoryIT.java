package hearsay.node.host;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.node.config.CommandLine;
import hearsay.node.config.DiskConfigFiles;
import hearsay.node.config.LoadedConfig;
import hearsay.node.config.RedisConf;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@DisplayName("Nodes in one process that share a dir")
class SharedDirectoryIT {

    @TempDir Path directory;

    @Test
    void each_node_reloads_its_own_data_after_restart() throws Exception {
        int portA = FreePorts.reserve();
        int portB = FreePorts.reserve();
        var host = NodeHost.start(List.of(config(portA), config(portB)));
        try {
            assertThat(call(portA, "SET who first\r\nSAVE")).isEqualTo("+OK\r\n+OK\r\n");
            assertThat(call(portB, "SET who second\r\nSAVE")).isEqualTo("+OK\r\n+OK\r\n");
        } finally {
            host.stop();
        }
        assertThat(directory.resolve("dump.rdb")).exists();
        assertThat(directory.resolve(portB + "-dump.rdb")).exists();
        host = NodeHost.start(List.of(config(portA), config(portB)));
        try {
            assertThat(callWhenLoaded(portA, "GET who")).isEqualTo("$5\r\nfirst\r\n");
            assertThat(callWhenLoaded(portB, "GET who")).isEqualTo("$6\r\nsecond\r\n");
        } finally {
            host.stop();
        }
    }

    private LoadedConfig config(int port) {
        var args =
                List.of("--port", "" + port, "--bind", "127.0.0.1", "--dir", directory.toString());
        return RedisConf.read(
                CommandLine.parse(args), new DiskConfigFiles(directory, System.in), _ -> true);
    }

    private static String callWhenLoaded(int port, String command) throws IOException {
        while (true) {
            var reply = call(port, command);
            if (!reply.startsWith("-LOADING")) return reply;
        }
    }

    /// Sends inline commands and returns their replies.
    private static String call(int port, String commands) throws IOException {
        try (var socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
            socket.getOutputStream().write((commands + "\r\nQUIT\r\n").getBytes(US_ASCII));
            var replies = new String(socket.getInputStream().readAllBytes(), US_ASCII);
            return replies.substring(0, replies.length() - "+OK\r\n".length());
        }
    }
}
