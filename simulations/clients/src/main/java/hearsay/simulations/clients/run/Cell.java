package hearsay.simulations.clients.run;

import hearsay.simulations.clients.driver.Manifest;
import hearsay.simulations.clients.driver.Settings;
import hearsay.simulations.clients.input.Keywords;
import hearsay.simulations.clients.situation.ClientWorkload;
import hearsay.simulations.clients.situation.Situation;
import hearsay.simulations.faults.fault.Topology;
import java.util.Optional;

/// One client in one situation.
public record Cell(Client client, Situation situation) {

    /// Returns a name for the cell's files.
    public String id() {
        return (client.manifest().name()
                        + "-"
                        + Keywords.of(client.settings())
                        + "-"
                        + situation.name())
                .replaceAll("[^\\w.@-]", "_");
    }

    /// Returns whether this is a tuned cell that would only repeat the other, with default
    /// settings.
    boolean repeats(Cell other) {
        return client.settings() == Settings.TUNED
                && other.client.settings() == Settings.DEFAULTS
                && situation.name().equals(other.situation.name())
                && client.manifest().name().equals(other.client.manifest().name())
                && client.manifest().keepsDefaults(situation.topology().kind())
                && variant().isEmpty();
    }

    /// Returns the name of what the driver adds to its tuned settings in this situation.
    Optional<String> variant() {
        return client.manifest()
                .fix(situation.name())
                .map(Manifest.Fix::variant)
                .filter(name -> client.settings() == Settings.TUNED && !name.isEmpty());
    }

    ClientWorkload workload() {
        return situation.workloadFor(client.manifest().isQueue()).orElseThrow();
    }

    /// Returns why the cell cannot be run, as far as the manifest tells.
    Optional<String> findUnsupported() {
        Manifest manifest = client.manifest();
        Topology.Kind topology = situation.topology().kind();
        if (!manifest.topologies().contains(topology))
            return Optional.of("the driver lacks the topology " + Keywords.of(topology));
        if (situation.workloadFor(manifest.isQueue()).isEmpty())
            return Optional.of(
                    "the situation is not for "
                            + (manifest.isQueue() ? "job queues" : "client libraries"));
        if (situation.usesDns() && !manifest.resolvesNames())
            return Optional.of("the driver cannot replace the library's resolver");
        if (manifest.isBlocking() && (workload().overlaps() || workload().channels() > 1))
            return Optional.of("the driver makes one call at a time");
        return Optional.empty();
    }
}
