package hearsay.simulations.explain;

import hearsay.simulations.explain.align.Node;
import hearsay.simulations.explain.cause.Cause;
import hearsay.simulations.explain.cause.Certainty;
import hearsay.simulations.explain.cause.Failover;
import hearsay.simulations.explain.cause.Finding;
import hearsay.simulations.explain.cause.Incident;
import hearsay.simulations.explain.cause.Statement;
import hearsay.simulations.explain.read.Event;
import hearsay.simulations.explain.read.Timeouts;
import hearsay.simulations.explain.report.Explanation;
import hearsay.simulations.observer.eventlog.WorldEvent;
import hearsay.simulations.simulator.judge.belief.ProcessCondition;
import java.util.ArrayList;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Compares explanations with the simulator's own roles, outages and lost writes.
///
/// A "shown" statement is checked if it names a cause, a promotion, the length of an outage, a
/// recovery or the absence of loss. The others repeat their log line, and do not count. Each run is
/// explained with all logs, three times with logs missing or cut, three times as [OperatorLogs],
/// and from many [Excerpts].
final class TruthScore {
    /// The simulator samples the state of a node, so it sees a change a little later.
    private static final long SLACK_MILLIS = 1500;

    private static final int EXCERPTS_PER_RUN = 40;

    private static final Set<String> NETWORK_FAULTS =
            Set.of(
                    "isolate",
                    "halves",
                    "ring",
                    "bridge",
                    "mute",
                    "deaf",
                    "hold",
                    "loss",
                    "delay",
                    "drop",
                    "bandwidth");

    final Scorecard.Share shown = new Scorecard.Share();
    final Scorecard.Share shownIfMissing = new Scorecard.Share();
    final Scorecard.Share shownWithOperators = new Scorecard.Share();
    final Scorecard.Share shownInExcerpts = new Scorecard.Share();
    final Scorecard.Share failedStarts = new Scorecard.Share();
    final Scorecard.Share noLoss = new Scorecard.Share();
    final Scorecard.Share recovered = new Scorecard.Share();
    final Scorecard.Share failovers = new Scorecard.Share();
    final Scorecard.Share outages = new Scorecard.Share();
    final List<String> mistakes = new ArrayList<>();
    private int runCount;

    void add(RunTruth truth) {
        runCount++;
        var whole = new Check(truth, OperatorLogs.linesOf(truth, truth.logs()), shown, "all logs");
        whole.checkStatements();
        whole.checkCoverage();
        var random = new SplittableRandom(truth.name().hashCode());
        for (int copy = 0; copy < 3; copy++)
            new Check(
                            truth,
                            OperatorLogs.linesOf(truth, withoutSome(truth.logs(), random)),
                            shownIfMissing,
                            "copy " + copy)
                    .checkStatements();
        for (int copy = 0; copy < 3; copy++)
            new Check(
                            truth,
                            OperatorLogs.draw(truth, random),
                            shownWithOperators,
                            "operators " + copy)
                    .checkStatements();
        Stream.generate(() -> Excerpts.draw(truth, random))
                .limit(EXCERPTS_PER_RUN)
                .distinct()
                .forEach(excerpts ->
                        new Check(
                                        truth,
                                        excerpts.linesOf(truth),
                                        shownInExcerpts,
                                        excerpts.toString())
                                .checkStatements());
    }

    /// Drops 30 % of the logs, and blanks the start or cuts the end of half of the others.
    static Map<String, List<String>> withoutSome(
            Map<String, List<String>> logs, SplittableRandom random) {
        Map<String, List<String>> kept = new TreeMap<>();
        logs.forEach((name, lines) -> {
            if (lines.isEmpty() || random.nextInt(10) < 3) return;
            int from = random.nextInt(3) == 0 ? random.nextInt(lines.size()) : 0;
            int to = random.nextInt(4) == 0 ? random.nextInt(from, lines.size()) + 1 : lines.size();
            kept.put(
                    name,
                    IntStream.range(0, to).mapToObj(i -> i < from ? "" : lines.get(i)).toList());
        });
        return kept;
    }

    @Override
    public String toString() {
        return "%s runs; right: shown %s, with logs missing %s, with operators %s, in excerpts %s, failed starts %s, no loss %s, recovered %s; reported: failovers %s, outages %s"
                .formatted(
                        runCount,
                        shown,
                        shownIfMissing,
                        shownWithOperators,
                        shownInExcerpts,
                        failedStarts,
                        noLoss,
                        recovered,
                        failovers,
                        outages);
    }

    private final class Check {
        private final RunTruth truth;
        private final Explanation explanation;
        private final Scorecard.Share share;
        private final String input;
        private final Map<String, List<OperatorLogs.Line>> files;

        Check(
                RunTruth truth,
                Map<String, List<OperatorLogs.Line>> files,
                Scorecard.Share share,
                String input) {
            this.files = files;
            this.truth = truth;
            this.share = share;
            this.input = input;
            Map<String, List<String>> logs = new TreeMap<>();
            files.forEach((name, lines) ->
                    logs.put(name, lines.stream().map(OperatorLogs.Line::text).toList()));
            var timeout = OptionalLong.of(truth.timeoutMillis());
            explanation = Explanations.of(logs, new Timeouts(timeout, timeout));
        }

        void checkStatements() {
            for (Incident incident : explanation.incidents()) {
                for (Finding finding : incident.findings())
                    if (finding.cause() == Cause.FAILED_START) checkFailedStart(finding);
                    else score(finding.statement(), () -> isTrue(finding));
                for (Failover failover : incident.failovers())
                    for (Statement statement : failover.statements())
                        score(statement, () -> isTrue(statement, failover));
            }
        }

        /// These statements are many and easy, so they have a count of their own.
        private void checkFailedStart(Finding finding) {
            OperatorLogs.Line line = sourceOf(finding.statement().evidence().getFirst());
            boolean hasFailed =
                    line.isFailedStart()
                            || truth.has(
                                    line.port(),
                                    line.millis() - SLACK_MILLIS,
                                    line.millis() + SLACK_MILLIS,
                                    WorldEvent.FATAL_ERROR);
            count(
                    failedStarts,
                    hasFailed && line.port().equals(portOf(finding.node())),
                    finding.statement().withCitations());
        }

        private void score(Statement statement, Supplier<Optional<Boolean>> check) {
            if (statement.certainty() == Certainty.SHOWN)
                check.get().ifPresent(isRight -> count(share, isRight, statement.withCitations()));
        }

        private void count(Scorecard.Share counter, boolean isRight, String text) {
            if (!counter.add(isRight))
                mistakes.add("%s (%s): %s".formatted(truth.name(), input, text));
        }

        private Optional<Boolean> isTrue(Finding finding) {
            String node = portOf(finding.node());
            long from = timesOf(finding.statement()).getMin();
            long to = timesOf(finding.statement()).getMax();
            return Optional.ofNullable(
                    switch (finding.cause().id()) {
                        case "crash" ->
                                truth.has(
                                        node,
                                        from - SLACK_MILLIS,
                                        to + SLACK_MILLIS,
                                        WorldEvent.CRASH,
                                        WorldEvent.POWER_CUT,
                                        WorldEvent.FATAL_ERROR);
                        case "shutdown" ->
                                truth.has(
                                        node,
                                        from - SLACK_MILLIS,
                                        Long.MAX_VALUE,
                                        WorldEvent.EXITED,
                                        WorldEvent.CRASH,
                                        WorldEvent.POWER_CUT);
                        case "partition" ->
                                truth.faults().stream().anyMatch(NETWORK_FAULTS::contains)
                                        && truth.during(node, to, to)
                                                .allMatch(state ->
                                                        state.condition() == ProcessCondition.UP);
                        case "manual-failover" ->
                                truth.faults().stream()
                                        .anyMatch(fault ->
                                                fault.matches(
                                                        "failover|send|rolling-.*|drain|delete-pod|stop"));
                        case "returned-empty" ->
                                truth.has(
                                                node,
                                                from - SLACK_MILLIS,
                                                to,
                                                WorldEvent.RESTART,
                                                WorldEvent.START)
                                        && truth.during(node, to, to)
                                                .anyMatch(RunTruth.State::isMaster);
                        case "full-disk" -> truth.faults().contains("full-disk");
                        case "cluster-down" -> isClusterDownTrue(finding.statement());
                        case "election-failed", "no-quorum", "no-eligible-replica" -> {
                            long at = timeOf(finding.statement().evidence().getFirst());
                            yield truth.promotions().stream()
                                    .noneMatch(each ->
                                            each.master().equals(node)
                                                    && Math.abs(each.millis() - at) < 200);
                        }
                        default -> null;
                    });
        }

        private boolean isClusterDownTrue(Statement statement) {
            Event first = statement.evidence().getFirst();
            long middle = (timesOf(statement).getMin() + timesOf(statement).getMax()) / 2;
            return truth.during(sourceOf(first).port(), middle - 200, middle + 200)
                    .anyMatch(state ->
                            !state.isClusterOk() || state.condition() != ProcessCondition.UP);
        }

        private Optional<Boolean> isTrue(Statement statement, Failover failover) {
            String master = portOf(failover.master());
            String successor = failover.successor().map(this::portOf).orElse("");
            String text = statement.text();
            long from = timesOf(statement).getMin();
            long to = timesOf(statement).getMax();
            if (text.contains(" took over "))
                return Optional.of(
                        truth.promotions().stream()
                                .anyMatch(each ->
                                        each.node().equals(successor)
                                                && (master.isEmpty()
                                                        || each.master().equals(master))
                                                && each.millis() <= to + SLACK_MILLIS
                                                && (text.contains(" before ")
                                                        || each.millis() >= to - SLACK_MILLIS)));
            if (text.startsWith("It was back"))
                return Optional.of(
                        recovered.add(
                                truth.during(master, to, to + SLACK_MILLIS)
                                        .anyMatch(RunTruth.State::serves)));
            if (text.startsWith("The shard had no master")) {
                long actual = timeWithoutMaster(master, from);
                return Optional.of(
                        Math.abs(failover.timeWithoutMaster().orElseThrow().minMillis() - actual)
                                <= Math.max(500, actual / 10));
            }
            if (text.startsWith("No write was lost"))
                return hasLostNothing(master, successor, from).map(noLoss::add);
            return text.contains("cluster was down")
                    ? Optional.of(isClusterDownTrue(statement))
                    : Optional.empty();
        }

        /// Returns the time from the end of a master's work until it serves again, or has a
        /// successor.
        private long timeWithoutMaster(String master, long downMillis) {
            List<RunTruth.State> states = truth.statesOf(master);
            long start = downMillis;
            for (int i = 1; i < states.size() && states.get(i).millis() <= downMillis + 200; i++)
                if (states.get(i).condition() != ProcessCondition.UP
                        && states.get(i - 1).condition() == ProcessCondition.UP)
                    start = states.get(i).millis();
            if (truth.has(master, downMillis - 200, downMillis + 200, WorldEvent.START)
                    && truth.during(master, downMillis - 200, downMillis - 200)
                            .allMatch(state -> state.condition() == ProcessCondition.UP))
                start = downMillis;
            long since = Math.max(start, downMillis - 200);
            long tenure = tenureStart(master, since);
            long end =
                    Stream.concat(
                                    states.stream()
                                            .filter(state ->
                                                    state.millis() > since && state.serves()),
                                    truth.promotions().stream()
                                            .filter(each ->
                                                    each.master().equals(master)
                                                            && each.millis() > tenure))
                            .mapToLong(RunTruth.State::millis)
                            .min()
                            .orElse(truth.endMillis());
            if (truth.during(master, downMillis + 300, downMillis + 300)
                    .allMatch(RunTruth.State::serves)) return 0;
            return Math.max(0, end - start);
        }

        private long tenureStart(String master, long millis) {
            return truth.promotions().stream()
                    .filter(each -> each.node().equals(master) && each.millis() <= millis)
                    .mapToLong(RunTruth.State::millis)
                    .max()
                    .orElse(0);
        }

        /// Is empty if the writes may have been lost later, with the successor's own data. Writes
        /// after the end of all logs do not count.
        private Optional<Boolean> hasLostNothing(String master, String successor, long millis) {
            long endOfLogs =
                    explanation.timeline().all().mapToLong(this::timeOf).max().orElseThrow();
            long until =
                    truth.promotions().stream()
                            .filter(each -> each.node().equals(master) && each.millis() > millis)
                            .mapToLong(RunTruth.State::millis)
                            .min()
                            .orElse(endOfLogs);
            if (!truth.has(master, tenureStart(master, millis), until, WorldEvent.LOST_WRITE))
                return Optional.of(true);
            return truth.has(
                            successor,
                            millis,
                            Long.MAX_VALUE,
                            WorldEvent.START,
                            WorldEvent.BECOMES_REPLICA)
                    ? Optional.empty()
                    : Optional.of(false);
        }

        /// An outage is a period in which a master with slots is down, is paused for more than
        /// twice the timeout and a second, or refuses clients for more than a second.
        void checkCoverage() {
            List<Failover> found =
                    explanation.incidents().stream()
                            .flatMap(incident -> incident.failovers().stream())
                            .toList();
            for (var promotion : truth.promotions())
                count(
                        failovers,
                        found.stream()
                                .anyMatch(each ->
                                        each.successor()
                                                        .map(this::portOf)
                                                        .equals(Optional.of(promotion.node()))
                                                && each.statements().stream()
                                                        .anyMatch(statement ->
                                                                overlaps(
                                                                        statement,
                                                                        promotion.millis(),
                                                                        promotion.millis()))),
                        "missed the promotion " + promotion);
            for (String node : truth.logs().keySet()) {
                List<RunTruth.State> states = truth.statesOf(node);
                for (int i = 1; i < states.size(); i++) {
                    RunTruth.State state = states.get(i);
                    if (!states.get(i - 1).serves()
                            || state.serves()
                            || !state.isMaster()
                            || !truth.hasSlots(node, state.millis())) continue;
                    long end =
                            states.stream()
                                    .skip(i)
                                    .filter(later -> later.serves() || !later.isMaster())
                                    .mapToLong(RunTruth.State::millis)
                                    .findFirst()
                                    .orElse(truth.endMillis());
                    long threshold =
                            switch (state.condition()) {
                                case PAUSED -> 2 * truth.timeoutMillis() + 1000;
                                case UP -> 1000;
                                default -> 0;
                            };
                    if (end - state.millis() > threshold)
                        count(outages, isReported(state, end), "missed the outage " + state);
                }
            }
        }

        private boolean isReported(RunTruth.State start, long endMillis) {
            // A restart may fall between two samples.
            boolean isRefusal =
                    start.condition() == ProcessCondition.UP
                            && !truth.has(
                                    start.node(),
                                    start.millis() - SLACK_MILLIS,
                                    start.millis(),
                                    WorldEvent.START);
            for (Incident incident : explanation.incidents()) {
                Stream<Statement> statements =
                        isRefusal
                                ? incident.statements().stream()
                                        .filter(statement ->
                                                statement.text().contains("cluster was down"))
                                : incident.findings().stream()
                                        .filter(finding ->
                                                portOf(finding.node()).equals(start.node()))
                                        .map(Finding::statement);
                if (statements.anyMatch(
                        statement -> overlaps(statement, start.millis(), endMillis))) return true;
            }
            return false;
        }

        private boolean overlaps(Statement statement, long from, long to) {
            return timesOf(statement).getMin() <= to + SLACK_MILLIS
                    && timesOf(statement).getMax() >= from - SLACK_MILLIS;
        }

        private LongSummaryStatistics timesOf(Statement statement) {
            return statement.evidence().stream().mapToLong(this::timeOf).summaryStatistics();
        }

        private long timeOf(Event event) {
            return sourceOf(event).millis();
        }

        private OperatorLogs.Line sourceOf(Event event) {
            return Objects.requireNonNull(files.get(event.line().file()))
                    .get((int) event.line().number() - 1);
        }

        private String portOf(Node node) {
            return node.log()
                    .map(log -> sourceOf(log.events().getFirst()).port())
                    .or(() ->
                            node.address()
                                    .map(address ->
                                            address.substring(address.lastIndexOf(':') + 1)))
                    .or(() -> node.id().map(truth.portsById()::get))
                    .orElse("");
        }
    }
}
