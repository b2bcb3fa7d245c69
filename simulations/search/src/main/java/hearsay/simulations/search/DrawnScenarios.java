package hearsay.simulations.search;

import hearsay.simulations.simulator.judge.invariant.Invariants;
import hearsay.simulations.simulator.run.scenario.Scenario;
import hearsay.simulations.simulator.run.syntax.ScenarioFile;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.random.RandomGenerator;

/// Short scenarios from the search's generator, for comparing two runtimes.
public final class DrawnScenarios {
    private static final Set<StepKind> BY_SIGNALS_AND_COMMANDS =
            Set.of(
                    StepKind.CRASH,
                    StepKind.STOP,
                    StepKind.PAUSE,
                    StepKind.FAILOVER,
                    StepKind.FORCED_FAILOVER,
                    StepKind.TAKEOVER);

    private static final List<String> FILE_SYSTEMS = List.of("ext4", "xfs", "worst");

    private static final List<Map<String, String>> PERSISTENCE =
            List.of(
                    Map.of(),
                    Map.of("save", "1 1"),
                    Map.of("appendonly", "yes"),
                    Map.of("appendonly", "yes", "appendfsync", "always"));

    private static final List<Map<String, String>> LOGINS =
            List.of(
                    Map.of(),
                    Map.of(),
                    Map.of("requirepass", "secret", "masterauth", "secret"),
                    Map.of(
                            "world.redis-conf.user",
                            "default off",
                            "masteruser",
                            "hearsay",
                            "masterauth",
                            "simulated"));

    private static final List<String> DISK_FAULTS =
            List.of(
                    "full-disk = %s, for = 3s",
                    "failed-sync = %s",
                    "slow-disk = %s, sync = 300ms, for = 3s",
                    "unreadable-file = %s, file = dump.rdb, for = 3s",
                    "lose-file = %s, file = dump.rdb");

    private static final List<String> STOCK_WORLDS =
            List.of(
                    "masters = 3, replicas = 1",
                    "masters = 3, replicas = 1",
                    "masters = 1, replicas = 2, sentinels.count = 3",
                    "standalone = yes, replicas = 1");

    /// Each takes a target and a duration.
    private static final List<String> STOCK_FAULTS =
            List.of(
                    "crash = %s, for = %sms",
                    "stop = %s, for = %sms",
                    "power-cut = %s, for = %sms",
                    "pause = %s, for = %sms",
                    "isolate = %s, for = %sms",
                    "isolate = %s, clients = both-sides, for = %sms",
                    "mute = %s, for = %sms",
                    "full-disk = %s, for = %sms");

    private DrawnScenarios() {}

    /// Draws a scenario that states no setting. Its one or two faults last for up to three stock
    /// node timeouts, and in a cluster some begin during a migration.
    public static Scenario drawStock(long seed) {
        var random = new SplittableRandom(seed);
        String world = pick(STOCK_WORLDS, random);
        boolean isCluster = world.startsWith("masters = 3");
        List<String> faults = new ArrayList<>();
        int atMillis = random.nextInt(2_000, 5_000);
        int endMillis = 0;
        for (int left = random.nextInt(1, 3); left > 0; left--) {
            String target = random.nextInt(4) > 0 ? "7000" : isCluster ? "7003" : "7001";
            int millis = random.nextInt(500, 45_000);
            if (isCluster && random.nextInt(4) == 0)
                faults.add(
                        "{ at = %sms, reshard = 7001, slots = 3500-3599 }"
                                .formatted(atMillis - 50));
            faults.add(
                    "{ at = %sms, %s }"
                            .formatted(
                                    atMillis,
                                    pick(STOCK_FAULTS, random).formatted(target, millis)));
            endMillis = atMillis + millis;
            atMillis = endMillis + random.nextInt(500, 15_000);
        }
        String text =
                """
                about = "A draw with stock settings."
                world { %s }
                workloads = [{ kind = sets, clients = 2, rate = 6, keys = 12 }]
                lasts = %sms
                faults = [%s]
                """
                        .formatted(world, endMillis + 15_000, String.join(", ", faults));
        return ScenarioFile.read(text, "stock-%s.conf".formatted(seed), new TreeMap<>());
    }

    /// @param isForPlainProcesses true for only those faults that need no simulated network or disk
    public static Scenario draw(long seed, boolean isForPlainProcesses) {
        Trial trial =
                new TrialGenerator(new SplittableRandom(seed))
                        .drawShort(kind ->
                                !isForPlainProcesses || BY_SIGNALS_AND_COMMANDS.contains(kind));
        return toScenario(seed, trial, Trial.Additions.NONE);
    }

    /// Also draws logins, persistence, a file system, a fault of a disk and a migration.
    public static Scenario drawWide(long seed) {
        var random = new SplittableRandom(seed);
        Trial trial = new TrialGenerator(random).drawShort(_ -> true);
        Map<String, String> settings = new TreeMap<>(pick(PERSISTENCE, random));
        // A setting has room for only one line of sentinel.conf, which rules out the last login.
        boolean hasSentinels = trial.setting().hasSentinels();
        settings.putAll(pick(hasSentinels ? LOGINS.subList(0, LOGINS.size() - 1) : LOGINS, random));
        settings.put("world.disk.file-system", pick(FILE_SYSTEMS, random));
        Setting setting = trial.setting();
        if (hasSentinels && settings.containsKey("masterauth"))
            settings.put("world.sentinels.sentinel-conf", "auth-pass secret");
        int at = trial.steps().getFirst().atMillis();
        List<String> faults = new ArrayList<>();
        if (random.nextBoolean()) {
            int node = setting.busyNode(/* isReplica= */ random.nextInt(3) == 0);
            faults.add(
                    "{ at = %sms, %s }".formatted(at, pick(DISK_FAULTS, random).formatted(node)));
            faults.add(
                    "{ at = %sms, %s = %s, for = 200ms }"
                            .formatted(
                                    at + 1200,
                                    pick(List.of("crash", "stop", "power-cut"), random),
                                    node));
        } else if (setting.masters() > 1 && random.nextBoolean()) {
            int target = Setting.FIRST_PORT + setting.masters() - 1;
            faults.add(
                    "{ at = %sms, reshard = %s, slots = %s }"
                            .formatted(at, target, Setting.BUSY_SLOTS));
            faults.add(
                    "{ at = %sms, %s = %s, for = %sms }"
                            .formatted(
                                    at + random.nextInt(12),
                                    pick(List.of("pause", "crash"), random),
                                    target,
                                    2 * setting.timeoutMillis()));
        }
        return toScenario(seed, trial, new Trial.Additions(settings, faults));
    }

    private static <T> T pick(List<T> choices, RandomGenerator random) {
        return choices.get(random.nextInt(choices.size()));
    }

    private static Scenario toScenario(long seed, Trial trial, Trial.Additions additions) {
        Scenario scenario = trial.toScenario("drawn-" + seed, "20s", additions);
        var invariants = new LinkedHashSet<>(scenario.invariants());
        // The lists of members may need 60 s to agree.
        invariants.remove(Invariants.MEMBERS_AGREE.name());
        // This one ends the run as soon as the nodes agree.
        if (scenario.world().isCluster()) invariants.add("views-converge");
        // This one counts the lost writes, so it is needed also where an operator may violate it.
        invariants.add(Invariants.ACKNOWLEDGED_WRITES.name());
        return scenario.with(List.copyOf(invariants));
    }
}
