package hearsay.node.host;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.node.config.CommandLine;
import hearsay.node.config.DiskConfigFiles;
import hearsay.node.config.RedisConf;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class EarlySignalIT {

    @TempDir Path directory;

    /// Otherwise the JVM would exit without saving the first clients' writes.
    @Test
    void termination_during_startup_shuts_down_cleanly() throws Exception {
        var args =
                List.of(
                        "--port",
                        "" + FreePorts.reserve(),
                        "--dir",
                        directory.toString(),
                        "--cluster-enabled",
                        "yes",
                        "--cluster-port",
                        "" + FreePorts.reserve(),
                        "--save",
                        "3600 1");
        var config =
                RedisConf.read(
                        CommandLine.parse(args),
                        new DiskConfigFiles(directory, System.in),
                        _ -> true);
        var host = NodeHost.start(List.of(config), nodes -> nodes.forEach(HostedNode::terminate));
        try {
            boolean hasFailed = host.nodes().getFirst().terminated().get(1, TimeUnit.MINUTES);
            assertThat(hasFailed).isFalse();
            assertThat(directory.resolve("dump.rdb")).exists();
        } finally {
            host.stop();
        }
    }
}
