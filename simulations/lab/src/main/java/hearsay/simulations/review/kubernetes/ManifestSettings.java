package hearsay.simulations.review.kubernetes;

import hearsay.simulations.deployment.Deployment;
import hearsay.simulations.deployment.Member;
import hearsay.simulations.deployment.ReportedVersion;
import hearsay.simulations.deployment.Setting;
import hearsay.simulations.deployment.Settings;
import hearsay.simulations.review.manifest.Manifests;
import hearsay.simulations.review.manifest.ServerSpec;
import hearsay.simulations.review.manifest.StatefulSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Completes a deployment with the settings and the server version in its manifests.
public final class ManifestSettings {

    private static final Pattern VERSION_TAG =
            Pattern.compile("(redis|valkey)[^/:]*:v?(\\d+\\.\\d+(\\.\\d+)?)");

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
                                                        settingsOf(
                                                                serverOf(member, manifests)
                                                                        .orElse(first)))))
                        .toList();
        return new Deployment(
                members,
                deployment.monitor(),
                deployment.openSlots(),
                deployment.settings().withFallback(settingsOf(first)),
                deployment.version().or(() -> versionOf(first)));
    }

    private static Optional<ServerSpec> serverOf(Member member, Manifests manifests) {
        return manifests.serverSets().stream()
                .filter(set -> set.pods().contains(member.podName()))
                .findFirst()
                .flatMap(StatefulSet::server);
    }

    private static Settings settingsOf(ServerSpec server) {
        Settings settings = Settings.DEFAULTS;
        for (Setting setting : Setting.values()) {
            String value =
                    server.config()
                            .get(setting.directive(), "")
                            .orElse("")
                            .toLowerCase(Locale.ROOT);
            if (setting.accepts(value)) settings = settings.with(setting, value);
        }
        return settings;
    }

    private static Optional<ReportedVersion> versionOf(ServerSpec server) {
        Matcher tag = VERSION_TAG.matcher(server.image());
        return tag.find()
                ? ReportedVersion.parse(tag.group(1) + "_version:" + tag.group(2))
                : Optional.empty();
    }
}
