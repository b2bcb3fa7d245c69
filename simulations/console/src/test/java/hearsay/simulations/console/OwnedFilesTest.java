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
        assertThat(new OwnedFiles(directory, _ -> true).findConflict(List.of("7000.log")))
                .isEmpty();
    }

    private void write(String text) throws IOException {
        new OwnedFiles(directory, _ -> false)
                .write(
                        List.of("7000.log"),
                        () -> Files.writeString(directory.resolve("7000.log"), text));
    }

    @Test
    void new_result_deletes_only_the_unchanged_files_of_the_previous_one() throws IOException {
        writeEmpty(directory, "stale", "edited", "seed-1/", "seed-2/");
        for (String folder : List.of("seed-1", "seed-2", "other-result"))
            writeEmpty(directory.resolve(folder), "stale");
        for (String name : List.of("edited", "notes", "seed-2/notes"))
            Files.writeString(directory.resolve(name), "the user's");

        write("next");

        assertThat(directory.toFile().list())
                .containsOnly(
                        ".hearsay-files", "7000.log", "edited", "notes", "seed-2", "other-result");
        assertThat(directory.resolve("seed-2").toFile().list()).containsOnly("notes");
        assertThat(directory.resolve("other-result/stale")).exists();
    }

    @Test
    void list_deletes_nothing_outside_its_directory() throws IOException {
        writeEmpty(directory, "outside");
        Path out = Files.createDirectory(directory.resolve("out"));
        Files.createSymbolicLink(out.resolve("link"), directory);
        Files.writeString(
                out.resolve(".hearsay-files"), "- ../outside\n- ../\n- link/\n- link/outside\n");

        writeEmpty(out, "next");

        assertThat(directory.resolve("outside")).exists();
    }

    private static void writeEmpty(Path folder, String... names) throws IOException {
        new OwnedFiles(folder, _ -> false)
                .write(
                        List.of(names),
                        () -> {
                            for (String name : names)
                                if (!name.endsWith("/")) Files.createFile(folder.resolve(name));
                        });
    }
}
