package hearsay.simulations.evidence;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Optional;

/// A release for tests of the `hearsay` script. The checkout's own script may start a build.
public final class Release {

    /// The release that CI has unpacked, with its AOT caches in `cache`.
    public static final Optional<Path> TRAINED =
            Optional.ofNullable(System.getProperty("hearsay.release")).map(Path::of);

    private Release() {}

    /// Links the trained release to this path, or else assembles one there from the build's jars.
    ///
    /// @return the path of the script
    public static Path install(Path release) throws IOException {
        if (TRAINED.isPresent()) Files.createSymbolicLink(release, TRAINED.get());
        else assemble(release);
        return release.resolve("bin/hearsay");
    }

    private static void assemble(Path release) throws IOException {
        Path app = Files.createDirectories(release.resolve("app"));
        for (String file :
                List.of(
                        "node/target/node.jar",
                        "node/target/jvm.options",
                        "sentinel/target/sentinel.jar",
                        "simulations/cli/target/simulations.jar"))
            Files.copy(Checkout.ROOT.resolve(file), app.resolve(Path.of(file).getFileName()));
        Files.createSymbolicLink(
                app.resolve("lib"), Checkout.ROOT.resolve("simulations/cli/target/lib"));
        Files.createSymbolicLink(
                app.resolve("options"), Checkout.ROOT.resolve("simulations/cli/src/main/options"));
        Files.writeString(app.resolve("commit"), "unreleased\n");
        Path script = Files.createDirectories(release.resolve("bin")).resolve("hearsay");
        Files.copy(Checkout.ROOT.resolve("hearsay"), script, StandardCopyOption.COPY_ATTRIBUTES);
    }
}
