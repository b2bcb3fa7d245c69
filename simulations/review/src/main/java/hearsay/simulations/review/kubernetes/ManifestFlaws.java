package hearsay.simulations.review.kubernetes;

import hearsay.simulations.launcher.deployment.Deployment;
import hearsay.simulations.launcher.deployment.MonitorSettings;
import hearsay.simulations.launcher.deployment.ReportedVersion;
import hearsay.simulations.launcher.deployment.config.ConfigLine;
import hearsay.simulations.launcher.deployment.config.ConfigRules;
import hearsay.simulations.launcher.deployment.config.Configuration;
import hearsay.simulations.launcher.deployment.config.DataLossBug;
import hearsay.simulations.launcher.deployment.config.Flaw;
import hearsay.simulations.launcher.deployment.config.Login;
import hearsay.simulations.review.manifest.FailoverRequest;
import hearsay.simulations.review.manifest.Manifests;
import hearsay.simulations.review.manifest.ServerConfig;
import hearsay.simulations.review.manifest.ServerSpec;
import hearsay.simulations.review.manifest.StatefulSet;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Collects the reasons for which the pods of the manifests do not start, or do not work together.
record ManifestFlaws(Manifests manifests, List<Deployment> deployments) {

    List<Flaw> find(boolean isCluster) {
        List<Flaw> flaws = new ArrayList<>();
        manifests.statefulSets().forEach(set -> flaws.addAll(set.flaws()));
        List<ServerSpec> servers =
                manifests.serverSets().stream().map(set -> set.server().orElseThrow()).toList();
        List<ServerConfig> sentinels =
                manifests.statefulSets().stream().flatMap(set -> set.sentinel().stream()).toList();
        for (var set : manifests.serverSets()) {
            ServerSpec server = set.server().orElseThrow();
            flaws.addAll(
                    DataLossBug.find(
                            List.of(server.config().configuration()),
                            server.image().version().map(ReportedVersion::release)));
        }
        int podCount = manifests.statefulSets().stream().mapToInt(set -> set.pods().size()).sum();
        if (podCount < 2) return flaws;
        var rules =
                new ConfigRules(
                        servers.stream().map(server -> server.config().configuration()).toList(),
                        podCount,
                        false);
        Optional<String> master =
                deployments.size() == 1
                        ? deployments.getFirst().monitor().map(MonitorSettings::name)
                        : Optional.empty();
        List<Configuration> monitors =
                new ArrayList<>(
                        sentinels.stream().map(ServerConfig::configuration).distinct().toList());
        if (monitors.isEmpty() && !deployments.isEmpty()) monitors.add(Configuration.UNKNOWN);
        boolean isSeen =
                manifests.trustsScripts()
                        || servers.stream()
                                .allMatch(server -> server.config().inexactReason().isEmpty());
        // Scripts usually add the passwords, and the review already says that it cannot see them.
        for (Flaw flaw : isCluster ? rules.ofCluster() : rules.ofGroup(monitors, master))
            if (isSeen) flaws.add(flaw);
            else if (flaw.isCertain()) flaws.add(flaw.unlessScriptChangesIt());
        if (isSeen)
            for (ServerConfig sentinel : sentinels)
                for (StatefulSet set : manifests.serverSets()) checkSentinel(sentinel, set, flaws);
        return flaws;
    }

    private static void checkSentinel(ServerConfig sentinel, StatefulSet set, List<Flaw> flaws) {
        ServerSpec server = set.server().orElseThrow();
        Configuration own = server.config().configuration();
        List<String> ports = List.of(server.config().port(), own.get("tls-port", ""));
        List<List<String>> monitors = sentinel.configuration().sentinelLines("monitor");
        if (!monitors.isEmpty()
                && !ports.getFirst().contains(ConfigLine.HIDDEN)
                && monitors.stream()
                        .allMatch(line ->
                                line.size() == 4
                                        && line.get(2).matches("\\d+")
                                        && !ports.contains(line.get(2))))
            flaws.add(
                    Flaw.possible(
                            "the Sentinels monitor a port on which the servers of %s do not listen."
                                    .formatted(set.name())));
        if (!(server.failoverRequest().orElse(null) instanceof FailoverRequest.ToSentinel request))
            return;
        if (sentinel.has("port")
                && !sentinel.has("tls-port")
                && !sentinel.is("port", request.port()))
            flaws.add(
                    Flaw.possible(
                            "the preStop hook of %s asks a port on which the Sentinels do not listen, so a master may stop without a failover."
                                    .formatted(set.name())));
        Login.Access access =
                request.login().mayRun(sentinel.configuration(), List.of("sentinel|failover"));
        if (access != Login.Access.GRANTED)
            flaws.add(
                    new Flaw(
                            access == Login.Access.DENIED,
                            "the preStop hook of %s does not have the Sentinels' password, so a master stops without a failover."
                                    .formatted(set.name())));
    }
}
