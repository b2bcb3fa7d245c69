package hearsay.simulations.simulator.answer;

import hearsay.simulations.faults.text.ByteSizes;
import hearsay.simulations.faults.text.Durations;
import hearsay.simulations.observer.eventlog.PlatformEvents.Cause;
import hearsay.simulations.observer.timeline.State;
import hearsay.simulations.simulator.world.DataPlan;
import hearsay.simulations.simulator.world.FullSyncTime;
import hearsay.simulations.simulator.world.SentinelPlan;
import hearsay.simulations.simulator.world.WorldPlan;
import hearsay.simulations.simulator.world.kubernetes.DisruptionBudget;
import hearsay.simulations.simulator.world.kubernetes.KubernetesPlan;
import hearsay.simulations.simulator.world.kubernetes.Probe;
import hearsay.simulations.simulator.world.memory.MemoryModel;
import hearsay.simulations.simulator.world.memory.MemoryPlan;
import hearsay.simulations.simulator.world.memory.MemoryReport;
import hearsay.simulations.simulator.world.network.DnsPlan;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.UnaryOperator;

/// Words an [Alarm] with the settings of its world.
///
/// @param sentence what happened, and why
/// @param remedy the setting that prevents it, as a sentence fragment; "" if none is known
public record AlarmText(String sentence, String remedy) {
    private static final String MEET_REMEDY =
            "a CLUSTER MEET with the other pods at each start, or a stable address for each pod";

    public static AlarmText of(Alarm alarm, WorldPlan world) {
        return switch (alarm) {
            case Alarm.OutOfMemory kills -> of(kills);
            case Alarm.ProbeKills kills -> of(kills, world);
            case Alarm.GracePeriodKills kills -> of(kills, dataOf(world));
            case Alarm.ReadyTooEarly deletion -> of(deletion, podsOf(world));
            case Alarm.ShardEvicted(var node, var peers) ->
                    ofDrain(
                            "evicted %s while the rest of its shard, %s, was unavailable"
                                    .formatted(node, Words.list(peers)),
                            world);
            case Alarm.MajorityEvicted(var masters) ->
                    ofDrain(
                            "left %s of the %s masters down at once (%s), so no majority could elect replacements"
                                    .formatted(
                                            masters.size(), world.masters(), Words.list(masters)),
                            world);
            case Alarm.UnfinishedRollout rollout -> of(rollout);
            case Alarm.StaleAddresses(var nodes) -> ofStaleAddresses(nodes, world);
            case Alarm.StrandedClients _ ->
                    new AlarmText(
                            "The clients are configured with IP addresses that the %s gave up."
                                    .formatted(
                                            !world.sentinelPlan().isNone()
                                                    ? "Sentinels"
                                                    : world.isStandalone() ? "master" : "nodes"),
                            "clients that use host names, as they do with kubernetes {}");
            case Alarm.AddressReused reuse -> of(reuse, world);
            case Alarm.StaleName name -> of(name, world.platform().dns());
            case Alarm.ReturnedEmpty(var nodes, var replica) ->
                    replica.isEmpty()
                            ? new AlarmText(
                                    Words.list(nodes)
                                            + " came back with an empty volume. A node without its nodes.conf has a new ID, and neither slots nor a master.",
                                    "a persistent volume for nodes.conf")
                            : new AlarmText(
                                    "%s came back as a master with an empty volume, and %s copied its empty data set."
                                            .formatted(Words.list(nodes), replica),
                                    "a persistent volume");
            case Alarm.SyncLoop loop -> of(loop, world);
            case Alarm.StallFailover failover -> of(failover, world);
            case Alarm.NoRecovery outage -> new AlarmText(describe(outage, world), "");
            case Alarm.EmptiedShards(int count) ->
                    new AlarmText(
                            count == 1
                                    ? "One shard has lost all its declared data."
                                    : count + " shards have lost all their declared data.",
                            "");
        };
    }

    private static AlarmText of(Alarm.OutOfMemory kills) {
        MemoryReport.Kill first = kills.first();
        String sentence =
                "%s %s is killed at its memory limit of %s%s, with %s."
                        .formatted(
                                first.victim() == MemoryPlan.Victim.CHILD
                                        ? "The child process of"
                                        : "Node",
                                first.node(),
                                ByteSizes.format(first.limit()),
                                first.work().isEmpty() ? "" : " during " + first.work(),
                                first.use().describe());
        if (kills.count() > 1)
            sentence +=
                    " Memory runs out %s in all, on %s."
                            .formatted(Words.times(kills.count()), Words.list(kills.nodes()));
        String limit =
                first.need().isPresent()
                        ? "a memory limit above "
                                + ByteSizes.format(MemoryModel.safeLimit(first.need().getAsLong()))
                        : "a higher memory limit";
        if (first.use().secondDataSet() > 0)
            return new AlarmText(sentence, limit + ", or repl-diskless-load disabled");
        return new AlarmText(
                sentence,
                limit
                        + (first.work().isEmpty()
                                ? ", or a lower maxmemory"
                                : ", or smaller shards"));
    }

    private static AlarmText of(Alarm.ProbeKills kills, WorldPlan world) {
        Probe probe = Objects.requireNonNull(podsOf(world).probes().get(kills.probe()));
        String better = "a " + kills.probe().keyword() + " probe that ";
        Cause stall = kills.stall().orElse(Cause.COMMAND);
        AlarmText activity =
                switch (kills.activity()) {
                    case LOADING_FROM_DISK ->
                            new AlarmText(
                                    "loading"
                                            + compareLoad(
                                                    dataOf(world), probe, probe.initialDelay()),
                                    "a startup probe that outlasts the load");
                    case LOADING_FROM_MASTER ->
                            new AlarmText(
                                    "loading its master's snapshot"
                                            + compareLoad(dataOf(world), probe, Duration.ZERO),
                                    better + "accepts -LOADING");
                    case SYNCING ->
                            new AlarmText(
                                    "receiving its master's snapshot",
                                    better + "does not depend on the link to the master");
                    case STALLED ->
                            new AlarmText(
                                    "blocked by a " + stall,
                                    better + "outlasts the longest " + stall);
                    case FREEING ->
                            new AlarmText(
                                    "freeing the old data for a full sync",
                                    "replica-lazy-flush yes");
                    case PAUSED -> new AlarmText("paused", better + "outlasts the longest pause");
                    case OTHER ->
                            new AlarmText(
                                    "",
                                    probe.check() == Probe.Check.CLUSTER_OK
                                                    || probe.check() == Probe.Check.SYNCED
                                            ? better + "tests only whether the process answers"
                                            : "");
                };
        List<String> victims =
                kills.counts().entrySet().stream()
                        .map(kill -> kill.getKey() + " " + Words.times(kill.getValue()))
                        .toList();
        String when =
                activity.sentence.isEmpty()
                        ? ""
                        : victims.size() == 1 ? " while it was " : " while they were ";
        return new AlarmText(
                "The %s probe killed %s%s%s."
                        .formatted(
                                kills.probe().keyword(),
                                Words.list(victims),
                                when,
                                activity.sentence),
                activity.remedy);
    }

    private static String compareLoad(DataPlan data, Probe probe, Duration delay) {
        var allowed = probe.period().multipliedBy(probe.failures() - 1).plus(delay);
        if (data.loadTime().compareTo(allowed) <= 0) return "";
        return ": %s take %s to load, and the probe allows %s"
                .formatted(
                        ByteSizes.format(data.size()),
                        Durations.format(data.loadTime()),
                        Durations.format(allowed));
    }

    private static AlarmText of(Alarm.GracePeriodKills kills, DataPlan data) {
        String sentence =
                "At the end of the grace period, the kubelet killed "
                        + Words.list(
                                kills.nanos().entrySet().stream()
                                        .map(kill ->
                                                kill.getKey()
                                                        + " after "
                                                        + Durations.formatNanos(kill.getValue()))
                                        .toList());
        if (!kills.wereSaving()) return new AlarmText(sentence + ".", "a longer grace period");
        String time =
                data.size() > 0
                        ? Durations.format(data.snapshotTime())
                        : "the time to write all keys";
        return new AlarmText(
                "%s while saving, which takes %s, so the snapshot on disk is the old one."
                        .formatted(sentence, time),
                "a grace period above " + time);
    }

    private static AlarmText of(Alarm.ReadyTooEarly deletion, KubernetesPlan pods) {
        var probe = pods.probes().get(Probe.Kind.READINESS);
        String sentence =
                "The %s deleted master %s before %s had its data, because "
                        .formatted(
                                deletion.rollout(),
                                deletion.master(),
                                Words.list(deletion.replicas()));
        return probe != null && probe.check() == Probe.Check.SYNCED
                ? new AlarmText(
                        sentence + "the readiness probe had not yet noticed the lost link.",
                        "a readiness probe that fails sooner")
                : new AlarmText(
                        sentence + "a replica counts as ready before it has synced.",
                        "a readiness probe that requires master_link_status:up");
    }

    private static AlarmText ofDrain(String predicate, WorldPlan world) {
        var strictest =
                new DisruptionBudget(
                        DisruptionBudget.Limit.MAX_UNAVAILABLE, 1, DisruptionBudget.Scope.ALL);
        var budget = podsOf(world).budget();
        return new AlarmText(
                "The drain %s: %s."
                        .formatted(
                                predicate,
                                budget.isPresent()
                                        ? "the disruption budget allows that"
                                        : "there is no disruption budget"),
                budget.equals(Optional.of(strictest))
                        ? ""
                        : "one disruption budget for all pods with maxUnavailable 1");
    }

    private static AlarmText of(Alarm.UnfinishedRollout rollout) {
        String sentence =
                "The %s has not finished after %s"
                        .formatted(rollout.rollout(), Durations.formatNanos(rollout.nanos()));
        boolean isRefused = !rollout.protectedNodes().isEmpty();
        if (isRefused)
            sentence += ": the disruption budget protects " + Words.list(rollout.protectedNodes());
        if (rollout.unready().isEmpty())
            return new AlarmText(
                    sentence + ".", isRefused ? "a disruption budget that lets one pod go" : "");
        return new AlarmText(
                "%s%s%s %s not ready."
                        .formatted(
                                sentence,
                                isRefused ? ", because " : ": ",
                                Words.list(rollout.unready()),
                                rollout.unready().size() == 1 ? "is" : "are"),
                "");
    }

    private static AlarmText ofStaleAddresses(List<String> nodes, WorldPlan world) {
        boolean areAll = nodes.size() == world.nodeCount();
        String start =
                (areAll ? "All " + nodes.size() + " nodes" : Words.list(nodes))
                        + (nodes.size() == 1
                                ? " came back at a new address"
                                : " came back at new addresses");
        if (!world.isCluster())
            return new AlarmText(
                    start
                            + " and did not rejoin: Sentinels and replicas know only the old addresses.",
                    "host names in place of addresses, or a stable address for each pod");
        return areAll
                ? new AlarmText(
                        start
                                + " that no other node learned: nodes.conf lists only the old addresses, so no node reaches another.",
                        MEET_REMEDY)
                : new AlarmText(start + " that no other node learned.", "");
    }

    private static AlarmText of(Alarm.AddressReused reuse, WorldPlan world) {
        String start = reuse.node() + " got the former address of " + reuse.formerOwner();
        UnaryOperator<String> inGroup =
                node ->
                        node
                                + " of "
                                + SentinelPlan.masterName(
                                        world.shardIndexOf(Integer.parseInt(node)));
        return reuse.copy()
                .map(copy ->
                        new AlarmText(
                                "%s and was taken for it. So %s replaced its data with that of %s."
                                        .formatted(
                                                start,
                                                inGroup.apply(copy.replica()),
                                                inGroup.apply(copy.master())),
                                "host names in place of addresses, and a password for each installation"))
                .orElse(
                        new AlarmText(
                                "%s. A node that finds another ID there marks %s as noaddr, and stops pinging it."
                                        .formatted(start, reuse.formerOwner()),
                                MEET_REMEDY));
    }

    private static AlarmText of(Alarm.StaleName name, DnsPlan dns) {
        String sentence =
                "The name %s had a new address, but lookups missed it for %s, because "
                        .formatted(name.name(), Durations.formatNanos(name.nanos()));
        return name.isClientCache()
                ? new AlarmText(
                        sentence
                                + "clients cache an answer for %s."
                                        .formatted(Durations.format(dns.clientTtl())),
                        "a shorter DNS cache in the clients")
                : new AlarmText(
                        sentence
                                + "the resolver caches an answer for %s."
                                        .formatted(Durations.format(dns.ttl())),
                        "a shorter DNS TTL");
    }

    private static AlarmText of(Alarm.SyncLoop loop, WorldPlan world) {
        State.Drop last = loop.drops().getLast();
        String sentence =
                "Replica %s %s: its master dropped it %s times, %sbecause %s.%s"
                        .formatted(
                                loop.replica(),
                                loop.hasEnded()
                                        ? "was in a full-sync loop until a sync succeeded"
                                        : "is in a full-sync loop",
                                loop.drops().size(),
                                loop.drops().stream().distinct().count() > 1
                                        ? "most recently "
                                        : "",
                                describe(last),
                                loop.others().isEmpty()
                                        ? ""
                                        : " %s looped too.".formatted(Words.list(loop.others())));
        double writes = dataOf(world).writes();
        if (last == State.Drop.TIMEOUT) return new AlarmText(sentence, "a higher repl-timeout");
        if (writes == 0)
            return new AlarmText(sentence, "a higher client-output-buffer-limit replica");
        if (loop.outrunsLink())
            return new AlarmText(
                    sentence,
                    "a link that carries more than the %s of writes a second to each replica"
                            .formatted(ByteSizes.format(writes)));
        var time = FullSyncTime.of(world);
        return new AlarmText(
                sentence,
                "a hard and soft client-output-buffer-limit replica above %s, the writes during a sync of up to %s"
                        .formatted(
                                ByteSizes.format(writes * (time.toMillis() / 1e3)),
                                Durations.format(time)));
    }

    static String describe(State.Drop drop) {
        return drop == State.Drop.BUFFER_OVERFLOW ? "its output buffer overflowed" : "it timed out";
    }

    private static AlarmText of(Alarm.StallFailover failover, WorldPlan world) {
        String setting = world.isCluster() ? "cluster-node-timeout" : "down-after";
        boolean isFlush = failover.stall() == Cause.FREE;
        String sentence =
                "A %s blocked master %s for longer than the %s of %s, so it was replaced."
                        .formatted(
                                isFlush ? "flush" : failover.stall(),
                                failover.master(),
                                setting,
                                Durations.format(world.detectionTimeout()));
        DataPlan data = dataOf(world);
        if (failover.laterForks() > 0 && data.size() > 0)
            sentence +=
                    " That happened %s more, because a master stalls for %s to fork %s."
                            .formatted(
                                    Words.times(failover.laterForks()),
                                    Durations.format(data.forkTime()),
                                    ByteSizes.format(data.size()));
        return new AlarmText(
                sentence, isFlush ? "FLUSHALL ASYNC" : "a " + setting + " above the longest stall");
    }

    /// Without a cause at the master, only the clients' failure is known. They may be waiting on
    /// dead connections.
    private static String describe(Alarm.NoRecovery alarm, WorldPlan world) {
        Outage outage = alarm.outage();
        String time = Durations.formatNanos(outage.nanos());
        String sentence =
                outage.causes().isEmpty()
                        ? " has not recovered for its clients: they still cannot write after %s%s."
                                .formatted(
                                        time,
                                        alarm.hasMaster()
                                                ? ", although it has a running master"
                                                : "")
                        : " has not recovered: it still refuses writes after %s%s."
                                .formatted(time, outage.describeCause());
        if (!alarm.newNode().isEmpty())
            sentence +=
                    " %s restarted without its nodes.conf, as a new node. The old node was never marked as failed, so no replica replaced it."
                            .formatted(alarm.newNode());
        return Words.capitalize(outage.describeShard(world)) + sentence;
    }

    private static DataPlan dataOf(WorldPlan world) {
        return world.platform().data().orElse(DataPlan.EMPTY);
    }

    private static KubernetesPlan podsOf(WorldPlan world) {
        return world.platform().kubernetes().orElseThrow();
    }
}
