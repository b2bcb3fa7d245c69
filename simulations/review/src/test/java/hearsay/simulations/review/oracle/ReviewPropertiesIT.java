package hearsay.simulations.review.oracle;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.gossip.model.Slot;
import hearsay.gossip.model.SlotSet;
import hearsay.simulations.launcher.deployment.Address;
import hearsay.simulations.launcher.deployment.Deployment;
import hearsay.simulations.launcher.deployment.Health;
import hearsay.simulations.launcher.deployment.Inventory;
import hearsay.simulations.launcher.deployment.Member;
import hearsay.simulations.launcher.deployment.MonitorSettings;
import hearsay.simulations.launcher.deployment.Notices;
import hearsay.simulations.launcher.deployment.Place;
import hearsay.simulations.launcher.deployment.Setting;
import hearsay.simulations.review.analysis.Failure;
import hearsay.simulations.review.analysis.HealthCheck;
import hearsay.simulations.review.analysis.OperatorCommand;
import hearsay.simulations.review.analysis.Remedy;
import hearsay.simulations.review.analysis.RemedySearch;
import hearsay.simulations.review.trial.FailureTrial;
import hearsay.simulations.review.trial.ScenarioWriter;
import hearsay.simulations.review.verdict.Finding;
import hearsay.simulations.review.verdict.Review;
import hearsay.simulations.review.verdict.ReviewEffort;
import hearsay.simulations.review.verdict.ReviewQuery;
import hearsay.simulations.review.verdict.ReviewVerdict;
import hearsay.simulations.review.verdict.Reviewer;
import hearsay.simulations.simulator.experiment.runner.SeedRuns;
import hearsay.simulations.simulator.run.RunResult;
import hearsay.tiers.ComputeOnly;
import hearsay.tiers.Randomized;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Properties of reviews of random models. `-Dhearsay.seeds=N` tries N times as many.
@Randomized
@ComputeOnly
class ReviewPropertiesIT {

    private static final int SCALE = Integer.getInteger("hearsay.seeds", 1);

    static LongStream few() {
        return LongStream.rangeClosed(1, 6L * SCALE);
    }

    @Test
    void defect_never_turns_unsafe_into_safe() throws InterruptedException {
        int checkedCount = 0;
        for (long seed = 1; seed <= 100L * SCALE; seed++) {
            Deployment before = createDeployment(seed);
            Deployment after = withRandomDefect(before, new SplittableRandom(seed));
            List<ReviewQuery> questions =
                    new ArrayList<>(List.of(new ReviewQuery.SingleFailures()));
            before.machines()
                    .keySet()
                    .forEach(machine -> questions.add(new ReviewQuery.OkToStop(machine)));
            for (ReviewQuery question : questions) {
                if (review(before, question, ReviewEffort.RULES_ONLY).verdict()
                        == ReviewVerdict.SAFE) continue;
                checkedCount++;
                assertThat(review(after, question, ReviewEffort.RULES_ONLY).verdict())
                        .as("seed %s, %s", seed, question)
                        .isNotEqualTo(ReviewVerdict.SAFE);
            }
        }
        assertThat(checkedCount).isGreaterThan(100);
    }

    @ParameterizedTest
    @MethodSource("few")
    void skipping_equivalent_failures_changes_nothing_and_trials_confirm_the_rules(long seed)
            throws InterruptedException {
        Deployment deployment =
                seed % 2 == 0
                        ? createDeployment(seed)
                        : withRandomDefect(createDeployment(seed), new SplittableRandom(seed));

        List<Finding> allFindings = findings(deployment, false);

        assertThat(findings(deployment, true))
                .extracting(Finding::isFatal)
                .isEqualTo(allFindings.stream().map(Finding::isFatal).toList());
        assertThat(allFindings)
                .allMatch(finding ->
                        finding.impact().isFatal()
                                != finding.trials().orElseThrow().allRecovered());
    }

    @Test
    void remedies_reduce_fatal_failures_and_produce_predicted_roles() {
        int executedCount = 0;
        for (long seed = 1; seed <= 60L * SCALE; seed++) {
            Deployment before =
                    seed % 2 == 0
                            ? createDeployment(seed)
                            : withRandomDefect(createDeployment(seed), new SplittableRandom(seed));
            if (HealthCheck.run(before, new Notices())) continue;
            Optional<Remedy> remedy = RemedySearch.search(before);
            if (remedy.isEmpty()) continue;
            Set<String> fatal = Remedy.fatalFailures(before);
            assertThat(Remedy.fatalFailures(remedy.get().after()))
                    .isSubsetOf(fatal)
                    .hasSizeLessThan(fatal.size());
            assertThat(remedy.get().commands()).allMatch(command -> command.target().isUp());
            if (remedy.get().commands().isEmpty()) continue;
            executeRemedy(before, remedy.get(), seed);
            executedCount++;
        }
        assertThat(executedCount).isGreaterThan(5);
    }

    @Test
    void saved_trial_replays_events_of_original_run() {
        Deployment cluster = createDeployment(2);
        var writer = new ScenarioWriter(cluster);
        Failure failure =
                Failure.of(Failure.Kind.PROCESS, "master", List.of(cluster.masters().getFirst()));
        FailureTrial trial = FailureTrial.run(writer, failure, false, 7);

        RunResult replay = SeedRuns.of(trial.scenario().parse(), 7);

        long crashNanos = firstEventNanos(replay, "crash");
        assertThat((firstEventNanos(replay, "takes-slots") - crashNanos) / 1e6)
                .isBetween(
                        trial.outageMillis().orElseThrow() - 200.0,
                        trial.outageMillis().orElseThrow() + 0.0);
    }

    private static long firstEventNanos(RunResult result, String event) {
        return result.eventLog().entries().stream()
                .filter(entry -> entry.is(event))
                .findFirst()
                .orElseThrow()
                .nanos();
    }

    private static void executeRemedy(Deployment before, Remedy remedy, long seed) {
        var writer = new ScenarioWriter(before);
        List<String> faults = new ArrayList<>();
        Duration step = Duration.ofSeconds(8);
        for (OperatorCommand command : remedy.commands())
            faults.addAll(writer.commandFaults(step.multipliedBy(faults.size()), command));
        Duration duration = step.multipliedBy(faults.size());
        writer.scenario("remedy", faults, duration, seed)
                .observe(world -> {
                    world.runFor(duration.toNanos());
                    assertThat(world.eventLog().entries())
                            .as("seed %s, %s", seed, remedy.commands())
                            .filteredOn(entry ->
                                    entry.is("fault")
                                            && entry.text().matches("(CLUSTER|CONFIG|SENTINEL) .*"))
                            .hasSizeGreaterThanOrEqualTo(faults.size())
                            .allMatch(entry -> entry.text().endsWith("+OK"));
                    for (Member member :
                            remedy.after()
                                    .members(candidate ->
                                            candidate.hasSlots() || candidate.isReplicating())) {
                        var master =
                                world.host(writer.port(member)).components().replication().master();
                        assertThat(master == null)
                                .as("seed %s, %s", seed, member.name())
                                .isEqualTo(member.isMaster());
                    }
                    return true;
                });
    }

    private static List<Finding> findings(Deployment deployment, boolean skipsEquivalent)
            throws InterruptedException {
        return review(
                        deployment,
                        new ReviewQuery.SingleFailures(),
                        new ReviewEffort(1, false, skipsEquivalent))
                .answers()
                .getFirst()
                .survey()
                .findings();
    }

    private static Review review(Deployment deployment, ReviewQuery question, ReviewEffort effort)
            throws InterruptedException {
        return Reviewer.review(Inventory.of(deployment), question, effort, _ -> {});
    }

    /// Returns the layout of the seed's [DeploymentSpec], without its defect.
    private static Deployment createDeployment(long seed) {
        DeploymentSpec spec = DeploymentSpec.of(seed);
        List<Member> members = new ArrayList<>();
        int shardCount = spec.shards().size();
        for (int shard = 0; shard < shardCount; shard++) {
            String masterId = "m" + members.size();
            SlotSet slots =
                    SlotSet.range(
                            shard * Slot.COUNT / shardCount,
                            (shard + 1) * Slot.COUNT / shardCount - 1);
            for (int machine : spec.shards().get(shard)) {
                String id = "m" + members.size();
                var address = new Address(DeploymentSpec.ip(machine), 7000 + members.size());
                members.add(
                        id.equals(masterId)
                                ? Member.master(id, address, slots)
                                : Member.replica(id, address, masterId));
            }
        }
        for (int machine : spec.sentinels())
            members.add(
                    Member.sentinel(
                            "s" + members.size(),
                            new Address(DeploymentSpec.ip(machine), 26_000 + members.size())));
        members.replaceAll(
                member -> member.with(new Place(member.address().host(), Optional.empty(), true)));
        return spec.isCluster()
                ? Deployment.cluster(members, List.of()).with(Setting.NODE_TIMEOUT, "1000")
                : Deployment.monitored(
                        members,
                        new MonitorSettings(
                                "shop",
                                spec.quorum(),
                                Duration.ofSeconds(1),
                                Duration.ofSeconds(4),
                                1));
    }

    private static Deployment withRandomDefect(Deployment deployment, SplittableRandom random) {
        List<Member> candidates = deployment.members(member -> !member.isMaster());
        Member member = candidates.get(random.nextInt(candidates.size()));
        return deployment.replace(
                switch (member.isSentinel() ? 0 : random.nextInt(3)) {
                    case 0 -> member.with(Health.State.FAILED);
                    case 1 -> member.with(Health.Link.DOWN);
                    default ->
                            deployment.isCluster()
                                    ? member.with(Setting.NO_FAILOVER, "yes")
                                    : member.with(Setting.PRIORITY, "0");
                });
    }
}
