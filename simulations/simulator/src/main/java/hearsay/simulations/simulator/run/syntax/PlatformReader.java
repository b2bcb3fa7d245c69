package hearsay.simulations.simulator.run.syntax;

import hearsay.simulations.faults.fault.Quantities;
import hearsay.simulations.faults.syntax.ScenarioSection;
import hearsay.simulations.simulator.world.DataPlan;
import hearsay.simulations.simulator.world.Platform;
import hearsay.simulations.simulator.world.WorldPlan;
import hearsay.simulations.simulator.world.kubernetes.DisruptionBudget;
import hearsay.simulations.simulator.world.kubernetes.KubernetesPlan;
import hearsay.simulations.simulator.world.kubernetes.PreStop;
import hearsay.simulations.simulator.world.kubernetes.Probe;
import hearsay.simulations.simulator.world.network.DnsPlan;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;

/// Parses the sections `data`, `dns` and `kubernetes` of a world. [PlatformFormatter] writes them.
final class PlatformReader {

    private PlatformReader() {}

    /// @param isCluster whether the nodes run in cluster mode
    static Platform read(ScenarioSection world, Optional<DataPlan> data, boolean isCluster) {
        Optional<KubernetesPlan> kubernetes =
                world.has("kubernetes")
                        ? readKubernetes(world.section("kubernetes"), isCluster)
                        : Optional.empty();
        return new Platform(data, kubernetes, readDns(world.section("dns")))
                .withMemory(DataReader.readMemory(world))
                .withCapacity(CapacitySyntax.readOfWorld(world));
    }

    /// Rejects the combinations that would be simulated wrongly, or have no effect.
    static void check(WorldPlan plan) {
        DataReader.check(plan);
        CapacitySyntax.check(plan);
        if (!plan.hasNames() && !plan.platform().dns().equals(DnsPlan.DEFAULT))
            throw new IllegalArgumentException(
                    "dns has no effect, because nothing has a name; expected kubernetes {} or managed { endpoint = dns }");
        if (plan.platform().data().isPresent()
                && "no".equalsIgnoreCase(plan.directives().get("aof-use-rdb-preamble")))
            throw new IllegalArgumentException(
                    "data cannot be combined with aof-use-rdb-preamble no, because only an RDB carries declared data; remove one of them");
    }

    private static DnsPlan readDns(ScenarioSection dns) {
        var defaults = DnsPlan.DEFAULT;
        var ttl = dns.duration("ttl", defaults.ttl());
        var clientTtl = dns.duration("client-ttl", defaults.clientTtl());
        var delay = dns.duration("delay", defaults.delay());
        var propagation = dns.duration("propagation", defaults.propagation());
        dns.close();
        return dns.build(() -> new DnsPlan(ttl, clientTtl, delay, propagation)).orElse(defaults);
    }

    /// Returns the defaults after an error, so that faults on pods are not reported as well.
    private static Optional<KubernetesPlan> readKubernetes(
            ScenarioSection section, boolean isCluster) {
        var defaults = KubernetesPlan.DEFAULT;
        Map<Probe.Kind, Probe> probes = new EnumMap<>(Probe.Kind.class);
        for (var kind : Probe.Kind.values())
            if (section.has(kind.keyword()))
                readProbe(section, kind, isCluster).ifPresent(probe -> probes.put(kind, probe));
        var budget =
                section.has("budget")
                        ? readBudget(section.section("budget"))
                        : Optional.<DisruptionBudget>empty();
        boolean meetsOnStart = isSecond(section, "post-start", "none", "meet");
        if (meetsOnStart && !isCluster)
            section.errors()
                    .add(section.originOf("post-start"), "post-start: meet needs a cluster");
        var plan =
                section.build(() ->
                        new KubernetesPlan(
                                section.text("name", defaults.name()),
                                probes,
                                section.duration("grace-period", defaults.gracePeriod()),
                                section.read(
                                        "pre-stop",
                                        defaults.preStop(),
                                        PlatformReader::parsePreStop),
                                meetsOnStart,
                                section.duration("min-ready", defaults.minReady()),
                                !isSecond(section, "pod-management", "ordered", "parallel"),
                                section.duration("start-delay", defaults.startDelay()),
                                !isSecond(section, "volume", "kept", "lost"),
                                isSecond(section, "address", "new", "kept"),
                                isSecond(section, "announce", "ip", "hostname"),
                                section.flag("publish-not-ready", false),
                                budget));
        section.close();
        return plan.or(() -> Optional.of(defaults));
    }

    /// Reads one of two words, of which the first is the default.
    static boolean isSecond(ScenarioSection section, String key, String first, String second) {
        String[] words = {first, second};
        return section.read(
                        key,
                        first,
                        text -> ScenarioSection.parseChoice(text, "word", words, word -> word))
                .equals(second);
    }

    /// A probe is absent if its `check` is `none`, so that a parameter can switch it on.
    private static Optional<Probe> readProbe(
            ScenarioSection kubernetes, Probe.Kind kind, boolean isCluster) {
        var defaults = Probe.DEFAULT;
        ScenarioSection section = kubernetes.section(kind.keyword());
        boolean isAbsent = section.text("check", "").equals("none");
        var check = isAbsent ? defaults.check() : section.enumValue("check", defaults.check());
        if (check == Probe.Check.CLUSTER_OK && !isCluster)
            section.errors()
                    .add(
                            section.originOf("check"),
                            "check: cluster-ok needs a cluster; expected for instance synced");
        var initialDelay = section.duration("initial-delay", defaults.initialDelay());
        var period = section.duration("period", defaults.period());
        var timeout = section.duration("timeout", defaults.timeout());
        int failures = section.integer("failures", defaults.failures());
        int successes = section.integer("successes", defaults.successes());
        section.close();
        return section.build(
                        () -> new Probe(check, initialDelay, period, timeout, failures, successes))
                .filter(_ -> !isAbsent);
    }

    private static PreStop parsePreStop(String text) {
        if (text.equals("none")) return new PreStop.None();
        if (text.equals("failover")) return new PreStop.Failover();
        if (text.startsWith("sleep "))
            return new PreStop.Sleep(Quantities.parseDuration(text.substring("sleep ".length())));
        throw new IllegalArgumentException(
                "unknown hook '" + text + "'; expected none, failover, or sleep and a duration");
    }

    private static Optional<DisruptionBudget> readBudget(ScenarioSection section) {
        var limits =
                Arrays.stream(DisruptionBudget.Limit.values())
                        .filter(limit -> section.has(ScenarioSection.keyword(limit)))
                        .toList();
        var scope = section.enumValue("scope", DisruptionBudget.Scope.ALL);
        section.close();
        return section.build(() -> {
            if (limits.size() != 1)
                throw new IllegalArgumentException(
                        "a budget must have either max-unavailable or min-available");
            int pods = section.integer(ScenarioSection.keyword(limits.getFirst()), 0);
            return new DisruptionBudget(limits.getFirst(), pods, scope);
        });
    }
}
