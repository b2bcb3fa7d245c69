package hearsay.simulations.junit;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;

/// The reasons for which a test that has passed may not have tested its application.
final class DoubtsIT {
    @Test
    void a_pass_is_doubtful_until_an_application_connects() {
        try (var redis = Redis.start()) {
            assertThat(redis.doubts())
                    .singleElement()
                    .asString()
                    .containsIgnoringCase("no application");
            try (var jedis = new Jedis(HostAndPort.from(redis.address()))) {
                jedis.get("a");
            }
            assertThat(redis.doubts()).isEmpty();
        }
    }

    @Test
    void a_fault_after_the_last_command_is_doubtful() {
        try (var redis = Redis.start();
                var jedis = new Jedis(HostAndPort.from(redis.address()))) {
            jedis.get("a");
            var fault = redis.inject("clock-jump = all, by = 1h");
            assertThat(redis.doubts()).singleElement().asString().contains("clock-jump");

            jedis.get("b");
            assertThat(redis.doubts()).isEmpty();
            assertThat(fault.connections()).hasSize(1);
            assertThat(fault.commands())
                    .flatExtracting(LoggedCommand::args)
                    .containsExactly("GET", "b");
        }
    }
}
