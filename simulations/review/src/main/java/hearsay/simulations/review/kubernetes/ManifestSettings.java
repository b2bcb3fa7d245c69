package hearsay.simulations.review.kubernetes;

import hearsay.simulations.launcher.deployment.Deployment;
import hearsay.simulations.launcher.deployment.Member;
import hearsay.simulations.launcher.deployment.Setting;
import hearsay.simulations.launcher.deployment.Settings;
import hearsay.simulations.review.manifest.Manifests;
import hearsay.simulations.review.manifest.ServerSpec;
import hearsay.simulations.review.manifest.StatefulSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/// Completes a deployment with the settings and the server version in its manifests.
public final class ManifestSettings {

    private ManifestSettings() {}

    /// Values that the servers report take precedence; [SettingsCheck] reports where they differ.
    public static Deployment apply(Deployment deployment, Manifests manifests) {
        if (manifests.serverSets().isEmpty()) return deployment;
        ServerSpec first = manifests.serverSets().getFirst().server().orElseThrow();
        List<Member> members =
                deployment.members().stream()
                        .map(member ->
                                member.with(
                                        member.settings()
                                                .withFallback(
                                                        member.isSentinel()
                                                                ? sentinelSettings(
                                                                        member, manifests)
                                                                : settingsOf(
                                                                        serverOf(member, manifests)
                                                                                .orElse(first),
                                                                        manifests,
                                                                        deployment.isCluster()))))
                        .toList();
        return new Deployment(
                members,
                deployment.monitor(),
                deployment.openSlots(),
                deployment
                        .settings()
                        .withFallback(settingsOf(first, manifests, deployment.isCluster())),
                deployment.version().or(() -> first.image().version()));
    }

    private static Optional<ServerSpec> serverOf(Member member, Manifests manifests) {
        return manifests.serverSets().stream()
                .filter(set -> set.pods().contains(member.podName()))
                .findFirst()
                .flatMap(StatefulSet::server);
    }

    private static Settings settingsOf(ServerSpec server, Manifests manifests, boolean isCluster) {
        // A trial must not fail on settings that a script may change.
        boolean isSeen = server.config().inexactReason().isEmpty() || manifests.trustsScripts();
        Settings settings =
                isSeen
                        ? Settings.DEFAULTS.with(server.config().configuration())
                        : Settings.DEFAULTS;
        for (Setting setting : Setting.values()) {
            if (!setting.appliesTo(isCluster)) continue;
            String value =
                    server.config()
                            .get(setting.directive(), "")
                            .orElse("")
                            .toLowerCase(Locale.ROOT);
            if (setting.accepts(value)) settings = settings.with(setting, value);
        }
        return settings;
    }

    private static Settings sentinelSettings(Member member, Manifests manifests) {
        return manifests.statefulSets().stream()
                .filter(set -> set.pods().contains(member.podName()) && manifests.trustsScripts())
                .flatMap(set -> set.sentinel().stream())
                .findFirst()
                .map(config -> Settings.DEFAULTS.with(config.configuration()))
                .orElse(Settings.DEFAULTS);
    }
}
