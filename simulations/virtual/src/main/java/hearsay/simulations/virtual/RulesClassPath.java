package hearsay.simulations.virtual;

import hearsay.simulations.simulator.experiment.runner.Variant;
import hearsay.simulations.simulator.world.RulesClass;
import hearsay.simulations.simulator.world.RulesPlan;
import java.io.File;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/// Locates the classes that the variants of an experiment name as their rules.
final class RulesClassPath {

    private RulesClassPath() {}

    /// Returns the value of `--class-path` for the commands that repeat a run.
    static String of(List<Variant> variants) {
        return classesOf(variants).stream()
                .flatMap(rules -> locationOf(rules).stream())
                .map(Path::toString)
                .distinct()
                .collect(Collectors.joining(File.pathSeparator));
    }

    /// Returns the files whose content decides whether saved runs are still valid. Rules may call
    /// anything on the class path.
    static List<Path> withDependencies(List<Variant> variants) {
        List<Path> paths = new ArrayList<>();
        for (RulesClass rules : classesOf(variants))
            paths.add(
                    locationOf(rules)
                            .orElseThrow(() ->
                                    RulesPlan.error(
                                            rules.name()
                                                    + " is not in a file, so saved runs could be out of date; remove out()")));
        if (paths.isEmpty()) return paths;
        for (String entry : System.getProperty("java.class.path", "").split(File.pathSeparator, -1))
            if (!entry.isEmpty() && Files.exists(Path.of(entry))) paths.add(Path.of(entry));
        return paths.stream().distinct().toList();
    }

    private static List<RulesClass> classesOf(List<Variant> variants) {
        return variants.stream()
                .flatMap(variant -> variant.scenario().world().rules().stream())
                .map(RulesPlan::rulesClass)
                .toList();
    }

    private static Optional<Path> locationOf(RulesClass rules) {
        var source = rules.type().getProtectionDomain().getCodeSource();
        var url = source == null ? null : source.getLocation();
        if (url == null || !url.getProtocol().equals("file")) return Optional.empty();
        try {
            return Optional.of(Path.of(url.toURI()));
        } catch (URISyntaxException _) {
            return Optional.empty();
        }
    }
}
