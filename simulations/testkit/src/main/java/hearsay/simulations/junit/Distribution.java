package hearsay.simulations.junit;

import hearsay.simulations.testkit.hosting.Experiments.Answer;
import java.util.List;
import java.util.stream.DoubleStream;

/// The values of one [Metric] in the runs of an experiment.
public final class Distribution<T> {

    private final Metric<T> metric;
    private final Answer answer;
    private final double[] values;

    Distribution(Metric<T> metric, Answer answer) {
        this.metric = metric;
        this.answer = answer;
        values = answer.values(metric.toString());
    }

    /// Returns the value in each run, in the order of the seeds.
    public List<T> values() {
        return DoubleStream.of(values).mapToObj(metric::convert).toList();
    }

    public T median() {
        return percentile(50);
    }

    /// Returns a percentile of these runs. Unlike a limit, it does not ask whether there are enough
    /// of them.
    ///
    /// @param percent 0 for the minimum, or from 1 to 100
    public T percentile(double percent) {
        if (!(percent == 0 || (percent >= 1 && percent <= 100)))
            throw new IllegalArgumentException(
                    "percent must be 0 or from 1 to 100, as in 99 for p99, but was " + percent);
        return metric.convert(answer.percentile(metric.toString(), percent));
    }

    public T mean() {
        return metric.convert(DoubleStream.of(values).average().orElseThrow());
    }

    /// Returns the highest value, or the lowest of a metric such as availability.
    public T worst() {
        return metric.convert(answer.worstValue(metric.toString()));
    }

    public Run worstRun() {
        return new Run(answer, answer.worstSeed(metric.toString()));
    }

    @Override
    public String toString() {
        return "%s in %s runs: median %s, worst %s"
                .formatted(metric, values.length, median(), worst());
    }

    /// One run of an experiment.
    public static final class Run {

        private final Answer answer;
        private final long seed;

        private Run(Answer answer, long seed) {
            this.answer = answer;
            this.seed = seed;
        }

        public long seed() {
            return seed;
        }

        /// Returns the command line that replays it.
        public String command() {
            return answer.command(seed);
        }

        /// Repeats the run, and returns its timeline as `sim --all` prints it.
        public String timeline() {
            return answer.timeline(seed);
        }

        /// Repeats the run, and returns its event log.
        public String eventLog() {
            return answer.eventLog(seed);
        }

        @Override
        public String toString() {
            return command();
        }
    }
}
