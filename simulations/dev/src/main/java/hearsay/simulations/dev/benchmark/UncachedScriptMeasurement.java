package hearsay.simulations.dev.benchmark;

import hearsay.simulations.claims.measure.MeasuredNode;
import hearsay.simulations.claims.measure.Measurement;
import hearsay.simulations.claims.measure.Readings;
import hearsay.simulations.claims.measure.Stopwatch;
import hearsay.simulations.console.statistics.Sample;

/// Measures the latency of uncached scripts shortly after the node has started.
final class UncachedScriptMeasurement implements Measurement {

    private static final int SCRIPT_COUNT = 100;

    /// Delay before the first script, to mimic a client that was started together with the node.
    private static final int START_DELAY_MILLIS = 1_000;

    /// Number of PINGs that warm up the client and its connection.
    private static final int WARM_UP_PINGS = 1_000;

    /// A lock release script, with placeholders that make each copy unique.
    private static final String SCRIPT_TEMPLATE =
            """
            if redis.call('GET', KEYS[1]) == ARGV[1] then
              redis.call('DEL', KEYS[1])
              return 'released %s'
            end
            return 'taken %s'
            """;

    @Override
    public String title() {
        return "latency of an uncached script in ms, one second after startup";
    }

    @Override
    public void run(MeasuredNode node, Readings readings) throws InterruptedException {
        for (int i = 0; i < WARM_UP_PINGS; i++) node.call("PING");
        Thread.sleep(START_DELAY_MILLIS);
        var millis = new double[SCRIPT_COUNT];
        for (int i = 0; i < SCRIPT_COUNT; i++) {
            var script = SCRIPT_TEMPLATE.formatted(i, i);
            millis[i] = Stopwatch.timeMillis(() -> node.call("EVAL", script, "1", "lock", "token"));
        }
        readings.add("the first", millis[0]);
        readings.add("the second", millis[1]);
        readings.add("the tenth", millis[9]);
        readings.add("the median of " + SCRIPT_COUNT, Sample.of(millis).median());
    }
}
