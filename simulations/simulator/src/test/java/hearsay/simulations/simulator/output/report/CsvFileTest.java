package hearsay.simulations.simulator.output.report;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CsvFileTest {

    @Test
    void no_cell_is_a_formula_with_any_separator(@TempDir Path directory) throws IOException {
        Path file = directory.resolve("a.csv");
        try (var out = new CsvFile(file)) {
            out.writeRow(List.of("=SUM(1+1)", " @a", "-1.5", "a;=b", "a b", "", "\"a\", b"));
        }

        assertThat(file)
                .content()
                .isEqualTo("'=SUM(1+1),' @a,-1.5,\"a;=b\",a b,,\"\"\"a\"\", b\"\n");
    }
}
