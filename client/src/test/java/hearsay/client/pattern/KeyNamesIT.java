package hearsay.client.pattern;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import hearsay.client.FakeServer;
import hearsay.client.connection.ConnectionSettings;
import hearsay.client.routing.ClusterClient;
import hearsay.client.routing.RetryPolicy;
import hearsay.client.routing.StandaloneClient;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/// The cases of [KeyNamesTest] that need a real server.
class KeyNamesIT {

    @Test
    void cluster_rejects_multiple_or_unbalanced_hash_tags() {
        try (var server = new FakeServer(_ -> "");
                var standalone = StandaloneClient.of(server.endpoint())) {
            server.setScript(_ -> FakeServer.singleMasterSlotsReply(server.endpoint()));
            var policy = RetryPolicy.DEFAULT;
            var random = new SplittableRandom(1);
            var seeds = List.of(server.endpoint());
            var openStage = ClusterClient.open(seeds, ConnectionSettings.DEFAULT, policy, random);
            try (var cluster = openStage.toCompletableFuture().join()) {
                assertThat(KeyNames.checked(cluster, "{shoe}:red")).isEqualTo("{shoe}:red");
                assertThatThrownBy(() -> KeyNames.checked(cluster, "{shoe}:{red}"))
                        .hasMessage(
                                "the key {shoe}:{red} has two hash tags, but a cluster uses only"
                                        + " the first");
                assertThatThrownBy(() -> KeyNames.checked(cluster, "shoe}"))
                        .hasMessage(
                                "the key shoe} has braces that do not form a hash tag: use {name},"
                                        + " or no braces");
            }
            assertThat(KeyNames.checked(standalone, "{shoe}:{red}")).isEqualTo("{shoe}:{red}");
        }
    }
}
