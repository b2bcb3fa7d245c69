package hearsay.simulations.launcher.command;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.simulations.evidence.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Checks which JDK the `hearsay` script selects.
class JdkSelectionIT {

    @TempDir Path home;

    @Test
    void jdk_25_is_preferred_to_newer_ones_found_before_and_after_it() throws Exception {
        Path foundFirst = installJdk("26.0.1");
        installJdk("25.0.2");
        installJdk("27");

        Path selected = select(Map.of("JAVA_HOME", foundFirst.toString()));

        assertThat(selected.resolve("release")).content().contains("JAVA_VERSION=\"25");
    }

    @Test
    void hearsay_java_home_overrides_the_preference() throws Exception {
        installJdk("25.0.2");
        Path named = installJdk("26.0.1");

        assertThat(select(Map.of("HEARSAY_JAVA_HOME", named.toString()))).isEqualTo(named);
    }

    /// Creates the files by which the script recognizes a JDK, in a directory that it searches.
    private Path installJdk(String version) throws IOException {
        Path jdk = home.resolve(".jdks").resolve(version);
        Path bin = Files.createDirectories(jdk.resolve("bin"));
        for (String program : List.of("java", "javac"))
            assertThat(Files.createFile(bin.resolve(program)).toFile().setExecutable(true))
                    .isTrue();
        Files.writeString(jdk.resolve("release"), "JAVA_VERSION=\"" + version + "\"\n");
        return jdk;
    }

    private Path select(Map<String, String> variables) throws Exception {
        var builder = new ProcessBuilder(Checkout.ROOT.resolve("hearsay").toString(), "jdk");
        builder.environment().remove("HEARSAY_JAVA_HOME");
        builder.environment().put("HOME", home.toString());
        builder.environment().putAll(variables);
        Process script = builder.redirectErrorStream(true).start();
        String output = new String(script.getInputStream().readAllBytes(), UTF_8);
        assertThat(script.waitFor()).as(output).isZero();
        return Path.of(output.strip());
    }
}
