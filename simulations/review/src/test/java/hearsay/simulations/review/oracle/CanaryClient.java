package hearsay.simulations.review.oracle;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.client.connection.Reply;
import hearsay.simulations.launcher.deployment.Address;
import hearsay.simulations.launcher.process.reshard.NodeRequestException;
import hearsay.tiers.Eventually;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/// A client of a real deployment. It writes to each shard before the failure, and afterwards checks
/// that those values are still there and that writes succeed.
final class CanaryClient {

    private static final int MAX_REDIRECTS = 4;
    private static final long POLL_MILLIS = 200;

    /// Time after a failure by which every member has noticed it and min-replicas-max-lag has
    /// passed.
    private static final long SETTLE_MILLIS = 2 * RealDeployment.TIMEOUT_MILLIS + 500;

    /// @param hadErrors whether any request failed
    record Outcome(boolean hasRecovered, boolean hadErrors) {}

    private final RealDeployment deployment;
    private final List<String> keys = new ArrayList<>();

    CanaryClient(RealDeployment deployment) throws Exception {
        this.deployment = deployment;
        for (int shard = 0; shard < deployment.shards.size(); shard++) {
            keys.add(deployment.keyInShard(shard, "canary"));
            assertThat(send("SET " + keys.getLast() + " yes")).isEqualTo("OK");
        }
        if (deployment.spec.defect() == DeploymentSpec.Defect.OPEN_SLOT)
            keys.add(deployment.keyInShard(0, "migrated"));
        for (int shard = 0; shard < deployment.shards.size(); shard++) awaitReplicas(shard);
        assertThat(isServed()).isTrue();
    }

    private void awaitReplicas(int shard) throws Exception {
        int count = deployment.connectedReplicaCount(shard);
        RealServer master = deployment.masterOf(shard);
        Eventually.holds(() ->
                assertThat(master.send("WAIT " + count + " 1000").text()).isEqualTo("" + count));
    }

    Outcome observe(Duration timeout) throws InterruptedException {
        long startNanos = System.nanoTime();
        boolean hadErrors = false;
        while (true) {
            long elapsedMillis = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNanos);
            boolean isServed = isServed();
            hadErrors |= !isServed;
            if (isServed ? elapsedMillis > SETTLE_MILLIS : elapsedMillis > timeout.toMillis())
                return new Outcome(isServed, hadErrors);
            TimeUnit.MILLISECONDS.sleep(POLL_MILLIS);
        }
    }

    private boolean isServed() throws InterruptedException {
        try {
            for (String key : keys)
                if (!send("GET " + key).equals("yes")
                        || !send("SET " + key + "-probe yes").equals("OK")) return false;
            return true;
        } catch (NodeRequestException _) {
            return false;
        }
    }

    /// Follows redirects. A server that was killed or frozen gives no reply.
    private String send(String command) throws NodeRequestException, InterruptedException {
        Optional<RealServer> server = entryPoint();
        for (int hop = 0; hop < MAX_REDIRECTS && server.isPresent(); hop++) {
            Reply reply = server.get().send(command);
            if (!(reply instanceof Reply.Failure failure) || !failure.code().matches("MOVED|ASK"))
                return reply instanceof Reply.Nil ? "(nil)" : reply.text();
            server = Address.parse(failure.text().split(" ", -1)[2]).flatMap(this::runningAt);
            if (server.isPresent() && failure.code().equals("ASK")) server.get().call("ASKING");
        }
        return "(no reply)";
    }

    private Optional<RealServer> entryPoint() throws NodeRequestException, InterruptedException {
        if (deployment.spec.isCluster())
            return RealDeployment.running(deployment.servers()).stream().findFirst();
        List<RealServer> sentinels = RealDeployment.running(deployment.sentinels);
        if (sentinels.isEmpty()) return Optional.empty();
        List<Reply> address =
                sentinels
                        .getFirst()
                        .send("SENTINEL GET-MASTER-ADDR-BY-NAME " + RealDeployment.MASTER_NAME)
                        .items();
        return Address.of(address.get(0).text(), address.get(1).text()).flatMap(this::runningAt);
    }

    private Optional<RealServer> runningAt(Address address) {
        return RealDeployment.running(deployment.servers()).stream()
                .filter(server ->
                        address.matches(server.address)
                                || address.matches(
                                        server.address.withHost(
                                                DeploymentSpec.hostname(server.machine))))
                .findFirst();
    }
}
