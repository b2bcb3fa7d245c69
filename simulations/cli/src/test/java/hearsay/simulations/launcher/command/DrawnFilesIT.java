package hearsay.simulations.launcher.command;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import hearsay.client.connection.Reply;
import hearsay.node.config.ConfigTokenizer;
import hearsay.node.host.FreePorts;
import hearsay.simulations.Launcher;
import hearsay.simulations.launcher.process.ProcessDirectory;
import hearsay.simulations.launcher.program.NodeAccess;
import hearsay.simulations.launcher.program.RespConnection;
import hearsay.simulations.launcher.program.RespConnection.ErrorReplyException;
import hearsay.tiers.ExternalTools;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Gives drawn configuration files to `up` and to a plain Redis 7.2. Both must refuse a file, or
/// have the same settings except for those that `up` names. The properties `hearsay.seed` and
/// `hearsay.files` choose another draw.
class DrawnFilesIT {

    private static final long SEED = Long.getLong("hearsay.seed", 1);
    private static final int FILE_COUNT = Integer.getInteger("hearsay.files", 20);
    private static final int PLAIN_PORT = FreePorts.reserveRangeWithBuses(4);
    private static final int LAUNCH_PORT = PLAIN_PORT + 1;
    private static final int SENTINEL_PORT = PLAIN_PORT + 2;
    private static final List<String> MASTER_FIELDS =
            List.of(
                    "name",
                    "quorum",
                    "down-after-milliseconds",
                    "failover-timeout",
                    "parallel-syncs");

    @TempDir private Path root;

    private final Path server = ExternalTools.requireServer("redis-7.2");
    private final Map<String, Integer> counts = new TreeMap<>();

    @Test
    void a_launch_has_the_settings_of_a_plain_server_or_both_refuse() throws Exception {
        var softly = new SoftAssertions();
        var seeds = new SplittableRandom(SEED);
        for (int i = 0; i < FILE_COUNT; i++) {
            Path directory = Files.createDirectory(root.resolve("" + i));
            boolean isSentinel = i % 5 == 4;
            Path file =
                    new DrawnConfig(seeds.split(), directory, isSentinel)
                            .write(startOf(directory, isSentinel));
            var output = new StringWriter();
            Optional<Map<String, String>> launched = launch(file, isSentinel, output);
            // A plain Sentinel rewrites its file, so it comes second.
            Optional<Map<String, String>> plain = startPlain(file, isSentinel);
            String about = "file %s of seed %s: %s".formatted(i, SEED, output);
            softly.assertThat(launched.isPresent()).as(about).isEqualTo(plain.isPresent());
            counts.merge(
                    (isSentinel ? "sentinel.conf " : "redis.conf ")
                            + (plain.isPresent() ? "accepted" : "refused"),
                    1,
                    Integer::sum);
            if (launched.isPresent() && plain.isPresent())
                softly.assertThat(
                                unnamedDifferences(launched.get(), plain.get(), output.toString()))
                        .as(about)
                        .isEmpty();
        }
        System.out.println(counts);
        softly.assertAll();
    }

    private static List<String> startOf(Path directory, boolean isSentinel) {
        List<String> lines =
                new ArrayList<>(
                        List.of(
                                "port " + PLAIN_PORT,
                                "bind 127.0.0.1",
                                "dir " + directory,
                                "pidfile pid",
                                "logfile \"\""));
        if (isSentinel) lines.add("sentinel monitor shop 127.0.0.1 %s 1".formatted(PLAIN_PORT + 3));
        return lines;
    }

    private static List<String> unnamedDifferences(
            Map<String, String> launched, Map<String, String> plain, String output) {
        String changes =
                output.lines()
                        .filter(line -> line.startsWith("Left out"))
                        .findFirst()
                        .orElseThrow();
        List<String> named = List.of(changes.split("[\\s,.:]+", -1));
        return Stream.concat(launched.keySet().stream(), plain.keySet().stream())
                .distinct()
                .filter(name ->
                        !named.contains(name.equals("user " + LauncherUser.NAME) ? "user" : name))
                .filter(name -> !Objects.equals(launched.get(name), plain.get(name)))
                .map(name -> "%s: %s, not %s".formatted(name, launched.get(name), plain.get(name)))
                .toList();
    }

    private Optional<Map<String, String>> launch(Path file, boolean isSentinel, StringWriter output)
            throws IOException {
        Path launch = root.resolve("launch");
        List<String> arguments =
                new ArrayList<>(
                        List.of(
                                "up",
                                "" + file,
                                "--dir",
                                "" + launch,
                                "--on",
                                "" + server,
                                "--replicas",
                                "0",
                                "--port",
                                "" + LAUNCH_PORT,
                                "--timeout",
                                "120"));
        if (isSentinel)
            arguments.addAll(List.of("--sentinels", "1", "--sentinel-port", "" + SENTINEL_PORT));
        try {
            if (execute(arguments, output) != 0) return Optional.empty();
            int port = isSentinel ? SENTINEL_PORT : LAUNCH_PORT;
            return Optional.of(
                    settingsOf(
                            port,
                            isSentinel,
                            new ProcessDirectory(launch.resolve("" + port)).access()));
        } finally {
            execute(List.of("down", "--purge", "--dir", "" + launch), new StringWriter());
        }
    }

    private Optional<Map<String, String>> startPlain(Path file, boolean isSentinel)
            throws Exception {
        List<String> command = new ArrayList<>(List.of("" + server, "" + file));
        if (isSentinel) command.add("--sentinel");
        Process process =
                new ProcessBuilder(command)
                        .directory(file.getParent().toFile())
                        .redirectErrorStream(true)
                        .start();
        try (var log = process.inputReader(ISO_8859_1)) {
            if (log.lines().noneMatch(line -> line.matches(".*(Ready to accept|\\+monitor).*")))
                return Optional.empty();
            for (String password : DrawnConfig.passwords())
                try {
                    return Optional.of(
                            settingsOf(
                                    PLAIN_PORT,
                                    isSentinel,
                                    new NodeAccess("", password, Optional.empty())));
                } catch (ErrorReplyException _) {
                    // Only the server knows which password it has read.
                }
            throw new AssertionError("no password opens the plain server of " + file);
        } finally {
            process.destroyForcibly().waitFor();
        }
    }

    private static Map<String, String> settingsOf(int port, boolean isSentinel, NodeAccess access)
            throws IOException {
        try (RespConnection node = access.connect("127.0.0.1", port, 10_000)) {
            node.call("PING");
            List<String> pairs =
                    isSentinel ? ask(node, "SENTINEL MASTER shop") : ask(node, "CONFIG GET *");
            Map<String, String> settings = new TreeMap<>();
            for (int i = 0; i < pairs.size(); i += 2) settings.put(pairs.get(i), pairs.get(i + 1));
            if (isSentinel) settings.keySet().retainAll(MASTER_FIELDS);
            else
                for (String user : ask(node, "ACL LIST"))
                    settings.put("user " + user.split(" ", -1)[1], user);
            return settings;
        }
    }

    private static List<String> ask(RespConnection node, String command) throws IOException {
        return node.exchange(ConfigTokenizer.splitText(command)).items().stream()
                .map(Reply::pretty)
                .map(text -> text.substring(1, text.length() - 1))
                .toList();
    }

    private static int execute(List<String> arguments, StringWriter output) {
        return Launcher.commandLine()
                .setOut(new PrintWriter(output, true))
                .setErr(new PrintWriter(output, true))
                .execute(arguments.toArray(String[]::new));
    }
}
