package hearsay.simulations.simulator.output.report;

import hearsay.simulations.console.JsonObject;
import hearsay.simulations.observer.eventlog.ScenarioClock;
import hearsay.simulations.observer.timeline.Span;
import hearsay.simulations.simulator.answer.StateText;
import hearsay.simulations.simulator.answer.Verdict;
import hearsay.simulations.simulator.experiment.runner.SeedResult;
import hearsay.simulations.simulator.experiment.runner.VariantResults;
import hearsay.simulations.simulator.judge.invariant.InvariantResult;
import hearsay.simulations.simulator.judge.limit.Readings;
import hearsay.simulations.simulator.judge.metric.Metric;
import hearsay.simulations.simulator.judge.metric.MetricId;
import hearsay.simulations.simulator.judge.metric.Reading;
import hearsay.simulations.simulator.judge.metric.Unit;
import hearsay.simulations.simulator.judge.shard.ServiceHistory;
import hearsay.simulations.simulator.output.page.StepsData;
import hearsay.simulations.simulator.run.MemoryResults;
import hearsay.simulations.simulator.run.RunResult;
import hearsay.simulations.simulator.run.scenario.Scenario;
import java.util.List;
import java.util.Map;

/// Converts results to the JSON of `figures.json` and `--json`. The field names are a released
/// format and must not change.
public final class ResultJson {

    /// The field that names the real servers. A run of the model does not have it.
    public static final String SERVERS = "servers";

    /// The field that says how the hash was computed. The hashes of d8e96002 and earlier, which
    /// lack it, covered the text of events.
    public static final String HASH_FORMAT = "hashFormat";

    /// Raised in each release in which some seed gets another hash or other metrics.
    public static final int CURRENT_HASH_FORMAT = 8;

    /// The field that marks a saved run on real processes.
    public static final String REAL_TIME = "realTime";

    private ResultJson() {}

    public static JsonObject of(RunResult result) {
        ScenarioClock clock = result.clock();
        JsonObject json = describe(result.scenario());
        if (result.scenario().hasSteps()) json.put("steps", StepsData.results(result));
        if (!result.memory().nodes().isEmpty()) json.put("memory", result.memory().toJson(clock));
        result.load().ifPresent(load -> json.put("recovery", load.summary().toJson()));
        return json.put("seed", result.seed())
                .put("hash", result.hashText())
                .put(HASH_FORMAT, CURRENT_HASH_FORMAT)
                .putAll(of(Verdict.of(result)))
                .put(
                        "verdicts",
                        result.verdicts().stream()
                                .filter(ResultJson::wasChecked)
                                .map(ResultJson::of)
                                .toList())
                .put("figures", of(result.metrics()))
                .put("shards", result.shards().toJson(clock))
                .put("service", result.service().toJson(clock))
                .put("timeline", timelineOf(result.service(), clock))
                .putAll(of(SeedResult.of(result).readings()));
    }

    /// Converts the results of many seeds, each with only the invariants that did not hold.
    public static JsonObject of(VariantResults results) {
        JsonObject json = describe(results.scenario());
        if (results.variant().isInVirtualTime())
            json.put("ranOn", results.scenario().world().describeServers());
        return json.putAll(of(results.verdict()))
                .put("seeds", results.runs().stream().map(ResultJson::of).toList());
    }

    public static JsonObject of(Verdict verdict) {
        var json = new JsonObject().put("result", verdict.toJson());
        return verdict.limits().isEmpty() ? json : json.put("limits", verdict.limitsJson());
    }

    private static JsonObject timelineOf(ServiceHistory service, ScenarioClock clock) {
        long start = service.shards().startNanos();
        var initial =
                service.timeline().listedSince(Long.MIN_VALUE).stream()
                        .filter(span -> span.fromNanos() < start && span.isActiveAt(start));
        return new JsonObject()
                .put("initial", initial.map(span -> of(span, clock)).toList())
                .put("changes", service.changes().stream().map(span -> of(span, clock)).toList());
    }

    private static JsonObject of(Span<?> span, ScenarioClock clock) {
        return new JsonObject()
                .put("fromNanos", clock.nanos(span.fromNanos()))
                .put(
                        "untilNanos",
                        span.untilNanos() == Span.OPEN ? null : clock.nanos(span.untilNanos()))
                .put("subject", StateText.subjectOf(span.subject(), span.state()))
                .put("state", span.kind().keyword())
                .put("peer", span.state().peer())
                .put("text", StateText.of(span.state()))
                .put("reply", StateText.replyOf(span.state()));
    }

    private static JsonObject describe(Scenario scenario) {
        var json = new JsonObject().put("scenario", scenario.name());
        List<String> assumptions = MemoryResults.assumptions(scenario.world());
        if (!assumptions.isEmpty()) json.put("assumptions", assumptions);
        var servers = scenario.world().servers();
        if (!servers.hasRealServers()) return json;
        return json.put(SERVERS, String.join(" and ", servers.describe()))
                .put("notChecked", scenario.uncheckedInvariants());
    }

    public static JsonObject of(SeedResult summary) {
        var json =
                new JsonObject()
                        .put("seed", summary.seed())
                        .put("hash", "%016x".formatted(summary.hash()))
                        .put("outcome", summary.verdict().outcome().label())
                        .put(
                                "verdicts",
                                summary.failedVerdicts().stream().map(ResultJson::of).toList())
                        .put("figures", of(summary.metrics()))
                        .putAll(of(summary.readings()));
        summary.toRow().recovery().ifPresent(found -> json.put("recovery", found.toJson()));
        return json;
    }

    /// Programs take any entry of `verdicts` other than `held` for a failure, so it omits the rest.
    private static boolean wasChecked(InvariantResult result) {
        return result.isFailure() || result instanceof InvariantResult.Satisfied;
    }

    private static JsonObject of(InvariantResult verdict) {
        var json = new JsonObject().put("invariant", verdict.invariant().name());
        return switch (verdict) {
            case InvariantResult.Violated violated ->
                    json.put("verdict", "violated")
                            .put("nanos", violated.nanos())
                            .put("subject", violated.subject())
                            .put("text", violated.text());
            case InvariantResult.Unknown unknown ->
                    json.put("verdict", "unknown").put("text", unknown.reason());
            default -> json.put("verdict", verdict.label());
        };
    }

    /// Converts metrics to an object whose keys are their names, followed by their units.
    public static JsonObject of(List<Metric> metrics) {
        var json = new JsonObject();
        for (Metric metric : metrics)
            if (metric.wasSeen()) json.put(keyOf(metric.id()), metric.value());
        return json;
    }

    /// Returns the fields that qualify `figures`. An end of a range is null if there is none.
    private static JsonObject of(Readings readings) {
        var ranges = new JsonObject();
        for (MetricId id : readings.ids()) {
            Reading reading = readings.of(id);
            if (reading.isNever()) ranges.put(keyOf(id), new JsonObject().put("never", true));
            else if (reading.needed() && !reading.isExact())
                ranges.put(
                        keyOf(id),
                        new JsonObject()
                                .put("low", Double.isFinite(reading.low()) ? reading.low() : null)
                                .put(
                                        "high",
                                        Double.isFinite(reading.high()) ? reading.high() : null)
                                .put("why", reading.why()));
        }
        return new JsonObject()
                .put("ranges", ranges)
                .put("failoverState", readings.failoverState());
    }

    private static String keyOf(MetricId id) {
        return id.unit() == Unit.COUNT ? id.name() : id.name() + " " + id.unit().symbol();
    }

    /// Converts the verdict on one scenario in several worlds or versions, with that of each.
    public static JsonObject ofWorlds(Verdict verdict, Map<String, VariantResults> worlds) {
        var byWorld = new JsonObject();
        worlds.forEach((name, results) -> byWorld.put(name, results.verdict().toJson()));
        return verdict.toJson().put("worlds", byWorld);
    }
}
