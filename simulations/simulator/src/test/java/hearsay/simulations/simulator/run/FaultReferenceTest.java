package hearsay.simulations.simulator.run;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.simulations.faults.syntax.FaultKeywords;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

class FaultReferenceTest {

    @Test
    void reference_lists_every_fault_keyword() throws IOException {
        var page = Files.readString(Path.of("../../docs/reference/faults.md"));
        var table = page.substring(page.indexOf("## Keywords"));
        for (var keyword : FaultKeywords.PARSERS.keySet()) {
            assertThat(table).contains("`" + keyword + "`");
        }
    }
}
