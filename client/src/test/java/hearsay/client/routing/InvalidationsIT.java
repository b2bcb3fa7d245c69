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
    private static final String NEWS =
            FakeServer.resp(">2", "$10", "invalidate", "*1", "$6", "page:1");

    @Test
    void changes_are_heard_from_the_master_that_has_the_key_now() throws InterruptedException {
        try (var first = new FakeServer(request -> OK);
                var second = new FakeServer(request -> OK)) {
            first.script(request -> answer(request, FakeServer.allSlotsAt(first.endpoint())));
            try (var client = open(first)) {
                var heard = new LinkedBlockingQueue<String>();
                var invalidations = client.invalidations("page:", listener(heard));
                invalidations.follow("page:1");
                assertThat(heard.take()).isEqualTo("page:1");

                var moved = FakeServer.resp("-MOVED 1 " + second.endpoint());
                first.script(request -> request.getFirst().equals("GET") ? moved : OK);
                second.script(request -> answer(request, FakeServer.allSlotsAt(second.endpoint())));
                client.call("GET", "page:1");
                assertThat(heard.take()).isEqualTo("uncertain");
                invalidations.follow("page:1");
                assertThat(heard.take()).isEqualTo("page:1");
                assertThat(second.requests()).contains("CLIENT TRACKING ON BCAST PREFIX page:");
            }
        }
    }

    @Test
    void a_node_that_reports_no_changes_is_an_error() {
        try (var old = new FakeServer(request -> FakeServer.resp("-ERR unknown command"))) {
            try (var client = StandaloneClient.of(old.endpoint())) {
                var heard = new LinkedBlockingQueue<String>();
                var invalidations = client.invalidations("page:", listener(heard));
                assertThatThrownBy(() -> invalidations.follow("page:1"))
                        .isInstanceOf(RequestFailed.class)
                        .hasMessageContaining("ERR unknown command");
            }
        }
    }

    private static String answer(List<String> request, String slots) {
        return switch (request.getFirst()) {
            case "CLUSTER" -> slots;
            case "CLIENT" -> OK + NEWS;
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

    private static Invalidations.Listener listener(LinkedBlockingQueue<String> heard) {
        return new Invalidations.Listener() {
            @Override
            public void changed(String key) {
                heard.add(key);
            }

            @Override
            public void uncertain() {
                heard.add("uncertain");
            }
        };
    }
}
