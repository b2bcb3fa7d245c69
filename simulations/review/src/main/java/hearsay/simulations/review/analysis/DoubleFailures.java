package hearsay.simulations.review.analysis;

import hearsay.simulations.launcher.deployment.Deployment;
import hearsay.simulations.launcher.deployment.Member;
import java.util.List;
import java.util.Optional;

/// The consequences of two machine failures, by the rules of [Impact].
///
/// @param pairs the number of pairs of machines
/// @param fatalPairCount the number of pairs that stop the deployment if both machines fail at once
/// @param sequence a machine whose failure becomes fatal after another one has failed and returned
public record DoubleFailures(int pairs, int fatalPairCount, Optional<FatalSequence> sequence) {

    public static final DoubleFailures NONE = new DoubleFailures(0, 0, Optional.empty());

    /// The search for a sequence is cubic in the size of the deployment.
    private static final int MAX_MEMBERS_FOR_SEQUENCE = 200;

    public record FatalSequence(Failure first, Failure second) {}

    public static DoubleFailures of(Deployment deployment) {
        List<Failure> machines =
                Failure.all(deployment).stream()
                        .filter(failure -> failure.kind() == Failure.Kind.MACHINE)
                        .toList();
        int fatalCount = 0;
        for (int i = 0; i < machines.size(); i++)
            for (int k = i + 1; k < machines.size(); k++)
                if (Impact.of(deployment, machines.get(i).unionWith(machines.get(k).memberIds()))
                        .isFatal()) fatalCount++;
        return new DoubleFailures(
                machines.size() * (machines.size() - 1) / 2,
                fatalCount,
                findFatalSequence(deployment, machines));
    }

    private static Optional<FatalSequence> findFatalSequence(
            Deployment deployment, List<Failure> machines) {
        if (deployment.members().size() > MAX_MEMBERS_FOR_SEQUENCE) return Optional.empty();
        List<Failure> survivableFailures =
                machines.stream()
                        .filter(machine -> !Impact.of(deployment, machine.memberIds()).isFatal())
                        .toList();
        for (Failure first : survivableFailures) {
            Deployment after = deployment;
            for (Member master : Impact.of(deployment, first.memberIds()).failedMasters())
                after =
                        after.afterFailover(
                                Impact.successors(deployment, master, first.memberIds())
                                        .getFirst());
            for (Failure second : survivableFailures)
                if (Impact.of(after, second.memberIds()).isFatal())
                    return Optional.of(new FatalSequence(first, second));
        }
        return Optional.empty();
    }
}
