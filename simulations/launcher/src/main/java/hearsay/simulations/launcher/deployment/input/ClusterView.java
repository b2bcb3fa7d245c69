package hearsay.simulations.launcher.deployment.input;

import hearsay.simulations.launcher.deployment.Member;
import hearsay.simulations.launcher.deployment.OpenSlot;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// One output that describes a cluster, as one node sees it.
record ClusterView(Format format, Prompt prompt, List<Node> nodes) {

    enum Format {
        NODES,
        NODES_CONF,
        CHECK,
        SHARDS,
        SLOTS
    }

    enum Flag {
        MYSELF,
        HANDSHAKE,
        /// The cluster bus has no connection to the node.
        DISCONNECTED,
        /// CLUSTER SHARDS shows a replica at offset 0.
        LOADING
    }

    /// One node's entry.
    ///
    /// @param busPort 0 if the format does not show it
    record Node(Member member, long epoch, int busPort, Set<Flag> flags, List<OpenSlot> openSlots) {

        static Node of(Member member) {
            return new Node(member, 0, 0, Set.of(), List.of());
        }

        boolean has(Flag flag) {
            return flags.contains(flag);
        }
    }

    Optional<Node> myself() {
        return nodes.stream().filter(node -> node.has(Flag.MYSELF)).findFirst();
    }

    /// Returns whether the view lists every node that the reporting node knows.
    boolean listsAllNodes() {
        return format == Format.NODES && myself().isPresent();
    }
}
