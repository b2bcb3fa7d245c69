package hearsay.simulations.simulator.run.syntax;

import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigUtil;
import hearsay.node.command.Commands;
import hearsay.simulations.faults.fault.Quantities;
import hearsay.simulations.faults.syntax.HoconReader;
import hearsay.simulations.faults.syntax.ScenarioErrors;
import hearsay.simulations.faults.syntax.ScenarioSection;
import hearsay.simulations.simulator.world.CapacityPlan;
import hearsay.simulations.simulator.world.HeartbeatMode;
import hearsay.simulations.simulator.world.WorldPlan;
import hearsay.simulations.syntax.InvalidScenarioException;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.SortedMap;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.function.Predicate;

/// Parses and formats the key `capacity` of a world or a node.
///
/// ```
/// capacity = 1000
/// capacity {
///   commands = 1000, connection = 200us, queue-limit = 1000000, scale = 1
///   durations { keys = 2s, "cluster slots" = 5ms }
///   scripts { my_function = 8s }
/// }
/// ```
public final class CapacitySyntax {

    private static final String KEY = "capacity";
    private static final double MIN_RATE = 0.01;

    /// At this rate, rounding to whole nanoseconds changes a command's time by 0.5 % at most.
    private static final double MAX_RATE = 10_000_000;

    public static final int MAX_SCALE = 10_000;
    private static final Duration MAX_TIME = Duration.ofHours(1);
    private static final String NO_COSTS =
            "capacity has no effect, because nothing takes time; expected commands, connection, durations or scripts";

    private CapacitySyntax() {}

    /// Parses the value of the key, whose braces are optional.
    ///
    /// @throws IllegalArgumentException if it is invalid
    public static CapacityPlan parse(String text) {
        if (text.isBlank()) return CapacityPlan.NONE;
        String value = text.strip().matches("(?s)[^=:{]*|\\{.*") ? text : "{" + text + "\n}";
        try {
            var root = HoconReader.parseInline(KEY + " = " + value, KEY).resolve().root();
            var errors = new ScenarioErrors();
            var section = new ScenarioSection(root, errors);
            CapacityPlan plan = readOfWorld(section);
            section.close();
            errors.throwIfAny();
            if (plan.scale().isPresent())
                throw new IllegalArgumentException(
                        "capacity.scale applies only to the workloads of a scenario; remove it");
            if (!plan.hasCosts() && plan.queueLimit().isPresent())
                throw new IllegalArgumentException(NO_COSTS);
            return plan;
        } catch (InvalidScenarioException e) {
            throw new IllegalArgumentException("invalid " + e.text(), e);
        } catch (ConfigException e) {
            throw new IllegalArgumentException("invalid " + e.getMessage(), e);
        }
    }

    static CapacityPlan readOfWorld(ScenarioSection world) {
        boolean isUnlimited = world.hasSingleValue(KEY) && world.text(KEY, "").equals("none");
        return isUnlimited ? CapacityPlan.NONE : read(world);
    }

    static CapacityPlan read(ScenarioSection parent) {
        if (!parent.has(KEY)) return CapacityPlan.NONE;
        if (parent.hasSingleValue(KEY)) return CapacityPlan.of(readRate(parent, KEY));
        ScenarioSection section = parent.section(KEY);
        if (section.keys().isEmpty()) parent.errors().add(parent.originOf(KEY), NO_COSTS);
        var plan =
                new CapacityPlan(
                        readRate(section, "commands"),
                        section.read(
                                "connection",
                                Optional.empty(),
                                text -> Optional.of(parseTime(text))),
                        readTimes(
                                section.section("durations"),
                                name -> Commands.allVersions().findByFullName(name) != null,
                                "a command, as in keys or \"cluster slots\""),
                        readTimes(
                                section.section("scripts"),
                                name -> name.matches("\\w+"),
                                "the SHA-1 of a script or the name of a function"),
                        section.read("queue-limit", Optional.empty(), CapacitySyntax::parseLimit),
                        section.read("scale", Optional.empty(), CapacitySyntax::parseScale));
        section.close();
        return plan;
    }

    /// Rejects a capacity that would be bypassed, or have no effect.
    static void check(WorldPlan plan) {
        if (plan.hasCapacity() && plan.heartbeats().equals(Optional.of(HeartbeatMode.FAST)))
            throw new IllegalArgumentException(
                    "fast heartbeats would not wait for a busy node; remove heartbeats = fast or capacity");
        if (!plan.hasCapacity() && plan.platform().capacity().needsCosts())
            throw new IllegalArgumentException(NO_COSTS);
        for (int port = plan.firstPort(); port <= plan.lastPort(); port++) {
            if (plan.overridesOf(port).capacity().scale().isPresent())
                throw new IllegalArgumentException(
                        "nodes.%s.capacity.scale: all nodes have one scale; expected world.capacity.scale"
                                .formatted(port));
            if (plan.overridesOf(port).capacity().queueLimit().isPresent()
                    && plan.capacityOf(port).isEmpty())
                throw new IllegalArgumentException("nodes." + port + "." + NO_COSTS);
        }
    }

    /// Returns the key with its value; empty if the plan declares nothing.
    static Optional<String> format(CapacityPlan plan) {
        if (plan.equals(CapacityPlan.NONE)) return Optional.empty();
        var text = new StringJoiner(", ", KEY + " { ", " }");
        plan.commands().ifPresent(rate -> text.add("commands = " + formatRate(rate)));
        plan.connection().ifPresent(time -> text.add("connection = " + Quantities.of(time)));
        if (!plan.durations().isEmpty()) text.add("durations " + formatTimes(plan.durations()));
        if (!plan.scripts().isEmpty()) text.add("scripts " + formatTimes(plan.scripts()));
        plan.queueLimit().ifPresent(limit -> text.add("queue-limit = " + limit));
        plan.scale().ifPresent(scale -> text.add("scale = " + scale));
        return Optional.of(text.toString());
    }

    private static String formatRate(double rate) {
        return BigDecimal.valueOf(rate).stripTrailingZeros().toPlainString();
    }

    private static String formatTimes(SortedMap<String, Duration> times) {
        var text = new StringJoiner(", ", "{ ", " }");
        times.forEach((name, time) ->
                text.add(
                        ConfigUtil.quoteString(name.replace('|', ' '))
                                + " = "
                                + Quantities.of(time)));
        return text.toString();
    }

    private static SortedMap<String, Duration> readTimes(
            ScenarioSection section, Predicate<String> isValid, String expectation) {
        var times = new TreeMap<String, Duration>();
        for (String key : section.keys()) {
            String name = key.toLowerCase(Locale.ROOT).replace(' ', '|');
            if (!isValid.test(name))
                section.errors()
                        .add(
                                section.originOf(key),
                                "unknown name '%s'; expected %s".formatted(key, expectation));
            if (times.put(name, section.read(key, Duration.ZERO, CapacitySyntax::parseTime))
                    != null)
                section.errors()
                        .add(
                                section.originOf(key),
                                "'%s' has two durations; remove one of them".formatted(key));
        }
        return times;
    }

    private static OptionalDouble readRate(ScenarioSection section, String key) {
        return section.read(key, OptionalDouble.empty(), CapacitySyntax::parseRate);
    }

    private static OptionalDouble parseRate(String text) {
        double rate = Quantities.parseNumber(text);
        if (rate >= MIN_RATE && rate <= MAX_RATE) return OptionalDouble.of(rate);
        throw new IllegalArgumentException(
                "must be from %s to %s commands a second, but was %s"
                        .formatted(formatRate(MIN_RATE), formatRate(MAX_RATE), text));
    }

    private static Duration parseTime(String text) {
        Duration time = Quantities.parseDuration(text);
        if (time.isNegative() || time.compareTo(MAX_TIME) > 0)
            throw new IllegalArgumentException("must be from 0s to 1h, but was " + text);
        return time;
    }

    private static Optional<Integer> parseScale(String text) {
        if (text.equals("auto")) return Optional.empty();
        int scale = text.matches("\\d{1,9}") ? Integer.parseInt(text) : 0;
        if (scale >= 1 && scale <= MAX_SCALE) return Optional.of(scale);
        throw new IllegalArgumentException(
                "must be auto or a whole number from 1 to %s, but was %s"
                        .formatted(MAX_SCALE, text));
    }

    private static Optional<Long> parseLimit(String text) {
        long limit = DataReader.parseCount(text);
        if (limit < 1) throw new IllegalArgumentException("must be at least 1, but was " + text);
        return Optional.of(limit);
    }
}
