package hearsay.simulations.rerun;

import hearsay.gossip.version.Difference;
import hearsay.node.version.ServerVersion;
import hearsay.simulations.answer.AvailabilityEstimate;
import hearsay.simulations.answer.DecisiveDefaults;
import hearsay.simulations.answer.Harm;
import hearsay.simulations.answer.Suggestion;
import hearsay.simulations.check.MetricId;
import hearsay.simulations.check.Unit;
import hearsay.simulations.doubt.Doubt;
import hearsay.simulations.doubt.Doubt.Kind;
import hearsay.simulations.fault.Quantities;
import hearsay.simulations.runner.SeedResult;
import hearsay.simulations.runner.VariantResults;
import hearsay.simulations.world.DataRates;
import hearsay.simulations.world.WorldPlan;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// Plans the trials that settle the doubts about Hearsay's own defaults, improvements and estimate.
final class Suspicions {
    /// A default acts alike in all seeds, while an improvement may matter only in a race.
    private static final int DEFAULT_SEEDS = 3;

    private final VariantResults first;
    private final WorldPlan world;
    private final List<Trial> trials = new ArrayList<>();

    private Suspicions(VariantResults first) {
        this.first = first;
        world = first.scenario().world();
    }

    static List<Trial> of(VariantResults first) {
        var suspicions = new Suspicions(first);
        suspicions.planAvailability();
        suspicions.planTimeout();
        suspicions.planPersistence();
        suspicions.planDefault(
                DecisiveDefaults.CLIENT,
                "a client that stays connected, as most libraries do",
                "workloads.retry.attempts=1",
                "Set retry and connection.library.");
        suspicions.planDefault(
                "capacity.connection",
                "the cost of a TLS handshake",
                "world.capacity.connection=1ms",
                "Set world.capacity.connection.");
        suspicions.planDefault(
                "soft-limit",
                "Redis' soft limit",
                "soft-limit=64mb",
                "Switch yours off too, or set soft-limit.");
        suspicions.planDefault(
                "world.data.snapshot",
                "half the assumed speed",
                "world.data.snapshot=%smb".formatted(DataRates.DEFAULT.snapshot() / 2 >> 20),
                "Paste INFO after a BGSAVE, or set world.data.snapshot.");
        suspicions.planHeartbeats();
        return suspicions.trials;
    }

    /// The measurement replaces the estimate, so it needs all seeds.
    private void planAvailability() {
        if (first.scenario().criteria().limits().stream()
                .noneMatch(limit -> AvailabilityEstimate.decides(limit, first.rows()))) return;
        var settings = settingsOf("workloads.arrivals=independent");
        var availability = new Symptom.Amount(MetricId.AVAILABILITY);
        trials.add(
                new Trial(
                        Trial.Purpose.AVAILABILITY,
                        settings,
                        first.runs(),
                        first.runs().size(),
                        1,
                        List.of(),
                        runs ->
                                new Trial.Finding(
                                        runs.isConclusive(),
                                        runs.isConclusive()
                                                ? "The availability is measured with %s: %s, where %s was estimated."
                                                        .formatted(
                                                                Trial.describe(settings),
                                                                availability.formatMean(
                                                                        runs.after()),
                                                                availability.formatMean(
                                                                        runs.before()))
                                                : "With %s, a run is inconclusive."
                                                        .formatted(Trial.describe(settings)))));
    }

    /// The run grows by the time that its failovers now wait, unless that would dilute a share.
    private void planTimeout() {
        List<Doubt> doubts =
                find(Kind.DECISIVE_DEFAULT, DecisiveDefaults.timeoutNameOf(world)::equals);
        if (doubts.isEmpty()) return;
        Duration stock = DecisiveDefaults.stockTimeoutOf(world).orElseThrow();
        String key = world.isCluster() ? "world.node-timeout" : "world.sentinels.down-after";
        var settings = new TreeMap<>(settingsOf(key + "=" + Quantities.of(stock)));
        Duration lasts = first.scenario().duration();
        Duration longer = lasts.plus(stock.multipliedBy(2));
        if (first.scenario().criteria().limits().stream()
                .noneMatch(limit -> limit.metric().unit() == Unit.SHARE))
            settings.put("lasts", Quantities.of(longer));
        String condition = "With stock Redis' timeout (%s)".formatted(Trial.describe(settings));
        trials.add(
                new Trial(
                        Trial.Purpose.DEFAULT,
                        settings,
                        runsWith(
                                run -> DecisiveDefaults.waitedForTimeout(run.toRow(), world),
                                DEFAULT_SEEDS),
                        1,
                        1,
                        doubts,
                        // A longer outage is the purpose of a longer timeout, so it is no news.
                        runs -> judge(runs, condition, List.of(), "Set %s.".formatted(key))));
    }

    /// A snapshot matters to a limit, or to a shard that has lost everything.
    private void planPersistence() {
        boolean hasLimits = !first.scenario().criteria().limits().isEmpty();
        List<Doubt> notes = find(Kind.SIMPLIFICATION, DecisiveDefaults.PERSISTENCE::equals);
        List<SeedResult> runs =
                runsWith(
                        run ->
                                hasAny(run, notes)
                                        && (hasLimits || Symptom.has(run, Harm.Kind.LOST_DATA_SET)),
                        DEFAULT_SEEDS);
        if (runs.isEmpty()) return;
        var settings = DecisiveDefaults.stockPersistenceOf(world);
        plan(
                Trial.Purpose.DEFAULT,
                "stock Redis' snapshots",
                settings,
                runs,
                List.of(Kind.DECISIVE_DEFAULT.about(DecisiveDefaults.PERSISTENCE, "")),
                "Set %s as on your servers.".formatted(String.join(" and ", settings.keySet())));
    }

    private void planDefault(String subject, String description, String setting, String advice) {
        List<Doubt> doubts = find(Kind.DECISIVE_DEFAULT, subject::equals);
        if (!doubts.isEmpty())
            plan(
                    Trial.Purpose.DEFAULT,
                    description,
                    settingsOf(setting),
                    runsWith(run -> hasAny(run, doubts), DEFAULT_SEEDS),
                    doubts,
                    advice);
    }

    private void planHeartbeats() {
        List<Doubt> doubts = find(Kind.MODEL_DIFFERENCE, "heartbeats"::equals);
        if (!doubts.isEmpty())
            plan(
                    Trial.Purpose.MODEL,
                    "exact heartbeats",
                    settingsOf("world.heartbeats=exact"),
                    runsWith(run -> hasAny(run, doubts), DEFAULT_SEEDS),
                    doubts,
                    "Only they wait for a slow disk, so use them.");
    }

    private void plan(
            Trial.Purpose purpose,
            String description,
            SortedMap<String, String> settings,
            List<SeedResult> seeds,
            List<Doubt> doubts,
            String advice) {
        String condition = "With %s (%s)".formatted(description, Trial.describe(settings));
        trials.add(
                new Trial(
                        purpose,
                        settings,
                        seeds,
                        1,
                        1,
                        doubts,
                        runs -> judge(runs, condition, runs.amounts(), advice)));
    }

    private static Trial.Finding judge(
            Comparison runs, String condition, List<String> amounts, String advice) {
        if (!runs.isConclusive())
            return new Trial.Finding(false, condition + ", a run is inconclusive.");
        List<String> changes =
                Stream.of(
                                runs.turnedLimits((_, is) -> Comparison.isDecided(is)),
                                runs.newDamage(),
                                amounts,
                                runs.avoidedDamage(),
                                runs.unfinishedOperations())
                        .flatMap(List::stream)
                        .limit(2)
                        .toList();
        if (!changes.isEmpty())
            return new Trial.Finding(
                    true, "%s, %s. %s".formatted(condition, Harm.join(changes), advice));
        String result = runs.decidesAsMuch() ? "the result is the same" : "a limit is undecided";
        return new Trial.Finding(
                false, "%s, %s in seeds %s.".formatted(condition, result, runs.seeds()));
    }

    private List<Doubt> find(Kind kind, Predicate<String> isSubject) {
        return first.verdict().doubts().stream()
                .filter(doubt -> doubt.kind() == kind && isSubject.test(doubt.subject()))
                .toList();
    }

    private List<SeedResult> runsWith(Predicate<SeedResult> condition, int maxCount) {
        return first.runs().stream().filter(condition).limit(maxCount).toList();
    }

    static boolean hasAny(SeedResult run, List<Doubt> doubts) {
        return run.verdict().doubts().stream()
                .anyMatch(own -> doubts.stream().anyMatch(own::matches));
    }

    private static SortedMap<String, String> settingsOf(String setting) {
        return Suggestion.of(setting).settings();
    }
}
