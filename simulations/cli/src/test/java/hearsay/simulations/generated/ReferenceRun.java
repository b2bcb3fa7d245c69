package hearsay.simulations.generated;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// Repeats a scenario for longer, with clients that cannot hide harm. A limit that this reference
/// clearly exceeds must not be met in the original.
///
/// The scenario's own clients no longer wait for replies, which gives their availability. A probe
/// adds frequent, independent, unique writes without retries, which give the outage and the losses.
/// All three are recounted from the history, so the reference does not rely on any metric.
final class ReferenceRun {

    private static final int PROBE_RATE = 40;

    /// A replaced master that is cut off holds writes until the probe's timeout of 2 s has passed.
    private static final double HELD_SECONDS = 2.1;

    /// The first four keys of a workload cover all three shards.
    private static final String PROBE =
            "load = kind = sets, reads = 0, clients = 2, keys = 4, rate = %d, retry { attempts = 1, reconnect = yes }, connection.on-readonly = reconnect, connection.library = hearsay"
                    .formatted(PROBE_RATE);

    private static final int EXTRA_SECONDS = 6;
    private static final double AVAILABILITY_MARGIN = 8;

    /// Other clients change the outcome of races, so a finding must recur with this many seeds.
    private static final int CONFIRMATIONS = 3;

    /// Matches the entries under which the probe would change the harm, or meet other faults.
    private static final String DEPENDS_ON_LOAD =
            "capacity|maxclients|bandwidth = .*bytes|slow-(disk|reply)|disk.sync|times = 3|skip =";

    private ReferenceRun() {}

    static void check(Run run, Cli cli, Findings findings) {
        Draft draft = run.draft();
        if (draft.mayEndEarly() || draft.has(DEPENDS_ON_LOAD)) return;
        // Independent arrivals grow a pool, whose new connections reach the new master.
        if (draft.has("old-connections") && draft.has("mode = pooled")) return;
        // The probe makes all clients connect before the start, which fills their own DNS caches.
        if (draft.has("client-ttl") && draft.has("^workload.from")) return;
        compare(draft, run.answer(), cli, findings);
        for (int i = 1; i <= CONFIRMATIONS && !findings.byKind().isEmpty(); i++) {
            Draft reseeded = draft.withSeed(draft.seed() + i);
            var again = new Findings();
            compare(reseeded, cli.ask(reseeded, cli.ladder(Draw.MAIN_METRICS)), cli, again);
            findings.retainKindsOf(again);
        }
    }

    /// Returns the ranges of one reference, even if it is too rough a comparison to raise alarms.
    static Findings estimate(Run run, Cli cli) {
        var findings = new Findings();
        compare(run.draft(), run.answer(), cli, findings);
        return findings;
    }

    private static void compare(Draft draft, Answer answer, Cli cli, Findings findings) {
        double end = Math.max(draft.lasts(), answer.windowEnd());
        // In a window that an operation has extended, only the reference has further faults.
        if (end > draft.lasts() && draft.has("^fault = (on|every|between) =")) return;
        Draft longer =
                draft.with("lasts = " + (end + EXTRA_SECONDS) + "s")
                        .with("workload.until = " + draft.seconds("workload.until", end) + "s")
                        .with("workload.arrivals = independent")
                        .with("settles = 3s")
                        .with("invariants.linearizable = off")
                        .with(PROBE);
        Run reference = cli.record(longer, List.of());
        String probeKeys = draft.has("workload.kind = sets") ? "set-2:" : "set:";
        var probes =
                reference.requests().stream()
                        .filter(call -> call.key().startsWith(probeKeys))
                        .toList();
        var own =
                reference.requests().stream()
                        .filter(call -> !call.key().startsWith(probeKeys) && call.start() < end)
                        .toList();

        OutageRecount.checkFailures(
                answer, reference, withoutStaleWrites(probes, own, reference), end - 0.5, findings);
        // A served write has still failed if its WAIT does not confirm it.
        if (reference.requests().stream()
                        .allMatch(call -> call.isServed() && call.end() - call.start() < 0.1)
                && reference.promotions().isEmpty()
                && !draft.has("slots|masters = 4|wait.replicas"))
            findings.checkLimits(answer, new Range("outage", 0, 900));
        // While only the probe writes, only the reference meets a fault of the disk.
        boolean mayWriteAlone =
                (draft.has("^workload.from") && draft.has("full-disk|failed-sync"))
                        || own.stream().noneMatch(Call::isWrite);
        if (own.isEmpty() || (draft.has("appendonly") && mayWriteAlone)) return;
        Range availability = RequestRecount.availability(reference, own);
        double served = 100.0 * own.stream().filter(Call::isServed).count() / own.size();
        findings.addEstimate(new Range("availability", served, served));
        // The second term is two standard errors of a share.
        double margin = AVAILABILITY_MARGIN + 100 / Math.sqrt(own.size());
        findings.checkLimits(
                answer,
                new Range(
                        "availability", availability.low() - margin, availability.high() + margin));
        if (draft.has(LossRecount.DELETES)) return;
        double lost = (double) countAmidLosses(reference, probes, own);
        long acknowledged = own.stream().filter(call -> call.isWrite() && call.isOk()).count();
        findings.addEstimate(Range.atLeast(LossRecount.LOST, lost));
        findings.addEstimate(
                Range.atLeast(LossRecount.LOST_SHARE, 100 * lost / Math.max(1, acknowledged)));
        // The original heals its faults at its end, so a later change of master cannot affect it.
        boolean changesLater =
                Stream.concat(
                                reference.promotions().stream(),
                                reference.events("sentinel-orders-promotion").stream())
                        .anyMatch(event -> event.time() > end);
        if (lost >= 10 && !changesLater)
            findings.checkLimits(answer, Range.atLeast(LossRecount.LOST, 1));
    }

    /// A cached name or an old connection leads to a replaced master while the new one serves. That
    /// harms only a client that still writes, so it is no outage after the scenario's last write.
    private static List<Call> withoutStaleWrites(List<Call> probes, List<Call> own, Run reference) {
        if (!reference.draft().has("endpoint = dns|old-connections")) return probes;
        var moves = new TreeSet<>(reference.events("promoted").stream().map(Event::time).toList());
        Predicate<Call> isStale =
                probe ->
                        probe.reply().contains("READONLY")
                                || !moves.subSet(probe.start() - HELD_SECONDS, probe.start())
                                        .isEmpty();
        double lastWrite =
                own.stream().filter(Call::isWrite).mapToDouble(Call::start).max().orElse(0);
        return probes.stream()
                .filter(probe -> probe.start() <= lastWrite || !isStale.test(probe))
                .toList();
    }

    /// Counts the scenario's own writes that a node acknowledged between two lost writes of the
    /// probe.
    private static long countAmidLosses(Run reference, List<Call> probes, List<Call> own) {
        Map<String, Set<String>> kept = new HashMap<>();
        for (Call read : reference.calls())
            if (read.isFinalRead() && read.isOk() && read.command().equals("SMEMBERS"))
                kept.put(read.key(), read.elements());
        Map<String, TreeMap<Double, Boolean>> isLostByNode = new HashMap<>();
        for (Call probe : probes)
            if (probe.isOk() && kept.containsKey(probe.key()))
                isLostByNode
                        .computeIfAbsent(probe.node(), _ -> new TreeMap<>())
                        .put(probe.end(), !kept.get(probe.key()).contains(probe.argument()));
        long count = 0;
        for (Call write : own) {
            var isLost = isLostByNode.get(write.node());
            // A client that waits would not have sent the writes that piled up in a stall.
            if (!write.isWrite() || isLost == null || write.end() - write.start() > 0.1) continue;
            if (reference.failedInWait(write)) continue;
            var before = isLost.floorEntry(write.end());
            var after = isLost.ceilingEntry(write.end());
            if (before != null && after != null && before.getValue() && after.getValue()) count++;
        }
        return count;
    }
}
