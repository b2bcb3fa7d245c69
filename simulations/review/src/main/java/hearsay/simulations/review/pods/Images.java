package hearsay.simulations.review.pods;

import static hearsay.simulations.review.pods.StagedFiles.EXECUTABLE;
import static hearsay.simulations.review.pods.StagedFiles.READABLE;

import hearsay.simulations.console.CommandFailedException;
import hearsay.simulations.launcher.program.LocalSystem;
import hearsay.simulations.review.manifest.Image;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Stand-ins for container images, made of this machine's programs. No image is pulled.
///
/// An Alpine image gets BusyBox. Any other gets the essential programs of Debian, which its slim
/// images have. Every other word of the scripts becomes a program that reports its call and fails,
/// so that a missing program is noticed even if the script discards the error.
final class Images {

    private static final List<String> DEBIAN_PROGRAMS =
            Sandbox.words(
                    "[ awk base64 basename bash cat chmod cmp comm cp cut dash date dd df diff dirname du echo egrep env expr false fgrep find flock fold getent grep gzip head hostname id install ln ls md5sum mkdir mkfifo mktemp mv nice nohup nproc od paste printenv printf pwd readlink realpath rev rm rmdir sed seq setsid sh sha1sum sha256sum sha512sum shuf sleep sort stat sync tac tail tar tee test timeout touch tr true truncate uname uniq wc whoami xargs yes");

    /// These applets would give wrong answers: the copy has no DNS server and no outside world.
    private static final Set<String> OMITTED_APPLETS = Set.of("nslookup", "wget", "ping");

    private static final Pattern LIBRARY = Pattern.compile("(?m)^\\s*(\\S+) => (/.*) \\(0x");

    private static final String MISSING =
            """
            #!/bin/sh
            echo "${0##*/}" >>/.hearsay/report/missing
            echo "${0##*/}: not found" >&2
            exit 127
            """;

    /// The official images are built with protected mode off.
    private static final String UNPROTECT =
            """
            case " $* " in *protected-mode*|*" --sentinel "*|" -v "|" --version ") ;; *)
                files=/dev/null
                [ ! -f "$1" ] || files="$1 $(sed -n 's/^ *include  *//p' "$1" | tr -d '"')"
                grep -qsi '^ *protected-mode' $files || set -- "$@" --protected-mode no
            esac
            """;

    private static final String ENTRYPOINT =
            """
            #!/bin/sh
            case "$1" in -*|*.conf) set -- redis-server "$@"; esac
            exec "$@"
            """;

    private final Path stage;
    private final Map<String, ImageFiles> userFiles = new HashMap<>();
    private final Map<String, String> directories = new HashMap<>();

    Images(Path stage, ImageSources sources) {
        this.stage = stage;
        sources.filesByImage()
                .forEach((name, directory) -> userFiles.put(name, ImageFiles.list(directory)));
        Path server = sources.server();
        Path cli =
                Stream.of(
                                server.toString().contains("valkey") ? "valkey-cli" : "redis-cli",
                                "redis-cli")
                        .map(server::resolveSibling)
                        .filter(Files::isExecutable)
                        .findFirst()
                        .orElseThrow(() ->
                                CommandFailedException.usage(
                                        "There is no redis-cli or valkey-cli next to %s. Install it."
                                                .formatted(server)));
        install(server, "server");
        install(cli, "cli");
        for (String family : List.of("redis-", "valkey-")) {
            StagedFiles.link(stage.resolve("server/bin/" + family + "cli"), "cli");
            for (String name : List.of("server", "sentinel", "check-rdb", "check-aof"))
                StagedFiles.link(stage.resolve("server/bin/" + family + name), "server");
        }
        StagedFiles.write(stage.resolve("server/missing"), MISSING, EXECUTABLE);
    }

    /// Copies a program with the libraries that the sandbox does not show.
    private void install(Path program, String name) {
        StagedFiles.copy(program, stage.resolve("server/bin/" + name));
        String libraries =
                LocalSystem.run(List.of("sh", "-c", "ldd \"$0\" || true", realPath(program)), "");
        LIBRARY.matcher(libraries)
                .results()
                .forEach(library -> {
                    Path copy =
                            stage.resolve("server/lib")
                                    .resolve(Path.of(library.group(1)).getFileName());
                    if (Sandbox.LIBRARY_DIRECTORIES.stream()
                                    .noneMatch(Path.of(library.group(2))::startsWith)
                            && !Files.exists(copy))
                        StagedFiles.copy(Path.of(library.group(2)), copy);
                });
    }

    /// Returns the directory in the stage that has the image's root directory.
    synchronized String directoryOf(Image image) {
        return directories.computeIfAbsent(
                image.reference(), _ -> build(image, "image/" + directories.size()));
    }

    Map<String, String> variablesOf(Image image) {
        ImageFiles files = userFiles.get(image.name());
        return files == null ? Map.of() : files.variables();
    }

    private String build(Image image, String directory) {
        Path root = stage.resolve(directory);
        for (String path : List.of("tmp", "data", "opt", "run", "root", "var/tmp", "usr/sbin"))
            StagedFiles.directory(root.resolve(path));
        Path bin = root.resolve("usr/bin");
        // All files belong to the container's user, because the sandbox has only one.
        for (String name : List.of("chown", "chgrp"))
            StagedFiles.write(bin.resolve(name), "#!/bin/sh\n", EXECUTABLE);
        if (image.isAlpine() || image.name().matches("busybox|alpine")) {
            Path busybox = Sandbox.systemProgram("busybox").orElseThrow();
            LocalSystem.run(List.of(busybox.toString(), "--list"), "")
                    .lines()
                    .filter(applet -> !OMITTED_APPLETS.contains(applet))
                    .forEach(applet -> linkProgram(bin.resolve(applet), "busybox"));
            linkProgram(bin.resolve("getent"), "getent");
        } else for (String name : DEBIAN_PROGRAMS) linkProgram(bin.resolve(name), name);
        if (image.name().matches("(redis|valkey).*") || !image.hasShellTools())
            addServer(image, root);
        if (image.isBitnami()) {
            linkProgram(bin.resolve("openssl"), "openssl");
            String product = image.name().replace("-cluster", "");
            for (String path : List.of("etc", "tmp", "logs"))
                if (product.matches("[\\w-]+"))
                    StagedFiles.directory(root.resolve("opt/bitnami/" + product + "/" + path));
        }
        StagedFiles.link(root.resolve("bin"), "usr/bin");
        StagedFiles.link(root.resolve("sbin"), "usr/sbin");
        StagedFiles.link(root.resolve("var/run"), "/run");
        StagedFiles.link(root.resolve("etc/hosts"), "/.hearsay/net/hosts");
        Map.of(
                        "nsswitch.conf", "hosts: files\n",
                        "host.conf", "multi on\n",
                        "passwd", "root:x:0:0::/root:/bin/sh\nredis:x:999:999::/data:/bin/sh\n",
                        "group", "root:x:0:\nredis:x:999:\n")
                .forEach((name, text) ->
                        StagedFiles.write(root.resolve("etc/" + name), text, READABLE));
        ImageFiles files = userFiles.get(image.name());
        if (files != null) files.addTo(root);
        return directory;
    }

    private static void addServer(Image image, Path root) {
        Path bin = root.resolve("usr/local/bin");
        for (String family : List.of("redis-", "valkey-"))
            for (String name : List.of("server", "sentinel", "cli", "check-rdb", "check-aof"))
                if (!image.lacks(family + name))
                    StagedFiles.write(
                            bin.resolve(family + name),
                            "#!/bin/sh\n%sLD_LIBRARY_PATH=/.hearsay/server/lib exec /.hearsay/server/bin/%s \"$@\"\n"
                                    .formatted(
                                            name.equals("server") && image.isOfficial()
                                                    ? UNPROTECT
                                                    : "",
                                            family + name),
                            EXECUTABLE);
        if (image.isOfficial())
            StagedFiles.write(bin.resolve("docker-entrypoint.sh"), ENTRYPOINT, EXECUTABLE);
    }

    private static void linkProgram(Path link, String name) {
        Sandbox.systemProgram(name)
                .map(Images::realPath)
                .filter(path -> path.matches("(/usr)?/bin/.*|/usr/lib.*"))
                .ifPresent(path ->
                        StagedFiles.link(link, path.replaceFirst("^(/usr)?/bin/", "/.hearsay$0")));
    }

    /// Returns bubblewrap's arguments for the files that all images share.
    static List<String> sharedMounts() {
        List<String> arguments =
                new ArrayList<>(List.of("--ro-bind", "/stage/server", "/.hearsay/server"));
        for (String path : List.of("/bin", "/usr/bin"))
            arguments.addAll(List.of("--ro-bind", path, "/.hearsay" + path));
        for (String path : Sandbox.LIBRARY_DIRECTORIES)
            arguments.addAll(List.of("--ro-bind-try", path, path));
        return arguments;
    }

    private static String realPath(Path path) {
        try {
            return path.toRealPath().toString();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
