package hearsay.simulations.clients.application;

import hearsay.gossip.routing.HashSlot;
import hearsay.node.fault.LoggedCommand;
import hearsay.node.proxy.OldConnections;
import hearsay.simulations.clients.servers.Audience;
import hearsay.simulations.clients.servers.Readiness;
import hearsay.simulations.clients.servers.SituationGroup;
import hearsay.simulations.clients.servers.SituationSchedule;
import hearsay.simulations.clients.situation.Situation;
import hearsay.simulations.faults.fault.Topology;
import java.io.IOException;
import java.time.Duration;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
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

    private final Duration watch;
    private final SituationGroup group;
    private final Readiness readiness;
    private int slot;
    private boolean hasSeenApplication;

    /// Starts the servers.
    public ApplicationRun(Topology.Kind topology, SituationGroup.Factory factory, Duration watch)
            throws IOException, InterruptedException {
        var world =
                new Topology(
                        topology,
                        topology == Topology.Kind.CLUSTER ? 3 : 1,
                        1,
                        topology == Topology.Kind.SENTINEL ? 3 : 0,
                        FAILURE_TIMEOUT);
        this.watch = watch;
        group = factory.start(world, List.of());
        readiness = new Readiness(group);
    }

    /// Returns what the application must be configured with.
    public String describeAddresses() {
        String addresses =
                group.seeds().stream()
                        .map(port -> SituationGroup.HOST + ":" + port)
                        .collect(Collectors.joining(","));
        return switch (group.topology().kind()) {
            case CLUSTER -> "the cluster at " + addresses;
            case SENTINEL ->
                    "the master '"
                            + SituationGroup.MASTER_NAME
                            + "' of the Sentinels at "
                            + addresses;
            case MANAGED, STANDALONE -> "the primary at " + addresses;
        };
    }

    public ServerView run(Situation situation) throws IOException, InterruptedException {
        Optional<String> obstacle = situation.findObstacle();
        if (obstacle.isPresent()) return ServerView.notMeasured(situation.name(), obstacle.get());
        readiness.awaitHealthy(slot);
        group.clearLog();
        if (!awaitApplication())
            return ServerView.notMeasured(
                    situation.name(),
                    "the application sent no command with a key; restart it if it has not recovered");
        Set<String> subscriptions = subscriptions(group.responsiveDataNodes());
        var schedule = new SituationSchedule(situation, group, this, readiness.awaitHealthy(slot));
        try {
            return observe(situation, schedule, subscriptions);
        } finally {
            schedule.heal();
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
        return group.log().stream()
                .filter(ServerView::isWork)
                .flatMap(entry -> entry.keys().stream())
                .toList();
    }

    private ServerView observe(
            Situation situation, SituationSchedule schedule, Set<String> subscriptions)
            throws IOException, InterruptedException {
        long hitAt = Long.MAX_VALUE;
        while (true) {
            schedule.advance();
            long now = System.currentTimeMillis();
            if (schedule.isReady()) {
                Optional<String> miss = schedule.findMiss(0);
                if (miss.isEmpty()) hitAt = Math.min(hitAt, now);
                List<LoggedCommand> log = group.log();
                OptionalLong recovery = findRecovery(log, schedule);
                var lost = new TreeSet<>(subscriptions);
                lost.removeAll(subscriptions(nodesThatDeliver(situation, schedule)));
                boolean hasLasted =
                        now - hitAt >= Math.max(MIN_WATCH_MILLIS, situation.lasts().toMillis());
                if ((hasLasted && recovery.isPresent() && lost.isEmpty())
                        || now - schedule.readyAt() > watch.toMillis()) {
                    if (miss.isPresent())
                        return ServerView.notMeasured(
                                situation.name(), miss.get().replace("client's", "application's"));
                    long refusedPerSecond =
                            1000
                                    * schedule.refusedConnections()
                                    / Math.max(1000, schedule.readyAt() - schedule.startedAt());
                    long peak =
                            Math.max(
                                    refusedPerSecond,
                                    ServerView.peakConnectionsPerSecond(
                                            log, schedule.startedAt(), Long.MAX_VALUE));
                    long usual = ServerView.peakConnectionsPerSecond(log, 0, schedule.startedAt());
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
    private OptionalLong findRecovery(List<LoggedCommand> log, SituationSchedule schedule) {
        long lastHit =
                log.stream()
                        .filter(entry -> entry.faultId() != 0)
                        .mapToLong(LoggedCommand::sequence)
                        .max()
                        .orElse(0);
        int master = group.clientPort(schedule.master());
        return log.stream()
                .filter(entry ->
                        entry.sequence() > lastHit && entry.timeMillis() >= schedule.readyAt())
                .filter(entry ->
                        entry.node() == master
                                && !entry.keys().isEmpty()
                                && ServerView.isWork(entry))
                .mapToLong(entry -> entry.timeMillis() - schedule.readyAt())
                .findFirst();
    }

    /// An old master whose connections have gone silent still lists their subscriptions.
    private List<Integer> nodesThatDeliver(Situation situation, SituationSchedule schedule) {
        return situation.hasFailoverWith(OldConnections.SILENT)
                        || situation.hasFailoverWith(OldConnections.DROPPED)
                ? List.of(schedule.master())
                : group.responsiveDataNodes();
    }

    private Set<String> subscriptions(List<Integer> ports) throws IOException {
        var channels = new HashSet<String>();
        for (int port : ports) {
            channels.addAll(group.callForList(port, "PUBSUB", "CHANNELS"));
            channels.addAll(group.callForList(port, "PUBSUB", "SHARDCHANNELS"));
            if (!group.call(port, "PUBSUB", "NUMPAT").equals("0")) channels.add("(a pattern)");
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
                (_, commands) ->
                        commands.contains("INCRBY") ? "@write,EVAL,EVALSHA,FCALL" : commands);
        return List.of(widened);
    }

    @Override
    public int slot() {
        return slot;
    }

    @Override
    public void close() {
        group.close();
    }
}
