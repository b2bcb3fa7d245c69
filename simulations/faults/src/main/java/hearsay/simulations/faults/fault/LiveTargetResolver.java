package hearsay.simulations.faults.fault;

import hearsay.gossip.model.SlotSet;
import hearsay.simulations.faults.fault.TargetSelector.Area;
import hearsay.simulations.faults.fault.TargetSelector.ReplicaOf.Rank;
import hearsay.simulations.faults.fault.TargetSelector.Role;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;

/// Selects targets among running nodes, for the command line, the web page and the test kit.
///
/// The syntax is that of a scenario, with three differences. A node can also be named by its ID or
/// address. `all` includes the Sentinels. Zones, `it` and `the winner` exist only in scenarios.
///
/// Every method throws [IllegalArgumentException] with a message for the user.
///
/// @param <N> the caller's node type
public final class LiveTargetResolver<N> {

    /// The valid forms, for help and error messages.
    public static final String VALID_FORMS =
            TargetSelectorText.COMMON_FORMS
                    + ", an ID prefix, an address, or with several machines 'machine NAME',"
                    + " 'any [N] machines' and 'machine of' a node; each also with 'and its replicas'";

    /// A shorter number would often match an ID by accident, as in `kill 1`.
    private static final int MIN_ID_PREFIX_LENGTH = 4;

    /// A snapshot of one node.
    ///
    /// @param role [Role#MASTER], [Role#REPLICA] or [Role#SENTINEL]
    /// @param master the node that it replicates
    /// @param slots the slots that it claims; all of them for a master without cluster mode
    /// @param epoch of several masters that claim a slot, the one with the highest epoch serves it
    /// @param offset its replication offset; -1 if unknown
    /// @param machine empty if the nodes are not spread over named machines
    public record Node<N>(
            N value,
            String host,
            int port,
            String id,
            Role role,
            Optional<N> master,
            SlotSet slots,
            long epoch,
            long offset,
            boolean isUp,
            String machine) {

        /// Returns this node's snapshot in a group whose only master is the given one.
        public Node<N> following(N onlyMaster) {
            boolean isMaster = value.equals(onlyMaster);
            return new Node<>(
                    value,
                    host,
                    port,
                    id,
                    isMaster ? Role.MASTER : Role.REPLICA,
                    isMaster ? Optional.empty() : Optional.of(onlyMaster),
                    isMaster ? SlotSet.ALL : SlotSet.EMPTY,
                    epoch,
                    offset,
                    isUp,
                    machine);
        }

        /// Returns a copy whose values have another type.
        public <M> Node<M> map(Function<N, M> function) {
            return new Node<>(
                    function.apply(value),
                    host,
                    port,
                    id,
                    role,
                    master.map(function),
                    slots,
                    epoch,
                    offset,
                    isUp,
                    machine);
        }
    }

    private final List<Node<N>> nodes;
    private final TargetResolver<Node<N>> resolver;

    /// @param rng decides targets such as `any master`
    public LiveTargetResolver(List<Node<N>> nodes, RandomGenerator rng) {
        this.nodes = nodes.stream().sorted(Comparator.comparingInt(Node::port)).toList();
        resolver = new TargetResolver<>(new SnapshotRoles(), List.of(), List.of(), rng);
    }

    /// Parses targets, each given as one argument or as several words.
    public static TargetSelector parse(List<String> args) {
        List<TargetSelector> sides = parseSides(args);
        if (sides.size() == 1) return sides.getFirst();
        throw new IllegalArgumentException(
                "'%s' selects links, but this fault applies to nodes; leave out 'from' and 'to'"
                        .formatted(String.join(" ", args)));
    }

    /// Parses a target that may be a link, as in `7000 to 7001`.
    public static TargetSelector parseWithLinks(String text) {
        List<TargetSelector> sides = parseSides(List.of(text));
        if (sides.size() > 2)
            throw new IllegalArgumentException("expected at most two sides, as in '7000 to 7001'");
        return sides.size() == 1
                ? sides.getFirst()
                : new TargetSelector.Link(sides.getFirst(), sides.getLast());
    }

    /// Parses the groups of targets that the word `from` or `to` separates.
    public static List<TargetSelector> parseSides(List<String> args) {
        return new TargetSelectorText(VALID_FORMS).parseSides(args);
    }

    /// Returns the selected nodes without duplicates. Each member of a union must match a node.
    public List<N> select(TargetSelector target) {
        return target.members().stream()
                .flatMap(member -> resolve(member).stream())
                .map(Node::value)
                .distinct()
                .toList();
    }

    /// Returns the only selected node.
    public N selectOne(TargetSelector target) {
        List<N> selected = select(target);
        if (selected.size() == 1) return selected.getFirst();
        throw invalidTarget(target, "matches " + selected.size() + " nodes; expected exactly one");
    }

    private List<Node<N>> resolve(TargetSelector target) {
        checkSupported(target);
        if (target.equals(TargetSelector.EVERYONE)) return nodes;
        List<Node<N>> found = resolver.resolve(target);
        if (target instanceof TargetSelector.Any any && found.size() < any.count())
            throw invalidTarget(
                    target, "needs more nodes than the " + found.size() + " that are running");
        if (!found.isEmpty()) return found;
        if (target instanceof TargetSelector.ReplicaOf replica)
            for (Node<N> master : resolver.resolve(new TargetSelector.MasterOf(replica.slot())))
                throw invalidTarget(
                        target, "matches no node: master " + master.port() + " has no replica");
        throw invalidTarget(target, "matches no node; expected " + VALID_FORMS);
    }

    private void checkSupported(TargetSelector target) {
        switch (target) {
            case TargetSelector.It _ -> throw scenarioOnlyError(target);
            case TargetSelector.Winner _ -> throw scenarioOnlyError(target);
            case TargetSelector.OnlyMaster _ when new SnapshotRoles().voters().size() > 1 ->
                    throw invalidTarget(
                            target,
                            "is ambiguous, because there are several masters; expected 'master of key NAME', 'master of slot N' or 'any master'");
            case TargetSelector.In place -> checkArea(target, place.area());
            case TargetSelector.AnyPlace place -> checkArea(target, place.area());
            case TargetSelector.PlaceOf place -> {
                checkArea(target, place.area());
                checkSupported(place.nodes());
            }
            case TargetSelector.ReplicaOf(int _, var rank)
                    when (rank == Rank.BEST || rank == Rank.WORST)
                            && nodes.stream().allMatch(node -> node.offset() < 0) ->
                    throw invalidTarget(
                            target,
                            "needs replication offsets, which are unknown here; expected 'first"
                                    + " replica' or 'any replica'");
            case TargetSelector.WithReplicas withReplicas -> checkSupported(withReplicas.masters());
            default -> {}
        }
    }

    private void checkArea(TargetSelector target, Area area) {
        if (area == Area.ZONE) throw scenarioOnlyError(target);
        if (nodes.stream().allMatch(node -> node.machine().isEmpty()))
            throw invalidTarget(
                    target,
                    "needs a cluster that was launched on several machines; expected "
                            + TargetSelectorText.COMMON_FORMS);
    }

    private static IllegalArgumentException scenarioOnlyError(TargetSelector target) {
        return invalidTarget(target, "is valid only in a scenario; expected " + VALID_FORMS);
    }

    private static IllegalArgumentException invalidTarget(TargetSelector target, String problem) {
        return new IllegalArgumentException("'" + TargetSelectorText.of(target) + "' " + problem);
    }

    private List<Node<N>> filter(Predicate<Node<N>> condition) {
        return nodes.stream().filter(condition).toList();
    }

    private final class SnapshotRoles implements TargetResolver.Roles<Node<N>> {

        /// Falls back to an ID lookup, because a number that matches no port may be an all-digit ID
        /// prefix.
        @Override
        public List<Node<N>> findByPort(int port) {
            List<Node<N>> found = filter(node -> node.port() == port);
            return found.isEmpty() ? findByName("" + port) : atMostOne(found, "" + port);
        }

        @Override
        public List<Node<N>> findByName(String name) {
            String prefix = name.toLowerCase(Locale.ROOT);
            if (name.length() < MIN_ID_PREFIX_LENGTH && name.matches("[0-9]*"))
                throw invalidTarget(
                        new TargetSelector.Named(name),
                        "matches no node: it is not the port of one, and an ID prefix of digits needs at least %s characters"
                                .formatted(MIN_ID_PREFIX_LENGTH));
            return atMostOne(
                    filter(n ->
                            n.id().startsWith(prefix) || name.equals(n.host() + ":" + n.port())),
                    name);
        }

        private List<Node<N>> atMostOne(List<Node<N>> found, String name) {
            if (found.size() <= 1) return found;
            throw invalidTarget(
                    new TargetSelector.Named(name),
                    "matches more than one node; expected an address or a longer ID prefix");
        }

        @Override
        public Optional<Node<N>> masterOf(int slot) {
            return voters().stream()
                    .filter(node -> node.slots().contains(slot))
                    .max(Comparator.comparingLong(Node::epoch));
        }

        @Override
        public List<Node<N>> replicasOf(List<Node<N>> masters) {
            List<N> values = masters.stream().map(Node::value).toList();
            return filter(node -> node.master().filter(values::contains).isPresent());
        }

        @Override
        public List<Node<N>> voters() {
            return filter(node -> node.role() == Role.MASTER && !node.slots().isEmpty());
        }

        @Override
        public List<Node<N>> all(Role role) {
            return filter(n -> role == Role.NODE ? n.role() != Role.SENTINEL : n.role() == role);
        }

        @Override
        public boolean isUp(Node<N> node) {
            return node.isUp();
        }

        @Override
        public String placeOf(Node<N> node, Area area) {
            return node.machine();
        }

        @Override
        public Comparator<Node<N>> bestFirst() {
            return Comparator.<Node<N>>comparingLong(Node::offset)
                    .reversed()
                    .thenComparing(Node::id);
        }
    }
}
