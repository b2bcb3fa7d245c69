package hearsay.simulations.review.kubernetes;

import hearsay.simulations.launcher.deployment.Deployment;
import hearsay.simulations.launcher.deployment.Member;
import hearsay.simulations.launcher.deployment.MonitorSettings;
import hearsay.simulations.launcher.deployment.Notices;
import hearsay.simulations.launcher.deployment.ReportedVersion;
import hearsay.simulations.launcher.deployment.Setting;
import hearsay.simulations.review.manifest.ServerConfig;
import hearsay.simulations.review.manifest.StatefulSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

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
        compare(servers, CLUSTER_ENABLED, "no", _ -> deployment.isCluster() ? "yes" : "no");
        compareVersion(deployment);
        if (!servers.isEmpty()) comparePort(servers.getFirst());
        for (Setting setting : Setting.values())
            if (setting.appliesTo(deployment.isCluster()))
                compare(
                        servers,
                        setting.directive(),
                        setting.defaultValue(),
                        server -> server.settings().get(setting));
    }

    /// While pods of two versions run together, the older cannot load a snapshot of the newer.
    private void compareVersion(Deployment deployment) {
        Optional<ReportedVersion> declared = set.server().orElseThrow().image().version();
        Optional<ReportedVersion> running = deployment.version();
        if (declared.isEmpty() || running.isEmpty()) return;
        if (declared.get().nearest().line() != running.get().nearest().line())
            notices.doubt(
                    "The servers run %s, but a replaced pod of %s runs %s. An update between versions is not reviewed: the older may not load the newer one's data.",
                    running.get().server(), set.name(), declared.get().server());
    }

    private void comparePort(Member server) {
        String running = "" + server.address().port();
        if (config.inexactReason().isPresent()
                || config.get("port", "").isEmpty()
                || Stream.of("tls-port", "cluster-announce-port", "replica-announce-port")
                        .anyMatch(config::has)
                || config.port().equals(running)) return;
        notices.doubt(
                "%s runs on port %s, but a replaced pod of %s listens on %s, where the others do not look for it. Make them agree.",
                server.name(), running, set.name(), config.port());
    }

    /// Compares the Sentinels' file with what the running Sentinels report.
    static void compareSentinels(ServerConfig file, MonitorSettings running, Notices notices) {
        Optional<String> master = Optional.of(running.name());
        Map<String, Long> values = new LinkedHashMap<>();
        values.put("monitor", (long) running.quorum());
        values.put("down-after-milliseconds", running.downAfter().toMillis());
        values.put("failover-timeout", running.failoverTimeout().toMillis());
        values.forEach((option, value) ->
                file.configuration()
                        .sentinelOption(option, master)
                        .filter(declared ->
                                declared.matches("\\d+") && !declared.equals("" + value))
                        .ifPresent(declared ->
                                notices.doubt(
                                        "The Sentinels run with %s %s, but their file has %s, which was not reviewed. Make them agree.",
                                        option.equals("monitor") ? "quorum" : option,
                                        value,
                                        declared)));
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
