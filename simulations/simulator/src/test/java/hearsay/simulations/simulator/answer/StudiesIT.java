package hearsay.simulations.simulator.answer;

import static hearsay.simulations.simulator.experiment.rerun.AdviceFixture.advice;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import hearsay.simulations.console.Terminal;
import hearsay.simulations.simulator.experiment.runner.Candidate;
import hearsay.simulations.simulator.experiment.runner.Experiment;
import hearsay.simulations.simulator.experiment.runner.Results;
import hearsay.simulations.simulator.experiment.runner.SeedRange;
import hearsay.simulations.simulator.experiment.runner.SeedRuns;
import hearsay.simulations.simulator.experiment.runner.Sweep;
import hearsay.simulations.simulator.experiment.runner.Variant;
import hearsay.simulations.simulator.judge.limit.Criteria;
import hearsay.simulations.simulator.judge.limit.Limit;
import hearsay.simulations.simulator.output.report.SweepReport;
import hearsay.simulations.simulator.run.scenario.Scenario;
import hearsay.simulations.simulator.run.scenario.Study;
import hearsay.simulations.simulator.run.syntax.ScenarioCatalogue;
import hearsay.simulations.simulator.run.syntax.SyncBuffer;
import hearsay.simulations.simulator.world.doubt.Doubt;
import hearsay.tiers.ComputeOnly;
import java.util.List;
import java.util.OptionalDouble;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

@ComputeOnly
class StudiesIT {

    @Test
    void down_after_time_fires_even_if_it_is_longer_than_the_restart() throws Exception {
        assertThat(sweepThatApproves("down-after=5s", "down-after", "5s,30s,90s"))
                .containsPattern("down-after=30s .* met: 3\\d\\.\\d s +EXCEEDED")
                .containsPattern("down-after=90s .* EXCEEDED: 9\\d\\.\\d s")
                .contains(
                        "sentinel down-after-milliseconds mymaster 5000\n",
                        "sentinel failover-timeout mymaster 10000\n");
    }

    @Test
    void master_that_returns_with_an_old_snapshot_is_advised_an_aof() {
        var run = SeedRuns.of(study("down-after", "down-after=5s", "restart=1s", "save=3600 1"), 1);

        assertThat(advice(run)).containsPattern("What helps: .*appendonly=yes");
    }

    @Test
    void buffer_that_suffices_only_at_the_assumed_speed_warns() {
        Scenario tight = study("memory", "data=1gb", "buffer=150mb");

        assertThat(SyncBuffer.of(tight.world()).lastsSeconds()).isEqualTo(30);
        assertThat(tight.world().platform().original().notes())
                .anyMatch(note -> note.text().contains("half the assumed speed"));
    }

    @Test
    void directive_that_no_fault_tests_gets_no_advice() throws Exception {
        assertThat(
                        textOf(
                                sweep(
                                        "repl-backlog-size=1mb,64mb",
                                        "memory",
                                        "data=100mb",
                                        "writes=1mb")))
                .contains("advises no value of repl-backlog-size")
                .doesNotContain("In redis.conf");
    }

    @Test
    void node_timeout_must_replace_a_master_before_it_returns_empty() throws Exception {
        assertThat(
                        sweepThatApproves(
                                "timeout=2s",
                                "node-timeout",
                                "2s,10s,15s",
                                "restart=8s",
                                "longest-pause=1s"))
                .contains("must stay down for more than", "cluster-node-timeout 2000\n");
    }

    @Test
    void lag_beyond_the_node_timeout_does_not_limit_the_loss() throws Exception {
        assertThat(
                        sweepThatApproves(
                                "min-replicas-max-lag=1",
                                "min-replicas",
                                "1,10,30",
                                "min-replicas-to-write=1"))
                .contains(
                        "a partition of 15.0 s",
                        "min-replicas-max-lag 1\n",
                        "min-replicas-to-write 1\n");
    }

    @Test
    void cache_needs_the_memory_of_its_maxmemory() throws Exception {
        assertThat(
                        sweepThatApproves(
                                "memory=10gb",
                                "memory",
                                "4.5gb,6.5gb,10gb",
                                "writes=100kb",
                                "maxmemory=6gb",
                                "maxmemory-policy=allkeys-lru"))
                .containsPattern("memory=4.5gb +OUT OF MEMORY")
                .containsPattern("each node needs [67]\\.\\d GB")
                .contains("client-output-buffer-limit replica 1gb 0 60\n");
    }

    @Test
    void data_that_is_stated_or_never_evicted_keeps_its_size() {
        Scenario stated =
                study("memory", "data=4gb", "maxmemory=6gb", "maxmemory-policy=allkeys-lru");
        Scenario store = study("memory", "maxmemory=6gb");

        assertThat(List.of(stated, store))
                .allMatch(each -> each.world().platform().data().orElseThrow().size() == 4L << 30);
        assertThat(store.world().platform().original().notes())
                .extracting(Doubt::kind)
                .contains(Doubt.Kind.MISSED_PEAK);
    }

    @Test
    void retries_must_survive_a_stall_without_a_failover() throws Exception {
        assertThat(
                        sweepThatApproves(
                                "attempts=2",
                                "retries",
                                "2,3",
                                "capacity=100",
                                "rate=120",
                                "node-timeout=5s",
                                "stall=1500ms"))
                .contains("STAYS DOWN")
                .containsPattern("\\d % of the requests succeed");
    }

    @Test
    void upgrade_that_empties_a_shard_is_not_approved() throws Exception {
        assertThat(
                        sweepThatApproves(
                                "failover-first=yes", "upgrade", "no,yes", "data=100mb", "save="))
                .containsPattern("failover-first=no +LIMIT EXCEEDED")
                .containsPattern("the upgrade of all 6 nodes takes [3-6]\\d\\.\\d s");
    }

    @Test
    void users_limit_replaces_the_studys_limit_on_its_metric() {
        var user =
                new Criteria(
                        List.of(Limit.parse("worst outage < 2m")),
                        OptionalDouble.empty(),
                        false,
                        List.of());

        assertThat(Study.combine(study("down-after"), user).limits())
                .extracting(Limit::text)
                .containsExactly("worst outage < 2m", "worst lost by crash < 5");
        assertThat(judged(study("memory"), "worst failover < 5m").criteria().limits())
                .extracting(Limit::text)
                .containsExactly(
                        "worst failover < 5m",
                        "least full syncs > 0",
                        "worst unfinished full syncs < 1");
        assertThat(Study.UPGRADE.unlimitedGoals(judged(study("upgrade"), "worst outage < 1m")))
                .extracting(Limit::text)
                .containsExactly("worst lost writes < 1");
    }

    @Test
    void goal_is_a_limit_which_many_shards_do_not_dilute() {
        Verdict verdict = Verdict.of(SeedRuns.of(study("min-replicas", "world.masters=6"), 1));

        assertThat(verdict.limits())
                .filteredOn(limit -> limit.outcome() == Outcome.VIOLATED)
                .extracting(LimitResult::limit)
                .containsExactly("worst lost writes < 15");
    }

    @Test
    void confidence_is_not_asked_of_the_studys_own_limits() throws Exception {
        Scenario study = judged(study("upgrade", "data=1mb"), "median outage < 5s");
        var confident = new Criteria(List.of(), OptionalDouble.of(0.6), false, List.of());
        var variant =
                Variant.of(
                        study.withCriteria(study.criteria().with(confident)), SeedRange.of(1, 2));

        assertThat(new Experiment(List.of(variant)).run().verdict().outcome())
                .isEqualTo(Outcome.PASSED);
    }

    @Test
    void assumed_speed_is_named_if_a_sync_would_loop_at_half_of_it() {
        assertThat(
                        List.of(
                                study("memory", "buffer=600mb"),
                                study("memory", "buffer=600mb", "world.data.snapshot=70mb"),
                                study("memory", "data=1gb")))
                .map(each -> each.world().platform().original().notes())
                .map(notes ->
                        notes.stream().anyMatch(note -> note.kind() == Doubt.Kind.NARROW_MARGIN))
                .containsExactly(true, false, false);
    }

    @Test
    void run_without_a_fork_does_not_tell_the_memory_of_a_node() {
        var run = SeedRuns.of(study("memory", "world.replicas=0", "data=100mb"), 1);

        assertThat(Answer.of(run).sentences()).noneMatch(text -> text.contains("each node needs"));
    }

    @Test
    void upgrade_without_data_has_no_limit_on_it() {
        assertThat(study("upgrade", "data=0").criteria().limits())
                .noneMatch(limit -> limit.text().contains("declared data"));
    }

    @Test
    void timeout_that_a_stall_exceeds_is_not_advised_to_be_shorter() {
        assertThat(
                        String.join(
                                "\n",
                                Answer.of(
                                                SeedRuns.of(
                                                        judged(
                                                                study(
                                                                        "node-timeout",
                                                                        "timeout=2s",
                                                                        "restart=8s"),
                                                                "outage < 1m"),
                                                        1))
                                        .sentences()))
                .contains(
                        "PASSED WITH HARM",
                        "the study's goal 'worst needless failovers < 1' is missed")
                .doesNotContain("cluster-node-timeout below", "In redis.conf");
    }

    @Test
    void stopped_upgrade_is_the_headline() {
        var run = SeedRuns.of(study("upgrade", "from=redis-7.4", "data=1mb"), 1);

        assertThat(Answer.of(run).headline().text()).contains("RDB format version 12");
    }

    @Test
    void faults_that_do_not_fit_into_lasts_are_named() {
        assertThat(study("down-after", "lasts=30s").world().platform().original().notes())
                .anyMatch(note -> note.text().contains("only 1 of the study's 3 faults"));
        assertThatThrownBy(() -> study("down-after", "lasts=1s"))
                .hasMessageContaining("before the first fault");
    }

    /// Returns the answer, which must fit on one screen.
    private static String sweepThatApproves(
            String approved, String study, String values, String... fixed) throws Exception {
        Results results = sweep(approved.replaceFirst("=.*", "=" + values), study, fixed);
        String text = textOf(results);

        assertThat(results.approved())
                .as(text)
                .extracting(Candidate::label)
                .containsExactly(approved);
        assertThat(text.lines()).as(text).hasSizeLessThanOrEqualTo(24);
        return text;
    }

    private static Results sweep(String axis, String study, String... fixed) throws Exception {
        var variants =
                new Sweep(List.of(Sweep.Axis.parse(axis)), parse(fixed))
                        .variants(
                                settings -> ScenarioCatalogue.scenario("choose-" + study, settings),
                                SeedRange.of(1, 1),
                                false);
        return new Experiment(variants).asChoice().run();
    }

    private static String textOf(Results results) {
        return new SweepReport(results, (_, _) -> "", "")
                .text(false)
                .origin("study")
                .footer("See a run")
                .format(new Terminal(100, false));
    }

    private static Scenario judged(Scenario study, String limit) {
        return study.withCriteria(
                Study.combine(study, Criteria.NONE.withLimits(List.of(Limit.parse(limit)))));
    }

    private static Scenario study(String name, String... settings) {
        return ScenarioCatalogue.scenario("choose-" + name, parse(settings));
    }

    private static TreeMap<String, String> parse(String... settings) {
        var values = new TreeMap<String, String>();
        for (String setting : settings)
            values.put(setting.split("=", 2)[0], setting.split("=", 2)[1]);
        return values;
    }
}
