package hearsay.node.fuzz;

import hearsay.node.version.ServerVersion;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Compares the command statistics of two servers: calls, rejections and failures per command, and
/// the count of each error. Timings are ignored.
final class Counts {

    /// Commands that the fuzzer sends for its own purposes, so their call counts differ between the
    /// servers.
    private static final List<String> FUZZER_COMMANDS =
            List.of(
                    "select",
                    "type",
                    "hello",
                    "config|resetstat",
                    "info",
                    "debug",
                    "restore",
                    "del");

    private final ServerPair servers;

    Counts(ServerPair servers) {
        this.servers = servers;
    }

    @Nullable Mismatch findMismatch(int requestIndex) {
        var excluded = new HashSet<>(servers.outOfBandCommands());
        // Valkey 9.1 counts a CONFIG GET that it calls itself during DEBUG RELOAD.
        if (servers.version().line() == ServerVersion.VALKEY_9_1_0) excluded.add("config|get");
        for (var section : List.of("commandstats", "errorstats")) {
            var args = new String[] {"INFO", section};
            var actual = normalizeStats(servers.queryNode(args), excluded);
            var expected = normalizeStats(servers.queryRedis(args), excluded);
            if (!actual.equals(expected)) return new Mismatch(requestIndex, args, actual, expected);
        }
        return null;
    }

    private static String normalizeStats(String info, Set<String> excluded) {
        return Arrays.stream(info.split("\r\n"))
                .filter(line -> line.matches("(cmdstat|errorstat)_.*"))
                .filter(line ->
                        !FUZZER_COMMANDS.contains(commandName(line))
                                && !excluded.contains(commandName(line)))
                .map(line -> line.replaceAll("usec=\\d+,usec_per_call=[0-9.]+,", ""))
                .sorted()
                .collect(Collectors.joining("\n"));
    }

    private static String commandName(String line) {
        return line.replaceAll("cmdstat_|:.*", "");
    }
}
