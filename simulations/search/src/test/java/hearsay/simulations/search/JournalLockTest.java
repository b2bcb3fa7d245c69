package hearsay.simulations.search;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class JournalLockTest {

    @Test
    void two_searches_cannot_share_a_journal(@TempDir Path directory) throws IOException {
        try (var _ = new Journal(directory).lock()) {
            assertThatThrownBy(new Journal(directory)::lock)
                    .hasMessageContaining("Another search is using");
        }
        new Journal(directory).lock().close();
    }
}
