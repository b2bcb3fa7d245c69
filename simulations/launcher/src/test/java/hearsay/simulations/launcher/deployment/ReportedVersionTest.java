package hearsay.simulations.launcher.deployment;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisplayName("The version that a cluster reports in INFO")
class ReportedVersionTest {

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    redis_version:7.2.11                              | redis-7.2.11
                    redis_version:7.2.4                               | redis-7.2.6, the nearest to Redis 7.2.4
                    redis_version:7.2.10                              | redis-7.2.11, the nearest to Redis 7.2.10
                    redis_version:6.0.16                              | redis-7.2.6, the nearest to Redis 6.0.16
                    redis_version:8.6.2                               | redis-8.4.0, the nearest to Redis 8.6.2
                    redis_version:7.2.4 server_name:valkey valkey_version:9.0.3 | valkey-9.0.3
                    redis_version:7.2.4 server_name:valkey valkey_version:8.0.5 | valkey-8.0.9, the nearest to Valkey 8.0.5
                    redis_version:7.2.4 server_name:valkey valkey_version:8.1.3 | valkey-8.1.7, the nearest to Valkey 8.1.3
                    redis_version:7.2.4 server_name:valkey valkey_version:7.2.9 | redis-7.2.6, the nearest to Valkey 7.2.9
                    """)
    void selects_nearest_emulated_version(String info, String expected) {
        String text = "# Server\r\n" + info.replace(" ", "\r\n") + "\r\nos:Linux\r\n";

        assertThat(ReportedVersion.parse(text)).map(ReportedVersion::describe).hasValue(expected);
    }

    @Test
    void returns_empty_without_valid_version() {
        assertThat(ReportedVersion.parse("redis_version:\nredis_version:unknown")).isEmpty();
    }
}
