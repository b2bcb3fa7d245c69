package hearsay.simulations.explain;

import hearsay.simulations.explain.cause.Cause;
import hearsay.simulations.observer.eventlog.EventLogEntry;
import hearsay.simulations.observer.eventlog.EventNames;
import hearsay.simulations.observer.eventlog.WorldEvent;
import hearsay.simulations.simulator.experiment.runner.SeedRuns;
import hearsay.simulations.simulator.judge.history.LostWrites;
import hearsay.simulations.simulator.run.RunResult;
import hearsay.simulations.simulator.run.syntax.RealServers;
import hearsay.simulations.simulator.run.syntax.ScenarioFile;
import hearsay.simulations.simulator.world.binary.ServerProgram;
import java.io.Serializable;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.regex.Pattern;

/// An incident on real servers in virtual time: their logs, and what really happened.
///
/// @param logs each server's lines at the default level, `notice`, by port
/// @param millisWithoutMaster from the fault on 7000 to its return to service or the promotion of
///   another node; -1 if there was neither
/// @param hasCrash whether the simulator saw a process crash by itself
record SimulatedIncident(
        int seed,
        String release,
        int timeoutMillis,
        Map<String, List<String>> logs,
        long millisWithoutMaster,
        long lostWrites,
        boolean hasCrash)
        implements Serializable {

    static final String MASTER_IP = "10.0.27.88";

    private static final long serialVersionUID = 1L;
    private static final String MASTER = "7000";
    private static final Pattern TIME = Pattern.compile("@([-+]\\d+)?");
    private static final Pattern QUIET_LINE = Pattern.compile("^\\d+:\\w [^.]+\\.\\d{3} [-.] ");
    private static final Set<String> FAILURES =
            Set.of(
                    WorldEvent.CRASH,
                    WorldEvent.POWER_CUT,
                    WorldEvent.FATAL_ERROR,
                    WorldEvent.EXITED,
                    WorldEvent.PAUSE);

    IncidentRecipe recipe() {
        return IncidentRecipe.of(seed);
    }

    /// Returns whether a cause was planned, or is a consequence that the run shows to have
    /// happened.
    boolean has(Cause cause) {
        return cause == recipe().cause()
                || recipe().sideEffects().contains(cause)
                || (cause == Cause.CRASH && hasCrash)
                // A sync loop consists of failed syncs, and a log that is cut short shows only one.
                || (cause == Cause.FAILED_SYNC && recipe().cause() == Cause.SYNC_LOOP)
                // A power cut can leave half of a command at the end of the AOF.
                || (cause == Cause.DATA_DELETED
                        && recipe().faults().contains("power-cut")
                        && hasLogged("Truncating the AOF"))
                || (cause == Cause.CLUSTER_DOWN && hasLogged("Cluster state changed: fail"))
                || (cause == Cause.NO_ELIGIBLE_REPLICA
                        && hasLogged("-failover-abort-no-good-slave"));
    }

    private boolean hasLogged(String event) {
        return logs.values().stream().flatMap(List::stream).anyMatch(line -> line.contains(event));
    }

    /// Returns whether the master failed without closing its connections.
    boolean isSilent() {
        return recipe().faults().matches(".*(pause|isolate|mute|power-cut) = \"?7000.*");
    }

    static SimulatedIncident run(int seed, ServerProgram program) {
        var random = new SplittableRandom(seed);
        int timeoutSeconds = List.of(2, 5, 5, 15).get(random.nextInt(4));
        String text = scenario(IncidentRecipe.of(seed), timeoutSeconds, random);
        var scenario = ScenarioFile.read(text, "incident.conf", new TreeMap<>()).with(List.of());
        RunResult result =
                SeedRuns.of(RealServers.apply(scenario, List.of(Optional.of(program))), seed);
        var logs = new TreeMap<String, List<String>>();
        result.eventLog()
                .serverLogs()
                .forEach((port, log) ->
                        logs.put(
                                port,
                                log.toString()
                                        .lines()
                                        .filter(line -> !QUIET_LINE.matcher(line).find())
                                        .toList()));
        return new SimulatedIncident(
                seed,
                program.describe(),
                timeoutSeconds * 1000,
                logs,
                millisWithoutMaster(
                        result.eventLog().entries(), IncidentRecipe.of(seed).sentinels() == null),
                LostWrites.of(result.history()).size(),
                result.eventLog().entries().stream()
                        .anyMatch(entry ->
                                entry.is(WorldEvent.FATAL_ERROR)
                                        && entry.text()
                                                .matches(
                                                        "(?s)the process (crashed|gave up: .*unable to write command).*")));
    }

    private static String scenario(
            IncidentRecipe recipe, int timeoutSeconds, SplittableRandom random) {
        // A snapshot is slow only when the workload has created enough keys.
        int earliestMillis = recipe.cause() == Cause.SYNC_LOOP ? 15_000 : 4000;
        int startMillis = earliestMillis + random.nextInt(timeoutSeconds * 1000 + 4000);
        int longSeconds = 2 * timeoutSeconds + 8 + random.nextInt(8);
        String faults =
                TIME.matcher(recipe.faults().replace("+LONG", "+" + longSeconds))
                        .replaceAll(time -> {
                            int shift = time.group(1) == null ? 0 : Integer.parseInt(time.group(1));
                            return "at = %sms".formatted(startMillis + 1000 * shift);
                        })
                        .replace("LONG", longSeconds + "s");
        String topology =
                recipe.sentinels() == null
                        ? "masters = 3, replicas = %s, node-timeout = %ss"
                                .formatted(random.nextInt(4) == 0 ? 2 : 1, timeoutSeconds)
                        : "masters = 1, replicas = 2, sentinels { count = 3, down-after = %ss, failover-timeout = 10s\n%s }"
                                .formatted(timeoutSeconds, recipe.sentinels());
        boolean needsTraffic =
                recipe.cause() == Cause.SYNC_LOOP || recipe.cause() == Cause.BACKLOG_TOO_SMALL;
        // A master that is not replaced would return empty, which is another incident.
        boolean staysMaster =
                recipe.cause() == Cause.ELECTION_FAILED
                        || recipe.cause() == Cause.NO_QUORUM
                        || recipe.cause() == Cause.NO_ELIGIBLE_REPLICA;
        String persistence =
                recipe.cause() == Cause.RETURNED_EMPTY || !recipe.directives().isEmpty()
                        ? ""
                        : List.of("appendonly = yes", "save = \"3 1\"", "")
                                .get(random.nextInt(staysMaster ? 2 : 3));
        int extraSeconds = recipe.cause() == Cause.TILT || needsTraffic ? 35 : 8;
        return """
        about = "An incident."
        world { %s
          redis-conf { %s%s } }
        workloads = [{ kind = registers, rate = 10, clients = 2, keys = 100, value-size = %s }]
        lasts = %ss
        settles = 1s
        faults = [%s]
        """
                .formatted(
                        topology,
                        recipe.directives(),
                        persistence,
                        needsTraffic ? 8000 : 10,
                        startMillis / 1000 + longSeconds + extraSeconds,
                        faults);
    }

    private static long millisWithoutMaster(List<EventLogEntry> entries, boolean isCluster) {
        long failedNanos = -1;
        for (var entry : entries) {
            boolean isFailure =
                    entry.is(WorldEvent.PARTITION)
                            || (entry.isFrom(MASTER) && FAILURES.contains(entry.type()));
            if (failedNanos < 0 && isFailure) failedNanos = entry.nanos();
            // A restarted cluster master refuses clients for its first two seconds.
            boolean isBack =
                    isCluster
                            ? entry.is(EventNames.STATE_OK)
                            : entry.is(WorldEvent.RESTART) || entry.is(WorldEvent.START);
            boolean hasMaster = entry.isFrom(MASTER) ? isBack : entry.text().equals("is a master");
            if (failedNanos >= 0 && hasMaster) return (entry.nanos() - failedNanos) / 1_000_000;
        }
        return -1;
    }
}
