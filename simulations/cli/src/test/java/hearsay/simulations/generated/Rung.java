package hearsay.simulations.generated;

import hearsay.simulations.evidence.Checkout;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// One limit of the ladder that each metric gets. The ladder shows which values Hearsay rules out.
record Rung(String metric, String unit, double bound) {

    private static final Pattern DOCUMENTED_METRIC =
            Pattern.compile("\\| `(.+?)` \\| (ms|count|%|MB) \\|.*");
    private static final Set<String> LOW_IS_WORSE =
            Set.of("availability", "operations", "acknowledged writes", "useful share");

    /// Returns limits on each metric of the manual, with ascending bounds.
    static List<Rung> ladder() {
        List<Rung> ladder = new ArrayList<>();
        for (String line : TextFiles.read(Checkout.ROOT.resolve("docs/reference/metrics.md"))) {
            Matcher row = DOCUMENTED_METRIC.matcher(line);
            if (!row.matches()) continue;
            for (double bound : boundsOf(row.group(1), row.group(2)))
                ladder.add(new Rung(row.group(1), row.group(2), bound));
        }
        return ladder;
    }

    private static double[] boundsOf(String metric, String unit) {
        if (metric.equals("outage"))
            return new double[] {250, 1000, 2000, 4000, 7000, 10_000, 60_000};
        if (metric.equals("availability")) return new double[] {20, 50, 70, 80, 90, 95, 99};
        return switch (unit) {
            case "ms" -> new double[] {150, 3000, 60_000};
            case "%" -> new double[] {0.1, 50, 90};
            case "MB" -> new double[] {150, 3000};
            default -> new double[] {1, 30};
        };
    }

    boolean holds(double value) {
        return LOW_IS_WORSE.contains(metric) ? value > bound : value < bound;
    }

    @Override
    public String toString() {
        return (LOW_IS_WORSE.contains(metric) ? "min " + metric + " > " : "max " + metric + " < ")
                + bound
                + (unit.equals("count") ? "" : unit);
    }
}
