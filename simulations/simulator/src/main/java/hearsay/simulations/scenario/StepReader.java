package hearsay.simulations.scenario;

import hearsay.node.config.ConfigTokenizer;
import hearsay.simulations.eventlog.EventNames;
import hearsay.simulations.fault.Fault;
import hearsay.simulations.fault.MessageType;
import hearsay.simulations.fault.Quantities;
import hearsay.simulations.fault.TargetSelector;
import hearsay.simulations.fault.Topology;
import hearsay.simulations.protocol.FieldType;
import hearsay.simulations.protocol.ProtocolEvents;
import hearsay.simulations.protocol.ProtocolMessage;
import hearsay.simulations.protocol.ViewQuery;
import hearsay.simulations.status.Observer;
import hearsay.simulations.step.FieldCondition;
import hearsay.simulations.step.KnownFailure;
import hearsay.simulations.step.NodeFilter;
import hearsay.simulations.step.OccurrencePattern;
import hearsay.simulations.step.Step;
import hearsay.simulations.syntax.ScenarioSection;
import hearsay.simulations.syntax.SpellingSuggester;
import hearsay.simulations.world.WorldPlan;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/// Parses `steps`. Every name and value is checked, because a `never` of something that cannot
/// occur would always pass.
final class StepReader {

    private static final String ANY_ORDER = "any-order";
    private static final List<String> KEYWORDS =
            List.of("expect", "never", "send", "wait", ANY_ORDER);
    private static final Duration DEFAULT_WITHIN = Duration.ofSeconds(30);

    private final WorldPlan world;
    private final Topology.Kind topology;
    private final FaultReader faults;
    private final Map<String, FieldType> saved = new TreeMap<>();

    /// The names that the current step saves. Others in its group cannot use them yet.
    private final Map<String, FieldType> newlySaved = new TreeMap<>();

    private StepReader(WorldPlan world, EachTarget each) {
        this.world = world;
        topology = world.topology().kind();
        faults = new FaultReader(world, Duration.ZERO, List.of(), each);
    }

    static List<Step> read(ScenarioSection root, WorldPlan world, EachTarget each) {
        List<Step> steps = new ArrayList<>();
        if (!root.has("steps")) return steps;
        var reader = new StepReader(world, each);
        List<ScenarioSection> sections = root.sections("steps");
        if (sections.isEmpty())
            root.errors().add(root.originOf("steps"), "steps: expected at least one step");
        for (ScenarioSection section : sections) {
            reader.read(section).ifPresent(steps::add);
            reader.saved.putAll(reader.newlySaved);
        }
        return steps;
    }

    private Optional<Step> read(ScenarioSection entry) {
        ScenarioSection section = entry.withCurrentNames();
        List<String> keywords = section.presentKeys(KEYWORDS);
        if (keywords.size() > 1) {
            section.errors()
                    .add(
                            entry.origin(),
                            "a step must have one type, but has " + String.join(" and ", keywords));
            return Optional.empty();
        }
        section.allowKeys(KEYWORDS);
        int errorCount = section.errors().count();
        Optional<Step> step =
                section.build(() -> {
                    String keyword = keywords.isEmpty() ? "" : keywords.getFirst();
                    Optional<KnownFailure> mark =
                            keyword.matches("expect|never|send")
                                    ? readKnownFailure(section)
                                    : Optional.empty();
                    return new Step(
                            entry.origin().lineNumber(), readAction(keyword, section), mark);
                });
        // After an error, some valid keys have not been read.
        if (section.errors().count() == errorCount) section.close();
        return step;
    }

    private static Optional<KnownFailure> readKnownFailure(ScenarioSection section) {
        if (!section.has("fails-on")) return Optional.empty();
        boolean isBug = section.has("bug");
        return Optional.of(
                new KnownFailure(
                        section.text("fails-on", "").toLowerCase(Locale.ROOT),
                        isBug,
                        section.required(isBug ? "bug" : "because", "", String::strip)));
    }

    private Step.Action readAction(String keyword, ScenarioSection section) {
        return switch (keyword) {
            case "expect" -> readExpect(section);
            case "never" -> {
                OccurrencePattern pattern = readPattern(section, keyword);
                if (pattern.name().equals(ProtocolEvents.LOG))
                    throw new IllegalArgumentException(
                            "never = log would pass whenever a server words its line differently; expected an event or a message");
                if (pattern.isView() && pattern.conditions().isEmpty())
                    throw new IllegalArgumentException(
                            "a view needs a condition; expected for instance with { role = master }");
                yield new Step.Never(
                        pattern, section.required("for", DEFAULT_WITHIN, StepReader::parseTime));
            }
            case "wait" ->
                    new Step.Wait(section.read(keyword, DEFAULT_WITHIN, StepReader::parseTime));
            case "send" -> {
                var command =
                        new Fault.Order(
                                section.required(
                                        "command",
                                        "PING",
                                        text ->
                                                world.platform()
                                                        .original()
                                                        .resolveInCommand(text.strip())));
                if (ConfigTokenizer.split(command.command()) == null)
                    throw new IllegalArgumentException("command: expected balanced quotes");
                yield new Step.Send(
                        section.read(keyword, NodeFilter.ANY, text -> parseNodes(text, false)),
                        command,
                        section.has("reply")
                                ? Optional.of(section.verbatim("reply"))
                                : Optional.empty(),
                        section.read("within", Duration.ZERO, StepReader::parseTime));
            }
            case ANY_ORDER -> {
                List<Step> steps =
                        section.sections(keyword).stream()
                                .flatMap(each -> read(each).stream())
                                .toList();
                if (steps.isEmpty() || steps.stream().anyMatch(step -> step.pattern().isEmpty()))
                    throw new IllegalArgumentException(
                            "any-order takes a list of expect and never steps");
                yield new Step.AnyOrder(steps);
            }
            default -> {
                boolean isOptional = section.flag("optional", false);
                yield new Step.Inject(
                        faults.readUntimed(section).orElseThrow(IllegalArgumentException::new),
                        isOptional);
            }
        };
    }

    private static Duration parseTime(String text) {
        Duration time = Quantities.parseDuration(text);
        if (!time.isPositive() || time.compareTo(Duration.ofHours(1)) > 0)
            throw new IllegalArgumentException(
                    "expected more than 0s and at most 1h, but was " + text);
        return time;
    }

    private Step.Expect readExpect(ScenarioSection section) {
        OccurrencePattern pattern = readPattern(section, "expect");
        List<String> ends = pattern.isMessage() ? List.of("from", "to") : List.of("node");
        List<String> fields =
                Stream.concat(
                                ends.stream(),
                                fieldsOf(pattern.name(), pattern.nodes(), pattern.others())
                                        .stream())
                        .toList();
        SortedMap<String, String> saves = new TreeMap<>();
        for (var entry : section.section("save").entries()) {
            if (!entry.key().matches("[a-z][\\w-]*")
                    || entry.key().matches("none|not|or|it|all|yes|no|ok|p?fail|master|replica"))
                section.errors()
                        .add(
                                entry.origin(),
                                "save: '%s' cannot be a name; expected a word of your own, as in save { old = epoch }"
                                        .formatted(entry.key()));
            if (!fields.contains(entry.text()))
                section.errors().addUnknown(entry.origin(), "field", entry.text(), fields);
            saves.put(entry.key(), entry.text());
            newlySaved.put(
                    entry.key(),
                    ends.contains(entry.text()) ? FieldType.NODES : FieldType.of(entry.text()));
        }
        if (pattern.isView() && pattern.conditions().isEmpty() && ends.containsAll(saves.values()))
            throw new IllegalArgumentException(
                    "a view needs a condition; expected for instance with { role = master }");
        return new Step.Expect(
                pattern, section.read("within", DEFAULT_WITHIN, StepReader::parseTime), saves);
    }

    private OccurrencePattern readPattern(ScenarioSection section, String keyword) {
        String name = parseName(section.text(keyword, ""));
        boolean isMessage = MessageType.find(name).isPresent();
        boolean isView = name.equals(ViewQuery.VIEW);
        NodeFilter nodes =
                isView
                        ? section.required("node", NodeFilter.ANY, text -> parseNodes(text, true))
                        : section.read(
                                isMessage ? "from" : "node",
                                NodeFilter.ANY,
                                text -> parseNodes(text, true));
        Optional<NodeFilter> others =
                isMessage || isView
                        ? section.read(
                                isView ? "of" : "to",
                                Optional.empty(),
                                text -> Optional.of(parseNodes(text, true)))
                        : Optional.empty();
        boolean isOfSentinel =
                MessageType.find(name)
                        .map(MessageType::isOfSentinel)
                        .orElse(name.matches("[+-].*|sentinel-.*"));
        if (!name.matches("view|log|ended|gave-up") && !mayBe(nodes, isOfSentinel))
            throw new IllegalArgumentException(
                    "%s comes only from %s; expected one of those"
                            .formatted(
                                    name,
                                    isOfSentinel ? "Sentinels" : "nodes that are not Sentinels"));
        if (isMessage
                && nodes.target() instanceof TargetSelector.Port
                && !nodes.isNegated()
                && others.equals(Optional.of(nodes)))
            throw new IllegalArgumentException(
                    "a node sends nothing to itself; expected different nodes in 'from' and 'to'");
        List<String> fields = fieldsOf(name, nodes, others);
        ScenarioSection with = section.section("with");
        if (fields.isEmpty() && !with.keys().isEmpty())
            throw new IllegalArgumentException(
                    "this " + (isView ? name : "event") + " has no fields; remove 'with'");
        List<FieldCondition> conditions = new ArrayList<>();
        for (String field : with.keys()) {
            if (fields.contains(field))
                conditions.add(
                        with.read(
                                field,
                                new FieldCondition(field, ""),
                                text -> parseCondition(field, text)));
            else section.errors().addUnknown(with.originOf(field), "field", field, fields);
        }
        return new OccurrencePattern(name, nodes, others, conditions);
    }

    private FieldCondition parseCondition(String field, String written) {
        String text =
                FieldType.of(field) == FieldType.NODES
                        ? world.platform().original().resolve(written)
                        : written;
        List<String> words =
                FieldType.wordsOf(field).stream()
                        .filter(word ->
                                !field.equals("flags")
                                        || word.equals(FieldType.NONE)
                                        || word.endsWith("down") != world.isCluster())
                        .toList();
        boolean isFlag = words.contains("yes") && text.matches("true|false|on|off");
        var condition =
                new FieldCondition(
                        field, isFlag ? (ScenarioSection.flag(text) ? "yes" : "no") : text);
        condition.validate(saved, world.allPorts().stream().map(String::valueOf).toList(), words);
        return condition;
    }

    private String parseName(String text) {
        List<String> names = new ArrayList<>(List.of(ViewQuery.VIEW));
        Stream.of(MessageType.values())
                .filter(type -> type.occursIn(topology))
                .map(MessageType::keyword)
                .forEach(names::add);
        names.addAll(ProtocolEvents.names(topology, Observer.MODEL));
        String name =
                MessageType.find(text)
                        .map(MessageType::keyword)
                        .orElse(text.toLowerCase(Locale.ROOT));
        if (names.contains(name)) return name;
        boolean exists = MessageType.find(name).isPresent() || EventNames.triggers().contains(name);
        throw new IllegalArgumentException(
                (exists
                                        ? "steps cannot observe '%s' in this world"
                                        : "unknown event or message '%s'")
                                .formatted(text)
                        + "; expected "
                        + SpellingSuggester.formatChoices(name, names));
    }

    private List<String> fieldsOf(String name, NodeFilter nodes, Optional<NodeFilter> others) {
        if (!name.equals(ViewQuery.VIEW))
            return MessageType.find(name)
                    .map(ProtocolMessage::fieldsOf)
                    .orElseGet(() -> ProtocolEvents.fieldsOf(name));
        return Stream.of(false, true)
                .filter(isSentinel -> mayBe(nodes, isSentinel))
                .flatMap(isSentinel ->
                        ViewQuery.fieldsOf(topology, isSentinel, others.isEmpty()).stream())
                .distinct()
                .toList();
    }

    /// Returns whether a filter may select a Sentinel, or a node that is none.
    private boolean mayBe(NodeFilter nodes, boolean isSentinel) {
        if (topology != Topology.Kind.SENTINEL) return !isSentinel;
        return nodes.isNegated()
                || !(nodes.target() instanceof TargetSelector.Port(int port))
                || (port < world.firstPort() || port > world.lastPort()) == isSentinel;
    }

    /// @param isFilter if true, `any master` stands for each master, and not for a random one
    private NodeFilter parseNodes(String text, boolean isFilter) {
        boolean isNegated = text.startsWith("not ");
        String rest = isNegated ? text.substring("not ".length()).strip() : text;
        if (saved.get(rest) == FieldType.NODES)
            return new NodeFilter(isNegated, rest, TargetSelector.EVERYONE);
        TargetSelector target = faults.target(rest, true);
        if (target instanceof TargetSelector.Link)
            throw new IllegalArgumentException("expected nodes, not a link");
        return new NodeFilter(isNegated, "", isFilter ? widen(target) : target);
    }

    private static TargetSelector widen(TargetSelector target) {
        return switch (target) {
            case TargetSelector.Any any -> new TargetSelector.All(any.role());
            case TargetSelector.ReplicaOf(int slot, var rank)
                    when rank == TargetSelector.ReplicaOf.Rank.ANY ->
                    new TargetSelector.ReplicaOf(slot, TargetSelector.ReplicaOf.Rank.EVERY);
            case TargetSelector.Union union ->
                    TargetSelector.union(
                            union.selectors().stream().map(StepReader::widen).toList());
            default -> target;
        };
    }
}
