package hearsay.simulations.faults.fault;

import hearsay.gossip.model.Slot;
import java.util.List;
import java.util.Objects;
import java.util.function.IntUnaryOperator;

/// Selects the targets of a fault. A selector is resolved when the fault is injected. Roles are the
/// actual ones at that moment (a slot belongs to the claimant with the highest epoch), not those in
/// one node's view.
///
/// For the text form, see [TargetSelectorText].
public sealed interface TargetSelector {

    /// The node on this port.
    record Port(int port) implements TargetSelector {
        public Port {
            if (port < 1 || port > 65535)
                throw new IllegalArgumentException(
                        "a port must be from 1 to 65535, but was " + port);
        }
    }

    /// The node with this address, or whose ID starts with this prefix. Only for running nodes.
    record Named(String name) implements TargetSelector {}

    /// The master of a group that has only one.
    record OnlyMaster() implements TargetSelector {}

    /// The master that serves the slot.
    record MasterOf(int slot) implements TargetSelector {
        public MasterOf {
            checkSlot(slot);
        }
    }

    /// Replicas of the master that serves the slot.
    record ReplicaOf(int slot, Rank rank) implements TargetSelector {
        public ReplicaOf {
            checkSlot(slot);
            Objects.requireNonNull(rank);
        }

        /// Selects among the replicas.
        public enum Rank {
            /// The replica with the highest replication offset; ties go to the lowest ID.
            BEST,
            /// The replica with the lowest replication offset.
            WORST,
            /// A random replica.
            ANY,
            /// All replicas.
            EVERY,
            /// The replica with the lowest port, even if it is down.
            FIRST
        }
    }

    /// `count` distinct random nodes of a role, among those that are up.
    record Any(int count, Role role) implements TargetSelector {
        public Any {
            if (count < 1)
                throw new IllegalArgumentException("a target must select at least one node");
            Objects.requireNonNull(role);
        }
    }

    /// All nodes of a role, including those that are down.
    record All(Role role) implements TargetSelector {
        public All {
            Objects.requireNonNull(role);
        }
    }

    /// The roles that [Any] and [All] select from.
    enum Role {
        MASTER,
        REPLICA,
        NODE,
        SENTINEL
    }

    /// All processes on one machine, or in one zone.
    record In(Area area, String name) implements TargetSelector {
        public In {
            Objects.requireNonNull(area);
            if (name.isBlank())
                throw new IllegalArgumentException(
                        "the name of a machine or zone must not be empty");
        }
    }

    /// All processes in `count` distinct random machines or zones, among those with a running
    /// process.
    record AnyPlace(int count, Area area) implements TargetSelector {
        public AnyPlace {
            if (count < 1)
                throw new IllegalArgumentException("a target must select at least one node");
            Objects.requireNonNull(area);
        }
    }

    /// All processes in the machines or zones of the selected nodes.
    record PlaceOf(Area area, TargetSelector nodes) implements TargetSelector {
        public PlaceOf {
            Objects.requireNonNull(area);
            Objects.requireNonNull(nodes);
        }
    }

    /// The links between two sets of nodes. Valid only for network faults.
    record Link(TargetSelector some, TargetSelector others) implements TargetSelector {
        public Link {
            Objects.requireNonNull(some);
            Objects.requireNonNull(others);
        }
    }

    /// The kind of failure domain: a group of processes that fail together.
    enum Area {
        MACHINE,
        ZONE
    }

    /// The largest minority of the masters, chosen at random: 1 of 3, 2 of 5.
    record Minority() implements TargetSelector {}

    /// The smallest majority of the masters, chosen at random: 2 of 3, 3 of 5.
    record Majority() implements TargetSelector {}

    /// The selected masters and their replicas.
    record WithReplicas(TargetSelector masters) implements TargetSelector {
        public WithReplicas {
            Objects.requireNonNull(masters);
        }
    }

    /// The union of several selectors.
    record Union(List<TargetSelector> selectors) implements TargetSelector {
        public Union {
            selectors = List.copyOf(selectors);
            if (selectors.isEmpty())
                throw new IllegalArgumentException("a target must select at least one node");
        }
    }

    /// The targets of the last fault, or, for a [When.On], the node that the triggering event is
    /// about.
    record It() implements TargetSelector {}

    /// The replica that won the last election, or, for a [When.On] triggered by a vote, the replica
    /// that received it.
    record Winner() implements TargetSelector {}

    TargetSelector EVERYONE = new All(Role.NODE);

    /// Returns the union of the given selectors.
    static TargetSelector union(List<TargetSelector> targets) {
        return targets.size() == 1 ? targets.getFirst() : new Union(targets);
    }

    /// Returns the members of a union; any other selector is its own only member.
    default List<TargetSelector> members() {
        return this instanceof Union(var targets)
                ? targets.stream().flatMap(target -> target.members().stream()).toList()
                : List.of(this);
    }

    /// Returns this selector with all ports shifted by the given offset.
    default TargetSelector shiftPorts(int offset) {
        return mapPorts(port -> port + offset);
    }

    /// Returns this selector with each of its ports replaced.
    default TargetSelector mapPorts(IntUnaryOperator function) {
        return switch (this) {
            case Port(int port) -> new Port(function.applyAsInt(port));
            case WithReplicas(TargetSelector masters) ->
                    new WithReplicas(masters.mapPorts(function));
            case Link(TargetSelector some, TargetSelector others) ->
                    new Link(some.mapPorts(function), others.mapPorts(function));
            case PlaceOf(Area area, TargetSelector nodes) ->
                    new PlaceOf(area, nodes.mapPorts(function));
            case Union(List<TargetSelector> targets) ->
                    new Union(targets.stream().map(target -> target.mapPorts(function)).toList());
            case Named named -> named;
            case OnlyMaster master -> master;
            case MasterOf master -> master;
            case ReplicaOf replica -> replica;
            case Any any -> any;
            case In place -> place;
            case AnyPlace any -> any;
            case All all -> all;
            case Minority minority -> minority;
            case Majority majority -> majority;
            case It it -> it;
            case Winner winner -> winner;
        };
    }

    private static void checkSlot(int slot) {
        if (!Slot.isValid(slot))
            throw new IllegalArgumentException("a slot must be from 0 to 16383, but was " + slot);
    }
}
