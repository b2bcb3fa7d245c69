package hearsay.node.host;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.node.config.CommandLine;
import hearsay.node.config.DiskConfigFiles;
import hearsay.node.config.NetworkSettings;
import hearsay.node.config.RedisConf;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SourceAddressTest {

    @ParameterizedTest(name = "--{0}: the bus connects from {1} (empty: any)")
    @CsvSource({
        "bind 127.0.0.2, 127.0.0.2",
        "bind 127.0.0.2 --bind-source-addr 127.0.0.3, 127.0.0.3",
        "bind *,",
        "bind 0.0.0.0,",
        "bind 127.0.0.1 127.0.0.2,",
    })
    void bus_connects_from_single_bind_address(String directives, @Nullable String expected) {
        var source = SourceAddress.forBus(networkSettings(directives));
        assertThat(source.map(address -> ((InetSocketAddress) address).getHostString()))
                .isEqualTo(Optional.ofNullable(expected));
    }

    @Test
    void replication_binds_source_only_with_bind_source_addr() {
        assertThat(SourceAddress.forReplication(networkSettings("bind 127.0.0.2"))).isEmpty();
        assertThat(SourceAddress.forReplication(networkSettings("bind-source-addr 127.0.0.3")))
                .contains(new InetSocketAddress("127.0.0.3", 0));
    }

    private static NetworkSettings networkSettings(String directives) {
        var args = List.of(("--" + directives).split(" "));
        var files = new DiskConfigFiles(Path.of(""), System.in);
        return RedisConf.read(CommandLine.parse(args), files, _ -> true).settings().network();
    }
}
