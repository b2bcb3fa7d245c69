package hearsay.node.slotmigration;

import hearsay.gossip.migration.MigrationJob;
import hearsay.gossip.migration.MigrationSpec;
import hearsay.gossip.migration.MigrationState;
import hearsay.gossip.migration.SyncMessage;
import hearsay.gossip.model.NodeId;
import java.util.ArrayList;
import java.util.List;

/// Builds the CLUSTER SYNCSLOTS commands that nodes send to each other.
final class SyncSlotsRequests {

    private SyncSlotsRequests() {}

    static List<String> of(SyncMessage message) {
        return List.of("CLUSTER", "SYNCSLOTS", message.subcommand());
    }

    static List<String> establish(MigrationSpec spec, NodeId source) {
        return withSpec(List.of("ESTABLISH", "SOURCE", source.hex()), spec);
    }

    /// Returns the request with which the target of CLUSTER MIGRATION IMPORT makes the source
    /// start. The subcommand is our own, because Redis does not document its protocol.
    static List<String> export(MigrationSpec spec, NodeId target) {
        return withSpec(List.of("EXPORT", "TARGET", target.hex()), spec);
    }

    private static List<String> withSpec(List<String> head, MigrationSpec spec) {
        var words = new ArrayList<>(List.of("CLUSTER", "SYNCSLOTS"));
        words.addAll(head);
        words.addAll(List.of("NAME", spec.name(), "SLOTSRANGE"));
        for (var range : spec.ranges()) {
            words.add(Integer.toString(range.first()));
            words.add(Integer.toString(range.last()));
        }
        return words;
    }

    /// Returns the command that tells replicas and the AOF how an import ended.
    static List<String> finish(MigrationJob job) {
        var state = job.state() == MigrationState.SUCCESS ? "SUCCESS" : "FAILED";
        var words =
                new ArrayList<>(
                        List.of(
                                "CLUSTER",
                                "SYNCSLOTS",
                                "FINISH",
                                "STATE",
                                state,
                                "NAME",
                                job.spec().name()));
        if (!job.message().isEmpty()) words.addAll(List.of("MESSAGE", job.message()));
        return words;
    }
}
