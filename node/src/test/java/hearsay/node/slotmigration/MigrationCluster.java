package hearsay.node.slotmigration;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.gossip.migration.MigrationJob;
import hearsay.gossip.migration.MigrationState;
import hearsay.node.TestNetwork;
import hearsay.node.TestNetwork.Host;
import java.util.List;
import java.util.Objects;

/// Two masters with half of the slots each, and a replica of each. The source has the slot of
/// `{b}`, 3300.
final class MigrationCluster {

    final TestNetwork network;
    final Host source;
    final Host target;
    final Host sourceReplica;
    final Host targetReplica;

    MigrationCluster(String version) {
        this(version, new String[0]);
    }

    /// Each side's settings are directives and values in turn.
    MigrationCluster(String version, String[] sourceSettings, String... targetSettings) {
        network = new TestNetwork(version);
        source = network.member(7000, sourceSettings);
        target = network.member(7001, targetSettings);
        sourceReplica = network.member(7002, sourceSettings);
        targetReplica = network.member(7003, targetSettings);
        source.call("CLUSTER ADDSLOTSRANGE 0 8191");
        target.call("CLUSTER ADDSLOTSRANGE 8192 16383");
        for (var host : List.of(target, sourceReplica, targetReplica))
            source.call("CLUSTER MEET 127.0.0.1 " + host.port());
        for (var host : List.of(source, target)) host.set("repl-diskless-sync-delay", "0");
        network.advance(2_500);
        sourceReplica.call("CLUSTER REPLICATE " + id(source));
        targetReplica.call("CLUSTER REPLICATE " + id(target));
        network.advance(2_500);
    }

    static String id(Host host) {
        return host.call("CLUSTER MYID").replace("\"", "");
    }

    /// Returns the host's newest job.
    static MigrationJob job(Host host) {
        return Objects.requireNonNull(host.components().slotMigrations())
                .statuses()
                .getFirst()
                .job();
    }

    void hold(MigrationState state, boolean isHeld) {
        var host = state.isOfSource() ? source : target;
        assertThat(host.call("DEBUG SLOTMIGRATION " + state.id() + (isHeld ? " 1" : " 0")))
                .isEqualTo("OK");
    }

    /// Starts moving the slots 0 to 3999 with Valkey's command.
    void migrate() {
        assertThat(source.call("CLUSTER MIGRATESLOTS SLOTSRANGE 0 3999 NODE " + id(target)))
                .isEqualTo("OK");
    }
}
