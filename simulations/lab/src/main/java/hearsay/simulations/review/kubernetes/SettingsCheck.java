package hearsay.simulations.review.kubernetes;

import hearsay.simulations.deployment.Deployment;
import hearsay.simulations.deployment.Member;
import hearsay.simulations.deployment.Notices;
import hearsay.simulations.deployment.Setting;
import hearsay.simulations.review.manifest.ServerConfig;
import hearsay.simulations.review.manifest.StatefulSet;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/// Compares the settings of a StatefulSet with those of its running servers. The review judges the
/// running ones, but a replaced pod starts with those of the manifest.
record SettingsCheck(StatefulSet set, ServerConfig config, Notices notices) {

    private static final String CLUSTER_ENABLED = "cluster-enabled";

    void run(List<Deployment> deployments) {
        requireVisible(CLUSTER_ENABLED);
        for (Setting setting : Setting.values()) requireVisible(setting.directive());
        deployments.forEach(this::compare);
    }

    private void requireVisible(String directive) {
        if (config.get(directive, "").isEmpty())
            notices.doubt(
                    "The input does not show the value of %s in %s. State it with --assume %1$s=VALUE.",
                    directive, set.name());
    }

    private void compare(Deployment deployment) {
        List<Member> servers =
                deployment.members(
                        member -> !member.isSentinel() && set.pods().contains(member.podName()));
        compare(servers, CLUSTER_ENABLED, "no", server -> deployment.isCluster() ? "yes" : "no");
        for (Setting setting : Setting.values())
            if (setting.appliesTo(deployment.isCluster()))
                compare(
                        servers,
                        setting.directive(),
                        setting.defaultValue(),
                        server -> server.settings().get(setting));
    }

    private void compare(
            List<Member> servers,
            String directive,
            String defaultValue,
            Function<Member, String> runningValue) {
        // A start script may set what the ConfigMaps leave out.
        if (!config.has(directive) && config.inexactReason().isPresent()) return;
        Optional<String> declared = config.get(directive, defaultValue);
        if (declared.isEmpty()) return;
        List<Member> differing =
                servers.stream()
                        .filter(server ->
                                !runningValue.apply(server).equalsIgnoreCase(declared.get()))
                        .toList();
        if (differing.isEmpty()) return;
        String running = runningValue.apply(differing.getFirst());
        notices.doubt(
                "%s runs with %s %s, but a replaced pod of %s starts with %s%s, which was not reviewed. Make them agree, or add --assume %2$s=%3$s if a script sets it.",
                differing.getFirst().name(),
                directive,
                running,
                set.name(),
                config.has(directive) ? "" : "the default, ",
                declared.get());
    }
}
