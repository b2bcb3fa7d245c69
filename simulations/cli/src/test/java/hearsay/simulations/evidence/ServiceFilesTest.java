package hearsay.simulations.evidence;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// The compiler does not notice that a file in META-INF/services names a class that has moved.
class ServiceFilesTest {

    static List<Path> serviceFiles() throws IOException {
        List<Path> found = new ArrayList<>();
        for (Path sources : Checkout.sourceDirectories()) {
            Path directory = sources.resolve("main/resources/META-INF/services");
            if (!Files.isDirectory(directory)) continue;
            try (var files = Files.newDirectoryStream(directory, "hearsay.*")) {
                files.forEach(found::add);
            }
        }
        return found;
    }

    @ParameterizedTest
    @MethodSource("serviceFiles")
    void service_file_names_an_interface_and_its_implementation(Path file) throws Exception {
        assertThat(Class.forName(file.getFileName().toString()))
                .isAssignableFrom(Class.forName(Files.readString(file).strip()));
    }
}
