package hearsay.node.remote;

import akka.actor.ExtendedActorSystem;
import akka.remote.RemoteActorRefProvider;
import akka.remote.testkit.Blackhole$;
import akka.remote.testkit.Direction;
import akka.remote.testkit.SetThrottle;
import akka.remote.testkit.Unthrottled$;
import hearsay.node.partition.Partition;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/// Extends the partitions of a JVM's nodes to Akka's own messages. Remoting drops everything for
/// another JVM while no local node may send to any node there. Thread-safe.
public final class JvmPartition {
    private final Jvm jvm;
    private final List<Partition> partitions;
    private final Set<String> blockedJvms = new TreeSet<>();

    /// The ports of each JVM's nodes. A JVM that was removed stays, so that its partition can heal.
    private final Map<String, Set<Integer>> portsByJvm = new TreeMap<>();

    private JvmPartition(Jvm jvm, List<Partition> partitions) {
        this.jvm = jvm;
        this.partitions = partitions;
    }

    /// @param partitions those of all local nodes
    public static void enforce(Jvm jvm, List<Partition> partitions) {
        var enforcer = new JvmPartition(jvm, partitions);
        jvm.directory().watch(enforcer::onEntries);
        for (var partition : partitions) partition.onChange(enforcer::update);
    }

    private synchronized void onEntries(List<NodeDirectory.Entry> entries) {
        for (var entry : entries)
            portsByJvm.computeIfAbsent(entry.jvm(), _ -> new TreeSet<>()).add(entry.port());
        update();
    }

    private synchronized void update() {
        portsByJvm.forEach((address, ports) -> {
            boolean isBlocked =
                    partitions.stream()
                            .allMatch(partition -> ports.stream().noneMatch(partition::canSendTo));
            boolean hasChanged = isBlocked ? blockedJvms.add(address) : blockedJvms.remove(address);
            if (hasChanged) setBlocked(address, isBlocked);
        });
    }

    /// Uses the switch of Akka's multi-node test kit, which needs `test-mode` in jvm.conf.
    private void setBlocked(String address, boolean isBlocked) {
        var system = (ExtendedActorSystem) jvm.system().classicSystem();
        ((RemoteActorRefProvider) system.provider())
                .transport()
                .managementCommand(
                        new SetThrottle(
                                Jvm.toAddress(address),
                                Direction.Send$.MODULE$,
                                isBlocked ? Blackhole$.MODULE$ : Unthrottled$.MODULE$));
    }
}
