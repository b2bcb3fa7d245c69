package hearsay.simulations.review.oracle;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.gossip.model.Slot;
import hearsay.gossip.routing.HashSlot;
import hearsay.node.host.FreePorts;
import hearsay.simulations.launcher.deployment.Address;
import hearsay.simulations.launcher.process.ClusterCertificates;
import hearsay.simulations.launcher.process.reshard.ClusterConnections;
import hearsay.simulations.launcher.program.NodeAccess;
import hearsay.simulations.launcher.reshard.ClusterNodesLine;
import hearsay.simulations.review.oracle.DeploymentSpec.Defect;
import hearsay.tiers.Eventually;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Builds the deployment of a [DeploymentSpec] from real servers, injects its defect, and waits
/// until all members have noticed it.
final class RealDeployment implements AutoCloseable {

    static final String MASTER_NAME = "shop";
    static final int TIMEOUT_MILLIS = 2000;

    /// Each machine uses the same ports: the first ones for servers, the last ones for Sentinels.
    private static final int SERVER_PORT_COUNT = 8;

    private static final int PORT_COUNT = SERVER_PORT_COUNT + 5;

    final DeploymentSpec spec;
    final Path program;
    final Optional<ClusterCertificates> certificates;
    final List<List<RealServer>> shards = new ArrayList<>();
    final List<RealServer> sentinels = new ArrayList<>();

    private final Path directory;
    private final ClusterConnections connections;
    private final int firstPort = FreePorts.reserveRangeWithBuses(PORT_COUNT);

    RealDeployment(DeploymentSpec spec, Path program, Path directory) {
        this.spec = spec;
        this.program = program;
        this.directory = directory;
        List<String> ips =
                IntStream.range(0, spec.machineCount()).mapToObj(DeploymentSpec::ip).toList();
        certificates =
                spec.isTlsOnly()
                        ? Optional.of(ClusterCertificates.create(directory, ips, Instant.now()))
                        : Optional.empty();
        connections =
                new ClusterConnections(
                        List.of(),
                        new NodeAccess("", "", certificates.map(ClusterCertificates::client)),
                        5000);
    }

    void start() throws Exception {
        for (List<Integer> machines : spec.shards()) {
            List<RealServer> shard = new ArrayList<>();
            shards.add(shard);
            for (int machine : machines)
                shard.add(startServer(machine, shards.size() == 1 && shard.size() == 1));
        }
        for (RealServer server : servers()) Eventually.holds(() -> server.call("PING"));
        if (spec.isCluster()) formCluster();
        else formSentinelGroup();
        injectDefect();
    }

    List<RealServer> servers() {
        return shards.stream().flatMap(List::stream).toList();
    }

    List<RealServer> allProcesses() {
        return Stream.concat(servers().stream(), sentinels.stream()).toList();
    }

    static List<RealServer> running(List<RealServer> servers) {
        return servers.stream().filter(RealServer::isRunning).toList();
    }

    RealServer masterOf(int shard) throws Exception {
        for (RealServer server : running(shards.get(shard)))
            if (server.call("INFO replication").contains("role:master")) return server;
        throw new IllegalStateException("shard " + shard + " has no master");
    }

    int firstSlot(int shard) {
        return shard * Slot.COUNT / shards.size();
    }

    /// Returns a key in the shard's first slot, which is the open one if there is any.
    String keyInShard(int shard, String name) {
        int tag = 0;
        while (HashSlot.of(Integer.toString(tag)) != firstSlot(shard)) tag++;
        return "{%s}%s".formatted(tag, name);
    }

    /// Returns the number of replicas that receive the shard's writes.
    int connectedReplicaCount(int shard) {
        boolean isBroken = shard == 0 && spec.defect() == Defect.WRONG_MASTERAUTH;
        return running(shards.get(shard)).size() - (isBroken ? 2 : 1);
    }

    private RealServer startServer(int machine, boolean hasDefect) throws IOException {
        int port =
                firstPort
                        + (int)
                                servers().stream()
                                        .filter(server -> server.machine == machine)
                                        .count();
        List<String> config = portDirectives(port);
        Collections.addAll(config, "save \"\"", "repl-diskless-sync-delay 0");
        if (spec.isCluster()) {
            // Replica migration would change the deployment between the review and the failure.
            Collections.addAll(
                    config,
                    "cluster-enabled yes",
                    "cluster-node-timeout " + TIMEOUT_MILLIS,
                    "cluster-migration-barrier 9");
            config.add("cluster-announce-ip " + DeploymentSpec.ip(machine));
            if (spec.isTlsOnly()) config.add("tls-cluster yes");
            if (spec.hasHostnames())
                Collections.addAll(
                        config,
                        "cluster-announce-hostname " + DeploymentSpec.hostname(machine),
                        "cluster-preferred-endpoint-type hostname");
            if (hasDefect && spec.defect() == Defect.WRONG_MASTERAUTH)
                config.add("masterauth wrong");
        }
        if (hasDefect && spec.defect() == Defect.NOT_PROMOTABLE)
            config.add(spec.isCluster() ? "cluster-replica-no-failover yes" : "replica-priority 0");
        if (spec.defect() == Defect.MIN_REPLICAS)
            Collections.addAll(config, "min-replicas-to-write 1", "min-replicas-max-lag 2");
        return new RealServer(
                program,
                machine,
                port,
                directory.resolve(machine + "-" + port),
                config,
                false,
                connections);
    }

    private List<String> portDirectives(int port) {
        return ClusterCertificates.portDirectives(directory, port).stream()
                .map(tokens -> String.join(" ", tokens))
                .collect(Collectors.toCollection(ArrayList::new));
    }

    private void formCluster() throws Exception {
        List<RealServer> servers = servers();
        for (int shard = 0; shard < shards.size(); shard++) {
            RealServer master = shards.get(shard).getFirst();
            master.call(
                    "CLUSTER ADDSLOTSRANGE %s %s"
                            .formatted(firstSlot(shard), firstSlot(shard + 1) - 1));
            master.call("CLUSTER SET-CONFIG-EPOCH " + (shard + 1));
        }
        for (int i = 0; i < servers.size(); i++)
            for (RealServer other : servers.subList(0, i))
                servers.get(i)
                        .call(
                                "CLUSTER MEET %s %s"
                                        .formatted(other.address.host(), other.address.port()));
        for (List<RealServer> shard : shards) {
            String id = shard.getFirst().call("CLUSTER MYID");
            for (RealServer replica : shard.subList(1, shard.size()))
                Eventually.holds(() -> replica.call("CLUSTER REPLICATE " + id));
        }
        awaitCluster();
    }

    private void formSentinelGroup() throws Exception {
        List<RealServer> shard = shards.getFirst();
        Address master = shard.getFirst().address;
        for (RealServer replica : shard.subList(1, shard.size()))
            replica.call("REPLICAOF %s %s".formatted(master.host(), master.port()));
        awaitLinks(0, shard.size() - 1);
        for (int machine : spec.sentinels()) {
            int port =
                    firstPort
                            + SERVER_PORT_COUNT
                            + (int)
                                    sentinels.stream()
                                            .filter(other -> other.machine == machine)
                                            .count();
            List<String> config = portDirectives(port);
            config.add(
                    "sentinel monitor %s %s %s %s"
                            .formatted(MASTER_NAME, master.host(), master.port(), spec.quorum()));
            config.add(
                    "sentinel down-after-milliseconds %s %s"
                            .formatted(MASTER_NAME, TIMEOUT_MILLIS));
            config.add(
                    "sentinel failover-timeout %s %s".formatted(MASTER_NAME, 2 * TIMEOUT_MILLIS));
            sentinels.add(
                    new RealServer(
                            program,
                            machine,
                            port,
                            directory.resolve(machine + "-" + port),
                            config,
                            true,
                            connections));
        }
        // Sentinels would otherwise take up to ten seconds to notice a broken link.
        for (RealServer sentinel : sentinels)
            Eventually.holds(() -> sentinel.call("SENTINEL DEBUG info-period 1000"));
        awaitSentinels(0);
    }

    private void injectDefect() throws Exception {
        List<RealServer> shard = shards.getFirst();
        switch (spec.defect()) {
            case FAILED_REPLICA -> shard.get(1).kill();
            case AFTER_FAILOVER -> shard.getFirst().kill();
            case DEAD_SENTINELS ->
                    sentinels.subList(0, spec.seed() % 4 == 1 ? 1 : 2).forEach(RealServer::kill);
            case WRONG_MASTERAUTH -> {
                shard.get(1).call("CONFIG SET masterauth wrong");
                shard.get(1).call("CLIENT KILL TYPE master");
            }
            case OPEN_SLOT -> openSlot(shard.getFirst(), shards.get(1).getFirst());
            case NONE, NOT_PROMOTABLE, MIN_REPLICAS -> {}
        }
        if (spec.isCluster()) {
            awaitCluster();
        } else {
            awaitLinks(0, connectedReplicaCount(0));
            awaitSentinels(spec.defect() == Defect.WRONG_MASTERAUTH ? 1 : 0);
        }
    }

    private void openSlot(RealServer source, RealServer target) throws Exception {
        String key = keyInShard(0, "migrated");
        source.call("SET " + key + " yes");
        target.call("CLUSTER SETSLOT 0 IMPORTING " + source.call("CLUSTER MYID"));
        source.call("CLUSTER SETSLOT 0 MIGRATING " + target.call("CLUSTER MYID"));
        source.call(
                "MIGRATE %s %s %s 0 5000"
                        .formatted(target.address.host(), target.address.port(), key));
    }

    private void awaitLinks(int shard, int count) {
        Eventually.holds(() ->
                assertThat(occurrences(masterOf(shard).call("INFO replication"), "state=online"))
                        .isEqualTo(count));
    }

    /// Waits until all nodes have the same view, with the dead nodes flagged and all offsets known.
    private void awaitCluster() {
        for (int shard = 0; shard < shards.size(); shard++) {
            int number = shard;
            awaitLinks(shard, connectedReplicaCount(shard));
            Eventually.holds(
                    () -> masterOf(number).call("SET {" + tagOfLastSlot(number) + "}first yes"));
        }
        List<RealServer> running = running(servers());
        Eventually.holds(() -> {
            Set<List<String>> views = new HashSet<>();
            for (RealServer server : running) {
                assertThat(server.call("CLUSTER INFO")).contains("cluster_state:ok");
                List<ClusterNodesLine> view =
                        ClusterNodesLine.parseAll(server.call("CLUSTER NODES"));
                assertThat(view).hasSameSizeAs(servers()).allMatch(ClusterNodesLine::isKnown);
                assertThat(view.stream().filter(ClusterNodesLine::isFailing))
                        .hasSize(view.size() - running.size());
                assertThat(occurrences(server.call("CLUSTER SHARDS"), "\"loading\""))
                        .isEqualTo(spec.defect() == Defect.WRONG_MASTERAUTH ? 1 : 0);
                views.add(
                        view.stream()
                                .map(node ->
                                        node.id()
                                                + node.masterId()
                                                + node.slots()
                                                + node.flags().stream()
                                                        .filter(flag -> !flag.equals("myself"))
                                                        .toList())
                                .sorted()
                                .toList());
            }
            assertThat(views).hasSize(1);
        });
    }

    private int tagOfLastSlot(int shard) {
        int tag = 0;
        while (HashSlot.of(Integer.toString(tag)) != firstSlot(shard + 1) - 1) tag++;
        return tag;
    }

    private void awaitSentinels(int brokenLinks) {
        int deadCount = allProcesses().size() - running(allProcesses()).size();
        Eventually.holds(() -> {
            for (RealServer sentinel : running(sentinels)) {
                String master = sentinel.call("SENTINEL MASTER " + MASTER_NAME);
                String replicas = sentinel.call("SENTINEL REPLICAS " + MASTER_NAME);
                String peers = sentinel.call("SENTINEL SENTINELS " + MASTER_NAME);
                assertThat(master).containsPattern("\"flags\"\\s+\\d+\\) \"master\"");
                assertThat(occurrences(replicas + peers, "\"flags\""))
                        .isEqualTo(allProcesses().size() - 2);
                assertThat(occurrences(replicas + peers, "s_down")).isEqualTo(deadCount);
                assertThat(occurrences(replicas + peers, "disconnected"))
                        .isLessThanOrEqualTo(deadCount);
                long connectedCount = running(servers()).size() - 1L - brokenLinks;
                // A dead replica keeps its last link status.
                boolean hasDeadReplica = spec.defect() == Defect.FAILED_REPLICA && deadCount > 0;
                assertThat(occurrences(replicas, "\"ok\""))
                        .isEqualTo(connectedCount + (hasDeadReplica ? 1 : 0));
            }
        });
    }

    private static long occurrences(String text, String part) {
        return Pattern.compile(part, Pattern.LITERAL).matcher(text).results().count();
    }

    @Override
    public void close() {
        allProcesses().forEach(RealServer::kill);
        connections.close();
        for (int i = 0; i < PORT_COUNT; i++) FreePorts.releaseWithBuses(firstPort + i);
    }
}
