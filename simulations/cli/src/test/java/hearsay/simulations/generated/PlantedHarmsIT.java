package hearsay.simulations.generated;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.rules.ProtocolRules;
import hearsay.tiers.ComputeOnly;
import hearsay.tiers.ExternalTools;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Checks that each metric notices the harm that it is about.
@ComputeOnly
@Timeout(600)
class PlantedHarmsIT {

    /// The rules that `harms.txt` names.
    static class StockRules implements ProtocolRules {
        @Override
        public boolean mayServe(int reachableCount, int masterCount, boolean standard) {
            return standard;
        }
    }

    @Test
    void each_metric_has_a_planted_harm_or_a_recount_and_agrees_with_it(@TempDir Path directory) {
        var _ = ExternalTools.require("redis-server");
        var cli = new Cli(directory);
        var unchecked = new TreeSet<>(Rung.ladder().stream().map(Rung::metric).toList());
        List<Failure> failures = new ArrayList<>();
        for (Table.Row harm : Table.read("harms.txt")) {
            for (String topology : harm.topologies()) {
                var generator = new Generator(1);
                Run run =
                        cli.record(
                                generator.add(generator.plain(List.of(topology)), harm.section()));
                Findings findings = Oracle.RECOUNT.examine(run, cli);
                for (String entry : harm.entries())
                    check(run.answer(), parseRange(entry), findings);
                unchecked.removeIf(findings::hasDemandedValue);
                findings.byKind()
                        .forEach((kind, detail) ->
                                failures.add(
                                        new Failure(Oracle.RECOUNT, kind, detail, run.draft())));
            }
        }
        assertThat(failures).isEmpty();
        assertThat(unchecked).as("the metrics that need a line in harms.txt").isEmpty();
    }

    private static void check(Answer answer, Range range, Findings findings) {
        if (Double.isInfinite(range.low())) findings.checkLimits(answer, range);
        else if (Double.isNaN(answer.figure(range.metric())))
            findings.report("no value of " + range.metric(), "expected " + range);
        else findings.checkValue(answer, range);
    }

    private static Range parseRange(String entry) {
        String[] ends = Draft.valueOf(entry).split("\\.\\.", 2);
        return new Range(
                Draft.keyOf(entry), Double.parseDouble(ends[0]), Double.parseDouble(ends[1]));
    }
}
