package hearsay.simulations.simulator.run.syntax;

import hearsay.simulations.faults.fault.ClientFaultSyntax;
import hearsay.simulations.faults.fault.Fault;
import hearsay.simulations.faults.fault.MessageType;
import hearsay.simulations.faults.fault.Quantities;
import hearsay.simulations.faults.fault.ScheduledFault;
import hearsay.simulations.faults.fault.TargetSelector;
import hearsay.simulations.faults.fault.TargetSelectorText;
import hearsay.simulations.faults.fault.When;
import hearsay.simulations.faults.syntax.FaultFormatter;
import hearsay.simulations.faults.syntax.FaultKeywords;
import hearsay.simulations.faults.syntax.ScenarioSection;
import hearsay.simulations.faults.testbed.RuntimeKind;
import hearsay.simulations.simulator.run.scenario.EachTarget;
import hearsay.simulations.simulator.run.scenario.TargetSelectorValidator;
import hearsay.simulations.simulator.world.HeartbeatMode;
import hearsay.simulations.simulator.world.ManagedPlan;
import hearsay.simulations.simulator.world.WorldPlan;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Function;

/// Parses an entry of `faults` in a scenario file: its time, fault, target and duration.
///
/// ```
/// { at = 10s, crash = master of slot 0, for = 5s }
/// { every = 10s, from = 5s, until = 50s, pause = any master, for = 3s }
/// { between = [5s, 50s], mean = 4s, reset-links = any node }      without mean: once
/// { on = votes, after = 10ms, nth = 1, times = 1, from = 0s, pause = the winner, for = 5s }
/// { between = [5s, 50s], mean = 4s, random = [
///     { weight = 3, crash = any node, for = [1s, 5s] }
///     { weight = 1, clock-jump = any node, by = 1h } ] }
/// ```
final class FaultReader {

    private static final String RANDOM = "random";

    /// The keys that specify when a fault happens. An entry needs exactly one.
    static final List<String> TIME_KEYS = List.of("at", "every", "between", "on");

    /// The keywords to suggest. `lose-writes` is read only to be refused with its reason.
    static final List<String> SCENARIO_KEYWORDS =
            FaultKeywords.PARSERS.keySet().stream()
                    .filter(word -> !word.equals("lose-writes"))
                    .toList();

    private final WorldPlan world;
    private final Duration scenarioDuration;
    private final Collection<String> events;
    private final EachTarget each;
    private final WorldTimes times;

    /// @param scenarioDuration the duration of the scenario
    /// @param events the event names that can trigger a fault
    FaultReader(
            WorldPlan world,
            Duration scenarioDuration,
            Collection<String> events,
            EachTarget each) {
        this.each = each;
        times = new WorldTimes(world);
        this.world = world;
        this.scenarioDuration = scenarioDuration;
        this.events = events;
    }

    /// @param isFirst true if no earlier fault has hit a node
    Optional<ScheduledFault> read(ScenarioSection entry, boolean isFirst) {
        ScenarioSection section = entry.withoutAliases();
        Optional<When> when = readWhen(section);
        boolean hasPreviousTarget = !isFirst || (when.isPresent() && when.get() instanceof When.On);
        return read(section, when, hasPreviousTarget);
    }

    /// Reads the fault of a step, which has no time of its own.
    Optional<ScheduledFault> readUntimed(ScenarioSection section) {
        return read(section, Optional.of(new When.At(Duration.ZERO)), true);
    }

    private Optional<ScheduledFault> read(
            ScenarioSection section, Optional<When> when, boolean hasPreviousTarget) {
        boolean isOptional = section.flag("optional", false);
        if (section.has(RANDOM)) {
            List<Fault.Random.Choice> choices = new ArrayList<>();
            for (ScenarioSection choice : section.sections(RANDOM))
                readChoice(choice.withoutAliases(), hasPreviousTarget).ifPresent(choices::add);
            section.close();
            return section.build(() ->
                    new ScheduledFault(
                            when.orElseThrow(IllegalArgumentException::new),
                            new Fault.Random(choices),
                            TargetSelector.EVERYONE,
                            Optional.empty(),
                            isOptional));
        }
        Optional<TargetedFault> targeted = fault(section, hasPreviousTarget);
        Optional<Duration> duration =
                section.read("for", Optional.empty(), text -> Optional.of(times.parse(text)));
        section.close();
        return section.build(() -> {
            TargetedFault found = targeted.orElseThrow(IllegalArgumentException::new);
            return new ScheduledFault(
                    when.orElseThrow(IllegalArgumentException::new),
                    found.fault(),
                    found.target(),
                    duration,
                    isOptional);
        });
    }

    private record TargetedFault(Fault fault, TargetSelector target) {}

    private Optional<Fault.Random.Choice> readChoice(
            ScenarioSection section, boolean hasPreviousTarget) {
        double weight = section.number("weight", 1);
        List<Duration> duration = section.range("for", times::parse);
        Optional<TargetedFault> targeted = fault(section, hasPreviousTarget);
        section.close();
        return section.build(() -> {
            TargetedFault found = targeted.orElseThrow(IllegalArgumentException::new);
            if (!duration.isEmpty() && !found.fault().isRevertible())
                throw new IllegalArgumentException(
                        "this fault cannot be reverted, so it has no duration; remove 'for'");
            return new Fault.Random.Choice(
                    weight,
                    found.fault(),
                    found.target(),
                    duration.isEmpty() ? Duration.ZERO : duration.getFirst(),
                    duration.isEmpty() ? Duration.ZERO : duration.getLast());
        });
    }

    private Optional<TargetedFault> fault(ScenarioSection section, boolean hasPreviousTarget) {
        Collection<String> keywords = FaultKeywords.PARSERS.keySet();
        List<String> found = section.presentKeys(keywords);
        if (found.size() != 1) {
            section.allowKeys(found.isEmpty() ? SCENARIO_KEYWORDS : keywords);
            if (found.size() > 1)
                section.errors()
                        .add(
                                section.origin(),
                                "a fault must have one type, but has "
                                        + String.join(" and ", found));
            else reportMissingFault(section);
            return Optional.empty();
        }
        String key = found.getFirst();
        Function<ScenarioSection, Fault> reader = FaultKeywords.PARSERS.get(key);
        if (reader == null) return Optional.empty();
        TargetSelector target =
                key.equals(FaultKeywords.PAUSE_WORKER)
                        ? TargetSelector.EVERYONE
                        : section.read(
                                key,
                                TargetSelector.EVERYONE,
                                text -> target(text, hasPreviousTarget));
        Optional<Fault> fault =
                section.build(() -> {
                    Fault parsed = resolveNames(reader.apply(section));
                    RuntimeKind.SIMULATED.check(parsed);
                    if (parsed instanceof Fault.Lookups && !world.hasNames())
                        throw new IllegalArgumentException(
                                key
                                        + " needs names; expected kubernetes {} or managed { endpoint = dns } in the world");
                    if (parsed instanceof Fault.HoldMessages hold)
                        hold.type()
                                .filter(type -> !type.occursIn(world.topology().kind()))
                                .ifPresent(type -> {
                                    throw new IllegalArgumentException(
                                            "the nodes of this world never send " + type.keyword());
                                });
                    if (parsed instanceof Fault.ManualFailover && world.isStandalone())
                        throw new IllegalArgumentException(
                                "nothing replaces a standalone master; send it the command FAILOVER instead");
                    if (parsed instanceof Fault.Order order && order.takes().isPresent())
                        checkSlowCommand(target);
                    if (parsed instanceof Fault.OnPods request) checkPods(request);
                    if (parsed instanceof Fault.Restart restart
                            && restart.replacement().hasNewAddress()) checkNewAddress();
                    return world.managed()
                            .map(plan -> adaptToManaged(parsed, target, section, plan))
                            .orElse(parsed);
                });
        return fault.map(parsed -> new TargetedFault(parsed, target));
    }

    private Fault resolveNames(Fault fault) {
        return fault instanceof Fault.Order order
                ? new Fault.Order(
                        world.platform().original().resolveInCommand(order.command()),
                        order.takes())
                : fault;
    }

    private void checkSlowCommand(TargetSelector target) {
        if (world.heartbeatMode() == HeartbeatMode.FAST)
            throw new IllegalArgumentException(
                    "fast heartbeats would not wait for a command that takes time; set heartbeats = exact");
        boolean isSentinel =
                switch (target) {
                    case TargetSelector.Port one ->
                            one.port() < world.firstPort() || one.port() > world.lastPort();
                    case TargetSelector.Any any -> any.role() == TargetSelector.Role.SENTINEL;
                    case TargetSelector.All all -> all.role() == TargetSelector.Role.SENTINEL;
                    default -> false;
                };
        if (isSentinel)
            throw new IllegalArgumentException(
                    "takes does not apply to a Sentinel; expected the fault busy");
    }

    private void checkNewAddress() {
        if (world.platform().kubernetes().isPresent())
            throw new IllegalArgumentException(
                    "a pod keeps its address when its container restarts; expected delete-pod with address = new");
        if (!world.allowsNewAddresses())
            throw new IllegalArgumentException(
                    "address = new does not work with nat, managed, fast heartbeats or the test kit, whose addresses are fixed; remove one of them");
    }

    private void checkPods(Fault.OnPods request) {
        if (world.platform().kubernetes().isEmpty())
            throw new IllegalArgumentException(
                    FaultFormatter.keyword(request)
                            + " needs Kubernetes; expected world { kubernetes {} }");
        if (request instanceof Fault.DeletePod deletion && deletion.formerOwner().isPresent())
            target(deletion.formerOwner().get().toString(), false);
    }

    /// Turns `failover` into an order to the service, and rejects the faults that need a cluster.
    private static Fault adaptToManaged(
            Fault fault, TargetSelector target, ScenarioSection section, ManagedPlan plan) {
        if (fault instanceof Fault.Reshard || fault instanceof Fault.DropMessages)
            throw new IllegalArgumentException(
                    FaultFormatter.keyword(fault) + " needs a cluster, but the world is managed");
        if (fault instanceof Fault.Partition partition
                && partition.clients() == Fault.Partition.Clients.BOTH_SIDES)
            throw new IllegalArgumentException(
                    "all clients of a managed primary share one address; expected clients = everywhere, with-targets or with-others");
        if (!(fault instanceof Fault.ManualFailover(var kind))) return fault;
        var oldConnections = section.enumValue("old-connections", plan.oldConnections());
        ManagedPlan.checkMode(oldConnections, plan.usesDns());
        boolean isReplica =
                switch (target) {
                    case TargetSelector.ReplicaOf _ -> true;
                    case TargetSelector.Any any -> any.role() == TargetSelector.Role.REPLICA;
                    case TargetSelector.All all -> all.role() == TargetSelector.Role.REPLICA;
                    default -> false;
                };
        if (isReplica || kind != Fault.ManualFailover.Kind.NORMAL)
            throw new IllegalArgumentException(
                    "a managed service chooses the replica and the procedure; expected failover = any master");
        return new Fault.ManagedFailover(oldConnections);
    }

    /// Handles an entry with no known fault keyword. Closing the section reports any unknown key;
    /// if there is none, the fault is reported as missing.
    private void reportMissingFault(ScenarioSection section) {
        int errorsBefore = section.errors().count();
        section.allowKeys(
                List.of("for", "weight", "from", "until", "mean", "after", "nth", "times", RANDOM));
        section.allowKeys(TIME_KEYS);
        section.close();
        if (section.errors().count() == errorsBefore)
            section.errors()
                    .add(
                            section.origin(),
                            "a fault without a type; expected one of "
                                    + String.join(", ", SCENARIO_KEYWORDS)
                                    + ", "
                                    + RANDOM);
    }

    TargetSelector target(String text, boolean hasPreviousTarget) {
        TargetSelector target = TargetSelectorText.parse(each.resolve(text));
        Optional<String> error = TargetSelectorValidator.validate(target, world, hasPreviousTarget);
        if (error.isPresent())
            throw new IllegalArgumentException("'" + text + "' has no target: " + error.get());
        return target;
    }

    private Optional<When> readWhen(ScenarioSection section) {
        List<String> found = section.presentKeys(TIME_KEYS);
        section.allowKeys(TIME_KEYS);
        if (found.size() != 1) {
            section.errors()
                    .add(
                            section.origin(),
                            found.isEmpty()
                                    ? "a fault without a time; expected at, every, between or on"
                                    : "a fault must have one time, but has "
                                            + String.join(" and ", found));
            section.allowKeys(List.of("from", "until", "mean", "after", "nth", "times"));
            return Optional.empty();
        }
        return switch (found.getFirst()) {
            case "at" ->
                    section.build(() ->
                            new When.At(
                                    requireWithinScenario(section, "at", readTime(section, "at"))));
            case "every" -> {
                Duration from = section.duration("from", Duration.ZERO);
                Duration until =
                        requireWithinScenario(
                                section, "until", section.duration("until", scenarioDuration));
                yield section.build(() -> new When.Every(readTime(section, "every"), from, until));
            }
            case "between" -> readBetween(section);
            default -> readOn(section);
        };
    }

    private Optional<When> readBetween(ScenarioSection section) {
        List<Duration> range = section.range("between", times::parse);
        Duration mean = section.duration("mean", Duration.ZERO);
        return section.build(() -> {
            if (range.size() != 2)
                throw new IllegalArgumentException("between takes two durations, as in [5s, 30s]");
            return new When.Between(
                    range.getFirst(),
                    requireWithinScenario(section, "between", range.getLast()),
                    mean);
        });
    }

    private Optional<When> readOn(ScenarioSection section) {
        String event = section.text("on", "");
        if (!event.isEmpty() && !events.contains(event) && !MessageType.isKeyword(event))
            section.errors()
                    .addUnknown(section.originOf("on"), "event", event, new TreeSet<>(events));
        Duration after = section.duration("after", Duration.ZERO);
        int nth = section.integer("nth", 1);
        // In a client fault, `times` counts the commands to hit, as it does everywhere else.
        boolean isClientFault = !section.presentKeys(ClientFaultSyntax.keywords()).isEmpty();
        int count = isClientFault ? 1 : section.integer("times", 1);
        Duration from =
                requireWithinScenario(section, "from", section.duration("from", Duration.ZERO));
        return section.build(() -> new When.On(event, after, nth, count, from));
    }

    private Duration readTime(ScenarioSection section, String key) {
        return section.read(key, Duration.ofSeconds(1), times::parse);
    }

    private Duration requireWithinScenario(ScenarioSection section, String key, Duration time) {
        if (time.compareTo(scenarioDuration) > 0)
            section.errors()
                    .add(
                            section.originOf(key),
                            "%s: %s is after the end of the scenario; expected at most %s"
                                    .formatted(
                                            key,
                                            Quantities.of(time),
                                            Quantities.of(scenarioDuration)));
        return time;
    }
}
