package hearsay.simulations.simulator.run.syntax;

import hearsay.simulations.faults.fault.Quantities;
import hearsay.simulations.faults.syntax.ScenarioSection;
import hearsay.simulations.faults.syntax.SpellingSuggester;
import hearsay.simulations.simulator.load.pattern.Demonstrations;
import hearsay.simulations.simulator.load.workload.KeyDistribution;
import hearsay.simulations.simulator.load.workload.RateChange;
import hearsay.simulations.simulator.load.workload.Workload;
import hearsay.simulations.simulator.load.workload.Workload.Kind;
import hearsay.simulations.simulator.world.WorldPlan;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.StringJoiner;

/// Parses an entry of `workloads` in a scenario file.
///
/// ```
/// { kind = counters, clients = 10, rate = 500, keys = 100, distribution = zipf 1.1, pipeline = 1
///   reads = 20%, wait { replicas = 1, timeout = 100ms }, timeout = 2s, value-size = 16
///   from = 0s, until = 60s, connection { … }            see ConnectionReader
///   retry { … }                                         see RetryReader
///   rate-changes = [{ at = 10s, rate = 900 }] }
/// ```
final class WorkloadReader {

    private static final int DEFAULT_QUEUE = 10_000;
    private static final int MAX_QUEUE = 1_000_000;
    private static final String NO_LIMIT = "none";

    private WorkloadReader() {}

    static Optional<Workload> read(
            ScenarioSection section, WorldPlan world, Duration scenarioDuration) {
        var kind = section.required("kind", Kind.COUNTERS, WorkloadReader::parseKind);
        int clients = section.integer("clients", 10);
        double rate = section.number("rate", 100);
        int keys = section.integer("keys", 100);
        var distribution =
                section.read(
                        "distribution",
                        new KeyDistribution.Uniform(),
                        WorkloadReader::parseDistribution);
        int pipeline = section.integer("pipeline", 1);
        double reads = section.fraction("reads", 0.2);
        ScenarioSection wait = section.section("wait");
        int waitReplicas = wait.integer("replicas", 0);
        var waitTimeout = wait.duration("timeout", Duration.ofSeconds(1));
        wait.close();
        if (waitReplicas > world.replicas())
            section.errors()
                    .add(
                            wait.originOf("replicas"),
                            "WAIT needs %s replicas, but each master has %s; expected at most that many"
                                    .formatted(waitReplicas, world.replicas()));
        var timeout = section.duration("timeout", Workload.DEFAULT_TIMEOUT);
        int valueSize =
                section.read(
                        "value-size",
                        16,
                        text -> Math.clamp(Quantities.parseBytes(text), 0, Integer.MAX_VALUE));
        var start = section.duration("from", Duration.ZERO);
        var end = readEnd(section, scenarioDuration);
        var rateChanges = readRateChanges(section, end);
        int queue = readQueue(section, rate, world);
        var connection = ConnectionReader.read(section, world, false);
        var retry = RetryReader.read(section, connection);
        section.close();
        return section.build(() ->
                new Workload(
                        kind,
                        clients,
                        rate,
                        keys,
                        distribution,
                        pipeline,
                        reads,
                        waitReplicas,
                        waitTimeout,
                        timeout,
                        valueSize,
                        start,
                        end,
                        connection,
                        queue,
                        retry,
                        rateChanges));
    }

    private enum Arrivals {
        AFTER_REPLY,
        INDEPENDENT
    }

    /// Dropping operations relieves an overloaded server. A scenario about overload must ask for
    /// that, or a default would fake its recovery.
    private static int readQueue(ScenarioSection section, double rate, WorldPlan world) {
        boolean retries = RetryReader.applies(section);
        var arrivals = rate > 0 ? Arrivals.INDEPENDENT : Arrivals.AFTER_REPLY;
        if (section.enumValue("arrivals", arrivals) == Arrivals.AFTER_REPLY) return 0;
        if (section.text("queue", retries || world.hasCapacity() ? NO_LIMIT : "").equals(NO_LIMIT))
            return Workload.UNBOUNDED_QUEUE;
        int queue = section.integer("queue", DEFAULT_QUEUE);
        if (queue < 1 || queue > MAX_QUEUE)
            section.errors()
                    .add(
                            section.originOf("queue"),
                            "queue must be from 1 to %s, but was %s".formatted(MAX_QUEUE, queue));
        return queue;
    }

    private static List<RateChange> readRateChanges(ScenarioSection workload, Duration end) {
        List<RateChange> changes = new ArrayList<>();
        for (var section : workload.sections("rate-changes")) {
            var at = section.required("at", Duration.ZERO, Quantities::parseDuration);
            double rate = section.required("rate", 1.0, Quantities::parseNumber);
            section.close();
            if (!changes.isEmpty() && at.compareTo(changes.getLast().at()) <= 0)
                section.errors()
                        .add(
                                section.originOf("at"),
                                "rate-changes must be in order of time, but %s follows %s"
                                        .formatted(
                                                Quantities.of(at),
                                                Quantities.of(changes.getLast().at())));
            if (at.compareTo(end) >= 0)
                section.errors()
                        .add(
                                section.originOf("at"),
                                "the rate changes at %s; expected a time before the workload ends at %s"
                                        .formatted(Quantities.of(at), Quantities.of(end)));
            section.build(() -> new RateChange(at, rate)).ifPresent(changes::add);
        }
        return changes;
    }

    /// Returns the keys that decide when operations arrive, each with a leading comma.
    static String formatArrivals(Workload workload) {
        var text = new StringBuilder();
        if (workload.hasIndependentArrivals())
            text.append(", arrivals = independent, queue = ")
                    .append(
                            workload.queue() == Workload.UNBOUNDED_QUEUE
                                    ? NO_LIMIT
                                    : Integer.toString(workload.queue()));
        else text.append(", arrivals = after-reply");
        var changes = new StringJoiner(", ", ", rate-changes = [", "]").setEmptyValue("");
        for (var change : workload.rateChanges())
            changes.add(
                    "{ at = %s, rate = %s }".formatted(Quantities.of(change.at()), change.rate()));
        return text.append(changes).toString();
    }

    static Duration readEnd(ScenarioSection section, Duration scenarioDuration) {
        var end = section.duration("until", scenarioDuration);
        if (end.compareTo(scenarioDuration) > 0)
            section.errors()
                    .add(
                            section.originOf("until"),
                            "until "
                                    + Quantities.of(end)
                                    + " is after the end of the scenario; expected at most "
                                    + Quantities.of(scenarioDuration));
        return end;
    }

    private static Kind parseKind(String text) {
        List<String> tokens = new ArrayList<>();
        for (var kind : Kind.values()) {
            if (text.equals(ScenarioSection.keyword(kind))) return kind;
            tokens.add(ScenarioSection.keyword(kind));
        }
        tokens.addAll(Demonstrations.BY_KIND.keySet());
        tokens.add(ProgramReader.CLASS_KIND);
        throw new IllegalArgumentException(
                "unknown word '"
                        + text
                        + "'; expected "
                        + SpellingSuggester.formatChoices(text, tokens));
    }

    private static KeyDistribution parseDistribution(String text) {
        String[] tokens = text.strip().split("\\s+");
        if (text.strip().equals("uniform")) return new KeyDistribution.Uniform();
        if (tokens.length == 2 && tokens[0].equals("zipf"))
            return new KeyDistribution.Zipf(Quantities.parseNumber(tokens[1]));
        if (tokens.length == 2 && tokens[0].equals("hot"))
            return new KeyDistribution.Hot(Quantities.parseFraction(tokens[1]));
        throw new IllegalArgumentException(
                "unknown distribution '" + text + "'; expected uniform, zipf 1.1 or hot 90%");
    }

    static String formatDistribution(KeyDistribution keys) {
        return switch (keys) {
            case KeyDistribution.Uniform _ -> "uniform";
            case KeyDistribution.Zipf zipf -> "zipf " + zipf.exponent();
            case KeyDistribution.Hot hot -> "hot " + hot.fraction();
        };
    }
}
