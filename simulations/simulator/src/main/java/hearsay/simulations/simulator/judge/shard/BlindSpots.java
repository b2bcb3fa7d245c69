package hearsay.simulations.simulator.judge.shard;

import hearsay.node.fault.ClientFaultRule;
import hearsay.simulations.faults.nemesis.FaultScheduler;
import hearsay.simulations.faults.nemesis.FaultScheduler.Attempt;
import hearsay.simulations.simulator.judge.history.Request;
import hearsay.simulations.simulator.judge.shard.ServiceEffect.Delays;
import hearsay.simulations.simulator.judge.shard.ServiceEffect.HitsRequests;
import hearsay.simulations.simulator.judge.shard.ServiceEffect.Isolates;
import hearsay.simulations.simulator.judge.shard.ServiceEffect.Plain;
import hearsay.simulations.simulator.judge.shard.ServiceEffect.SlowsSync;
import hearsay.simulations.simulator.world.WorldPlan;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/// Finds the times in which only a request can show whether a master serves. An outage may hide
/// there between any two successes.
///
/// A real server reveals its refusals only to requests. In the model too, a fault on connections or
/// disks acts only when a request meets it.
final class BlindSpots {

    private static final List<String> REFUSING_DIRECTIVES =
            List.of("min-replicas-to-write", "min-slaves-to-write", "maxmemory");
    private static final List<ServiceEffect> REFUSING_EFFECTS =
            List.of(Plain.FILLS_DISK, Plain.FAILS_SYNC, Plain.MAY_REFUSE);

    private static final long SNAPSHOT_RETRY_NANOS = 6_000_000_000L;
    private static final long SYNC_RETRY_NANOS = 1_100_000_000L;

    /// @param recoveredNanos the latest end of an outage that began in the spot
    /// @param isBrokenBySuccess false if the successes in it are reads, which the fault spares
    record Spot(long fromNanos, long untilNanos, long recoveredNanos, boolean isBrokenBySuccess) {

        Spot(long fromNanos, long untilNanos, long recoveredNanos) {
            this(fromNanos, untilNanos, recoveredNanos, true);
        }

        /// A short delay is its own bound. With a longer one, every request may time out.
        private Spot delaying(long nanos) {
            return recoveringAt(
                    Math.max(
                            fromNanos + nanos,
                            nanos < Downtime.MIN_ONGOING_NANOS ? 0 : untilNanos));
        }

        private Spot recoveringAt(long nanos) {
            return new Spot(fromNanos, untilNanos, nanos);
        }

        private boolean overlaps(Request request) {
            return fromNanos <= request.endNanos() && request.sentNanos() < untilNanos;
        }
    }

    private final WorldPlan world;
    private final FaultScheduler faults;
    private final SelectiveFaults selective;
    private final boolean isSimulated;

    BlindSpots(
            WorldPlan world,
            FaultScheduler faults,
            SelectiveFaults selective,
            boolean isSimulated) {
        this.world = world;
        this.faults = faults;
        this.selective = selective;
        this.isSimulated = isSimulated;
    }

    /// @param tenures those of a range's masters
    /// @param requests the writes to that range, or its reads if the application never writes
    List<Spot> of(List<ShardHistory.Tenure> tenures, List<Request> requests) {
        List<Spot> spots = new ArrayList<>();
        long since = unobservedSinceNanos();
        long end = faults.endNanos();
        // A real server is not suspected of an endless outage merely because it is real.
        if (since < end) spots.add(new Spot(since, end, end - 1));
        for (var tenure : tenures)
            for (Attempt attempt : faults.attempts())
                spots.addAll(findUntested(attempt, tenure, requests));
        return spots;
    }

    private List<Spot> findUntested(
            Attempt attempt, ShardHistory.Tenure tenure, List<Request> requests) {
        int port = Integer.parseInt(tenure.master());
        var target = attempt.injection().target();
        long from = Math.max(attempt.nanos(), tenure.fromNanos());
        long until =
                Math.min(
                        faults.endNanosOf(attempt),
                        Math.min(tenure.untilNanos(), faults.endNanos()));
        if (from >= until || target.isLink() || !target.ports().contains(port)) return List.of();
        var whole = new Spot(from, until, until);
        var effect = ServiceEffect.of(attempt);
        return switch (effect) {
            case HitsRequests hits -> ofClients(hits, attempt, whole, requests);
            case Delays(long nanos) -> ofNetwork(whole.delaying(nanos), requests);
            case Plain.THROTTLES, Plain.DROPS_ALL_PACKETS, Plain.HIDES_NAME ->
                    ofNetwork(whole, requests);
            case SlowsSync _ -> ofDisk(effect, whole, port, requests);
            case Plain.FILLS_DISK, Plain.FAILS_SYNC -> ofDisk(effect, whole, port, requests);
            case Isolates _ -> List.of();
            case Plain.LOGGED, Plain.HANGS, Plain.MAY_REFUSE -> List.of();
        };
    }

    private static List<Spot> withoutTested(
            List<Spot> spots, List<Request> requests, boolean needsWrite) {
        return spots.stream()
                .filter(spot ->
                        requests.stream()
                                .noneMatch(each ->
                                        spot.overlaps(each) && (each.writes() || !needsWrite)))
                .map(spot -> new Spot(spot.fromNanos, spot.untilNanos, spot.recoveredNanos, false))
                .toList();
    }

    private List<Spot> ofClients(
            HitsRequests effect, Attempt attempt, Spot whole, List<Request> requests) {
        ClientFaultRule rule = effect.rule();
        var delay = effect.delayNanos();
        List<Spot> spots = List.of(delay.isPresent() ? whole.delaying(delay.getAsLong()) : whole);
        long hits = selective.countHits(rule, attempt.nanos());
        if (hits >= rule.times()) return List.of();
        boolean hasHit = hits > 0;
        // A request that the rule has spared does not show what it does to the others.
        if (!hasHit && (rule.skip() > 0 || rule.probability() < 1)) return spots;
        return withoutTested(spots, requests, !hasHit && !rule.filter().commands().isEmpty());
    }

    /// Among real processes, the packets of clients bypass the faults of the network.
    private List<Spot> ofNetwork(Spot spot, List<Request> requests) {
        return isSimulated ? withoutTested(List.of(spot), requests, false) : List.of();
    }

    /// A disk matters only to a master whose writes need it.
    private List<Spot> ofDisk(ServiceEffect effect, Spot whole, int port, List<Request> requests) {
        Map<String, String> directives = world.directivesOf(port);
        long from = whole.fromNanos;
        long until = whole.untilNanos;
        boolean appends = "yes".equalsIgnoreCase(directives.get("appendonly"));
        String policy = appends ? directives.getOrDefault("appendfsync", "everysec") : "no";
        boolean awaitsSync = policy.equalsIgnoreCase("always");
        boolean saves =
                !"no".equalsIgnoreCase(directives.get("stop-writes-on-bgsave-error"))
                        && !world.savePointsOf(port).isEmpty();
        long retry = saves ? SNAPSHOT_RETRY_NANOS : 0;
        boolean isFull = effect == Plain.FILLS_DISK;
        boolean failsSync = effect == Plain.FAILS_SYNC;
        List<Spot> found = new ArrayList<>();
        // Such a master exits when it cannot store a write.
        if (awaitsSync && (isFull || failsSync)) found.add(whole.recoveringAt(ShardHistory.OPEN));
        if (awaitsSync && effect instanceof SlowsSync(long nanos))
            found.add(whole.recoveringAt(from + nanos));
        // The refusals begin with the first write, so only an early one shows their whole length.
        if (isFull && (appends || saves))
            found.add(
                    new Spot(
                            from,
                            Math.min(until, from + Downtime.MIN_ONGOING_NANOS),
                            until + retry));
        if (failsSync && (saves || policy.equalsIgnoreCase("everysec")))
            found.add(whole.recoveringAt(from + Math.max(retry, SYNC_RETRY_NANOS)));
        return withoutTested(found, requests, true);
    }

    /// Returns the time from which a real server may have refused writes that no request tried;
    /// [ShardHistory#OPEN] if nothing gave it a reason, or if all nodes are modelled.
    private long unobservedSinceNanos() {
        if (isSimulated && !world.servers().hasRealServers()) return ShardHistory.OPEN;
        for (int port = world.firstPort(); port <= world.lastPort(); port++)
            for (String name : REFUSING_DIRECTIVES)
                if (!world.directivesOf(port).getOrDefault(name, "0").equals("0"))
                    return faults.startNanos();
        return faults.attempts().stream()
                .filter(each -> REFUSING_EFFECTS.contains(ServiceEffect.of(each)))
                .mapToLong(Attempt::nanos)
                .min()
                .orElse(ShardHistory.OPEN);
    }
}
