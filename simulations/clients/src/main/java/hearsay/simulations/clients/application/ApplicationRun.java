package hearsay.simulations.clients.application;

import hearsay.gossip.routing.HashSlot;
import hearsay.node.fault.LoggedCommand;
import hearsay.simulations.clients.servers.Audience;
import hearsay.simulations.clients.servers.Nemesis;
import hearsay.simulations.clients.servers.Operator;
import hearsay.simulations.clients.servers.Servers;
import hearsay.simulations.clients.situation.Situation;
import hearsay.simulations.clients.situation.Topology;
import hearsay.simulations.clients.situation.World;
import java.io.IOException;
import java.time.Duration;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/// Runs situations one after another on one group, which a user's application is connected to. The
/// faults aim at the slot that the application uses most, and are healed after each situation.
public final class ApplicationRun implements Audience, AutoCloseable {

    private static final long TICK_MILLIS = 500;

    /// The least time for which the application is watched, so that a resend has time to arrive.
    private static final long MIN_WATCH_MILLIS = 3_000;

    /// Time for a starting application to open its other connections and subscriptions.
    private static final long LEAD_MILLIS = 2_000;

    private static final Duration FIRST_CONTACT_TIMEOUT = Duration.ofMinutes(10);
    private static final Duration FAILURE_TIMEOUT = Duration.ofSeconds(3);

    private final World world;
    private final Duration watch;
    private final Servers servers;
    private final Operator operator;
    private int slot;
    private boolean hasSeenApplication;

    /// Starts the servers.
    public ApplicationRun(Topology topology, Servers.Factory factory, Duration watch)
            throws IOException, InterruptedException {
        world =
                new World(
                        topology,
                        topology == Topology.CLUSTER ? 3 : 1,
                        1,
                        topology == Topology.SENTINEL ? 3 : 0,
                        FAILURE_TIMEOUT);
        this.watch = watch;
        servers = factory.start(world, List.of());
        operator = new Operator(servers, world);
    }

    /// Returns what the application must be configured with.
    public String describeAddresses() {
        String addresses =
                operator.seeds().stream()
                        .map(port -> Servers.HOST + ":" + port)
                        .collect(Collectors.joining(","));
        return switch (world.topology()) {
            case CLUSTER -> "the cluster at " + addresses;
            case SENTINEL ->
                    "the master '" + World.MASTER_NAME + "' of the Sentinels at " + addresses;
            case MANAGED -> "the primary at " + addresses;
        };
    }

    public ServerView run(Situation situation) throws IOException, InterruptedException {
        operator.awaitHealthy(slot);
        servers.clearLog();
        if (!awaitApplication())
            return ServerView.notMeasured(
                    situation.name(),
                    "the application sent no command with a key; restart it if it has not recovered");
        Set<String> subscriptions = subscriptions(operator.responsiveDataNodes());
        var nemesis = new Nemesis(situation, servers, operator, this, operator.awaitHealthy(slot));
        try {
            return observe(situation, nemesis, subscriptions);
        } finally {
            nemesis.heal();
        }
    }

    /// The gate: waits for work, and finds the busiest slot.
    private boolean awaitApplication() throws InterruptedException {
        long deadline =
                System.currentTimeMillis()
                        + (hasSeenApplication ? watch : FIRST_CONTACT_TIMEOUT).toMillis();
        hasSeenApplication = true;
        while (keysOfWork().isEmpty()) {
            if (System.currentTimeMillis() > deadline) return false;
            Thread.sleep(TICK_MILLIS);
        }
        Thread.sleep(LEAD_MILLIS);
        Map<Integer, Long> counts =
                keysOfWork().stream()
                        .collect(
                                Collectors.groupingBy(
                                        key -> HashSlot.of(key), Collectors.counting()));
        slot = Collections.max(counts.entrySet(), Map.Entry.comparingByValue()).getKey();
        return true;
    }

    private List<String> keysOfWork() {
        return servers.log().stream()
                .filter(ServerView::isWork)
                .flatMap(entry -> entry.keys().stream())
                .toList();
    }

    private ServerView observe(Situation situation, Nemesis nemesis, Set<String> subscriptions)
            throws IOException, InterruptedException {
        long hitAt = Long.MAX_VALUE;
        while (true) {
            nemesis.advance();
            long now = System.currentTimeMillis();
            if (nemesis.isReady()) {
                if (nemesis.hasHit(0)) hitAt = Math.min(hitAt, now);
                List<LoggedCommand> log = servers.log();
                OptionalLong recovery = findRecovery(log, nemesis);
                var lost = new TreeSet<>(subscriptions);
                lost.removeAll(subscriptions(nodesThatDeliver(situation, nemesis)));
                boolean hasLasted =
                        now - hitAt >= Math.max(MIN_WATCH_MILLIS, situation.lasts().toMillis());
                if ((hasLasted && recovery.isPresent() && lost.isEmpty())
                        || now - nemesis.readyAt() > watch.toMillis()) {
                    if (!nemesis.hasHit(0))
                        return ServerView.notMeasured(
                                situation.name(),
                                "the fault matched none of the application's commands");
                    long refusedPerSecond =
                            1000
                                    * nemesis.refusedConnections()
                                    / Math.max(1000, nemesis.readyAt() - nemesis.startedAt());
                    long peak =
                            Math.max(
                                    refusedPerSecond,
                                    ServerView.peakConnectionsPerSecond(
                                            log, nemesis.startedAt(), Long.MAX_VALUE));
                    long usual = ServerView.peakConnectionsPerSecond(log, 0, nemesis.startedAt());
                    return new ServerView(
                            situation.name(),
                            recovery,
                            peak,
                            usual,
                            List.copyOf(lost),
                            ServerView.findRepeats(log),
                            "");
                }
            }
            Thread.sleep(TICK_MILLIS);
        }
    }

    /// Finds the first work on the current master after the last command that a fault hit.
    private OptionalLong findRecovery(List<LoggedCommand> log, Nemesis nemesis) {
        long lastHit =
                log.stream()
                        .filter(entry -> entry.faultId() != 0)
                        .mapToLong(LoggedCommand::sequence)
                        .max()
                        .orElse(0);
        int master = servers.clientPort(nemesis.master());
        return log.stream()
                .filter(entry ->
                        entry.sequence() > lastHit && entry.timeMillis() >= nemesis.readyAt())
                .filter(entry ->
                        entry.node() == master
                                && !entry.keys().isEmpty()
                                && ServerView.isWork(entry))
                .mapToLong(entry -> entry.timeMillis() - nemesis.readyAt())
                .findFirst();
    }

    /// An old master whose connections have gone silent still lists their subscriptions.
    private List<Integer> nodesThatDeliver(Situation situation, Nemesis nemesis) {
        return situation.steps().stream()
                        .anyMatch(step -> "silent".equals(step.options().get("old-connections")))
                ? List.of(nemesis.master())
                : operator.responsiveDataNodes();
    }

    private Set<String> subscriptions(List<Integer> ports) throws IOException {
        var channels = new HashSet<String>();
        for (int port : ports) {
            channels.addAll(operator.callForList(port, "PUBSUB", "CHANNELS"));
            channels.addAll(operator.callForList(port, "PUBSUB", "SHARDCHANNELS"));
            if (!operator.call(port, "PUBSUB", "NUMPAT").equals("0")) channels.add("(a pattern)");
        }
        channels.remove("__sentinel__:hello");
        return channels;
    }

    /// An application writes with other commands than the workloads do.
    @Override
    public List<Map<String, String>> narrow(Map<String, String> options) {
        var widened = new TreeMap<>(options);
        widened.computeIfPresent(
                "command",
                (name, commands) ->
                        commands.contains("INCRBY") ? "@write,EVAL,EVALSHA,FCALL" : commands);
        return List.of(widened);
    }

    @Override
    public int slot() {
        return slot;
    }

    @Override
    public void close() {
        operator.close();
        servers.close();
    }
}
