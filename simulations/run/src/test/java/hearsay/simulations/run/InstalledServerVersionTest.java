package hearsay.simulations.run;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.simulations.launcher.deployment.ReportedVersion;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisplayName("The version of the installed redis-server")
class InstalledServerVersionTest {

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    Redis server v=7.2.11 sha=00000000:0 bits=64 | redis-7.2.11
                    Redis server v=7.0.15 sha=00000000:0 bits=64 | redis-7.2.6, the nearest to Redis 7.0.15
                    Valkey server v=9.0.3 sha=00000000:0 bits=64 | valkey-9.0.3
                    """)
    void selects_the_version_to_emulate(String versionLine, String expected) {
        assertThat(InstalledServerVersion.parse(versionLine).map(ReportedVersion::describe))
                .contains(expected);
    }
}
