package hearsay.simulations.launcher.hosts;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import akka.Done;
import akka.actor.testkit.typed.javadsl.ActorTestKit;
import com.typesafe.config.ConfigFactory;
import hearsay.simulations.console.CommandFailedException;
import hearsay.simulations.launcher.workers.CampaignJournal;
import hearsay.simulations.launcher.workers.CampaignSpec;
import hearsay.simulations.launcher.workers.Coordinator;
import hearsay.simulations.launcher.workers.InProcessSimulator;
import hearsay.simulations.launcher.workers.Simulator;
import hearsay.simulations.simulator.command.sim.RemoteCampaignOptions;
import hearsay.simulations.simulator.command.sim.SeedProgressBar;
import hearsay.simulations.simulator.command.sim.ServerOption;
import hearsay.simulations.simulator.experiment.runner.Exploration;
import hearsay.simulations.simulator.experiment.runner.LocalExplorer;
import hearsay.simulations.simulator.experiment.runner.SeedRange;
import hearsay.simulations.simulator.experiment.runner.SeedResult;
import hearsay.simulations.simulator.experiment.runner.SeedRuns;
import hearsay.simulations.simulator.run.syntax.RealServers;
import hearsay.simulations.simulator.run.syntax.ScenarioFormatter;
import hearsay.tiers.ExternalTools;
import hearsay.tiers.StoredData;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@DisplayName("A campaign on several machines")
class DistributedCampaignIT {

    private static final SeedRange SEEDS = new SeedRange(1, 5);

    private final Path directory;
    private final TestGroup group;
    private final StringWriter messages = new StringWriter();

    /// The seeds that the agents were given.
    private final Set<Long> simulated = ConcurrentHashMap.newKeySet();

    DistributedCampaignIT(@TempDir Path directory) {
        this.directory = directory;
        group =
                new TestGroup(
                        directory,
                        ConfigFactory.empty(),
                        spec -> new RecordingSimulator(new InProcessSimulator(spec), simulated));
    }

    @AfterEach
    void stopAgents() {
        group.close();
    }

    @Test
    void resumed_campaign_runs_only_the_missing_seeds_and_matches_the_local_files()
            throws Exception {
        group.found();
        Path journal = writeJournal(3, 5);

        assertThat(resume()).isEqualTo(localReport());

        assertThat(simulated).containsExactlyInAnyOrder(1L, 2L, 4L);
        assertThat(journal).doesNotExist();
        try (var files = Files.list(directory.resolve("here"))) {
            for (Path file : files.toList())
                assertThat(directory.resolve("there").resolve(file.getFileName()))
                        .hasSameBinaryContentAs(file);
        }
    }

    @Test
    void exploration_gets_each_probe_back_once_with_the_result_of_a_local_run() throws Exception {
        group.found();
        var local = new Probes();
        var remote = new Probes();
        var errors = new PrintWriter(messages);

        new LocalExplorer().explore(local, TestGroup.SCENARIO, 1, errors);
        group.explorer().explore(remote, TestGroup.SCENARIO, 1, errors);

        assertThat(remote.results)
                .hasSize(Probes.COUNT)
                .containsExactlyInAnyOrderElementsOf(local.results);
        assertThat(remote.results).extracting(SeedResult::hash).doesNotHaveDuplicates();
        assertThat(remote.results).allMatch(SeedResult::isOfCompletedProbe);
        assertThat(simulated).hasSize(Probes.COUNT);
    }

    private static final class Probes implements Exploration {
        static final int COUNT = 4;

        final List<SeedResult> results = new CopyOnWriteArrayList<>();
        private int count;

        @Override
        public synchronized Optional<Probe> next() {
            if (count == COUNT) return Optional.empty();
            count++;
            return Optional.of(
                    new Probe(
                            count, ScenarioFormatter.of(TestGroup.SCENARIO.withSeed(100 + count))));
        }

        @Override
        public void onComplete(SeedResult result) {
            results.add(result);
        }
    }

    @Test
    void resume_with_a_narrower_range_keeps_the_journal() throws Exception {
        group.found();
        Path journal = writeJournal(1, 2, 3, 4, 5, 7);

        resume();

        assertThat(journal).exists();
        assertThat(messages.toString()).contains("has seeds outside 1..5");
    }

    @Test
    @SuppressWarnings("try") // The lock only has to be held.
    void second_start_without_resume_does_not_delete_a_running_journal() throws Exception {
        group.found();
        var journal = CampaignJournal.of(group.journals(), CampaignSpec.of(TestGroup.SCENARIO, 1));
        var remote = Optional.of(new RemoteCampaignOptions(group.machines(), false));

        try (var _ = journal.lock()) {
            Files.writeString(journal.file(), "results");
            assertThatThrownBy(() -> TestGroup.report(SEEDS, remote, Optional.empty(), messages))
                    .isInstanceOf(CommandFailedException.class)
                    .hasMessageContaining("still running");
        }

        assertThat(journal.file()).hasContent("results");
        journal.lock().close();
    }

    @Test
    void damaged_journal_is_reported_with_what_to_type() throws Exception {
        group.found();
        Path journal = writeJournal(3);
        byte[] bytes = Files.readAllBytes(journal);
        String gzipMagic = "\u001f\u008b\u0008";
        String text = new String(bytes, ISO_8859_1);
        for (int i = text.indexOf(gzipMagic); i >= 0; i = text.indexOf(gzipMagic, i + 1))
            bytes[i + 200] ^= 1;

        for (byte[] damaged : List.of(bytes, "no database".repeat(2000).getBytes(UTF_8))) {
            Files.write(journal, damaged);
            assertThatThrownBy(this::resume)
                    .isInstanceOf(CommandFailedException.class)
                    .hasMessageContainingAll(journal + " is damaged", "without --resume");
        }
    }

    /// Commit 6dde047e wrote the journal, which is cut off in its fourth entry. Its model had other
    /// timing, so a database with today's results shows that seeds can also match.
    @Test
    void seeds_of_a_stored_journal_are_compared_and_never_trusted() throws Exception {
        group.found();
        Path matching =
                Files.move(writeJournal(3, 5), group.journals().resolve("tiny-ba9876543210.mv.db"));
        Path stored =
                StoredData.copy(
                        "campaigns/6dde047e/tiny.seeds",
                        group.journals().resolve("tiny-0123456789ab.seeds"));

        assertThat(resume()).isEqualTo(localReport());

        assertThat(simulated).hasSize(SEEDS.count());
        String same = " seeds have the same hash or metrics, and the same verdicts, as in ";
        assertThat(messages.toString())
                .contains(
                        "has 3 readable seeds",
                        "0 of 3" + same + stored,
                        "2 of 2" + same + matching);
    }

    /// Commit f9cae336 wrote the database, with seeds 1, 2 and 4, and was killed. Its model had
    /// other timing.
    @Test
    void database_of_another_commit_is_read_whole_compared_and_kept() throws Exception {
        group.found();
        Path file =
                StoredData.copy("campaigns/f9cae336", group.journals())
                        .resolve("tiny-600675cea106.mv.db");
        byte[] contents = Files.readAllBytes(file);
        Path damaged = Files.writeString(file.resolveSibling("tiny-0123456789ab.mv.db"), "junk");

        assertThat(resume()).isEqualTo(localReport());

        assertThat(simulated).hasSize(SEEDS.count());
        assertThat(messages.toString())
                .contains(
                        file + " is from another version",
                        "has 3 readable seeds",
                        "0 of 3 seeds have the same hash",
                        damaged + " is damaged");
        assertThat(file).hasBinaryContent(contents);
        assertThat(damaged).hasContent("junk");
    }

    /// The campaign was interrupted after the seeds 1, 2, 3 and 8.
    @Test
    void database_of_commit_428715858_is_read_whole_compared_and_kept() throws Exception {
        group.found();
        String name = "tiny-0c75cb6f19d3.mv.db";
        Path file = StoredData.copy("campaigns/428715858", group.journals()).resolve(name);

        assertThat(resume()).isEqualTo(localReport());

        assertThat(messages.toString())
                .contains("has 4 readable seeds", " of 3 seeds have the same hash");
        assertThat(file).hasSameBinaryContentAs(StoredData.path("campaigns/428715858/" + name));
    }

    /// Stores the results of some seeds, as an interrupted campaign does.
    private Path writeJournal(long... seeds) throws Exception {
        var spec = CampaignSpec.of(TestGroup.SCENARIO, 1);
        var journal = CampaignJournal.of(group.journals(), spec);
        var connection = journal.open(false);
        var testKit =
                ActorTestKit.create(
                        Remoting.config(
                                "command.conf",
                                journal.config()
                                        .withFallback(
                                                ConfigFactory.parseString(
                                                        "akka.actor.provider = local"))));
        try (connection;
                var simulator = new InProcessSimulator(spec)) {
            var range = new SeedRange(1, 9);
            var progress =
                    new CampaignProgress(
                            range, _ -> {}, new SeedProgressBar("", 0, new PrintWriter(messages)));
            var results =
                    simulator
                            .run(LongStream.of(seeds).boxed().toList(), null)
                            .toCompletableFuture()
                            .join();
            var acknowledgements = testKit.createTestProbe(Done.class);
            testKit.spawn(Coordinator.create(range, progress))
                    .tell(new Coordinator.Submit("a", results, acknowledgements.ref()));
            acknowledgements.receiveMessage(TestGroup.TIMEOUT);
        } finally {
            testKit.shutdownTestKit();
        }
        return journal.file();
    }

    private String resume() throws Exception {
        var remote = Optional.of(new RemoteCampaignOptions(group.machines(), true));
        return TestGroup.report(SEEDS, remote, Optional.of(directory.resolve("there")), messages);
    }

    private String localReport() throws Exception {
        return TestGroup.report(
                SEEDS, Optional.empty(), Optional.of(directory.resolve("here")), messages);
    }

    private record RecordingSimulator(Simulator simulator, Set<Long> simulated)
            implements Simulator {

        @Override
        public CompletionStage<Integer> threads() {
            return simulator.threads();
        }

        @Override
        public CompletionStage<List<SeedResult>> run(List<Long> seeds, String probeText) {
            simulated.addAll(seeds);
            return simulator.run(seeds, probeText);
        }

        @Override
        public void close() {
            simulator.close();
        }
    }

    @Test
    void agents_run_the_real_server_of_the_campaign_and_no_other_release() throws Exception {
        Stream.of("cc", "redis-server").forEach(ExternalTools::require);
        group.found();
        var scenario =
                RealServers.apply(
                        TestGroup.SCENARIO,
                        List.of(ServerOption.find("redis-server"), Optional.empty()));
        var hashes = new CopyOnWriteArrayList<Long>();
        try (var bar = new SeedProgressBar("tiny", 1, new PrintWriter(messages))) {
            group.machines()
                    .createRunner(scenario, 1, false, bar)
                    .run(new SeedRange(1, 1), result -> hashes.add(result.hash()));
        }
        assertThat(hashes).containsExactly(SeedRuns.of(scenario, 1).hash());

        var spec = CampaignSpec.of(scenario, 1);
        var other =
                new CampaignSpec(
                        "tiny",
                        spec.scenarioText(),
                        1,
                        spec.version(),
                        List.of(new CampaignSpec.Server("/missing/redis-server", "Redis 6.2.0")));
        assertThatThrownBy(() -> new InProcessSimulator(other).close())
                .hasMessageContaining("the campaign needs Redis 6.2.0");
        assertThat(CampaignJournal.of(directory, other))
                .isNotEqualTo(CampaignJournal.of(directory, spec));
    }
}
