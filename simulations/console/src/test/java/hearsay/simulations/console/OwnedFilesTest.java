package hearsay.simulations.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class OwnedFilesTest {

    @TempDir private Path directory;

    @Test
    void replaces_its_own_file_until_the_user_changes_it() throws IOException {
        write("first");
        write("second");
        Files.writeString(directory.resolve("7000.log"), "the user's");

        assertThatThrownBy(() -> write("third")).hasMessageContaining("has been changed");
        assertThat(directory.resolve("7000.log")).hasContent("the user's");
    }

    @Test
    void keeps_a_file_that_it_did_not_write() throws IOException {
        Files.writeString(directory.resolve("7000.log"), "the user's");

        assertThatThrownBy(() -> write("first")).hasMessageContaining("Hearsay did not write");
        assertThat(new OwnedFiles(directory, name -> true).findConflict(List.of("7000.log")))
                .isEmpty();
    }

    private void write(String text) throws IOException {
        new OwnedFiles(directory, name -> false)
                .write(
                        List.of("7000.log"),
                        () -> Files.writeString(directory.resolve("7000.log"), text));
    }
}
