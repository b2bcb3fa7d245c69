package hearsay.simulations.dev.experiment.pods;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.node.config.StockConfig;
import hearsay.node.host.FreePorts;
import hearsay.simulations.claims.plain.ServerProcess;
import hearsay.simulations.simulator.run.syntax.ScenarioCatalogue;
import hearsay.simulations.simulator.world.World;
import hearsay.simulations.simulator.world.doubt.Doubt;
import hearsay.simulations.simulator.world.doubt.Doubt.Kind;
import hearsay.tiers.ComputeOnly;
import hearsay.tiers.ExternalTools;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Compares CONFIG GET * of a plain server with that of its copy in every study. The study gets
/// what redis-cli prints, or the server's file. `-Dhearsay.copies.seed` draws other settings.
@ComputeOnly
class CopiedSettingsIT {
    private static final int DEPLOYMENTS = 18;
    private static final List<String> VERSIONS = List.of("redis-7.2", "redis-8.8", "valkey-9.1");

    /// Matches the addresses and files, which every answer about a copy calls its own.
    private static final String IDENTITY =
            "(cluster-)?port|bind|protected-mode|dir|unixsocket|hash-seed";

    private static final List<String> CHANGES =
            """
            save ""|save 900 1|appendonly yes|appendfsync always|rdb-del-sync-files yes|rdbcompression no
            client-output-buffer-limit replica 512mb 128mb 120|client-output-buffer-limit pubsub 8mb 2mb 10
            repl-backlog-size 64mb|repl-timeout 30|repl-diskless-sync no|repl-diskless-sync-delay 1
            repl-diskless-load swapdb|repl-ping-replica-period 3|replica-serve-stale-data no
            min-replicas-to-write 1|min-replicas-max-lag 4|cluster-node-timeout 7000
            cluster-require-full-coverage no|cluster-replica-validity-factor 3|cluster-migration-barrier 2
            maxmemory 1gb|maxmemory-policy allkeys-lru|maxclients 900|timeout 300|tcp-keepalive 60|hz 20
            lazyfree-lazy-expire yes|lazyfree-lazy-eviction no|hash-max-listpack-entries 64|databases 4
            notify-keyspace-events Ex|loglevel warning|slowlog-max-len 10|stop-writes-on-bgsave-error no
            shutdown-timeout 3|busy-reply-threshold 1000|replica-priority 50
            """
                    .lines()
                    .flatMap(line -> Stream.of(line.split("\\|")))
                    .toList();

    private enum Mode {
        CLUSTER,
        SENTINEL,
        ALONE
    }

    private final Map<String, Integer> named = new TreeMap<>();
    private final List<String> unnamed = new ArrayList<>();
    private int equalCount;
    private int lackingCount;

    @Test
    void the_copy_has_every_setting_that_the_answer_does_not_name(@TempDir Path directory)
            throws Exception {
        var random = new SplittableRandom(Long.getLong("hearsay.copies.seed", 1));
        for (int i = 0; i < DEPLOYMENTS; i++) {
            Path own = directory.resolve("" + i);
            var mode = Mode.values()[i / 3 % 3];
            Map<String, String> original =
                    observe(VERSIONS.get(i % 3), mode, i >= DEPLOYMENTS / 2, own, random);
            for (String study : ScenarioCatalogue.names())
                if (study.startsWith("choose-")
                        && !(study.equals("choose-down-after") && mode == Mode.CLUSTER))
                    compare(study, own.resolve("input.txt"), original);
        }
        System.out.printf(
                "%s values are equal, and %s are unknown to the model. Named differences: %s%n",
                equalCount, lackingCount, named);

        assertThat(unnamed).isEmpty();
        assertThat(named)
                .doesNotContainKeys(
                        "save",
                        "rdb-del-sync-files",
                        "cluster-node-timeout",
                        "client-output-buffer-limit",
                        "min-replicas-to-write",
                        "min-replicas-max-lag");
    }

    /// Starts a server, writes the input of the studies, and returns the server's settings.
    private static Map<String, String> observe(
            String version, Mode mode, boolean pastesFile, Path directory, RandomGenerator random)
            throws Exception {
        int port = FreePorts.reserveRangeWithBuses(1);
        List<String> file = new ArrayList<>(List.of("bind 127.0.0.1", "port " + port));
        if (mode == Mode.CLUSTER) file.add("cluster-enabled yes");
        CHANGES.stream().filter(_ -> random.nextInt(4) == 0).forEach(file::add);
        try (var server =
                new ServerProcess(
                        ExternalTools.requireServer(version).toString(), directory, file)) {
            server.awaitLoaded();
            if (mode == Mode.CLUSTER) server.call("CLUSTER", "ADDSLOTSRANGE", "0", "16383");
            String members =
                    switch (mode) {
                        case CLUSTER -> server.call("CLUSTER", "NODES");
                        case SENTINEL ->
                                "$ cat sentinel.conf\nsentinel monitor shop 127.0.0.1 %s 1\nsentinel known-replica shop 127.0.0.2 %1$s\n"
                                        .formatted(port);
                        case ALONE -> "";
                    };
            String reply = configGet(port);
            String settings =
                    pastesFile
                            ? "$ cat redis.conf\n" + String.join("\n", file)
                            : "$ redis-cli config get '*'\n" + reply;
            Files.writeString(
                    directory.resolve("input.txt"),
                    members + settings + "\n$ redis-cli info\n" + server.call("INFO"));
            List<String> lines = reply.lines().toList();
            Map<String, String> values = new TreeMap<>();
            for (int i = 0; i < lines.size(); i += 2) values.put(lines.get(i), lines.get(i + 1));
            return values;
        } finally {
            FreePorts.releaseWithBuses(port);
        }
    }

    private static String configGet(int port) throws IOException {
        var client =
                new ProcessBuilder(
                                ExternalTools.require("redis-cli").toString(),
                                "-p",
                                "" + port,
                                "CONFIG",
                                "GET",
                                "*")
                        .start();
        return new String(client.getInputStream().readAllBytes(), UTF_8);
    }

    private void compare(String study, Path input, Map<String, String> original) {
        var settings =
                new TreeMap<>(
                        Map.of(
                                "like",
                                input.toString(),
                                "world.data.size",
                                "100mb",
                                "world.data.writes",
                                "10kb"));
        try (var world = new World(ScenarioCatalogue.scenario(study, settings).world(), 1)) {
            Map<String, String> copy =
                    Objects.requireNonNull(world.hosts().getFirst().components())
                            .server()
                            .settings()
                            .get(List.of("*"));
            List<String> differences =
                    world.doubts().stream()
                            .filter(doubt -> doubt.kind() == Kind.UNLIKE_COPY)
                            .map(Doubt::subject)
                            .toList();
            boolean isStandIn =
                    differences.stream().anyMatch(subject -> subject.startsWith("a stand-in"));
            String notes = world.doubts().stream().map(Doubt::text).toList().toString();
            original.forEach((alias, value) -> {
                String name = StockConfig.canonicalName(alias);
                if (name.matches(IDENTITY)) return;
                // A file does not show the directives that only a newer release has.
                if (!copy.containsKey(alias) && (notes.contains(alias) || isStandIn))
                    lackingCount++;
                else if (value.equals(copy.get(alias))) equalCount++;
                else if (differences.contains(name)) named.merge(name, 1, Integer::sum);
                else
                    unnamed.add(
                            "%s in %s: %s is '%s', but was '%s'"
                                    .formatted(input, study, name, copy.get(alias), value));
            });
        }
    }
}
