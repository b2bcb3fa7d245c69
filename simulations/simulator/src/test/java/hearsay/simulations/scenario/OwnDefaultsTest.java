package hearsay.simulations.scenario;

import static hearsay.simulations.scenario.ScenarioFixture.parse;
import static hearsay.simulations.scenario.ScenarioFixture.run;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.simulations.answer.Answer;
import hearsay.simulations.check.MetricId;
import hearsay.simulations.doubt.Doubt.Kind;
import hearsay.simulations.rerun.AdviceFixture;
import hearsay.simulations.world.Origin;
import hearsay.simulations.world.WorldConfig;
import java.util.List;
import org.junit.jupiter.api.Test;

class OwnDefaultsTest {
    private static final String SENTINELS =
            "world { masters = 1, replicas = 2, sentinels.count = 3 }\n";
    private static final String LIMIT = "limits = [\"worst outage < 1m\"]\n";
    private static final String LOAD =
            "lasts = 10s, workloads = [{ kind = sets, reads = 0, rate = 10 }]\n";

    @Test
    void a_limit_that_rests_on_our_timeout_gets_a_warning() {
        String text =
                SENTINELS
                        + LOAD
                        + "faults = [{ at = 1s, crash = 7000 }], limits = [\"worst outage < 8s\"]\n";
        RunResult unset = run(text);

        assertThat(Answer.of(unset).differences())
                .contains(
                        "Unlike stock Redis: down-after-milliseconds 2000, rdb-del-sync-files yes, save \"\".");
        assertThat(AdviceFixture.settled(unset).warnings())
                .singleElement()
                .asString()
                .containsPattern("down-after=30s.*is exceeded with 3\\d");
        assertThat(isWarned(run(text.replace("< 8s", "< 1m")))).isFalse();
        assertThat(isWarned(run(text + "world.sentinels.down-after = 2s"))).isFalse();
    }

    @Test
    void the_time_to_settle_outlasts_a_cached_failure_of_dns() {
        RunResult run =
                run(
                        """
                        world { masters = 1, sentinels { count = 3, down-after = 5s }, kubernetes.announce = hostname }
                        lasts = 120s
                        faults = [{ at = 5s, power-cut = 7000 }, { at = 5s, failed-lookup = 7000, takes = 5s }]
                        """);

        assertThat(ScenarioFixture.failedInvariants(run)).isEmpty();
    }

    @Test
    void a_client_that_leaves_a_replaced_but_writable_master_gets_a_warning() {
        String text = SENTINELS + LOAD + "faults = [{ at = 1s, failover = master }]";

        assertThat(isWarned(run(text))).isTrue();
        assertThat(isWarned(run(text.replace("rate = 10", "rate = 10, retry.attempts = 1"))))
                .isFalse();
        assertThat(
                        isWarned(
                                run(
                                        text.replace(
                                                "master }]",
                                                "master }, { at = 2500ms, crash = 7000 }]"))))
                .isFalse();
    }

    @Test
    void a_limit_that_a_needless_failover_exceeds_gets_the_warning_too() {
        String text =
                LOAD
                        + "faults = [{ at = 1s, pause = 7000, for = 6s }], limits = [\"worst failovers < 1\"]";

        assertThat(isWarned(run(text))).isTrue();
    }

    @Test
    void a_down_after_time_that_only_follows_the_node_timeout_is_ours() {
        assertThat(
                        parse(SENTINELS + "world.node-timeout = 3s")
                                .world()
                                .originOf(WorldConfig.DOWN_AFTER))
                .isEqualTo(Origin.HEARSAY);
    }

    @Test
    void a_deleted_sync_file_gets_a_warning_only_if_writes_wait_for_it() {
        String text =
                LOAD
                        + LIMIT
                        + "world.standalone = yes, faults = [{ at = 1s, crash = 7001, for = 1s }]\n";
        String waiting = text + "world.redis-conf.min-replicas-to-write = 1\n";
        RunResult ours = run(waiting);
        RunResult stock = run(waiting + "world.redis-conf.rdb-del-sync-files = no");

        assertThat(MetricId.OUTAGE.require(ours.metrics()))
                .isGreaterThan(MetricId.OUTAGE.require(stock.metrics()) + 3000);
        assertThat(List.of(ours, stock, run(text)))
                .map(OwnDefaultsTest::isWarned)
                .containsExactly(true, false, false);
    }

    @Test
    void an_empty_master_gets_a_warning_only_if_stock_redis_would_have_saved() {
        String text =
                LOAD
                        + LIMIT
                        + "world.standalone = yes, faults = [{ at = 1s, stop = 7000, for = 2s }]";

        assertThat(isWarned(run(text))).isTrue();
        assertThat(isWarned(run(text.replace("stop", "crash")))).isFalse();
        assertThat(isWarned(run(text + "\nworld.redis-conf.shutdown-on-sigterm = save"))).isFalse();
    }

    @Test
    void an_edited_timeout_of_a_saved_scenario_is_the_users() {
        String saved = ScenarioFormatter.of(parse("")).replace("about = \"test\"", "");

        assertThat(parse(saved).world().originOf(WorldConfig.NODE_TIMEOUT))
                .isEqualTo(Origin.HEARSAY);
        assertThat(
                        parse(saved.replace("node-timeout = 2s", "node-timeout = 3s"))
                                .world()
                                .originOf(WorldConfig.NODE_TIMEOUT))
                .isEqualTo(Origin.USER);
    }

    @Test
    void a_partial_buffer_limit_keeps_the_parts_of_the_world_or_of_stock_redis() {
        String name = "client-output-buffer-limit";
        var world =
                parse(
                                "world { redis-conf.%s = replica 1gb 2mb, nodes.7001.redis-conf.%1$s = replica 3gb }"
                                        .formatted(name))
                        .world();

        assertThat(world.directivesOf(7000)).containsEntry(name, "replica 1gb 2mb 60");
        assertThat(world.directivesOf(7001)).containsEntry(name, "replica 3gb 2mb 60");
    }

    @Test
    void priorities_may_be_a_list() {
        assertThat(
                        parse(SENTINELS + "world.sentinels.priorities = [10, 0]")
                                .world()
                                .sentinelPlan()
                                .priorities())
                .containsExactly(10, 0);
    }

    private static boolean isWarned(RunResult run) {
        return AdviceFixture.settled(run).verdict().has(Kind.DECISIVE_DEFAULT);
    }
}
