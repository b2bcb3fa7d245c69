package hearsay.simulations.simulator.world.preload;

import static java.nio.charset.StandardCharsets.UTF_8;

import hearsay.simulations.simulator.world.binary.ServerException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// The C library that puts a server under the simulator's control. It is compiled on first use,
/// into the user's cache directory, under a name that depends on its sources. A package also has a
/// compiled copy, for machines without a compiler.
public final class PreloadLibrary {

    private static final List<String> SOURCES =
            List.of(
                    "preload.h",
                    "channel.c",
                    "clock.c",
                    "counter.c",
                    "descriptors.c",
                    "files.c",
                    "locks.c",
                    "machine.c",
                    "polling.c",
                    "process.c",
                    "signals.c",
                    "sockets.c",
                    "threads.c",
                    "unsupported.c");

    /// counter.c calls the C library while the loader is still relocating. With some linkers, the
    /// procedure linkage table is not ready by then.
    private static final List<String> OPTIONS =
            List.of(
                    "-std=gnu11",
                    "-D_GNU_SOURCE",
                    "-U_FORTIFY_SOURCE",
                    "-O2",
                    "-shared",
                    "-fPIC",
                    "-fno-plt");

    private static final List<String> ARCHITECTURES = List.of("amd64", "aarch64");

    private static @Nullable Path library;

    private PreloadLibrary() {}

    /// Compiles the library into the directory that is the only argument, when a package is built.
    public static void main(String[] args) throws IOException {
        compile(compiler(), Path.of(args[0], fileName()));
    }

    /// @throws ServerException if this machine cannot run or compile the library
    static synchronized Path path() {
        if (library != null) return library;
        requireSupported();
        try {
            Path file = cacheDirectory().resolve(fileName());
            if (!Files.exists(file)) compileOrCopy(file);
            library = file;
            return file;
        } catch (IOException e) {
            throw new ServerException(
                    "The library for real servers could not be written: %s. Set XDG_CACHE_HOME to a writable directory."
                            .formatted(e));
        }
    }

    /// @throws ServerException if the library cannot run on this machine
    static void requireSupported() {
        requireSupported(System.getProperty("os.name"), System.getProperty("os.arch"));
    }

    static void requireSupported(String system, String architecture) {
        if (system.equals("Linux") && ARCHITECTURES.contains(architecture)) return;
        String advice =
                system.startsWith("Mac")
                        ? "Run Hearsay in a Linux container (see \"On a Mac\" in docs/guides/real-servers.md)"
                        : "Use such a machine";
        throw new ServerException(
                "Real servers can be simulated only by Linux on x86-64 or arm64, but this is %s on %s. %s, or name no server to simulate the model."
                        .formatted(system, architecture, advice));
    }

    /// The name includes the architecture, because different machines may share a home directory.
    private static String fileName() throws IOException {
        return "preload-%s-%s.so".formatted(System.getProperty("os.arch"), digestOfSources());
    }

    private static String compiler() {
        return System.getenv().getOrDefault("CC", "cc");
    }

    /// Compiling comes first, because the package's copy needs a C library as new as its builder's.
    private static void compileOrCopy(Path target) throws IOException {
        try {
            compile(compiler(), target);
        } catch (ServerException noCompiler) {
            String home = System.getProperty("hearsay.node.home");
            if (home == null || !Files.exists(Path.of(home, fileName()))) throw noCompiler;
            Path draft = Files.createTempFile(target.getParent(), "preload", null);
            Files.copy(Path.of(home, fileName()), draft, StandardCopyOption.REPLACE_EXISTING);
            Files.move(draft, target, StandardCopyOption.ATOMIC_MOVE);
        }
    }

    private static Path cacheDirectory() throws IOException {
        String configured = System.getenv().getOrDefault("XDG_CACHE_HOME", "");
        Path cache =
                configured.isEmpty()
                        ? Path.of(System.getProperty("user.home"), ".cache")
                        : Path.of(configured);
        return Files.createDirectories(cache.resolve("hearsay").toAbsolutePath());
    }

    /// Compiles in a directory of its own, so that concurrent runs never see a partial file.
    static void compile(String compiler, Path target, String... moreOptions) throws IOException {
        Path directory = Files.createTempDirectory(target.getParent(), "preload");
        Path output = directory.resolve("preload.so");
        try {
            var command = new ArrayList<>(List.of(compiler, "-o", output.toString()));
            command.addAll(OPTIONS);
            command.addAll(List.of(moreOptions));
            for (String name : SOURCES) {
                Path source = Files.write(directory.resolve(name), read(name));
                if (name.endsWith(".c")) command.add(source.toString());
            }
            command.addAll(List.of("-ldl", "-lpthread"));
            runCompiler(command);
            Files.move(output, target, StandardCopyOption.ATOMIC_MOVE);
        } finally {
            for (String name : SOURCES) Files.deleteIfExists(directory.resolve(name));
            Files.deleteIfExists(output);
            Files.delete(directory);
        }
    }

    private static void runCompiler(List<String> command) {
        String problem;
        try {
            var result = CommandResult.of(new ProcessBuilder(command));
            if (result.status() == 0) return;
            problem = result.output();
        } catch (IOException e) {
            problem = String.valueOf(e.getMessage());
        }
        throw new ServerException(
                """
                Real servers need a small C library, which could not be compiled. Install a C compiler and the headers \
                of the C library (on Debian: apt-get install gcc libc6-dev), or name a compiler in CC.
                """
                        + problem.indent(4).stripTrailing());
    }

    private static String digestOfSources() throws IOException {
        try {
            var digest = MessageDigest.getInstance("SHA-256");
            digest.update(OPTIONS.toString().getBytes(UTF_8));
            for (String name : SOURCES) digest.update(read(name));
            return HexFormat.of().formatHex(digest.digest(), 0, 8);
        } catch (NoSuchAlgorithmException impossible) {
            throw new IllegalStateException(impossible);
        }
    }

    private static byte[] read(String name) throws IOException {
        try (InputStream source = PreloadLibrary.class.getResourceAsStream(name)) {
            return Objects.requireNonNull(source, name).readAllBytes();
        }
    }
}
