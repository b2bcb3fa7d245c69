package hearsay.simulations.dev.experiment;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.PrintWriter;
import java.io.StringWriter;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DevCommandTest {

    @ParameterizedTest
    @CsvSource({
        "dev histores, hearsay dev histories",
        "dev calibrate --size 200mb, hearsay check calibrate",
        "dev kill-master --runs 3, hearsay run kill-master",
        "dev sentinel-failover, hearsay run sentinel-failover",
        "dev lost-writes, hearsay sim aof-everysec-crash",
        "dev reshard, hearsay run reshard",
        "dev migration --out runs.json, --out-file"
    })
    void unknown_word_suggests_what_it_means(String typed, String meant) {
        var errors = new StringWriter();

        int exitCode =
                DevCommand.commandLine()
                        .setErr(new PrintWriter(errors, true))
                        .execute(typed.split(" ", -1));

        assertThat(exitCode).isEqualTo(2);
        assertThat(errors.toString()).contains("Did you mean: " + meant + "\n");
    }
}
