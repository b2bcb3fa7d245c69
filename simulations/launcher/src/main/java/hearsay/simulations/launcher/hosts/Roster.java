package hearsay.simulations.launcher.hosts;

import hearsay.simulations.launcher.machines.JsonSerializable;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/// The hosts that were ever admitted to a group, whether they are running or not.
///
/// A roster is a two-phase set: merging is a union, and a removal wins. All agents therefore end up
/// with the same one, in whichever order they meet. Akka's Distributed Data cannot hold it, because
/// it must also pass between clusters that have yet to merge.
///
/// @param hosts sorted, and without the removed ones
record Roster(List<KnownHost> hosts, List<KnownHost> removed) implements JsonSerializable {

    Roster {
        Set<KnownHost> tombstones = Set.copyOf(removed);
        hosts =
                hosts.stream()
                        .filter(host -> !tombstones.contains(host))
                        .distinct()
                        .sorted(KnownHost.ORDER)
                        .toList();
        removed = tombstones.stream().sorted(KnownHost.ORDER).toList();
    }

    static Roster of(List<KnownHost> hosts) {
        return new Roster(hosts, List.of());
    }

    Roster merge(Roster other) {
        return new Roster(
                Stream.concat(hosts.stream(), other.hosts.stream()).toList(),
                Stream.concat(removed.stream(), other.removed.stream()).toList());
    }

    Roster remove(KnownHost host) {
        return merge(new Roster(List.of(), List.of(host)));
    }

    /// Returns the host at the address, or else a new one with a name that was never used.
    KnownHost nameFor(HostAddress address) {
        List<String> taken =
                Stream.concat(hosts.stream(), removed.stream()).map(KnownHost::name).toList();
        return hosts.stream()
                .filter(host -> host.address().equals(address))
                .findFirst()
                .orElseGet(() -> new KnownHost(KnownHost.firstUnusedName(taken), address));
    }
}
