package hearsay.simulations.claims.measure;

/// Measures the counting error over many HyperLogLogs, and the size of one.
final class HyperLogLogMeasurement implements Measurement {

    private static final int MEMBER_COUNT = 20_000;
    private static final int BATCH_SIZE = 1_000;
    private static final double KB = 1000;

    private final int sketchCount;

    HyperLogLogMeasurement(int scalePercent) {
        sketchCount = 2 * scalePercent + 10;
    }

    @Override
    public String title() {
        return "%,d HyperLogLogs with %,d members each".formatted(sketchCount, MEMBER_COUNT);
    }

    @Override
    public void run(MeasuredNode node, Readings readings) {
        double sumOfSquares = 0;
        for (int sketch = 0; sketch < sketchCount; sketch++) {
            for (int i = 0; i < MEMBER_COUNT; i += BATCH_SIZE) node.call(pfaddCommand(sketch, i));
            double estimate = node.callForNumber("PFCOUNT", "visitors:" + sketch);
            sumOfSquares += Math.pow(100 * (estimate - MEMBER_COUNT) / MEMBER_COUNT, 2);
        }
        readings.add("standard error in %", Math.sqrt(sumOfSquares / sketchCount));
        readings.add("kB for each", node.callForNumber("STRLEN", "visitors:0") / KB);
    }

    private static String[] pfaddCommand(int sketch, int from) {
        var args = new String[BATCH_SIZE + 2];
        args[0] = "PFADD";
        args[1] = "visitors:" + sketch;
        for (int i = 0; i < BATCH_SIZE; i++) args[i + 2] = sketch + ":" + (from + i);
        return args;
    }
}
