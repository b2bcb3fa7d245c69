package hearsay.simulations.simulator.run.syntax;

import com.typesafe.config.ConfigUtil;
import hearsay.simulations.faults.fault.Quantities;
import hearsay.simulations.faults.syntax.ScenarioSection;
import hearsay.simulations.simulator.world.DataPlan;
import hearsay.simulations.simulator.world.Platform;
import hearsay.simulations.simulator.world.kubernetes.DisruptionBudget;
import hearsay.simulations.simulator.world.kubernetes.KubernetesPlan;
import hearsay.simulations.simulator.world.kubernetes.PreStop;
import hearsay.simulations.simulator.world.kubernetes.Probe;
import hearsay.simulations.simulator.world.memory.DataShape;
import hearsay.simulations.simulator.world.memory.MemoryPlan;
import hearsay.simulations.simulator.world.network.DnsPlan;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/// Formats a [Platform] in the syntax that [PlatformReader] parses.
final class PlatformFormatter {

    private PlatformFormatter() {}

    /// Returns the lines within `world {}`, without its indentation.
    static List<String> lines(Platform platform) {
        List<String> lines = new ArrayList<>();
        platform.rules()
                .ifPresent(
                        rules -> lines.add("rules = " + ConfigUtil.quoteString(rules.toString())));
        platform.data().ifPresent(data -> lines.add(format(data)));
        platform.memory().limit().ifPresent(limit -> lines.add("memory = " + size(limit)));
        if (platform.memory().victim() != MemoryPlan.NONE.victim())
            lines.add("oom-kills = " + ScenarioSection.keyword(platform.memory().victim()));
        CapacitySyntax.format(platform.capacity()).ifPresent(lines::add);
        List<String> notes = platform.original().notes().stream().map(NoteSyntax::format).toList();
        if (!notes.isEmpty())
            lines.add("notes = " + notes.stream().map(ConfigUtil::quoteString).toList());
        var dns = platform.dns();
        if (!dns.equals(DnsPlan.DEFAULT))
            lines.add(
                    "dns { ttl = %s, client-ttl = %s, delay = %s, propagation = %s }"
                            .formatted(
                                    Quantities.of(dns.ttl()),
                                    Quantities.of(dns.clientTtl()),
                                    Quantities.of(dns.delay()),
                                    Quantities.of(dns.propagation())));
        if (platform.kubernetes().isPresent()) {
            lines.add("kubernetes {");
            for (String line : lines(platform.kubernetes().get())) lines.add("  " + line);
            lines.add("}");
        }
        return lines;
    }

    private static String format(DataPlan data) {
        var rates = data.rates();
        return "data { size = %s, writes = %s, fork = %s, snapshot = %s, transfer = %s, load = %s, free = %s%s }"
                .formatted(
                        size(data.size()),
                        size(data.writes()),
                        size(rates.fork()),
                        size(rates.snapshot()),
                        size(rates.transfer()),
                        size(rates.load()),
                        size(rates.free()),
                        format(data.shape()));
    }

    private static String format(DataShape shape) {
        var text = new StringBuilder();
        shape.keys().ifPresent(keys -> text.append(", keys = ").append(keys));
        shape.writtenKeys().ifPresent(keys -> text.append(", written-keys = ").append(keys));
        shape.writeRate().ifPresent(rate -> text.append(", write-rate = ").append(rate));
        shape.pagesPerWrite().ifPresent(pages -> text.append(", pages-per-write = ").append(pages));
        shape.fragmentation().ifPresent(ratio -> text.append(", fragmentation = ").append(ratio));
        shape.copyOnWrite()
                .ifPresent(bytes -> text.append(", copy-on-write = ").append(size(bytes)));
        return text.toString();
    }

    /// Formats bytes in the largest exact unit of redis.conf.
    static String size(long bytes) {
        if (bytes == 0 || bytes % (1 << 20) != 0) return Long.toString(bytes);
        return bytes % (1 << 30) == 0 ? (bytes >> 30) + "gb" : (bytes >> 20) + "mb";
    }

    private static List<String> lines(KubernetesPlan plan) {
        List<String> lines = new ArrayList<>();
        lines.add(
                "name = %s, pod-management = %s, min-ready = %s, start-delay = %s"
                        .formatted(
                                ConfigUtil.quoteString(plan.name()),
                                plan.isOrdered() ? "ordered" : "parallel",
                                Quantities.of(plan.minReady()),
                                Quantities.of(plan.startDelay())));
        lines.add(
                "grace-period = %s, pre-stop = %s, post-start = %s"
                        .formatted(
                                Quantities.of(plan.gracePeriod()),
                                format(plan.preStop()),
                                plan.meetsOnStart() ? "meet" : "none"));
        lines.add(
                "volume = %s, address = %s, announce = %s, publish-not-ready = %s"
                        .formatted(
                                plan.keepsVolume() ? "kept" : "lost",
                                plan.keepsAddress() ? "kept" : "new",
                                plan.announcesHostnames() ? "hostname" : "ip",
                                plan.publishesNotReady() ? "yes" : "no"));
        plan.probes().forEach((kind, probe) -> lines.add(kind.keyword() + " " + format(probe)));
        plan.budget().ifPresent(budget -> lines.add(format(budget)));
        return lines;
    }

    private static String format(PreStop hook) {
        return switch (hook) {
            case PreStop.None() -> "none";
            case PreStop.Failover() -> "failover";
            case PreStop.Sleep(Duration time) -> "sleep " + Quantities.of(time);
        };
    }

    private static String format(Probe probe) {
        return "{ check = %s, initial-delay = %s, period = %s, timeout = %s, failures = %s, successes = %s }"
                .formatted(
                        ScenarioSection.keyword(probe.check()),
                        Quantities.of(probe.initialDelay()),
                        Quantities.of(probe.period()),
                        Quantities.of(probe.timeout()),
                        probe.failures(),
                        probe.successes());
    }

    private static String format(DisruptionBudget budget) {
        return "budget { %s = %s, scope = %s }"
                .formatted(
                        ScenarioSection.keyword(budget.limit()),
                        budget.pods(),
                        ScenarioSection.keyword(budget.scope()));
    }
}
