package hearsay.simulations.rules;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import javax.tools.ToolProvider;

/// Compiles a user's rules into the package `my`.
final class RulesCompiler {

    private RulesCompiler() {}

    /// @param bodies the members of each class, by its simple name
    static void compile(Path directory, Map<String, String> bodies) throws IOException {
        var arguments =
                new ArrayList<>(
                        List.of(
                                "-proc:none",
                                "-cp",
                                System.getProperty("java.class.path"),
                                "-d",
                                directory.toString()));
        Files.createDirectories(directory);
        for (var entry : bodies.entrySet()) {
            String source =
                    "package my; class %s implements hearsay.rules.ProtocolRules { %s }"
                            .formatted(entry.getKey(), entry.getValue());
            arguments.add(
                    Files.writeString(directory.resolve(entry.getKey() + ".java"), source)
                            .toString());
        }
        assertThat(
                        ToolProvider.getSystemJavaCompiler()
                                .run(null, null, null, arguments.toArray(String[]::new)))
                .isZero();
    }
}
