package hearsay.simulations.simulator.run.syntax;

import hearsay.simulations.faults.fault.MessageType;
import hearsay.simulations.faults.fault.TargetSelector;
import hearsay.simulations.faults.fault.Topology;
import hearsay.simulations.faults.syntax.ScenarioSection;
import hearsay.simulations.faults.syntax.SpellingSuggester;
import hearsay.simulations.observer.eventlog.EventNames;
import hearsay.simulations.observer.protocol.FieldType;
import hearsay.simulations.observer.protocol.Participants;
import hearsay.simulations.observer.protocol.ProtocolEvents;
import hearsay.simulations.observer.protocol.ProtocolMessage;
import hearsay.simulations.observer.protocol.ViewQuery;
import hearsay.simulations.observer.status.Observer;
import hearsay.simulations.simulator.run.step.FieldCondition;
import hearsay.simulations.simulator.run.step.NodeFilter;
import hearsay.simulations.simulator.run.step.OccurrencePattern;
import hearsay.simulations.simulator.world.WorldPlan;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// Parses what an `expect` or a `never` looks for. Every name and value is checked, because a
/// `never` of something that cannot occur would always pass.
final class PatternReader {
    private final WorldPlan world;
    private final Topology.Kind topology;
    private final FaultReader faults;
    private final Map<String, FieldType> saved;
    private final Set<String> masterNames = new TreeSet<>();

    /// @param saved the type of each value that earlier steps save; the caller adds to it
    PatternReader(WorldPlan world, FaultReader faults, Map<String, FieldType> saved) {
        this.world = world;
        this.faults = faults;
        this.saved = saved;
        topology = world.topology().kind();
        for (int shard = 0; shard < world.masters(); shard++)
            masterNames.add(world.masterName(shard));
    }

    /// Accepts the name of a master that a step tells the Sentinels to monitor.
    void addMasterName(String name) {
        masterNames.add(name);
    }

    OccurrencePattern read(ScenarioSection section, String keyword) {
        String name = parseName(section.text(keyword, ""));
        boolean isMessage = MessageType.find(name).isPresent();
        boolean isView = name.equals(ViewQuery.VIEW);
        NodeFilter nodes =
                isView
                        ? section.required("node", NodeFilter.ANY, this::parseNodes)
                        : section.read(
                                isMessage ? "from" : "node", NodeFilter.ANY, this::parseNodes);
        Optional<NodeFilter> others =
                isMessage || isView
                        ? section.read(
                                isView ? "of" : "to",
                                Optional.empty(),
                                text -> Optional.of(parseNodes(text)))
                        : Optional.empty();
        requireKind(
                nodes,
                isSentinel -> Participants.canCause(name, isSentinel),
                name + " comes only from");
        if (isMessage && others.isPresent())
            requireKind(
                    others.get(),
                    isSentinel -> Participants.canReceive(name, isSentinel),
                    name + " goes only to");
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
        if (conditions.size() > 1
                && conditions.stream()
                        .anyMatch(each ->
                                each.field().equals("known") && each.text().matches("no|not yes")))
            throw new IllegalArgumentException(
                    "an unknown node has no other fields; expected known = no alone");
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
        condition.validate(saved, nodesIn(field), words);
        // A condition with saved values is checked when they are known.
        if (Stream.of(text.split("[^\\w-]+")).anyMatch(saved::containsKey)) return condition;
        if (!condition.canHold(Map.of()))
            throw new IllegalArgumentException(
                    "'%s' can never hold, because a comma means 'and'; expected 'or' between alternatives"
                            .formatted(text));
        if (field.equals("name")
                && masterNames.stream()
                        .noneMatch(name ->
                                FieldCondition.matchesGlob(condition.terms().getFirst(), name)))
            throw new IllegalArgumentException(
                    "no master has the name '%s'; expected %s"
                            .formatted(text, String.join(" or ", masterNames)));
        return condition;
    }

    /// Returns the values that a field can have if it names nodes.
    private List<String> nodesIn(String field) {
        List<String> values = new ArrayList<>();
        for (int port : world.allPorts())
            if (!field.equals(isSentinel(port) ? "master" : "leader"))
                values.add(Integer.toString(port));
        if (!field.matches("about|candidate|reporter")) values.add(FieldType.NONE);
        return values;
    }

    private boolean isSentinel(int port) {
        return port < world.firstPort() || port > world.lastPort();
    }

    private String parseName(String text) {
        List<String> names = new ArrayList<>(List.of(ViewQuery.VIEW));
        Stream.of(MessageType.values())
                .filter(type -> type.occursIn(topology))
                .map(MessageType::keyword)
                .forEach(names::add);
        names.addAll(world.eventNames(Observer.MODEL));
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

    List<String> fieldsOf(String name, NodeFilter nodes, Optional<NodeFilter> others) {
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

    /// @param isPossible is given true for a Sentinel, and false for another node
    private void requireKind(NodeFilter nodes, Predicate<Boolean> isPossible, String rule) {
        List<Boolean> kinds = Stream.of(false, true).filter(isPossible).toList();
        boolean lacksMember =
                nodes.join() == NodeFilter.Join.AND
                        && !nodes.isNegated()
                        && nodes.target().members().stream()
                                .anyMatch(member ->
                                        kinds.stream().noneMatch(kind -> mayBe(member, kind)));
        if (lacksMember || kinds.stream().noneMatch(kind -> mayBe(nodes, kind)))
            throw new IllegalArgumentException(
                    "%s %s; expected one of those"
                            .formatted(
                                    rule,
                                    isPossible.test(true)
                                            ? "Sentinels"
                                            : "nodes that are not Sentinels"));
    }

    /// Returns whether a filter may select a Sentinel, or a node that is none.
    private boolean mayBe(NodeFilter nodes, boolean isSentinel) {
        if (topology != Topology.Kind.SENTINEL) return !isSentinel;
        if (nodes.isNegated()) return true;
        List<TargetSelector> members = nodes.target().members();
        return members.stream().anyMatch(member -> mayBe(member, isSentinel));
    }

    private boolean mayBe(TargetSelector target, boolean isSentinel) {
        return switch (target) {
            case TargetSelector.Port node -> isSentinel(node.port()) == isSentinel;
            case TargetSelector.All all -> mayBe(all.role(), isSentinel);
            case TargetSelector.Any any -> mayBe(any.role(), isSentinel);
            case TargetSelector.OnlyMaster _ -> !isSentinel;
            case TargetSelector.MasterOf _ -> !isSentinel;
            case TargetSelector.ReplicaOf _ -> !isSentinel;
            default -> true;
        };
    }

    private static boolean mayBe(TargetSelector.Role role, boolean isSentinel) {
        return role == TargetSelector.Role.NODE
                || (role == TargetSelector.Role.SENTINEL) == isSentinel;
    }

    NodeFilter parseNodes(String text) {
        boolean isNegated = text.startsWith("not ");
        String rest = isNegated ? text.substring("not ".length()).strip() : text;
        if (saved.get(rest) == FieldType.NODES)
            return new NodeFilter(isNegated, rest, TargetSelector.EVERYONE, NodeFilter.Join.COMMA);
        String withoutOr = rest.replaceAll("(?i),?\\s+or\\s+", ", ");
        String list = withoutOr.replaceAll("(?i),?\\s+and\\s++(?!its|their)", ", ");
        boolean hasOr = !withoutOr.equals(rest);
        boolean hasAnd = !list.equals(withoutOr);
        if (hasOr && hasAnd)
            throw new IllegalArgumentException(
                    "expected either 'and' or 'or' between nodes, not both");
        TargetSelector target = faults.target(list, true);
        if (target instanceof TargetSelector.Link)
            throw new IllegalArgumentException("expected nodes, not a link");
        return new NodeFilter(
                isNegated,
                "",
                target,
                hasOr ? NodeFilter.Join.OR : hasAnd ? NodeFilter.Join.AND : NodeFilter.Join.COMMA);
    }
}
