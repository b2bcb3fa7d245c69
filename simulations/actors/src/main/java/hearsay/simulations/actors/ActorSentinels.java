package hearsay.simulations.actors;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.actor.typed.ActorRef;
import hearsay.client.actor.NodeMessage;
import hearsay.gossip.model.NodeId;
import hearsay.simulations.testkit.group.CommonDirectives;
import hearsay.simulations.testkit.group.KitUser;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/// A master, its replicas and the Sentinels that monitor them as `mymaster`, all as actors in the
/// user's test kit. They have their ports in this order.
public final class ActorSentinels extends ActorGroup {

    private static final String MASTER_NAME = "mymaster";
    private static final String MASTER_ADDRESS = "127.0.0.1 " + FIRST_PORT;
    private static final Predicate<String> IS_FOR_SENTINELS =
            Pattern.compile("(?i)sentinel\\s.*").asMatchPredicate();
    private static final Predicate<String> IS_FOR_ALL =
            Pattern.compile("(?i)hearsay-.*").asMatchPredicate();

    private final List<Integer> replicaPorts;
    private final Map<Integer, NodeId> sentinelIds = new TreeMap<>();

    private ActorSentinels(ActorTestKit testKit, int replicas, int sentinels) {
        super(testKit, 1 + replicas + sentinels);
        replicaPorts =
                IntStream.rangeClosed(FIRST_PORT + 1, FIRST_PORT + replicas).boxed().toList();
        var random = RandomGenerator.of("L64X128MixRandom");
        for (int i = 1; i <= sentinels; i++)
            sentinelIds.put(FIRST_PORT + replicas + i, NodeId.random(random));
        sentinelIds.forEach((port, id) -> register(id, port));
    }

    /// Spawns a group, and waits until each Sentinel is connected to all other members. The quorum
    /// is a majority, and the default `down-after-milliseconds` is one second.
    ///
    /// @param config lines of redis.conf, and lines of sentinel.conf that start with "sentinel";
    ///   lines that start with `hearsay-` go into both files
    public static ActorSentinels spawn(
            ActorTestKit testKit, int replicas, int sentinels, String... config) {
        requireAtLeast(0, replicas, "replicas");
        requireAtLeast(1, sentinels, "sentinels");
        var lines = parseConfig(config);
        var group = new ActorSentinels(testKit, replicas, sentinels);
        group.startOrClose(() -> {
            group.startMasterAndReplicas(lines.stream().filter(IS_FOR_SENTINELS.negate()).toList());
            group.startSentinels(lines);
        });
        return group;
    }

    /// Returns the running master. If several servers act as one, the Sentinels decide.
    ///
    /// @throws IllegalStateException if there is none, or the Sentinels disagree between several
    public ActorRef<NodeMessage> master() {
        return only(view().masters(0), "the master");
    }

    /// Returns the first running server that is now a replica.
    ///
    /// @throws IllegalStateException if there is none
    public ActorRef<NodeMessage> replica() {
        return first(view().replicas(0), "a replica");
    }

    /// Waits until all running Sentinels report a different master than when the test last waited
    /// (or started).
    ///
    /// @return the new master
    /// @throws AssertionError with the reason, if that does not happen within 30 seconds
    public ActorRef<NodeMessage> awaitFailover() {
        return awaitFailoverOf(0);
    }

    /// Like [#awaitFailover()], with another timeout.
    public ActorRef<NodeMessage> awaitFailoverWithin(Duration timeout) {
        return awaitFailoverOf(0, timeout);
    }

    /// Returns the latest actor of each Sentinel, including those that have stopped.
    public List<ActorRef<NodeMessage>> sentinels() {
        return sentinelIds.keySet().stream().map(this::node).toList();
    }

    private void startMasterAndReplicas(List<String> config) {
        startServers(List.of(FIRST_PORT), "", config);
        startServers(replicaPorts, "replicaof " + MASTER_ADDRESS + "\n", config);
        for (int port : replicaPorts) process(port).awaitJoined();
    }

    private void startSentinels(List<String> config) {
        var ports = List.copyOf(sentinelIds.keySet());
        for (int port : ports) machine(port).writeConfig(sentinelConf(port, config));
        start(ports, true);
        for (int port : ports)
            process(port).awaitMonitoring(MASTER_NAME, replicaPorts.size(), ports.size() - 1);
    }

    /// Lists the other Sentinels, which would otherwise take two seconds to introduce themselves.
    private String sentinelConf(int ownPort, List<String> config) {
        var lines = new ArrayList<String>();
        lines.add(directive("monitor", MASTER_ADDRESS + " " + (sentinelIds.size() / 2 + 1)));
        lines.add(directive("down-after-milliseconds", FAILURE_TIMEOUT_MILLIS));
        lines.add(
                directive(
                        "failover-timeout",
                        CommonDirectives.FAILOVER_TIMEOUT_FACTOR * FAILURE_TIMEOUT_MILLIS));
        sentinelIds.forEach((port, id) -> {
            if (port == ownPort) lines.add("sentinel myid " + id.hex());
            else lines.add(directive("known-sentinel", "127.0.0.1 " + port + " " + id.hex()));
        });
        lines.add(KitUser.defaultUserOf(config).directives(MASTER_NAME));
        config.stream().filter(IS_FOR_SENTINELS.or(IS_FOR_ALL)).forEach(lines::add);
        return String.join("\n", lines);
    }

    private static String directive(String name, Object value) {
        return "sentinel " + name + " " + MASTER_NAME + " " + value;
    }
}
