package hearsay.simulations.virtual.jvm.jdk;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.lang.instrument.Instrumentation;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.jar.Attributes;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import org.jspecify.annotations.Nullable;

/// Obtains this JVM's [Instrumentation], by loading an agent on first use.
public final class Agent {

    /// The only feature release whose internals the patches match.
    public static final int SUPPORTED_JDK = 25;

    private static final String MAIN_CLASS = Agent.class.getPackageName() + ".AgentMain";

    private static @Nullable Instrumentation instrumentation;

    private Agent() {}

    /// Uses the instrumentation of an agent from the command line, so that none has to be loaded.
    public static synchronized void use(Instrumentation granted) {
        instrumentation = granted;
    }

    /// @throws IllegalStateException if this JVM is not supported, or refuses the agent
    public static synchronized Instrumentation instrumentation() {
        if (Runtime.version().feature() != SUPPORTED_JDK)
            throw new IllegalStateException(
                    "Client libraries run in virtual time only on JDK %s, but this is JDK %s. Run these tests on JDK %s."
                            .formatted(SUPPORTED_JDK, Runtime.version().feature(), SUPPORTED_JDK));
        if (instrumentation == null) instrumentation = load();
        return instrumentation;
    }

    private static Instrumentation load() {
        try {
            Path jar = Files.createTempFile("hearsay-agent", ".jar");
            jar.toFile().deleteOnExit();
            writeJar(jar);
            attach(jar);
            // The JVM loads an agent with the system class loader, which may not be ours.
            var main = Class.forName(MAIN_CLASS, true, ClassLoader.getSystemClassLoader());
            return (Instrumentation)
                    Objects.requireNonNull(main.getMethod("instrumentation").invoke(null));
        } catch (IOException | ReflectiveOperationException e) {
            throw new IllegalStateException(
                    "Could not load Hearsay's agent. Use a full JDK, and start it with -XX:+EnableDynamicAgentLoading and without -XX:+DisableAttachMechanism. The cause: "
                            + e.getMessage(),
                    e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("Interrupted while loading Hearsay's agent", e);
        }
    }

    private static void writeJar(Path jar) throws IOException {
        var manifest = new Manifest();
        var attributes = manifest.getMainAttributes();
        attributes.put(Attributes.Name.MANIFEST_VERSION, "1.0");
        attributes.putValue("Agent-Class", MAIN_CLASS);
        attributes.putValue("Can-Retransform-Classes", "true");
        String entry = MAIN_CLASS.replace('.', '/') + ".class";
        try (var out = new JarOutputStream(Files.newOutputStream(jar), manifest);
                var in = Agent.class.getResourceAsStream("/" + entry)) {
            out.putNextEntry(new JarEntry(entry));
            Objects.requireNonNull(in, entry).transferTo(out);
        }
    }

    private static void attach(Path jar) throws IOException, InterruptedException {
        var builder =
                new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:TieredStopAtLevel=1",
                        "-cp",
                        jar.toString(),
                        MAIN_CLASS,
                        Long.toString(ProcessHandle.current().pid()),
                        jar.toString());
        // Options meant for this JVM, such as a debugger's port, would break the helper.
        builder.environment()
                .keySet()
                .removeAll(List.of("JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "_JAVA_OPTIONS"));
        var helper = builder.redirectErrorStream(true).start();
        String output = new String(helper.getInputStream().readAllBytes(), UTF_8);
        if (helper.waitFor() != 0) throw new IOException(output.lines().findFirst().orElse(""));
    }
}
