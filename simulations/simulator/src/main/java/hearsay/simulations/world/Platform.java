package hearsay.simulations.world;

import hearsay.simulations.kubernetes.KubernetesPlan;
import hearsay.simulations.network.DnsPlan;
import java.util.Optional;

/// The circumstances of a production deployment: the size of its data, the Kubernetes that runs it,
/// and its name service.
public record Platform(Optional<DataPlan> data, Optional<KubernetesPlan> kubernetes, DnsPlan dns) {

    /// Data weighs nothing, and nothing supervises the processes.
    public static final Platform NONE =
            new Platform(Optional.empty(), Optional.empty(), DnsPlan.DEFAULT);

    public boolean hasDataOrKubernetes() {
        return data.isPresent() || kubernetes.isPresent();
    }
}
