package hearsay.simulations.generated;

import static java.lang.Double.POSITIVE_INFINITY;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Recounts acknowledged and lost writes from the saved history.
final class LossRecount {

    static final String LOST = "lost acknowledged writes";
    static final String LOST_SHARE = "lost of what was acknowledged";

    private static final String STALE = "acknowledged after the failover by the old master";

    /// Matches the entries that delete or evict keys, whose writes are then missing but not lost.
    static final String DELETES = "FLUSH(ALL|DB)|DEL |maxmemory-policy";

    private static final String PATTERNS =
            "^load = kind = (?!(counters|registers|lists|streams)\\b)";

    private LossRecount() {}

    static void check(Run run, Findings findings) {
        List<Call> acknowledged =
                run.calls().stream()
                        .filter(call -> call.isWrite() && call.isOk() && !run.failedInWait(call))
                        .toList();
        if (acknowledged.isEmpty()) return;
        Answer answer = run.answer();
        long confirmed =
                run.calls().stream()
                        .filter(call ->
                                call.command().equals("WAIT")
                                        && call.isOk()
                                        && !call.reply().equals("0"))
                        .count();
        long setups = run.calls().stream().filter(call -> call.command().equals("MSET")).count();
        findings.checkValue(
                answer,
                new Range(
                        "writes confirmed by WAIT",
                        (double) (confirmed - setups),
                        (double) confirmed));

        if (!run.hasExits() && run.promotions().isEmpty())
            findings.checkValue(answer, new Range(LOST, 0, 0));
        if (run.draft().has(DELETES)) return;

        Map<String, List<Call>> byKey =
                acknowledged.stream().collect(Collectors.groupingBy(Call::key));
        double missing = 0;
        double examined = 0;
        Set<Call> lost = new LinkedHashSet<>(findDiscarded(run, acknowledged));
        Set<String> unread = new HashSet<>(byKey.keySet());
        for (Call read : run.calls()) {
            if (!read.isFinalRead() || !read.isOk()) continue;
            List<Call> writes = byKey.getOrDefault(read.key(), List.of());
            missing += countMissing(writes, read);
            lost.addAll(findMissing(writes, read));
            unread.remove(read.key());
            examined += writes.size();
        }
        double others = mostOtherWrites(run);
        findings.checkValue(
                answer, new Range("acknowledged writes", examined, acknowledged.size() + others));
        findings.checkValue(
                answer,
                new Range("keys that could not be read back", unread.size(), unread.size()));
        boolean isExact =
                examined == acknowledged.size()
                        && acknowledged.stream()
                                .allMatch(call -> call.command().matches("SADD|RPUSH|XADD"));
        double least = Math.max(missing, lost.size());
        // The final reads of these kinds also check the reasoning from events.
        if (isExact) findings.requireEqual("discarded writes were read back", missing, least);
        if (isExact) findings.checkValue(answer, new Range(LOST, missing, missing + others));
        else findings.checkLimits(answer, new Range(LOST, least, acknowledged.size() + others));
        findings.checkLimits(
                answer, Range.atLeast(LOST_SHARE, 100 * least / (acknowledged.size() + others)));
        checkDetails(run, lost, findings);
        if (isExact && others == 0) estimateAges(run, lost, findings);
    }

    /// Returns an upper bound for the writes that set up accounts or consume a stream. The history
    /// lacks the XGROUP CREATE that may precede each read, and all writes of patterns.
    private static double mostOtherWrites(Run run) {
        if (run.draft().has(PATTERNS)) return POSITIVE_INFINITY;
        return run.calls().stream()
                .mapToInt(call ->
                        switch (call.command()) {
                            case "MSET", "XACK" -> 1;
                            case "XREADGROUP", "XAUTOCLAIM" -> 2;
                            default -> 0;
                        })
                .sum();
    }

    private static void checkDetails(Run run, Set<Call> lost, Findings findings) {
        double confirmed = (double) lost.stream().filter(write -> wasConfirmed(write, run)).count();
        findings.checkLimits(
                run.answer(), Range.atLeast("lost although WAIT confirmed them", confirmed));
        List<Event> takeovers = takeovers(run);
        // With several takeovers, a write may belong to another term.
        if (takeovers.size() == 1)
            findings.checkLimits(
                    run.answer(),
                    Range.atLeast(STALE, countStale(run, lost, takeovers.getFirst())));
        else if (run.promotions().isEmpty())
            findings.checkLimits(run.answer(), new Range(STALE, 0, 0));
    }

    /// A managed service has replaced its master only when the address has moved.
    private static List<Event> takeovers(Run run) {
        return run.draft().has("managed") ? run.events("promoted") : run.promotions();
    }

    private static int countStale(Run run, Set<Call> lost, Event takeover) {
        // Sentinels can promote the old master again, without a change of its role.
        double until =
                run.events("sentinel-orders-promotion").stream()
                        .mapToDouble(Event::time)
                        .filter(time -> time > takeover.time())
                        .min()
                        .orElse(POSITIVE_INFINITY);
        var keys =
                run.calls().stream()
                        .filter(call -> call.isFinalRead() && call.node().equals(takeover.node()))
                        .map(Call::key)
                        .toList();
        return (int)
                lost.stream()
                        .filter(write ->
                                keys.contains(write.key())
                                        && write.end() > takeover.time()
                                        && write.end() < until
                                        && !write.node().equals(takeover.node()))
                        .count();
    }

    /// A client sends its WAIT after the write's reply, and the history gives it the same argument.
    private static boolean wasConfirmed(Call write, Run run) {
        return run.calls().stream()
                .filter(call ->
                        call.command().equals("WAIT")
                                && call.start() >= write.end()
                                && call.client().equals(write.client())
                                && call.key().equals(write.key())
                                && call.argument().equals(write.argument()))
                .findFirst()
                .filter(wait -> wait.node().equals(write.node()) && !wait.reply().equals("0"))
                .isPresent();
    }

    /// A write is lost no earlier than at the next exit of its master or the next takeover.
    private static void estimateAges(Run run, Set<Call> lost, Findings findings) {
        List<Event> takeovers = takeovers(run);
        List<Event> exits = run.events(Run.EXITS);
        List<Double> ages = new ArrayList<>();
        for (Call write : lost)
            Stream.concat(
                            takeovers.stream(),
                            exits.stream().filter(exit -> exit.node().equals(write.node())))
                    .mapToDouble(event -> 1000 * (event.time() - write.end()))
                    .filter(age -> age >= 0)
                    .min()
                    .ifPresent(ages::add);
        if (ages.isEmpty()) return;
        Collections.sort(ages);
        findings.addEstimate(
                Range.atLeast("lost before the failover, median", ages.get((ages.size() - 1) / 2)));
        findings.addEstimate(Range.atLeast("lost before the failover, at most", ages.getLast()));
    }

    private static int countMissing(List<Call> writes, Call read) {
        if (read.key().startsWith("counter") && !read.reply().equals("nil"))
            return Math.max(0, writes.size() - Integer.parseInt(read.reply()));
        return findMissing(writes, read).size();
    }

    private static List<Call> findMissing(List<Call> writes, Call read) {
        if (read.reply().equals("nil")) return writes;
        if (read.command().endsWith("GET")) return List.of();
        Set<String> kept = read.elements();
        return writes.stream().filter(write -> !kept.contains(write.argument())).toList();
    }

    /// Returns the writes that the events prove lost, whether or not they were overwritten later.
    private static List<Call> findDiscarded(Run run, List<Call> acknowledged) {
        return acknowledged.stream()
                .filter(hasNoPath(run).or(wasCutOff(run)).or(wasRolledBack(run)))
                .toList();
    }

    /// A register has lost a write if its final master later replied with an older value.
    private static Predicate<Call> wasRolledBack(Run run) {
        if (run.draft().has("retry|resend|reader")) return _ -> false;
        var calls =
                run.calls().stream()
                        .filter(call -> call.isOk() && call.key().startsWith("register"))
                        .toList();
        Map<String, Double> acknowledgedAt = new HashMap<>(Map.of("nil", 0.0));
        Map<String, String> finalMasters = new HashMap<>();
        for (Call call : calls) {
            if (call.isWrite()) acknowledgedAt.put(call.argument(), call.end());
            if (call.isFinalRead()) finalMasters.put(call.key(), call.node());
        }
        double lastPromotion = run.promotions().stream().mapToDouble(Event::time).max().orElse(0);
        var readsByKey =
                calls.stream()
                        .filter(call ->
                                call.command().startsWith("GET")
                                        && call.start() > lastPromotion
                                        && call.node().equals(finalMasters.get(call.key())))
                        .collect(Collectors.groupingBy(Call::key));
        return write ->
                readsByKey.getOrDefault(write.key(), List.of()).stream()
                        .anyMatch(read ->
                                read.start() > write.end()
                                        && acknowledgedAt.getOrDefault(
                                                        read.reply(), POSITIVE_INFINITY)
                                                < write.start());
    }

    /// A key that could not be read may be on any node. A migration is a path that the logs lack.
    private static Predicate<Call> hasNoPath(Run run) {
        if (run.draft().has("reshard|move-slots")) return _ -> false;
        var flow = new DataFlow(run);
        List<String> nodes =
                run.log().stream()
                        .map(Event::node)
                        .filter(node -> node.startsWith("7"))
                        .distinct()
                        .toList();
        Map<String, Call> reads = new HashMap<>();
        for (Call call : run.calls())
            if (call.isFinalRead() && call.isOk()) reads.put(call.key(), call);
        return write -> {
            Call read = reads.get(write.key());
            return read == null
                    ? nodes.stream().noneMatch(node -> flow.mayHold(node, POSITIVE_INFINITY, write))
                    : !flow.mayHold(read.node(), read.end(), write);
        };
    }

    /// A master that is replaced while it is isolated discards all that it took in isolation.
    private static Predicate<Call> wasCutOff(Run run) {
        List<Event> cuts = run.events("partition");
        List<Event> promotions = run.promotions();
        if (cuts.size() != 1 || promotions.size() != 1 || run.hasExits()) return _ -> false;
        double promoted = promotions.getFirst().time();
        Event cut = cuts.getFirst();
        if (run.events("heal").stream().anyMatch(heal -> heal.time() < promoted)) return _ -> false;
        var demoted = run.events("becomes-replica").stream().map(Event::node).toList();
        return write ->
                write.start() > cut.time()
                        && demoted.contains(write.node())
                        && cut.text().startsWith("cut off: " + write.node() + " |");
    }
}
