package hearsay.simulations.review;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import hearsay.simulations.launcher.deployment.Member;
import hearsay.simulations.launcher.deployment.input.InventoryReader;
import hearsay.simulations.review.ReviewCommandIT.CommandResult;
import hearsay.simulations.review.analysis.Failure;
import hearsay.simulations.review.trial.FailureTrial;
import hearsay.simulations.review.trial.ScenarioWriter;
import hearsay.simulations.simulator.command.sim.ServerOption;
import hearsay.tiers.ComputeOnly;
import hearsay.tiers.ExternalTools;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Runs the trials of a review on a real server in virtual time.
@ComputeOnly
class ReviewOnRealServerIT {

    @TempDir private Path directory;

    @BeforeAll
    static void requireTools() {
        Stream.of("cc", "redis-server").forEach(ExternalTools::require);
    }

    @Test
    void trials_run_on_the_binary_and_are_replayed_with_it() throws IOException {
        CommandResult result = review("--save", directory.resolve("trials").toString());

        assertThat(result.out())
                .contains("with the binary of ", "--server redis-server --report")
                .containsPattern("a replica serves its slots after [123]\\.\\d s")
                .endsWith("--report\n");
        assertThat(result.exitCode()).isZero();
    }

    @Test
    void question_without_a_trial_refuses_the_option() throws IOException {
        assertThat(review("--ok-to-stop", "10.11.0.1").err()).contains("Remove --server");
    }

    @Test
    void trial_sees_that_a_real_master_has_too_few_replicas() throws IOException {
        var writer = writerWith("min-replicas-to-write 1");
        Member replica = writer.deployment().members(Member::isReplica).getFirst();
        Failure failure =
                Failure.all(writer.deployment()).stream()
                        .filter(each -> Set.copyOf(each.memberIds()).equals(Set.of(replica.id())))
                        .findFirst()
                        .orElseThrow();

        assertThat(FailureTrial.run(writer, failure, true, 1).hasRecovered()).isFalse();
        assertThat(FailureTrial.run(writerWith(""), failure, true, 1).hasRecovered()).isTrue();
    }

    @Test
    void crash_of_a_server_ends_the_trial() throws IOException {
        var trial =
                writerWith("")
                        .scenario(
                                "crash",
                                List.of("{ at = 1s, send = 7003, command = DEBUG ASSERT }"),
                                Duration.ofSeconds(2),
                                1);

        assertThatThrownBy(() ->
                        trial.observe(world -> {
                            world.runFor(Duration.ofSeconds(2).toNanos());
                            return true;
                        }))
                .hasMessageContaining("the process crashed");
    }

    private static String nodes() throws IOException {
        return ReviewCommandIT.readSample("11-nodes-in-handshake")
                + "\ncluster-node-timeout 1000\n";
    }

    private static ScenarioWriter writerWith(String directive) throws IOException {
        var inventory = InventoryReader.read(nodes() + directive, "nodes", Optional.empty());
        return new ScenarioWriter(inventory.deployments().getFirst())
                .on(List.of(ServerOption.find("redis-server")));
    }

    private CommandResult review(String option, String value) throws IOException {
        Path file = Files.writeString(directory.resolve("nodes.txt"), nodes());
        return ReviewCommandIT.execute(file.toString(), "--server", "redis-server", option, value);
    }
}
