package hearsay.simulations.launcher.program;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.junit.jupiter.api.Test;

class ProcessIdentityIT {

    /// A restart asks twice whether its node has exited. If the answers differ, the node stays
    /// down.
    @Test
    void exited_process_does_not_run_again_while_it_is_reaped() throws IOException {
        for (int i = 0; i < 500; i++) {
            Process process = new ProcessBuilder("cat").start();
            var identity = ProcessIdentity.of(process.toHandle());
            assertThat(identity.handle()).isPresent();

            process.destroyForcibly();
            while (identity.handle().isPresent()) Thread.onSpinWait();
            while (process.isAlive()) assertThat(identity.handle()).isEmpty();
        }
    }
}
