package hearsay.simulations.simulator.output.page;

import static hearsay.simulations.simulator.output.page.PageData.millis;
import static hearsay.simulations.simulator.output.page.PageData.time;

import hearsay.simulations.console.JsonObject;
import hearsay.simulations.observer.eventlog.NodeNames;
import hearsay.simulations.observer.eventlog.ScenarioClock;
import hearsay.simulations.observer.traffic.Traffic;
import hearsay.simulations.simulator.answer.Answer;
import hearsay.simulations.simulator.answer.Headline;
import hearsay.simulations.simulator.answer.MetricExplanations;
import hearsay.simulations.simulator.answer.OutcomeReport;
import hearsay.simulations.simulator.answer.RunSummary;
import hearsay.simulations.simulator.answer.Verdict;
import hearsay.simulations.simulator.experiment.runner.VariantResults;
import hearsay.simulations.simulator.judge.belief.BeliefLog;
import hearsay.simulations.simulator.judge.history.LostWrites;
import hearsay.simulations.simulator.judge.history.Operation;
import hearsay.simulations.simulator.judge.invariant.InvariantResult;
import hearsay.simulations.simulator.judge.invariant.Invariants;
import hearsay.simulations.simulator.judge.limit.Readings;
import hearsay.simulations.simulator.judge.metric.Metric;
import hearsay.simulations.simulator.judge.metric.Reading;
import hearsay.simulations.simulator.run.RunResult;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;

/// Page data for one run, as a single JSON object.
///
/// Times are milliseconds since the scenario's start, with up to three decimals. The boot begins at
/// the negative time `boot`. Rows are arrays in ascending time order. They refer to a node by its
/// index in `nodes`, and to the world as -1.
///
/// | member    | content |
/// |-----------|---------|
/// | `nodes`   | name and kind of each node; its location and its pod, if it has them |
/// | `selves`  | time, node, up/paused/down, role, master, config epoch, current epoch, whether it serves |
/// | `states`  | the distinct views that a node may have of another |
/// | `beliefs` | time, observer, observed node, index into `states`; -1 if the node is unknown |
/// | `events`  | time, node, event name, text, details |
/// | `arrows`, `beats` | the messages, see [TrafficRows] |
/// | `periods` | the states of the timeline, see [PeriodRows] |
/// | `holdings` | time, node, keys, its open slots, each with their peer and whether it imports them, and the last time at which the previous count was seen |
/// | `clients` | operation counts and latencies per time bucket |
/// | `shards`  | done and stuck operations per time bucket; start and end of each outage |
/// | `workers` | entries recorded by workers that ran their own code, and their pauses |
/// | `breaches` | violations of the workers' promises: start, end, description, workers involved |
/// | `behind`  | time, replica, replication lag in bytes |
/// | `memory`  | kilobytes by cause and time bucket, and the limit, of the fullest nodes |
/// | `loads`   | offered, served and useful operations and the backlog, of the worst shards |
/// | `lost`    | time, node, text: acknowledged writes that were lost |
public final class RunData implements PageData {

    private final RunResult result;
    private final String command;
    private final PodNames pods;

    private final JsonObject extraMembers = new JsonObject();
    private UnaryOperator<Answer> additions = UnaryOperator.identity();

    /// The end of the longest run on the page, which decides the length of the buckets.
    private long bucketsEndNanos;

    /// @param command the command that reproduces the run
    public RunData(RunResult result, String command) {
        this.result = result;
        this.command = command;
        this.pods = PodNames.of(result.scenario().world());
        bucketsEndNanos = result.nanos();
    }

    /// Returns the data of a run, with another embedded. Both count their operations in the same
    /// buckets.
    static RunData ofPair(RunResult run, RunResult original, String command) {
        var own = new RunData(run, command);
        var other = new RunData(original, command);
        own.bucketsEndNanos = other.bucketsEndNanos = Math.max(run.nanos(), original.nanos());
        return own.addMember("original", other.json());
    }

    /// Returns the data of one of many runs. It has their verdict, and no advice, which one run
    /// cannot give for all.
    public static RunData ofOne(VariantResults all, long seed, String command) {
        var run = new RunData(all.variant().replay(seed), command);
        run.setAdditions(Answer::withoutAdvice);
        Headline headline = all.answer().headline();
        var group =
                new JsonObject()
                        .put("setting", all.label())
                        .put("count", all.runs().size())
                        .put("tone", headline.tone().keyword())
                        .put("label", headline.label())
                        .put("reason", run.pods.replacePorts(headline.reason()));
        return run.addMember("group", group.toString());
    }

    /// Adds a member and returns this object.
    ///
    /// @param json the member's value
    public RunData addMember(String name, String json) {
        extraMembers.put(name, new JsonObject.Raw(json));
        return this;
    }

    /// Sets what adds the results of second runs to the answer.
    public void setAdditions(UnaryOperator<Answer> newAdditions) {
        additions = newAdditions;
    }

    /// Returns the result of the run that the page shows.
    public RunResult result() {
        return result;
    }

    /// Returns a description of the program version and machine that generate the page.
    public static String generatorInfo() {
        return PageData.generatorInfo();
    }

    @Override
    public String title() {
        return result.scenario().name();
    }

    @Override
    public String summary() {
        return "%s%n%s%n%nEnable JavaScript to see what happened. To reproduce: %s"
                .formatted(title(), String.join("\n", OutcomeReport.of(result)), command);
    }

    @Override
    public String json() {
        var scenario = result.scenario();
        long startNanos = observationStartNanos(result.beliefs());
        JsonObject json =
                PageData.header("run", scenario.name(), scenario.description(), command)
                        .put("seed", Long.toString(result.seed()))
                        .put("hash", result.hashText());
        if (scenario.world().isCluster())
            json.put("patience", scenario.world().nodeTimeout().toMillis());
        if (scenario.hasSteps()) json.put("steps", StepsData.of(result));
        Answer answer = additions.apply(Answer.of(result));
        Verdict verdict = answer.verdict();
        Readings readings = RunSummary.of(result).readings(result.metrics());
        return json.put("answer", pods.replacePorts(answer.sentences()))
                .put(AnswerData.MEMBER, AnswerData.of(answer, pods))
                .put("result", verdict.toJson().put("counts", verdict.counts()))
                .put("boot", time(result.clock(), 0))
                .put("begin", time(result.clock(), startNanos))
                .put("end", time(result.clock(), result.nanos()))
                .putAll(historyJson(startNanos))
                .put(
                        "figures",
                        result.metrics().stream()
                                .filter(Metric::wasSeen)
                                .map(metric -> json(metric, readings.of(metric.id())))
                                .toList())
                .put("invariants", result.verdicts().stream().map(this::json).toList())
                .putAll(extraMembers)
                .toString();
    }

    /// Returns the start of observation, which is the moment when all nodes are serving.
    private static long observationStartNanos(BeliefLog beliefs) {
        return beliefs.stateChanges().isEmpty() ? 0 : beliefs.stateChanges().getFirst().nanos();
    }

    private JsonObject historyJson(long startNanos) {
        NodeNames names = result.eventLog().names();
        var nodes = new NodeNumbers(LocationNames.of(result.scenario().world()), pods);
        ScenarioClock clock = result.clock();
        var events = new EventLogRows(nodes, clock);
        var messages = new TrafficRows(nodes, clock);
        Traffic traffic = result.traffic().orInferredFrom(result.eventLog());
        Buckets buckets = Buckets.of(startNanos, result.nanos(), bucketsEndNanos);
        JsonObject json =
                new BeliefRows(nodes, clock)
                        .nextRows(result.beliefs())
                        .put("events", events.nextRows(result.eventLog().entries(), names))
                        .putAll(messages.nextRows(traffic.notable(), traffic.routine()))
                        .put("recording", messages.describe(traffic, buckets))
                        .put(
                                "periods",
                                PeriodRows.of(result.service().whole(), startNanos, nodes, clock))
                        .put("nodes", nodes.takeNewNodes())
                        .put("clients", new ClientRows(buckets, result.history()).toJson(clock));
        if (!result.scenario().workloads().isEmpty() || result.scenario().programs().isEmpty())
            json.put("shards", ShardRows.of(buckets, result));
        if (!result.scenario().programs().isEmpty()) json.putAll(new WorkerRows(result).toJson());
        if (!result.memory().nodes().isEmpty())
            json.put("memory", MemoryRows.of(buckets, result.memory(), pods));
        result.load().ifPresent(load -> json.put("loads", LoadRows.of(buckets, load)));
        List<List<?>> lost = new ArrayList<>();
        for (Operation write : LostWrites.of(result.history()))
            lost.add(
                    List.of(
                            time(clock, write.completedNanos()),
                            nodes.lookup(write.node()),
                            write.toString()));
        return json.put("lost", lost);
    }

    /// Messages between real processes are not captured, but some can be inferred from their event
    /// logs.

    private JsonObject json(Metric metric, Reading reading) {
        return new JsonObject()
                .put("name", metric.name())
                .put("number", metric.value())
                .put("unit", metric.unit())
                .put("text", reading.hasValue() ? metric.id().format(reading) : null)
                .put("remark", MetricExplanations.explain(metric, result.verdicts()));
    }

    private JsonObject json(InvariantResult verdict) {
        var json =
                new JsonObject()
                        .put("name", verdict.invariant().name())
                        .put("says", verdict.invariant().description());
        return switch (verdict) {
            case InvariantResult.Satisfied satisfied ->
                    json.put("verdict", verdict.label())
                            .put(
                                    "text",
                                    "Examined %s: %s"
                                            .formatted(
                                                    Invariants.evidenceOf(
                                                            verdict.invariant().name()),
                                                    satisfied.evidence()));
            case InvariantResult.NotExercised _ -> json.put("verdict", verdict.label());
            case InvariantResult.NotObservable hidden ->
                    json.put("verdict", verdict.label()).put("text", hidden.reason());
            case InvariantResult.Unknown unknown ->
                    json.put("verdict", "unknown").put("text", unknown.reason());
            case InvariantResult.Violated violated ->
                    json.put("verdict", "violated")
                            .put(
                                    "text",
                                    pods.replacePorts(
                                            result.eventLog().names().replaceIds(violated.text())))
                            .put("t", millis(violated.nanos()))
                            .put("subject", pods.replacePorts(violated.subject()));
        };
    }
}
