package hearsay.simulations.simulator.experiment.rerun;

import hearsay.simulations.simulator.answer.Harm;
import hearsay.simulations.simulator.answer.Harms;
import hearsay.simulations.simulator.answer.Outcome;
import hearsay.simulations.simulator.experiment.runner.SeedResult;
import hearsay.simulations.simulator.experiment.runner.VariantResults;
import hearsay.simulations.simulator.judge.limit.Limit;
import hearsay.simulations.simulator.judge.metric.MetricId;
import hearsay.simulations.simulator.judge.metric.Reading;
import hearsay.simulations.simulator.judge.metric.Unit;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.ToDoubleFunction;

/// A harm in the headline of an answer, as a number for each run of which more is worse.
sealed interface Symptom {
    /// Returns the harm that a run has certainly had.
    double least(SeedResult run);

    /// Returns the harm that a run may have had, which is infinite if it cannot tell.
    double most(SeedResult run);

    /// Returns the smallest difference that is more than chance.
    double resolution();

    /// Returns a noun phrase such as `the outage`.
    String name();

    /// Returns a predicate such as `cuts the outage from 3.4 s to 2.0 s`.
    String describeGain(List<SeedResult> before, List<SeedResult> after);

    /// Returns a predicate for runs that show no clear gain.
    default String describeRest(List<SeedResult> after) {
        return "is not shown to avoid " + name();
    }

    /// Returns what the headline complains of, the most serious first, or else the outage.
    static List<Symptom> allOf(VariantResults results) {
        Set<Symptom> all = new LinkedHashSet<>();
        for (Limit limit : results.scenario().criteria().limits())
            if (isExceeded(limit.text(), results)
                    && (!limit.metric().isLowWorse() || limit.metric().unit() == Unit.SHARE))
                all.add(new Amount(limit.metric()));
        List<Harm> harms = Harms.worstIn(results.summaries());
        for (Harm harm : harms) if (harm.kind().isSerious()) all.add(of(harm));
        for (String invariant : results.verdict().violated())
            all.add(
                    new Event(
                            "the violation of " + invariant,
                            run -> run.verdict().violated().contains(invariant)));
        for (Harm harm : harms) if (!harm.kind().isSerious()) all.add(of(harm));
        return all.isEmpty() ? List.of(new Amount(MetricId.OUTAGE)) : List.copyOf(all);
    }

    static boolean isExceeded(String limit, VariantResults results) {
        return results.verdict().limits().stream()
                .anyMatch(each -> each.limit().equals(limit) && each.outcome() == Outcome.VIOLATED);
    }

    private static boolean has(SeedResult run, Harm harm) {
        return Harms.count(harm, run.runSummary().stream().toList()) > 0;
    }

    static double mean(List<SeedResult> runs, ToDoubleFunction<SeedResult> value) {
        return runs.stream().mapToDouble(value).average().orElse(0);
    }

    private static Symptom of(Harm harm) {
        Function<String, Symptom> event = name -> new Event(name, run -> has(run, harm));
        return switch (harm.kind()) {
            case LOST_WRITES, UNSAVED_WRITES -> new Amount(MetricId.LOST_WRITES);
            case LOST_DATA_SET -> event.apply("the loss of a shard's data");
            case ENDLESS_OUTAGE -> event.apply("the outage at the end");
            case OUT_OF_MEMORY -> event.apply("the lack of memory");
            case SYNC_LOOP -> event.apply("the sync loop");
            case BROKEN_GUARANTEE -> event.apply("the broken guarantee");
            case OTHER -> event.apply("the harm \"%s\"".formatted(harm.clause()));
        };
    }

    /// The value of a metric. Of a share such as the availability, it is what lacks to 100 %.
    record Amount(MetricId metric) implements Symptom {
        @Override
        public double least(SeedResult run) {
            Reading reading = run.toRow().reading(metric);
            return Math.max(0, metric.isLowWorse() ? 100 - reading.high() : reading.low());
        }

        @Override
        public double most(SeedResult run) {
            Reading reading = run.toRow().reading(metric);
            return metric.isLowWorse() ? 100 - reading.low() : reading.high();
        }

        @Override
        public double resolution() {
            if (metric.equals(MetricId.LOST_WRITES)) return Harm.MIN_CLEAR_LOSS;
            if (metric.unit() == Unit.SHARE) return 0.1;
            return metric.unit() == Unit.COUNT ? 1 : 200;
        }

        @Override
        public String name() {
            return metric.equals(MetricId.LOST_WRITES) ? "the lost writes" : "the " + metric.name();
        }

        @Override
        public String describeGain(List<SeedResult> before, List<SeedResult> after) {
            return "%s %s from %s to %s"
                    .formatted(
                            metric.isLowWorse() ? "raises" : "cuts",
                            name(),
                            formatMean(before),
                            formatMean(after));
        }

        @Override
        public String describeRest(List<SeedResult> after) {
            return Double.isInfinite(mean(after, this::most))
                    ? "gives no bound for " + name()
                    : "leaves %s at %s".formatted(name(), formatMean(after));
        }

        String formatMean(List<SeedResult> runs) {
            double mean =
                    mean(
                            runs,
                            run -> {
                                Reading reading = run.toRow().reading(metric);
                                return reading.hasValue()
                                        ? reading.value()
                                        : Math.max(0, reading.low());
                            });
            if (Double.isInfinite(mean)) return "no end";
            return metric.unit().format(metric.unit() == Unit.COUNT ? Math.rint(mean) : mean);
        }
    }

    /// Something that a run has or lacks.
    record Event(String name, Predicate<SeedResult> occurs) implements Symptom {
        @Override
        public double least(SeedResult run) {
            return occurs.test(run) ? 1 : 0;
        }

        @Override
        public double most(SeedResult run) {
            return run.runSummary().isEmpty() || run.hasGap()
                    ? Double.POSITIVE_INFINITY
                    : least(run);
        }

        @Override
        public double resolution() {
            return 0.5;
        }

        @Override
        public String describeGain(List<SeedResult> before, List<SeedResult> after) {
            long count = after.stream().filter(occurs).count();
            return count == 0
                    ? "avoids " + name
                    : "leaves %s in %s runs instead of %s"
                            .formatted(name, count, before.stream().filter(occurs).count());
        }
    }
}
