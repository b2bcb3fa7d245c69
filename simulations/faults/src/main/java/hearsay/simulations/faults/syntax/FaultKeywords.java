package hearsay.simulations.faults.syntax;

import hearsay.gossip.bus.BusMessage;
import hearsay.gossip.migration.MigrationMethod;
import hearsay.gossip.migration.MigrationState;
import hearsay.simulations.faults.fault.ClientFaultSyntax;
import hearsay.simulations.faults.fault.Fault;
import hearsay.simulations.faults.fault.Fault.Partition;
import hearsay.simulations.faults.fault.Fault.Partition.Clients;
import hearsay.simulations.faults.fault.Fault.Partition.Shape;
import hearsay.simulations.faults.fault.Fault.RollingRestart;
import hearsay.simulations.faults.fault.Latency;
import hearsay.simulations.faults.fault.MessageType;
import hearsay.simulations.faults.fault.Quantities;
import hearsay.simulations.faults.fault.Replacement;
import hearsay.simulations.faults.fault.Runbook;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/// The fault keywords of a scenario file. The keyword's value is the target, and further parameters
/// are sibling keys.
///
/// ```
/// crash = any master                 power-cut, pause, reset-links, hold, release, full-disk
/// stop = any master                  by SIGTERM: it saves and lets replicas catch up
/// restart = it, disk = lost          or kept; signal = term, or kill
/// rolling-restart = all, order = replicas-first, step = node, signal = term, down = 1s, gap = 10s,
///     version = valkey-9.0           the version after the restart
/// busy = any master, kind = script   or command
/// delete-pod = 7003, grace-period = 0s, volume = lost, address = of 7004      or new, kept
/// rolling-update = all               drain = machine 1, parallel = 1
/// slow-lookup = all, takes = 3s       failed-lookup = 7000, takes = 0s
/// pause-worker = it                  a number, any
/// clock-jump = 7000, by = -1h        clock-drift = 7000, ppm = 500
/// isolate = minority of the masters, clients = with-targets      halves, ring, bridge, mute, deaf
/// delay = all, latency = 50ms        loss, duplication (probability), reordering (also late)
/// bandwidth = all, bytes = 1000000   per second
/// drop = all, type = auth-ack, probability = 1, count = 0, direction = from      or to
/// hold = 7002 to 7003, type = auth-ack, connection = outbound      release = all, count = 1
/// drop-reply = all, command = INCR, times = 1      and the others of [ClientFaultSyntax]
/// slow-disk = any node, sync = 2s    lose-file = 7000, file = nodes.conf
/// failed-sync = any master           unreadable-file = 7000, file = dump.rdb
/// heal = all, what = network         disks, clocks, processes, everything
/// failover = best replica of slot 0, kind = takeover           or normal, force
/// reshard = master of slot 16383, slots = 0-99                 the target is the destination
/// move-slots = 7001, slots = 0-99      atomically if the version can; method, hold-in, hold-for
/// send = 7000, command = "CLUSTER SETSLOT 5 NODE id-of:7001"
/// ```
public final class FaultKeywords {

    private static final String REDIS_CONF = "redis-conf";

    /// The keyword of the fault that targets a worker instead of a node.
    public static final String PAUSE_WORKER = "pause-worker";

    /// The parser for each fault keyword, except `random`.
    public static final Map<String, Function<ScenarioSection, Fault>> PARSERS = createParsers();

    private FaultKeywords() {}

    private static Map<String, Function<ScenarioSection, Fault>> createParsers() {
        Map<String, Function<ScenarioSection, Fault>> parsers = new LinkedHashMap<>();
        parsers.put("crash", _ -> new Fault.Crash());
        parsers.put("power-cut", _ -> new Fault.PowerCut());
        parsers.put("stop", _ -> new Fault.Stop());
        parsers.put("restart", FaultKeywords::parseRestart);
        parsers.put("rolling-restart", FaultKeywords::parseRollingRestart);
        parsers.put("pause", _ -> new Fault.Pause());
        parsers.put(PAUSE_WORKER, s -> new Fault.PauseWorker(s.text(PAUSE_WORKER, "")));
        parsers.put(
                "clock-jump",
                s ->
                        new Fault.ClockJump(
                                s.required(
                                        "by", Duration.ofSeconds(1), Quantities::parseDuration)));
        parsers.put(
                "clock-drift",
                s -> new Fault.ClockDrift(s.required("ppm", 0.0, Quantities::parseNumber)));
        parsers.put("isolate", s -> parsePartition(s, Shape.ISOLATE));
        parsers.put("halves", s -> parsePartition(s, Shape.HALVES));
        parsers.put("ring", s -> parsePartition(s, Shape.RING));
        parsers.put("bridge", s -> parsePartition(s, Shape.BRIDGE));
        parsers.put("mute", s -> parsePartition(s, Shape.MUTE));
        parsers.put("deaf", s -> parsePartition(s, Shape.DEAF));
        parsers.put(
                "delay", s -> new Fault.Delay(s.required("latency", Latency.NONE, Latency::parse)));
        parsers.put("loss", s -> new Fault.Loss(readProbability(s)));
        parsers.put("duplication", s -> new Fault.Duplication(readProbability(s)));
        parsers.put(
                "reordering",
                s ->
                        new Fault.Reordering(
                                readProbability(s), s.duration("late", Duration.ofMillis(10))));
        parsers.put(
                "bandwidth",
                s -> new Fault.Bandwidth(s.required("bytes", 1L, Quantities::parseBytes)));
        parsers.put("drop", FaultKeywords::parseDrop);
        parsers.put("reset-links", _ -> new Fault.ResetLinks());
        parsers.put("hold", FaultKeywords::parseHold);
        parsers.put(
                "release",
                s ->
                        s.has("count")
                                ? new Fault.ReleaseMessages(s.integer("count", 1))
                                : new Fault.Release());
        for (String keyword : ClientFaultSyntax.keywords())
            parsers.put(keyword, s -> parseClientFault(keyword, s));
        parsers.put(
                "slow-disk",
                s -> new Fault.SlowDisk(s.required("sync", Latency.NONE, Latency::parse)));
        parsers.put("full-disk", _ -> new Fault.FullDisk());
        parsers.put("failed-sync", _ -> new Fault.FailedSync());
        parsers.put(
                "unreadable-file",
                s -> new Fault.UnreadableFile(s.required("file", "dump.rdb", Function.identity())));
        parsers.put(
                "lose-file",
                s -> new Fault.LoseFile(s.required("file", "nodes.conf", Function.identity())));
        parsers.put("heal", s -> new Fault.Heal(s.enumValue("what", Fault.Heal.What.EVERYTHING)));
        parsers.put(
                "failover",
                s ->
                        new Fault.ManualFailover(
                                s.enumValue("kind", Fault.ManualFailover.Kind.NORMAL)));
        parsers.put("lose-writes", _ -> new Fault.LoseWrites());
        parsers.put("reshard", s -> parseReshard(s, MigrationMethod.KEY_BY_KEY));
        parsers.put("move-slots", s -> parseReshard(s, MigrationMethod.AUTO));
        parsers.put(
                "send",
                s ->
                        new Fault.Order(
                                s.required("command", "PING", Function.identity()),
                                s.duration("takes")));
        parsers.put("busy", s -> new Fault.Busy(s.enumValue("kind", Fault.Busy.Kind.SCRIPT)));
        parsers.put(
                "slow-lookup",
                s ->
                        new Fault.Lookups(
                                s.required(
                                        "takes", Duration.ofSeconds(1), Quantities::parseDuration),
                                false));
        parsers.put(
                "failed-lookup", s -> new Fault.Lookups(s.duration("takes", Duration.ZERO), true));
        parsers.put("delete-pod", FaultKeywords::parseDeletePod);
        parsers.put("rolling-update", _ -> new Fault.RollingUpdate());
        parsers.put("drain", s -> new Fault.Drain(s.integer("parallel", 1)));
        return Collections.unmodifiableMap(parsers);
    }

    private enum Disk {
        KEPT,
        LOST,
        INITIAL
    }

    private enum Address {
        KEPT,
        NEW
    }

    private enum Volume {
        KEPT,
        LOST
    }

    private enum Signal {
        TERM,
        KILL
    }

    private enum Direction {
        FROM,
        TO
    }

    private static Fault parseClientFault(String keyword, ScenarioSection section) {
        var options = section.texts(ClientFaultSyntax.options(keyword));
        return new Fault.Client(ClientFaultSyntax.parse(keyword, options));
    }

    private static Fault parseDeletePod(ScenarioSection section) {
        return new Fault.DeletePod(
                section.duration("grace-period"),
                section.has("volume")
                        ? Optional.of(section.enumValue("volume", Volume.KEPT) == Volume.KEPT)
                        : Optional.empty(),
                section.read("address", Optional.empty(), Optional::of));
    }

    private static Fault parseReshard(ScenarioSection section, MigrationMethod defaultMethod) {
        var slots = section.required("slots", new Fault.Reshard(0, 0), Fault.Reshard::parse);
        Optional<Fault.Reshard.MigrationHold> hold = Optional.empty();
        if (section.has("hold-in")) {
            Optional<MigrationState> state =
                    section.read(
                            "hold-in",
                            Optional.empty(),
                            name ->
                                    name.equals("any")
                                            ? Optional.empty()
                                            : Optional.of(MigrationState.parseHoldable(name)));
            var length =
                    section.required("hold-for", Duration.ofSeconds(1), Quantities::parseDuration);
            hold = Optional.of(new Fault.Reshard.MigrationHold(state, length));
        }
        var method =
                section.enumValue(
                        "method", hold.isPresent() ? MigrationMethod.ATOMIC : defaultMethod);
        return new Fault.Reshard(slots.first(), slots.last(), method, hold);
    }

    private static Fault parseRestart(ScenarioSection section) {
        Disk disk = section.enumValue("disk", Disk.KEPT);
        boolean bySigterm = isSigterm(section, Signal.KILL);
        if (bySigterm && disk != Disk.KEPT)
            throw new IllegalArgumentException(
                    "disk = %s cannot be combined with signal = term; expected signal = kill"
                            .formatted(ScenarioSection.keyword(disk)));
        var replacement =
                new Replacement(
                        section.enumValue("address", Address.KEPT) == Address.NEW,
                        section.read("version", Optional.empty(), VersionParser::parse),
                        section.read("server", Optional.empty(), Optional::of));
        List<String> directives = readDirectives(section);
        if (disk == Disk.INITIAL && !(replacement.equals(Replacement.NONE) && directives.isEmpty()))
            throw new IllegalArgumentException(
                    "disk = initial cannot be combined with address, version, server or redis-conf; expected two restarts");
        return disk == Disk.INITIAL
                ? new Fault.Restore()
                : new Fault.Restart(disk == Disk.KEPT, bySigterm, replacement, directives);
    }

    /// Reads `redis-conf { NAME = VALUE }`, or lines of redis.conf.
    private static List<String> readDirectives(ScenarioSection section) {
        List<String> lines = new ArrayList<>();
        if (section.hasSection(REDIS_CONF)) {
            ScenarioSection values = section.section(REDIS_CONF);
            for (String name : values.keys())
                values.lines(name)
                        .forEach(value ->
                                lines.add(name + " " + (value.isEmpty() ? "\"\"" : value)));
        } else {
            section.lines(REDIS_CONF).forEach(text -> lines.addAll(text.lines().toList()));
        }
        return lines.stream().map(FileLine::checkChange).toList();
    }

    /// A plain restart with a fixed gap is one that does not look at the nodes.
    private static Fault parseRollingRestart(ScenarioSection section) {
        boolean failsOver = section.flag("failover-first", false);
        var byDefault =
                new Runbook(
                        failsOver,
                        failsOver || section.has("version") || !section.has("gap"),
                        Optional.empty());
        return new RollingRestart(
                section.enumValue("order", RollingRestart.Order.REPLICAS_FIRST),
                section.enumValue("step", RollingRestart.Step.NODE),
                isSigterm(section, Signal.TERM),
                section.duration("down", Duration.ofSeconds(1)),
                section.duration("gap", Duration.ofSeconds(10)),
                section.read("version", Optional.empty(), VersionParser::parse),
                section.read("wait-for-sync", byDefault, text -> Runbook.of(failsOver, text)),
                readDirectives(section));
    }

    private static boolean isSigterm(ScenarioSection section, Signal defaultValue) {
        return section.enumValue("signal", defaultValue) == Signal.TERM;
    }

    private static Fault parsePartition(ScenarioSection section, Shape shape) {
        return new Partition(
                shape, section.read("clients", Clients.EVERYWHERE, FaultKeywords::parseClients));
    }

    private static Clients parseClients(String text) {
        return ScenarioSection.parseChoice(
                text, "word", Clients.values(), ScenarioSection::keyword);
    }

    private static double readProbability(ScenarioSection section) {
        return section.required("probability", 0.0, Quantities::parseFraction);
    }

    private static Fault parseHold(ScenarioSection section) {
        if (section.texts(List.of("type", "direction", "connection", "count")).isEmpty())
            return new Fault.Hold();
        return new Fault.HoldMessages(
                section.read(
                        "type",
                        Optional.empty(),
                        text ->
                                MessageType.find(text)
                                        .or(() ->
                                                Optional.of(
                                                        ScenarioSection.parseChoice(
                                                                text,
                                                                "message type",
                                                                MessageType.values(),
                                                                MessageType::keyword)))),
                section.enumValue("direction", Direction.FROM) == Direction.FROM,
                section.enumValue("connection", Fault.HoldMessages.Connection.ANY),
                section.integer("count", 0));
    }

    private static Fault parseDrop(ScenarioSection section) {
        return new Fault.DropMessages(
                section.required("type", BusMessage.Type.PING, FaultKeywords::parseMessageType),
                section.fraction("probability", 1),
                section.integer("count", 0),
                section.enumValue("direction", Direction.FROM) == Direction.FROM);
    }

    /// Parses a message type, named as in the statistics of CLUSTER INFO.
    private static BusMessage.Type parseMessageType(String text) {
        return MessageType.find(text)
                .map(MessageType::toBusType)
                .orElseGet(() ->
                        ScenarioSection.parseChoice(
                                text,
                                "message type",
                                BusMessage.Type.values(),
                                FaultKeywords::keyword));
    }

    public static String keyword(BusMessage.Type type) {
        return type.word().toLowerCase(Locale.ROOT);
    }
}
