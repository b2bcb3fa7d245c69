package hearsay.simulations.claims.plain;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ServerProgramTest {

    @ParameterizedTest
    @CsvSource({
        "Valkey server v=9.1.0 sha=0, valkey-9.1.0",
        "Redis server v=7.2.6 sha=0, redis-7.2.6",
        "Redis server v=7.4.2 sha=0, redis-7.4.7",
        "Redis server v=7.0.15 sha=0, redis-7.2.11"
    })
    void nodes_emulate_the_closest_version_without_improvements(String output, String version) {
        assertThat(ServerProgram.parse("server", output).emulatedVersion().id()).isEqualTo(version);
    }

    @Test
    void other_programs_are_rejected() {
        assertThatThrownBy(() -> ServerProgram.parse("redis-cli", "redis-cli 7.2.11"))
                .hasMessageContaining("redis-cli is neither redis-server nor valkey-server");
    }
}
