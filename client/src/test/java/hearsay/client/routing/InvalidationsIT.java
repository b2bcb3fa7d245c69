package hearsay.client.routing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import hearsay.client.FakeServer;
import hearsay.client.connection.ConnectionSettings;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(value = 30, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class InvalidationsIT {

    private static final String OK = FakeServer.resp("+OK");
    private static final String INVALIDATION_PUSH =
            FakeServer.resp(">2", "$10", "invalidate", "*1", "$6", "page:1");

    @Test
    void tracking_follows_key_to_new_master() throws InterruptedException {
        try (var oldMaster = new FakeServer(_ -> OK);
                var newMaster = new FakeServer(_ -> OK)) {
            oldMaster.setScript(request ->
                    respond(request, FakeServer.singleMasterSlotsReply(oldMaster.endpoint())));
            try (var client = open(oldMaster)) {
                var events = new LinkedBlockingQueue<String>();
                var invalidations = client.invalidations("page:", recordingListener(events));
                invalidations.follow("page:1");
                assertThat(events.take()).isEqualTo("page:1");

                var moved = FakeServer.resp("-MOVED 1 " + newMaster.endpoint());
                oldMaster.setScript(request -> request.getFirst().equals("GET") ? moved : OK);
                newMaster.setScript(request ->
                        respond(request, FakeServer.singleMasterSlotsReply(newMaster.endpoint())));
                client.call("GET", "page:1");
                assertThat(events.take()).isEqualTo("uncertain");
                invalidations.follow("page:1");
                assertThat(events.take()).isEqualTo("page:1");
                assertThat(newMaster.requests()).contains("CLIENT TRACKING ON BCAST PREFIX page:");
            }
        }
    }

    @Test
    void follow_fails_when_server_lacks_tracking() {
        try (var legacyServer = new FakeServer(_ -> FakeServer.resp("-ERR unknown command"))) {
            try (var client = StandaloneClient.of(legacyServer.endpoint())) {
                var events = new LinkedBlockingQueue<String>();
                var invalidations = client.invalidations("page:", recordingListener(events));
                assertThatThrownBy(() -> invalidations.follow("page:1"))
                        .isInstanceOf(RequestFailed.class)
                        .hasMessageContaining("ERR unknown command");
            }
        }
    }

    private static String respond(List<String> request, String slots) {
        return switch (request.getFirst()) {
            case "CLUSTER" -> slots;
            case "CLIENT" -> OK + INVALIDATION_PUSH;
            default -> OK;
        };
    }

    private static ClusterClient open(FakeServer seed) {
        return ClusterClient.open(
                        List.of(seed.endpoint()),
                        ConnectionSettings.DEFAULT,
                        RetryPolicy.DEFAULT,
                        new SplittableRandom(1))
                .toCompletableFuture()
                .join();
    }

    private static Invalidations.Listener recordingListener(LinkedBlockingQueue<String> events) {
        return new Invalidations.Listener() {
            @Override
            public void changed(String key) {
                events.add(key);
            }

            @Override
            public void uncertain() {
                events.add("uncertain");
            }
        };
    }
}
