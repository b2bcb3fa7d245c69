package hearsay.client;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.client.routing.ClusterClient;
import hearsay.gossip.routing.HashSlot;
import hearsay.node.link.Links;
import io.netty.handler.ssl.SslContext;
import java.io.File;
import java.io.IOException;
import java.io.StringWriter;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.tools.JavaFileObject;
import javax.tools.SimpleJavaFileObject;
import javax.tools.ToolProvider;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ReadmeTest {

    private static final Pattern JAVA_CODE_BLOCK = Pattern.compile("(?s)```java\\n(.*?)```");
    private static final Pattern IMPORT = Pattern.compile("(?m)^import .*\\n");

    @TempDir Path tempDir;

    @Test
    void documentation_examples_compile() throws IOException {
        var matcher =
                JAVA_CODE_BLOCK.matcher(Files.readString(Path.of("../docs/guides/patterns.md")));
        var examples = matcher.results().map(match -> match.group(1)).toList();
        assertThat(examples).isNotEmpty();
        assertThat(compile(examples)).isEmpty();
    }

    /// Compiles the examples with the imports that the page shows. Returns the compiler's output,
    /// or "" on success.
    private String compile(List<String> examples) throws IOException {
        var source = new StringBuilder();
        for (var example : examples)
            IMPORT.matcher(example).results().forEach(line -> source.append(line.group()));
        source.append("class Examples {\n");
        for (int i = 0; i < examples.size(); i++) {
            var statements = IMPORT.matcher(examples.get(i)).replaceAll("");
            source.append("void example%d() {\n%s}\n".formatted(i, statements));
        }
        source.append('}');
        var file =
                new SimpleJavaFileObject(
                        URI.create("string:///Examples.java"), JavaFileObject.Kind.SOURCE) {
                    @Override
                    public CharSequence getCharContent(boolean ignoreErrors) {
                        return source;
                    }
                };
        var diagnostics = new StringWriter();
        var options = List.of("-proc:none", "-d", tempDir.toString(), "-cp", classPath());
        var compiler = ToolProvider.getSystemJavaCompiler();
        boolean success =
                compiler.getTask(diagnostics, null, null, options, null, List.of(file)).call();
        return success ? "" : diagnostics.toString();
    }

    /// Returns the class path for the types that the examples use, directly or in signatures.
    private static String classPath() {
        return Stream.of(
                        ClusterClient.class,
                        Links.class,
                        HashSlot.class,
                        NullMarked.class,
                        SslContext.class)
                .map(type -> type.getProtectionDomain().getCodeSource().getLocation())
                .map(url -> Path.of(URI.create(url.toString())).toString())
                .collect(Collectors.joining(File.pathSeparator));
    }
}
