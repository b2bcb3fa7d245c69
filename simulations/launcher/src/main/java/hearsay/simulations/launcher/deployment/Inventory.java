package hearsay.simulations.launcher.deployment;

import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;

/// The result of reading an input and its places file.
///
/// @param deployments one cluster, or one deployment for each master that the Sentinels monitor;
///   empty if the input is too incomplete for a model
/// @param unusedPlaces machines and zones that the places file names, and in which no member runs
public record Inventory(
        List<Deployment> deployments,
        Set<String> unusedPlaces,
        List<Notice> notices,
        List<IgnoredLine> ignoredLines) {

    public Inventory {
        deployments = List.copyOf(deployments);
        unusedPlaces = Set.copyOf(unusedPlaces);
        notices = List.copyOf(notices);
        ignoredLines = List.copyOf(ignoredLines);
    }

    public static Inventory of(Deployment deployment) {
        return new Inventory(List.of(deployment), Set.of(), List.of(), List.of());
    }

    public Inventory mapDeployments(UnaryOperator<Deployment> change) {
        return new Inventory(
                deployments.stream().map(change).toList(), unusedPlaces, notices, ignoredLines);
    }
}
