package hearsay.node.command;

import hearsay.node.version.ServerVersion;
import hearsay.node.version.Since;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;

/// Prints the version table in compatibility.md: how many commands each version has, and which are
/// not implemented. [CommandTableTest] checks that all Redis 7.2 commands are implemented.
final class NewerCommands {

    /// The server release that was queried for each version's replies.
    private static final Map<ServerVersion, String> REFERENCE_RELEASES =
            Map.of(
                    ServerVersion.REDIS_7_2_11, "7.2.8",
                    ServerVersion.REDIS_7_4_7, "7.4.7",
                    ServerVersion.REDIS_8_4_0, "8.6.2",
                    ServerVersion.VALKEY_8_0_9, "8.0.1",
                    ServerVersion.VALKEY_9_0_3, "9.0.3",
                    ServerVersion.VALKEY_9_1_0, "9.1.0");

    /// Internal commands that redis-servers and valkey-servers send to each other.
    private static final Set<String> INTERNAL_COMMANDS = Set.of("CLUSTER SYNCSLOTS", "TRIMSLOTS");

    /// Unimplemented options of implemented commands.
    private static final Map<String, Since> UNIMPLEMENTED_OPTIONS =
            new TreeMap<>(
                    Map.of(
                            "BGSAVE CANCEL", new Since("-", "8.1"),
                            "GEOSEARCH BYPOLYGON", new Since("-", "9.0"),
                            "GEOSEARCHSTORE BYPOLYGON", new Since("-", "9.0")));

    private NewerCommands() {}

    public static void main(String[] arguments) {
        System.out.print(renderMarkdown());
    }

    /// Returns the commands added after Redis 7.2, as reported by the reference servers.
    static Map<String, Since> loadCommands() {
        var commands = new TreeMap<String, Since>();
        try (var resource =
                Objects.requireNonNull(
                        NewerCommands.class.getResourceAsStream("newer-commands.tsv"))) {
            var text = new String(resource.readAllBytes(), StandardCharsets.UTF_8);
            text.lines()
                    .filter(line -> !line.startsWith("#"))
                    .map(line -> line.split("\t", -1))
                    .forEach(cells -> commands.put(cells[0], new Since(cells[1], cells[2])));
            return commands;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static String renderMarkdown() {
        var text =
                new StringBuilder(
                        "| version | command table compared with | commands | not implemented |\n|---|---|---|---|\n");
        int baseCount = RedisCommands.all().size();
        for (var version : ServerVersion.lines()) {
            var table = Commands.table(version);
            var implemented = new ArrayList<String>();
            var planned = new ArrayList<String>();
            var excluded = new ArrayList<String>();
            loadCommands()
                    .forEach((name, since) -> {
                        if (!since.isSupportedBy(version)) return;
                        boolean isImplemented =
                                table.findByFullName(name.replace(' ', '|')) != null;
                        (isImplemented
                                        ? implemented
                                        : INTERNAL_COMMANDS.contains(name) ? excluded : planned)
                                .add(name);
                    });
            int implementedCount = baseCount + implemented.size();
            int missingCount = planned.size() + excluded.size();
            UNIMPLEMENTED_OPTIONS.forEach((options, since) -> {
                if (since.isSupportedBy(version)) planned.add(options);
            });
            planned.addAll(excluded);
            text.append(
                    "| `%s` | %s | %d of %d | %s |\n"
                            .formatted(
                                    version.lineId(),
                                    REFERENCE_RELEASES.getOrDefault(version, "none"),
                                    implementedCount,
                                    implementedCount + missingCount,
                                    String.join(", ", planned)));
        }
        return text.toString();
    }
}
