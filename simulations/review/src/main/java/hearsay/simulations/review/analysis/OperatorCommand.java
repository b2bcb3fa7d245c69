package hearsay.simulations.review.analysis;

import hearsay.simulations.console.ShellQuoting;
import hearsay.simulations.launcher.deployment.Deployment;
import hearsay.simulations.launcher.deployment.Member;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/// A command that an operator sends to one member.
///
/// @param idArgument the member whose node id is the last argument
public record OperatorCommand(Member target, List<String> args, Optional<Member> idArgument) {

    public static OperatorCommand of(Member target, String... args) {
        return new OperatorCommand(target, List.of(args), Optional.empty());
    }

    /// Returns the command that makes this replica a master. Sentinels choose the replica
    /// themselves.
    public static OperatorCommand failover(
            Deployment deployment, Member replica, Set<String> avoidedIds) {
        if (deployment.isCluster()) return of(replica, "CLUSTER", "FAILOVER");
        Comparator<Member> preference =
                Comparator.comparing((Member sentinel) -> !sentinel.isUp())
                        .thenComparing(sentinel -> sentinel.address().host().isEmpty())
                        .thenComparing(sentinel -> avoidedIds.contains(sentinel.id()));
        return of(
                Collections.min(deployment.sentinels(), preference),
                "SENTINEL",
                "FAILOVER",
                deployment.monitor().orElseThrow().name());
    }

    static OperatorCommand replicate(Member target, Member master) {
        return new OperatorCommand(target, List.of("CLUSTER", "REPLICATE"), Optional.of(master));
    }

    /// Returns the command line for a shell.
    @Override
    public String toString() {
        String line =
                target.address().redisCliPrefix()
                        + " "
                        + args.stream().map(ShellQuoting::quote).collect(Collectors.joining(" "));
        return idArgument.map(master -> line + " " + idExpression(master)).orElse(line);
    }

    /// Returns the master's node ID, or a shell substitution that fetches it if the input has no
    /// full ID.
    private static String idExpression(Member master) {
        return master.id().matches("\\p{XDigit}{40}")
                ? master.id()
                : "$(%s CLUSTER MYID)".formatted(master.address().redisCliPrefix());
    }
}
