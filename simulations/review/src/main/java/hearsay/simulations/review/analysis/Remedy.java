package hearsay.simulations.review.analysis;

import hearsay.simulations.launcher.deployment.Deployment;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/// A change after which fewer failures stop a deployment.
///
/// @param change a description of the change if commands cannot make it; otherwise empty
/// @param costs the costs of the change, such as a full sync
/// @param after the deployment with the change
public record Remedy(
        List<OperatorCommand> commands, String change, List<String> costs, Deployment after) {

    static Remedy of(List<OperatorCommand> commands, List<String> costs, Deployment after) {
        return new Remedy(commands, "", costs, after);
    }

    Remedy andThen(Remedy next) {
        return of(
                Stream.concat(commands.stream(), next.commands.stream()).toList(),
                Stream.concat(costs.stream(), next.costs.stream()).toList(),
                next.after);
    }

    /// Returns the names of the failures that stop a deployment.
    public static Set<String> fatalFailures(Deployment deployment) {
        Set<String> fatal = new LinkedHashSet<>();
        for (Failure failure : Failure.all(deployment))
            if (Impact.of(deployment, failure.memberIds()).isFatal()) fatal.add(failure.toString());
        return fatal;
    }

    /// Returns true if no failover to any replica increases the number of fatal failures.
    public boolean survivesFailover() {
        int fatal = fatalFailures(after).size();
        return after
                .members(member -> member.isReplicating() && after.masterOf(member).isPresent())
                .stream()
                .allMatch(replica -> fatalFailures(after.afterFailover(replica)).size() <= fatal);
    }
}
