package hearsay.simulations.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.simulations.answer.RunSummary;
import hearsay.simulations.check.MetricId;
import hearsay.simulations.report.AnswerText;
import hearsay.simulations.report.SecondRun;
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
                    k8s-new-addresses  | STALE_ADDRESSES | All 6 nodes came back at new addresses
                    k8s-rolling-update | READY_TOO_EARLY | deleted master 7002 before 7005 had its data
                    k8s-empty-volume   | RETURNED_EMPTY  | 7000 and 7003 came back with an empty volume
                    k8s-address-reuse  | ADDRESS_REUSED  | 7001 got the former address of 7002
                    k8s-stale-dns      | STALE_NAME      | the resolver caches an answer for 30.0 s
                    k8s-liveness-probe | PROBE_KILL      | killed 7003 five times while it was loading
                    k8s-drain          | SHARD_EVICTED   | the disruption budget allows that
                    full-sync-loop     | SYNC_LOOP       | Replica 7003 is in a full-sync loop
                    fork-failover      | STALL_FAILOVER  | stalls for 6.0 s to fork 24 GB
                    managed-dns        | STALE_NAME      | clients cache an answer for 60.0 s
                    """)
    void the_answer_names_the_mechanism_and_the_fix_removes_it(
            String name, Mechanism.Kind kind, String words) {
        var scenario = ScenarioCatalogue.scenario(name);

        var failing = ScenarioRun.of(scenario, 1);
        assertThat(Mechanisms.of(failing)).extracting(Mechanism::kind).contains(kind);
        assertThat(ScenarioFixture.answer(failing)).contains(words);

        var fixed = ScenarioRun.of(scenario.fix().orElseThrow().scenario(), 1);
        var text = AnswerText.of(failing, false);
        new SecondRun(scenario.fix().orElseThrow(), failing, fixed).addTo(text, false);
        ScenarioFixture.assertFitsOnOneScreen(ScenarioFixture.screenOf(text, failing));
        assertThat(RunSummary.of(fixed).alarms()).isEmpty();
        assertThat(ScenarioFixture.failedInvariants(fixed)).isEmpty();
        assertThat(MetricId.LOST_WRITES.require(fixed.metrics()))
                .isLessThanOrEqualTo(MetricId.LOST_WRITES.require(failing.metrics()));
    }
}
