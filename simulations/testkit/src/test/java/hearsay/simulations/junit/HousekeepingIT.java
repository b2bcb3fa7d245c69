package hearsay.simulations.junit;

import static hearsay.simulations.junit.DoubtsIT.namesOfDoubts;
import static hearsay.simulations.junit.DoubtsIT.takeDoubts;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisConnectionException;

/// The commands that a library sends unasked are no evidence that a fault has reached the
/// application.
final class HousekeepingIT {
    private static final String[] HOUSEKEEPING = {
        "READONLY", "SELECT 0", "INFO server", "CLUSTER SLOTS", "ECHO a", "TIME", "QUIT"
    };

    @Test
    void housekeeping_on_a_shard_is_no_use_of_it() {
        try (var cluster = Cluster.start(new ClusterOptions(2, 1, 60_000, List.of()))) {
            String used = cluster.master(Cluster.slot("a")).address();
            send(cluster.replica(0).address(), HOUSEKEEPING);
            send(used, "SET a 1");
            cluster.kill(cluster.master(0));
            send(used, "GET a", "CLUSTER SLOTS");
            assertThat(takeDoubts(cluster)).containsExactly("other-shard");
        }
    }

    @Test
    void reconnection_after_the_last_command_is_no_use() {
        try (var redis = Redis.start()) {
            send(redis.address(), "SET a 1");
            redis.inject("restart = all");
            send(redis.address(), "SELECT 0", "INFO server", "QUIT");
            assertThat(namesOfDoubts(redis)).containsExactly("possible-use");
            send(redis.address(), "GET a");
            assertThat(redis.doubts()).isEmpty();
        }
    }

    @Test
    void health_check_may_be_the_library_or_the_application() {
        try (var redis = Redis.start()) {
            send(redis.address(), "SET a 1");
            redis.inject("restart = all");
            send(redis.address(), "PING");
            assertThat(namesOfDoubts(redis)).containsExactly("possible-use");
        }
    }

    @Test
    void all_commands_count_for_an_application_that_only_monitors() {
        try (var redis = Redis.start()) {
            send(redis.address(), "INFO server");
            redis.inject("restart = all");
            send(redis.address(), "INFO server");
            assertThat(redis.doubts()).isEmpty();
        }
    }

    @Test
    void client_fault_that_a_health_check_uses_up_has_a_warning() {
        try (var redis = Redis.start()) {
            redis.inject(ClientFault.dropReply().times(1));
            assertThatThrownBy(() -> send(redis.address(), "PING"))
                    .isInstanceOf(JedisConnectionException.class);
            send(redis.address(), "SET a 1");
            assertThat(namesOfDoubts(redis)).containsExactly("possible-use");
        }
    }

    private static void send(String address, String... commands) {
        try (var jedis = new Jedis(HostAndPort.from(address))) {
            for (String command : commands) {
                String[] words = command.split(" ", -1);
                jedis.sendCommand(
                        () -> words[0].getBytes(StandardCharsets.UTF_8),
                        Arrays.copyOfRange(words, 1, words.length));
            }
        }
    }
}
