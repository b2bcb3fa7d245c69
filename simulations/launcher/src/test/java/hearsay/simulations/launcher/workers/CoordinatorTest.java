package hearsay.simulations.launcher.workers;

import static org.assertj.core.api.Assertions.assertThat;

import akka.Done;
import akka.actor.testkit.typed.Effect.Spawned;
import akka.actor.testkit.typed.Effect.Stopped;
import akka.actor.testkit.typed.Effect.TimerScheduled;
import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.actor.testkit.typed.javadsl.BehaviorTestKit;
import akka.actor.testkit.typed.javadsl.TestInbox;
import akka.actor.testkit.typed.javadsl.TestProbe;
import akka.persistence.testkit.javadsl.EventSourcedBehaviorTestKit;
import com.typesafe.config.ConfigFactory;
import hearsay.simulations.console.ProgramVersion;
import hearsay.simulations.launcher.workers.Coordinator.SeedsCompleted;
import hearsay.simulations.simulator.experiment.runner.SeedRange;
import hearsay.simulations.simulator.experiment.runner.SeedResult;
import hearsay.simulations.simulator.judge.invariant.Invariant;
import hearsay.simulations.simulator.judge.invariant.InvariantResult;
import hearsay.simulations.simulator.judge.metric.Metric;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("A campaign's coordinator")
class CoordinatorTest implements Coordinator.Listener {

    private static final ActorTestKit TEST_KIT =
            ActorTestKit.create(
                    ConfigFactory.parseString(
                                    """
                                    akka.actor.provider = local
                                    akka.actor.testkit.typed { default-timeout = 1 minute, single-expect-default = 1 minute }
                                    """)
                            .withFallback(EventSourcedBehaviorTestKit.config())
                            .withFallback(
                                    ConfigFactory.parseResources(
                                            "hearsay/simulations/launcher/hosts/command.conf")));

    private static final SeedRange SEEDS = new SeedRange(5, 8);
    private static final CampaignSpec SPEC =
            new CampaignSpec("", "", 1, ProgramVersion.fullVersion(), List.of());

    private final TestProbe<List<Long>> recovered = TEST_KIT.createTestProbe();
    private final TestProbe<Long> counted = TEST_KIT.createTestProbe();
    private final TestProbe<String> failures = TEST_KIT.createTestProbe();

    private final EventSourcedBehaviorTestKit<
                    Coordinator.Command, SeedsCompleted, Coordinator.State>
            coordinator =
                    EventSourcedBehaviorTestKit.create(
                            TEST_KIT.system(),
                            Coordinator.create(SEEDS, this),
                            // The state is never serialized, because there are no snapshots.
                            EventSourcedBehaviorTestKit.enabledSerializationSettings()
                                    .withVerifyEquality(true)
                                    .withVerifyCommands(false)
                                    .withVerifyState(false));

    @AfterEach
    void clearJournal() {
        coordinator.clear();
    }

    @AfterAll
    static void shutDown() {
        TEST_KIT.shutdownTestKit();
    }

    @Test
    void hands_out_seeds_in_order_and_then_repeats_the_unfinished_ones() {
        assertThat(pull(3)).containsExactly(5L, 6L, 7L);
        submit(5, 7);
        assertThat(pull(4)).containsExactly(8L, 6L, 8L, 6L);
    }

    @Test
    void stores_and_counts_only_the_first_result_of_each_seed_of_its_range() {
        assertThat(submit(5)).containsExactly(new SeedsCompleted(List.of(result(5))));
        assertThat(submit(5, 9)).isEmpty();
        assertThat(submit(5, 6)).containsExactly(new SeedsCompleted(List.of(result(6))));
        assertThat(counted.receiveSeveralMessages(2)).containsExactly(5L, 6L);
    }

    @Test
    void recovers_its_results_and_hands_out_only_the_rest() {
        recovered.expectMessage(List.of());
        submit(5, 7);

        coordinator.restart();

        recovered.expectMessage(List.of(5L, 7L));
        assertThat(pull(2)).containsExactly(6L, 8L);
    }

    @Test
    void reports_a_failed_write() {
        coordinator.persistenceTestKit().failNextPersisted();
        var actor = TEST_KIT.spawn(Coordinator.create(SEEDS, this));

        actor.tell(new Coordinator.Submit("a", List.of(result(5)), TEST_KIT.system().ignoreRef()));

        failures.expectMessage("journal: a write has failed");
        TEST_KIT.stop(actor);
    }

    /// The whole chain, with Akka's reliable delivery. The test waits until the first simulator has
    /// an item, and then lets it fail.
    @Test
    void work_of_a_failed_simulator_goes_to_another_host() {
        var actor = TEST_KIT.spawn(Coordinator.create(SEEDS, this));
        TestProbe<CompletableFuture<List<SeedResult>>> items = TEST_KIT.createTestProbe();
        var broken =
                TEST_KIT.spawn(
                        CampaignService.create(_ ->
                                new FakeSimulator(_ -> {
                                    var item = new CompletableFuture<List<SeedResult>>();
                                    items.ref().tell(item);
                                    return item;
                                })));
        var healthy =
                TEST_KIT.spawn(
                        CampaignService.create(_ -> new FakeSimulator(CoordinatorTest::simulate)));

        healthy.tell(new CampaignService.Dispatch("id", SPEC, actor, Map.of("a", broken)));
        items.receiveMessage().completeExceptionally(new IOException("killed"));
        failures.expectMessage("a: killed");
        healthy.tell(new CampaignService.Dispatch("id", SPEC, actor, Map.of("b", healthy)));

        assertThat(counted.receiveSeveralMessages(4)).containsExactlyInAnyOrder(5L, 6L, 7L, 8L);
        Stream.of(broken, healthy, actor).forEach(TEST_KIT::stop);
    }

    /// Akka's delivery stalls after one message if the flow control window is too small.
    @Test
    void workers_keep_pulling_beyond_their_flow_control_window() {
        var actor = TEST_KIT.spawn(Coordinator.create(new SeedRange(1, 30), this));
        var service =
                TEST_KIT.spawn(
                        CampaignService.create(_ -> new FakeSimulator(CoordinatorTest::simulate)));

        service.tell(new CampaignService.Dispatch("other", SPEC, actor, Map.of("a", service)));

        assertThat(counted.receiveSeveralMessages(30)).doesNotHaveDuplicates();
        Stream.of(service, actor).forEach(TEST_KIT::stop);
    }

    private static CompletionStage<List<SeedResult>> simulate(List<Long> seeds) {
        return CompletableFuture.completedStage(
                seeds.stream().map(CoordinatorTest::result).toList());
    }

    @Test
    void actors_of_a_campaign_are_started_once_and_stop_when_their_lease_expires() {
        var service =
                BehaviorTestKit.create(
                        CampaignService.create(
                                _ -> new FakeSimulator(_ -> new CompletableFuture<>())));
        var work =
                new CampaignService.Work(
                        "id", SPEC, "a", TestInbox.<Dispatcher.Command>create().getRef());

        service.run(work);
        service.run(work);

        var effects = service.getAllEffects();
        assertThat(effects).filteredOn(Spawned.class::isInstance).hasSize(1);
        ((TimerScheduled<?>) effects.getLast()).send().apply();
        service.runOne();
        assertThat(service.getAllEffects()).contains(new Stopped("workers-id"));
    }

    @Test
    void agent_restarted_with_another_version_takes_no_work() {
        var service =
                BehaviorTestKit.create(
                        CampaignService.create(_ -> new FakeSimulator(CoordinatorTest::simulate)));
        var spec = new CampaignSpec("", "", 1, "0.0.1, commit 00000000", List.of());

        service.run(
                new CampaignService.Work(
                        "id", spec, "a", TestInbox.<Dispatcher.Command>create().getRef()));

        assertThat(service.getAllEffects()).noneMatch(Spawned.class::isInstance);
    }

    private List<Long> pull(int count) {
        return Stream.generate(() ->
                        coordinator.<Coordinator.Seeds>runCommand(Coordinator.Pull::new).reply())
                .limit(count)
                .flatMap(reply -> reply.seeds().stream())
                .toList();
    }

    private List<SeedsCompleted> submit(long... seeds) {
        List<SeedResult> results = LongStream.of(seeds).mapToObj(CoordinatorTest::result).toList();
        return coordinator
                .<Done>runCommand(replyTo -> new Coordinator.Submit("a", results, replyTo))
                .events();
    }

    private static SeedResult result(long seed) {
        var invariant = new Invariant("name", "description");
        return new SeedResult(
                seed,
                List.of(
                        new InvariantResult.Violated(invariant, "text", 1, "7000"),
                        new InvariantResult.Unknown(invariant, "reason")),
                List.of(new Metric("a", 0.1 + 0.2, "ms"), new Metric("b", Double.NaN, "")),
                Long.MIN_VALUE + seed,
                1,
                Optional.empty());
    }

    private record FakeSimulator(Function<List<Long>, CompletionStage<List<SeedResult>>> results)
            implements Simulator {

        @Override
        public CompletionStage<Integer> threads() {
            return CompletableFuture.completedStage(1);
        }

        @Override
        public CompletionStage<List<SeedResult>> run(List<Long> seeds, String probeText) {
            return results.apply(seeds);
        }

        @Override
        public void close() {}
    }

    @Override
    public void onSeedsOutsideRange() {}

    @Override
    public void onRecovered(List<SeedResult> results) {
        recovered.ref().tell(results.stream().map(SeedResult::seed).toList());
    }

    @Override
    public void onResults(String host, List<SeedResult> results) {
        results.forEach(result -> counted.ref().tell(result.seed()));
    }

    @Override
    public void onHostFailure(String host, String reason) {
        failures.ref().tell(host + ": " + reason);
    }

    @Override
    public void onJournalFailure(Throwable cause) {
        failures.ref().tell("journal: " + cause.getMessage());
    }
}
