package hearsay.simulations.claims.measure;

import java.util.List;

/// Measures how an AOF rewrite shrinks many updates of one key to its final value.
final class AofRewriteMeasurement implements Measurement {

    private static final int INCREMENT_COUNT = 10_000;
    private static final double KB = 1000;

    @Override
    public String title() {
        return "an append-only file with %,d INCRs of one key, in kB".formatted(INCREMENT_COUNT);
    }

    @Override
    public void run(MeasuredNode node, Readings readings) {
        node.enableAof("everysec");
        node.populate(INCREMENT_COUNT, _ -> List.of("INCR", "visits"));
        readings.add(
                "kB before the rewrite", node.infoNumber("persistence", "aof_current_size") / KB);
        node.rewriteAof();
        readings.add(
                "kB after the rewrite", node.infoNumber("persistence", "aof_current_size") / KB);
    }
}
