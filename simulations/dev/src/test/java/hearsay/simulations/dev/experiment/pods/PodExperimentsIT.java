package hearsay.simulations.dev.experiment.pods;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.simulations.launcher.command.CommandLines;
import hearsay.tiers.ExternalTools;
import hearsay.tiers.Soak;
import java.io.PrintWriter;
import java.io.StringWriter;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

class PodExperimentsIT {

    private final StringWriter output = new StringWriter();

    @BeforeAll
    static void requireServer() {
        ExternalTools.require("redis-server");
    }

    @Test
    @Soak
    void real_and_simulated_failure_modes_agree() {
        ExternalTools.require("bwrap");

        // The times of real pods are only comparable on an idle machine.
        assertThat(execute(new KubernetesCommand())).as(output::toString).isZero();
        System.out.println(output);
    }

    private int execute(Object command, String... arguments) {
        var writer = new PrintWriter(output, true);
        return CommandLines.of(command).setOut(writer).setErr(writer).execute(arguments);
    }
}
