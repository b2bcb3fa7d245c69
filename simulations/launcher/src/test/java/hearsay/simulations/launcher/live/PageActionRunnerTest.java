package hearsay.simulations.launcher.live;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import hearsay.simulations.console.CommandFailedException;
import hearsay.simulations.console.web.FormData;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("Concurrent actions from two pages")
class PageActionRunnerTest {

    private static final PageAction RESHARD =
            PageAction.of(new FormData("command=reshard&node=7000&other=7001&slots=9"));
    private static final PageAction KILL = PageAction.of(new FormData("command=kill&node=7001"));

    private final CountDownLatch startedLatch = new CountDownLatch(1);
    private final CountDownLatch releaseLatch = new CountDownLatch(1);

    /// Fakes a reshard that runs until the test releases it.
    private final class SlowCommands implements LauncherCommands {
        @Override
        public String run(List<String> args, MoveProgress progress) {
            if (args.getFirst().equals("kill"))
                throw new CommandFailedException("7001 does not run.");
            progress.onPlanned(9);
            progress.slots(4);
            startedLatch.countDown();
            try {
                releaseLatch.await();
            } catch (InterruptedException _) {
                Thread.currentThread().interrupt();
            }
            return "Moved 9 slots";
        }

        @Override
        public String commandLine(List<String> args) {
            return "./hearsay " + String.join(" ", args);
        }
    }

    @Test
    void rejects_concurrent_reshard_and_reports_all_actions() throws InterruptedException {
        var runner = new PageActionRunner(new SlowCommands(), () -> 1234);
        PageActionRunner.ActionCursor cursor = runner.new ActionCursor();
        Thread reshardThread = Thread.startVirtualThread(() -> runner.execute(RESHARD));
        startedLatch.await();

        assertThat(cursor.nextUpdate())
                .contains("\"line\":\"./hearsay cluster reshard --from 7000 --to 7001 --slots 9\"")
                .contains("\"state\":\"runs\"", "\"planned\":9,\"moved\":4");
        assertThatThrownBy(() -> runner.execute(RESHARD))
                .hasMessageContaining(
                        "Another action is already moving slots, or adding or removing a node");
        assertThatThrownBy(() -> runner.execute(KILL)).hasMessage("7001 does not run.");
        assertThat(cursor.nextUpdate())
                .contains("\"state\":\"refused\",\"said\":\"7001 does not run.\"")
                .doesNotContain("reshard");

        releaseLatch.countDown();
        reshardThread.join();
        assertThat(cursor.nextUpdate()).contains("\"state\":\"done\",\"said\":\"Moved 9 slots\"");
        assertThat(runner.execute(RESHARD)).isEqualTo("Moved 9 slots");
    }
}
