package hearsay.simulations.dev.experiment.pods;

import java.util.List;

/// An action on the pods of a StatefulSet, which are named by their ordinals.
sealed interface Disruption {

    /// Deletes these pods at the same time, regardless of the budget.
    record Delete(List<Integer> pods) implements Disruption {}

    /// Drains the machines of these pods at the same time. Each pod has a machine of its own.
    record Drain(List<Integer> pods) implements Disruption {}

    record RollingUpdate() implements Disruption {}
}
