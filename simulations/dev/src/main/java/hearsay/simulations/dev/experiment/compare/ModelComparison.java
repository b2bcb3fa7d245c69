package hearsay.simulations.dev.experiment.compare;

import hearsay.simulations.console.statistics.Sample;
import hearsay.simulations.simulator.judge.metric.MetricId;
import hearsay.simulations.simulator.world.doubt.Doubt.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.apache.commons.statistics.inference.FisherExactTest;
import org.apache.commons.statistics.inference.MannWhitneyUTest;

/// The results of one scenario on the model and on the binary that it imitates. The two draw their
/// random numbers differently, so only distributions can be compared, not single seeds.
record ModelComparison(List<ComparedRun> model, List<ComparedRun> real) {

    /// A scenario has up to about five tests, so two equal runtimes differ in fewer than 5 % of
    /// them.
    private static final double SIGNIFICANCE = 0.01;

    private static final double SUSPICION = 0.25;

    private static final double TOLERANCE = 0.1;

    /// Returns the median on the model and on the binary, such as `3900 / 3850`.
    String formatMedians(MetricId metric) {
        return format(valuesOf(model, metric)) + " / " + format(valuesOf(real, metric));
    }

    private static String format(List<Double> values) {
        return values.isEmpty() ? "-" : Long.toString(Math.round(Sample.of(values).median()));
    }

    /// Returns whether these runs differ enough to be worth more seeds.
    boolean isSuspect() {
        return rates().anyMatch(rate -> rate.onModel == 0 || rate.onBinary == 0)
                || !differences(SUSPICION).isEmpty()
                || isOutageApart();
    }

    /// Returns whether all runs of one side have a trait that none of the other has, beyond chance.
    boolean isClearlyDifferent() {
        return rates().anyMatch(rate ->
                Math.abs(rate.onModel - rate.onBinary) == model.size()
                        && pValue(rate) < SIGNIFICANCE);
    }

    /// Describes the differences that are not sampling error.
    List<String> differences() {
        return differences(SIGNIFICANCE);
    }

    /// Describes what only one side has shown, but too rarely to rule out sampling error.
    List<String> unconfirmed() {
        return rates().filter(rate ->
                        (rate.onModel == 0 || rate.onBinary == 0) && pValue(rate) >= SIGNIFICANCE)
                .map(this::describe)
                .toList();
    }

    /// Returns whether some difference makes the model look safer than the binary.
    boolean isModelSafer() {
        return rates().anyMatch(rate -> pValue(rate) < SIGNIFICANCE && rate.onModel < rate.onBinary)
                || (outageDiffers(SIGNIFICANCE) && medianOutage(model) < medianOutage(real));
    }

    /// Returns whether the model's answer warns of a difference from real servers.
    boolean hasWarning() {
        return model.stream()
                .map(run -> run.result().verdict())
                .anyMatch(run ->
                        Stream.of(Kind.IGNORED_DIRECTIVE, Kind.BUSY_NODE).anyMatch(run::has));
    }

    private List<String> differences(double significance) {
        var differences = new ArrayList<String>();
        if (Stream.concat(model.stream(), real.stream())
                .allMatch(result -> result.result().metrics().isEmpty()))
            differences.add("no run has finished");
        rates().filter(rate -> pValue(rate) < significance)
                .map(this::describe)
                .forEach(differences::add);
        if (outageDiffers(significance)) differences.add(MetricId.OUTAGE.name());
        return differences;
    }

    /// The number of runs on each side that have a trait.
    private record Rate(String trait, int onModel, int onBinary) {}

    private Stream<Rate> rates() {
        var ofModel = traitsOf(model);
        var ofReal = traitsOf(real);
        return Stream.concat(ofModel.keySet().stream(), ofReal.keySet().stream())
                .distinct()
                .filter(trait -> hasReadAllKeys() || !trait.equals(ComparedRun.LOST_WRITES))
                .map(trait ->
                        new Rate(
                                trait,
                                ofModel.getOrDefault(trait, 0),
                                ofReal.getOrDefault(trait, 0)));
    }

    /// Only the model can see the keys of a cluster that stays down.
    private boolean hasReadAllKeys() {
        return real.stream()
                .allMatch(run ->
                        MetricId.UNREADABLE_KEYS.find(run.result().metrics()).orElse(0) == 0);
    }

    private String describe(Rate rate) {
        return "%s in %s / %s of %s seeds"
                .formatted(rate.trait, rate.onModel, rate.onBinary, model.size());
    }

    private double pValue(Rate rate) {
        return FisherExactTest.withDefaults()
                .test(
                        new int[][] {
                            {rate.onModel, model.size() - rate.onModel},
                            {rate.onBinary, real.size() - rate.onBinary}
                        })
                .getPValue();
    }

    private static SortedMap<String, Integer> traitsOf(List<ComparedRun> results) {
        var counts = new TreeMap<String, Integer>();
        for (var result : results)
            for (String trait : result.traits()) counts.merge(trait, 1, Integer::sum);
        return counts;
    }

    private boolean outageDiffers(double significance) {
        return isOutageApart()
                && MannWhitneyUTest.withDefaults()
                                .test(outagesOf(model), outagesOf(real))
                                .getPValue()
                        < significance;
    }

    private boolean isOutageApart() {
        return Math.abs(medianOutage(model) - medianOutage(real)) > TOLERANCE * medianOutage(real);
    }

    private static double medianOutage(List<ComparedRun> results) {
        return Sample.of(outagesOf(results)).median();
    }

    /// A scenario without clients has no outage.
    private static double[] outagesOf(List<ComparedRun> results) {
        return results.stream()
                .mapToDouble(result -> MetricId.OUTAGE.find(result.result().metrics()).orElse(0))
                .toArray();
    }

    private static List<Double> valuesOf(List<ComparedRun> results, MetricId metric) {
        return results.stream()
                .flatMapToDouble(result -> metric.find(result.result().metrics()).stream())
                .boxed()
                .toList();
    }
}
