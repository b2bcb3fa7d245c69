package hearsay.sentinel.host;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.node.config.CommandLine;
import hearsay.node.config.DiskConfigFiles;
import hearsay.node.config.RedisConf;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

class ElectionWarmupTest {
    @Test
    void warmup_reaches_the_vote_that_cold_code_delayed() {
        var files = new DiskConfigFiles(Path.of(""), InputStream.nullInputStream());
        var settings = RedisConf.read(CommandLine.parse(List.of()), files, _ -> true).settings();
        assertThat(ElectionWarmup.run(settings, new LocalSentinelMachine(settings.server())))
                .contains("sentinel leader-epoch warmup 1", "known-sentinel");
    }
}
