package hearsay.simulations.generated;

import static java.lang.Double.POSITIVE_INFINITY;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/// Recounts acknowledged and lost writes from the saved history.
final class LossRecount {

    static final String LOST = "lost acknowledged writes";
    static final String LOST_SHARE = "lost of what was acknowledged";

    /// Matches the entries that delete or evict keys, whose writes are then missing but not lost.
    static final String DELETES = "FLUSH(ALL|DB)|DEL |maxmemory-policy";

    private LossRecount() {}

    static void check(Run run, Findings findings) {
        List<Call> acknowledged =
                run.calls().stream().filter(call -> call.isWrite() && call.isOk()).toList();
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
        for (Call read : run.calls()) {
            if (!read.isFinalRead() || !read.isOk()) continue;
            List<Call> writes = byKey.getOrDefault(read.key(), List.of());
            missing += countMissing(writes, read);
            examined += writes.size();
        }
        findings.checkValue(
                answer, new Range("acknowledged writes", examined, acknowledged.size()));
        boolean isExact =
                examined == acknowledged.size()
                        && acknowledged.stream()
                                .allMatch(call -> call.command().matches("SADD|RPUSH|XADD"));
        double least = isExact ? missing : Math.max(missing, countDiscarded(run, acknowledged));
        if (isExact) findings.checkValue(answer, new Range(LOST, missing, missing));
        else findings.checkLimits(answer, new Range(LOST, least, acknowledged.size()));
        findings.checkLimits(answer, Range.atLeast(LOST_SHARE, 100 * least / acknowledged.size()));
    }

    private static int countMissing(List<Call> writes, Call read) {
        if (read.reply().equals("nil")) return writes.size();
        if (read.key().startsWith("counter"))
            return Math.max(0, writes.size() - Integer.parseInt(read.reply()));
        if (read.command().endsWith("GET")) return 0;
        Set<String> kept = read.elements();
        return (int) writes.stream().filter(write -> !kept.contains(write.argument())).count();
    }

    /// Counts the writes that the events prove lost, whether or not they were overwritten later.
    private static int countDiscarded(Run run, List<Call> acknowledged) {
        return (int)
                acknowledged.stream()
                        .filter(wasWiped(run).or(wasCutOff(run)).or(wasRolledBack(run)))
                        .count();
    }

    /// A register has lost a write if its final master later replied with an older value.
    private static Predicate<Call> wasRolledBack(Run run) {
        if (run.draft().has("retry|resend|reader")) return write -> false;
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

    /// A master that restarts without files, and is never replaced, has lost all earlier writes.
    private static Predicate<Call> wasWiped(Run run) {
        if (!run.promotions().isEmpty() || run.draft().has("appendonly|save|SAVE|sync = no|slots"))
            return write -> false;
        List<Event> starts = run.events("becomes-master");
        return write ->
                starts.stream()
                        .anyMatch(start ->
                                start.node().equals(write.node()) && write.end() < start.time());
    }

    /// A master that is replaced while it is isolated discards all that it took in isolation.
    private static Predicate<Call> wasCutOff(Run run) {
        List<Event> cuts = run.events("partition");
        List<Event> promotions = run.promotions();
        if (cuts.size() != 1 || promotions.size() != 1 || run.hasExits()) return write -> false;
        double promoted = promotions.getFirst().time();
        Event cut = cuts.getFirst();
        if (run.events("heal").stream().anyMatch(heal -> heal.time() < promoted))
            return write -> false;
        var demoted = run.events("becomes-replica").stream().map(Event::node).toList();
        return write ->
                write.start() > cut.time()
                        && demoted.contains(write.node())
                        && cut.text().startsWith("cut off: " + write.node() + " |");
    }
}
