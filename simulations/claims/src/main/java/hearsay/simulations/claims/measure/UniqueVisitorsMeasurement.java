package hearsay.simulations.claims.measure;

import java.util.List;

/// Compares counting the same visitors with a set, a HyperLogLog and a bitmap.
final class UniqueVisitorsMeasurement implements Measurement {

    private static final double KB = 1000;

    private final int visitorCount;

    UniqueVisitorsMeasurement(int scalePercent) {
        visitorCount = 10_000 * scalePercent;
    }

    @Override
    public String title() {
        return "%,d visitors".formatted(visitorCount);
    }

    @Override
    public void run(MeasuredNode node, Readings readings) {
        node.populate(visitorCount, i -> List.of("SADD", "set", "visitor:" + i));
        node.populate(visitorCount, i -> List.of("PFADD", "log", "visitor:" + i));
        node.populate(visitorCount, i -> List.of("SETBIT", "bits", i, 1));
        double setKb = node.memoryUsage("set") / KB;
        double hyperLogLogKb = node.memoryUsage("log") / KB;
        readings.add("kB in a set", setKb);
        readings.add("kB in a HyperLogLog", hyperLogLogKb);
        readings.add("kB in a bitmap", node.memoryUsage("bits") / KB);
        readings.add(
                "error in %",
                100 * Math.abs(node.callForNumber("PFCOUNT", "log") - visitorCount) / visitorCount);
        readings.add("times as much", setKb / hyperLogLogKb);
    }
}
