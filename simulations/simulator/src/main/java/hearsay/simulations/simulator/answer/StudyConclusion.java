package hearsay.simulations.simulator.answer;

import hearsay.node.config.Directive;
import hearsay.node.config.Directives;
import hearsay.node.config.StockConfig;
import hearsay.simulations.faults.text.ByteSizes;
import hearsay.simulations.faults.text.Durations;
import hearsay.simulations.simulator.judge.measure.MemoryMetrics;
import hearsay.simulations.simulator.judge.metric.MetricId;
import hearsay.simulations.simulator.run.scenario.Scenario;
import hearsay.simulations.simulator.run.scenario.Study;
import hearsay.simulations.simulator.run.syntax.SyncBuffer;
import hearsay.simulations.simulator.world.Origin;
import hearsay.simulations.simulator.world.SentinelPlan;
import hearsay.simulations.simulator.world.WorldConfig;
import hearsay.simulations.simulator.world.WorldPlan;
import hearsay.simulations.simulator.world.memory.MemoryModel;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The end of a study's answer about one setting: the value that an operator plans with, and the
/// lines to apply.
public record StudyConclusion(
        Study study, Scenario scenario, List<RunSummary> runs, List<RunRow> rows) {

    private static final String STOCK_REPLICA_LIMIT = "replica 256mb 64mb 60";
    private static final double MB = 1 << 20;
    private static final double GB = 1 << 30;

    public static Optional<StudyConclusion> of(
            Scenario scenario, List<RunSummary> runs, List<RunRow> rows) {
        return Study.of(scenario)
                .filter(_ -> !runs.isEmpty())
                .map(study -> new StudyConclusion(study, scenario, runs, rows));
    }

    /// Only a setting that has passed and met the goals gets its lines.
    ///
    /// @param setting names the setting in a sentence
    public List<String> describe(String setting, Outcome outcome, boolean missesGoal) {
        boolean hasPassed = outcome == Outcome.PASSED && !missesGoal;
        Optional<String> measured =
                switch (study) {
                    case MEMORY -> describeMemory();
                    case UPGRADE -> describeUpgrade();
                    case NODE_TIMEOUT, DOWN_AFTER -> describeRestartDelay();
                    case RETRIES -> Optional.of(describeRetries()).filter(_ -> hasPassed);
                    case MIN_REPLICAS -> describePartition();
                };
        List<String> text = new ArrayList<>();
        measured.ifPresent(clause -> text.add("With %s, %s.".formatted(setting, clause)));
        if (hasPassed)
            lines().forEach((file, lines) -> {
                text.add(
                        measured.isPresent()
                                ? "In " + file + ":"
                                : "For %s, in %s:".formatted(setting, file));
                lines.forEach(line -> text.add("  " + line));
            });
        return text;
    }

    /// Returns whether the study's faults were chosen to test a setting.
    public boolean isAbout(String setting) {
        String name = setting.substring(setting.lastIndexOf('.') + 1);
        return scenario.parameters().containsKey(name)
                || study.directives().contains(name)
                || Directives.find(name) == null;
    }

    /// Returns the whole lines of the study's subject and of all that the user has set, by the name
    /// of their file.
    public Map<String, List<String>> lines() {
        Map<String, List<String>> files =
                new TreeMap<>(Map.of("redis.conf", redisLines(), "sentinel.conf", sentinelLines()));
        files.values().removeIf(List::isEmpty);
        return files;
    }

    private List<String> redisLines() {
        WorldPlan world = scenario.world();
        var values = new TreeMap<>(world.directivesOf(world.firstPort()));
        // A copy leaves out the directives that have their stock value.
        if (study == Study.MEMORY)
            values.putIfAbsent("client-output-buffer-limit", STOCK_REPLICA_LIMIT);
        if (world.isCluster())
            values.put(WorldConfig.NODE_TIMEOUT, Long.toString(world.nodeTimeout().toMillis()));
        List<String> lines = new ArrayList<>();
        values.forEach((name, value) -> {
            boolean isShared =
                    name.equals(WorldConfig.NODE_TIMEOUT) || world.directives().containsKey(name);
            if (study.directives().contains(name)
                    || (isShared && isSetByUser(name) && isPrintable(name)))
                (value.isEmpty() ? "\"\"" : value)
                        .lines()
                        .forEach(line -> lines.add(name + " " + line));
        });
        return lines;
    }

    private List<String> sentinelLines() {
        WorldPlan world = scenario.world();
        if (world.sentinelPlan().isNone()) return List.of();
        String master = world.platform().original().masterName().orElse(SentinelPlan.MASTER_NAME);
        List<String> lines = new ArrayList<>();
        world.sentinelPlan()
                .settings()
                .forEach((name, value) -> {
                    if (study.directives().contains(name) || isSetByUser(name))
                        lines.add(
                                name.equals(WorldConfig.QUORUM)
                                        ? "sentinel monitor %s HOST PORT %s"
                                                .formatted(master, value)
                                        : "sentinel %s %s %s".formatted(name, master, value));
                });
        return lines;
    }

    private boolean isSetByUser(String name) {
        return scenario.world().originOf(StockConfig.canonicalName(name)) == Origin.USER;
    }

    private static boolean isPrintable(String name) {
        var directive = Directives.find(name);
        return !name.startsWith("hearsay-")
                && (directive == null || !directive.is(Directive.Trait.SENSITIVE));
    }

    private Optional<String> describeMemory() {
        double bytes = rows.stream().mapToDouble(this::neededBytes).max().orElseThrow();
        if (!Double.isFinite(bytes))
            return Harms.worstIn(runs).stream()
                    .filter(harm -> harm.kind() == Harm.Kind.SYNC_LOOP)
                    .findFirst()
                    .flatMap(_ ->
                            redisLines().stream()
                                    .filter(line ->
                                            line.startsWith("client-output-buffer-limit replica"))
                                    .findFirst())
                    .map(line -> "no sync ends at " + line);
        // Without a failover, no full master has forked.
        if (runs.stream().anyMatch(RunSummary::lacksFailover)
                && rows.stream().noneMatch(StudyConclusion::ranShort)) return Optional.empty();
        double step = bytes < GB ? 10 * MB : bytes < 10 * GB ? GB / 10 : GB;
        String size = ByteSizes.format(Math.ceil(bytes / step) * step);
        return Optional.of(
                rows.stream().anyMatch(StudyConclusion::ranShort)
                        ? "memory is short: try %s for each node".formatted(size)
                        : "each node needs %s with the model's margin%s"
                                .formatted(size, describeBuffer()));
    }

    private String describeBuffer() {
        double seconds = SyncBuffer.of(scenario.world()).lastsSeconds();
        return Double.isFinite(seconds)
                ? ", and a sync must end in " + Durations.formatMillis(1e3 * seconds)
                : "";
    }

    private double neededBytes(RunRow run) {
        if (!ranShort(run)) return run.reading(MetricId.PEAK_MEMORY).high() * MB;
        WorldPlan world = scenario.world();
        double limit =
                world.memoryLimitOf(world.firstPort()).stream()
                        .asDoubleStream()
                        .findFirst()
                        .orElse(Double.NaN);
        return limit * MemoryMetrics.needPercent(run.readings()) / 100 / (1 - MemoryModel.MARGIN);
    }

    private static boolean ranShort(RunRow run) {
        return MemoryMetrics.isShort(run.readings());
    }

    private Optional<String> describeUpgrade() {
        var durations =
                runs.stream()
                        .mapToLong(run -> run.upgrade().map(UpgradeOutcome::nanos).orElse(0L))
                        .summaryStatistics();
        return durations.getMin() == 0
                ? Optional.empty()
                : Optional.of(
                        "the upgrade of all %s nodes takes %s"
                                .formatted(
                                        scenario.world().nodeCount(),
                                        Durations.formatNanos(durations.getMax())));
    }

    /// No timeout protects the data from a master that is back before its replica has taken over.
    private Optional<String> describeRestartDelay() {
        if (runs.stream().anyMatch(RunSummary::lacksFailover)) return Optional.empty();
        return rows.stream()
                .map(run -> run.valueOf(MetricId.FAILOVER))
                .filter(Double::isFinite)
                .max(Double::compare)
                .map(millis ->
                        "a master that has lost its data must stay down for more than "
                                + Durations.formatMillis(millis));
    }

    /// Both the outage and the loss can grow with the length of the partition.
    private Optional<String> describePartition() {
        Duration length =
                scenario.faults().stream()
                        .flatMap(fault -> fault.duration().stream())
                        .findFirst()
                        .orElse(scenario.duration());
        return RunRow.worst(MetricId.OUTAGE, rows)
                .filter(outage -> !outage.isNever())
                .map(outage ->
                        "a partition of %s stops writes for %s"
                                .formatted(
                                        Durations.format(length), MetricId.OUTAGE.format(outage)));
    }

    private String describeRetries() {
        return Stream.of("attempts", "timeout", "backoff", "jitter", "refresh")
                .filter(scenario.parameters()::containsKey)
                .map(name -> name + " " + scenario.parameters().get(name))
                .collect(
                        Collectors.joining(", ", describeRetryPrice() + ". Give the clients ", ""));
    }

    /// Only some kinds of workload show that a command was executed again.
    private String describeRetryPrice() {
        return formatWorst(MetricId.AVAILABILITY)
                        .map("%s of the requests succeed"::formatted)
                        .orElse("the service recovers")
                + formatWorst(MetricId.REPEATED_EXECUTIONS)
                        .map(", and %s commands are executed again"::formatted)
                        .orElse("");
    }

    private Optional<String> formatWorst(MetricId metric) {
        return RunRow.worst(metric, rows).map(metric::format);
    }
}
