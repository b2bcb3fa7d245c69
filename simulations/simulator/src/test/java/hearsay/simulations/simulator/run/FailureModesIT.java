package hearsay.simulations.simulator.run;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.simulations.simulator.answer.RunSummary;
import hearsay.simulations.simulator.experiment.rerun.AdviceFixture;
import hearsay.simulations.simulator.experiment.runner.SeedRuns;
import hearsay.simulations.simulator.judge.metric.MetricId;
import hearsay.simulations.simulator.output.report.AnswerText;
import hearsay.simulations.simulator.run.syntax.ScenarioCatalogue;
import hearsay.tiers.ComputeOnly;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The ten failure modes: each scenario's answer names its mechanism, and its fix removes it.
@ComputeOnly
class FailureModesIT {

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    k8s-new-addresses  | StaleAddresses | All 6 nodes came back at new addresses
                    k8s-rolling-update | ReadyTooEarly  | deleted master 7002 before 7005 had its data
                    k8s-empty-volume   | ReturnedEmpty  | 7000 and 7003 came back with an empty volume
                    k8s-address-reuse  | AddressReused  | 7001 got the former address of 7002
                    k8s-stale-dns      | StaleName      | the resolver caches an answer for 30.0 s
                    k8s-liveness-probe | ProbeKills     | killed 7003 five times while it was loading
                    k8s-drain          | ShardEvicted   | the disruption budget allows that
                    full-sync-loop     | SyncLoop       | Replica 7003 is in a full-sync loop
                    fork-failover      | StallFailover  | stalls for 6.0 s to fork 24 GB
                    managed-dns        | StaleName      | clients cache an answer for 60.0 s
                    """)
    void the_answer_names_the_mechanism_and_the_fix_removes_it(
            String name, String alarm, String words) {
        var scenario = ScenarioCatalogue.scenario(name);

        var failing = SeedRuns.of(scenario, 1);
        assertThat(RunSummary.of(failing).alarms())
                .extracting(each -> each.getClass().getSimpleName())
                .contains(alarm);
        assertThat(ScenarioFixture.answer(failing)).contains(words);

        var fixed = SeedRuns.of(scenario.fix().orElseThrow().scenario(), 1);
        var text = new AnswerText(AdviceFixture.withOwnFix(failing, fixed), false);
        ScenarioFixture.assertFitsOnOneScreen(ScenarioFixture.screenOf(text, failing));
        assertThat(RunSummary.of(fixed).alarms()).isEmpty();
        assertThat(ScenarioFixture.failedInvariants(fixed)).isEmpty();
        assertThat(MetricId.LOST_WRITES.require(fixed.metrics()))
                .isLessThanOrEqualTo(MetricId.LOST_WRITES.require(failing.metrics()));
    }
}
