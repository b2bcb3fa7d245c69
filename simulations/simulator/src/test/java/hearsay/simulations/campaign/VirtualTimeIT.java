package hearsay.simulations.campaign;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import hearsay.client.demonstration.Demonstration;
import hearsay.client.demonstration.Worker;
import hearsay.client.routing.RequestOptions;
import hearsay.tiers.ComputeOnly;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@DisplayName("An assertion on the command log of a user's code")
@ComputeOnly
class VirtualTimeIT {

    @TempDir Path directory;

    /// Counts visits, and sends the command again if its reply is lost.
    public static final class VisitCounter implements Demonstration {
        private int visits;

        @Override
        public void work(Worker worker) {
            String visit = worker.number() + "-" + visits++;
            worker.redis().call(RequestOptions.NONE.asIdempotent(), "RPUSH", "visits", visit);
            worker.notes("counts a visit", "visits", 0);
        }
    }

    private String scenario(String fault, String more) throws IOException {
        String text =
                """
                about = "Is a visit counted twice?"
                world { masters = 1, replicas = 0 }
                lasts = 2s, settles = 1s
                workloads = [{ kind = class, name = "%s", clients = 2 }]
                faults = [{ at = 1s, %s = all, command = RPUSH, times = 1 }]
                %s
                """
                        .formatted(VisitCounter.class.getName(), fault, more);
        return Files.writeString(directory.resolve("visits.conf"), text).toString();
    }

    private static void assertCountedOnce(VirtualRun run) {
        assertThat(run.executions("RPUSH", "visits"))
                .as("executions")
                .isEqualTo(run.recorded("counts a visit"));
    }

    @Test
    void holds_if_the_connection_is_reset_before_the_command() throws IOException {
        String file = scenario("reset-connection", "invariants.runs-once.command = RPUSH");

        VirtualTime.check(file, 2, VirtualTimeIT::assertCountedOnce);
    }

    @Test
    void fails_with_the_seed_if_the_reply_is_lost() throws IOException {
        String file = scenario("drop-reply", "");

        assertThatThrownBy(() -> VirtualTime.check(file, 2, VirtualTimeIT::assertCountedOnce))
                .isInstanceOf(AssertionError.class)
                .hasMessageContainingAll("With seed 1: [executions]", "replay 1 ");
    }

    @Test
    void invariant_finds_the_repeated_command_without_an_assertion() throws IOException {
        String file = scenario("drop-reply", "invariants.runs-once.command = RPUSH");

        assertThatThrownBy(() -> VirtualTime.check(file, 1))
                .hasMessageContainingAll("VIOLATED runs-once", "RPUSH visits ", "(reply lost)");
    }
}
