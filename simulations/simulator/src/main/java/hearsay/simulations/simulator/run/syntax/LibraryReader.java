package hearsay.simulations.simulator.run.syntax;

import hearsay.simulations.faults.fault.Quantities;
import hearsay.simulations.faults.syntax.ScenarioSection;
import hearsay.simulations.simulator.load.workload.ConnectionOptions;
import hearsay.simulations.simulator.load.workload.ConnectionOptions.Mode;
import hearsay.simulations.simulator.load.workload.Library;
import hearsay.simulations.simulator.load.workload.LibraryOptions;
import hearsay.simulations.simulator.world.WorldPlan;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// Parses and formats the keys of `connection` that describe the library of a workload.
///
/// ```
/// connection { library = lettuce, offline-queue = yes, refresh = off, adaptive-refresh = yes }
/// connection { library = jedis, attempts = 5, pool-size = 8, refresh = off }
/// ```
final class LibraryReader {

    private static final String LIBRARY = "library";
    private static final String ATTEMPTS = "attempts";
    private static final String POOL_SIZE = "pool-size";
    private static final String OFFLINE_QUEUE = "offline-queue";
    private static final String REFRESH = "refresh";
    private static final String ADAPTIVE = "adaptive-refresh";
    private static final String NO_LIMIT = "none";

    /// The value of `library` that imitates none.
    static final String OWN_CLIENT = "hearsay";

    private LibraryReader() {}

    /// Returns the mode, whose default is that of the library.
    static Mode readMode(ScenarioSection section) {
        return section.enumValue(
                "mode",
                isOwn(section)
                        ? Mode.SHARED
                        : section.read(LIBRARY, Library.LETTUCE, Library::parse).mode());
    }

    static boolean isImitation(ScenarioSection section) {
        return section.has(LIBRARY) && !isOwn(section);
    }

    static boolean isOwn(ScenarioSection section) {
        return section.text(LIBRARY, "").equals(OWN_CLIENT);
    }

    static Optional<LibraryOptions> read(
            ScenarioSection section, Mode mode, boolean retries, WorldPlan world) {
        if (isOwn(section)) return Optional.empty();
        var library =
                section.read(
                        LIBRARY,
                        mode == Mode.POOLED ? Library.REDIS_PY : Library.LETTUCE,
                        Library::parse);
        boolean hasSentinels = !world.sentinelPlan().isNone();
        // A pool that names no library leaves all retries to the application.
        int attempts =
                section.integer(
                        ATTEMPTS,
                        section.has(LIBRARY)
                                ? library.defaultAttempts(world.isCluster(), hasSentinels)
                                : 1);
        int poolSize =
                section.text(POOL_SIZE, "").equals(NO_LIMIT)
                        ? LibraryOptions.UNBOUNDED_POOL
                        : section.integer(POOL_SIZE, library.defaultPoolSize());
        boolean offlineQueue = section.flag(OFFLINE_QUEUE, true);
        Optional<Duration> refresh =
                section.read(REFRESH, Optional.empty(), ConnectionReader::parseTimeout);
        boolean adaptive = section.flag(ADAPTIVE, true);
        if (!retries) {
            for (String key : List.of(ATTEMPTS, POOL_SIZE, OFFLINE_QUEUE, REFRESH, ADAPTIVE))
                refuse(section, key, "a library, such as library = lettuce");
            return Optional.empty();
        }
        if (mode != library.mode())
            refuse(
                    section,
                    LIBRARY,
                    "mode = %s for %s; remove mode"
                            .formatted(ScenarioSection.keyword(library.mode()), library.title()));
        if (mode != Mode.POOLED)
            for (String key : List.of(ATTEMPTS, POOL_SIZE))
                refuse(section, key, "a pool; expected library = jedis or redis-py");
        if (mode != Mode.SHARED)
            refuse(
                    section,
                    OFFLINE_QUEUE,
                    "a shared connection; expected library = lettuce or ioredis");
        if (mode != Mode.SHARED || library != Library.LETTUCE)
            refuse(section, ADAPTIVE, "library = lettuce; the others always refresh after errors");
        if (mode == Mode.PER_REQUEST) return Optional.empty();
        return section.build(() ->
                new LibraryOptions(library, attempts, poolSize, offlineQueue, refresh, adaptive));
    }

    private static void refuse(ScenarioSection section, String key, String need) {
        if (section.has(key)) section.errors().add(section.originOf(key), key + " needs " + need);
    }

    /// Returns the keys of a workload with `retry`, each with a leading comma.
    static String format(ConnectionOptions options) {
        if (options.mode() == Mode.PER_REQUEST && !options.namesIdealClient()) return "";
        return options.library()
                .map(LibraryReader::formatLibrary)
                .orElse(", library = " + OWN_CLIENT);
    }

    private static String formatLibrary(LibraryOptions options) {
        String poolSize =
                options.poolSize() == LibraryOptions.UNBOUNDED_POOL
                        ? NO_LIMIT
                        : Integer.toString(options.poolSize());
        return ", library = %s, %s, refresh = %s%s"
                .formatted(
                        options.kind().keyword(),
                        options.kind().mode() == Mode.POOLED
                                ? "attempts = %s, pool-size = %s"
                                        .formatted(options.attempts(), poolSize)
                                : "offline-queue = " + (options.offlineQueue() ? "yes" : "no"),
                        options.refresh().map(Quantities::of).orElse(ConnectionReader.NO_TIMEOUT),
                        options.adaptiveRefresh() ? "" : ", adaptive-refresh = no");
    }
}
