package hearsay.simulations.launcher.deployment.input;

import hearsay.simulations.launcher.deployment.Deployment;
import hearsay.simulations.launcher.deployment.Member;
import hearsay.simulations.launcher.deployment.Notices;
import hearsay.simulations.launcher.deployment.ReportedVersion;
import hearsay.simulations.launcher.deployment.Setting;
import hearsay.simulations.launcher.deployment.Settings;
import hearsay.simulations.launcher.deployment.config.Configuration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/// Assigns the settings and the version in the input to the members of a deployment.
final class SettingsAssembler {

    private SettingsAssembler() {}

    static Deployment apply(Deployment deployment, ParsedInput input) {
        var sourceResolver = new ReplySourceResolver(deployment, input);
        Map<String, Member> members = new LinkedHashMap<>();
        for (Member member : deployment.members()) members.put(member.id(), member);
        Map<Setting, List<String>> sharedValues = new EnumMap<>(Setting.class);
        Map<Setting, String> unattributed = new EnumMap<>(Setting.class);
        for (ParsedInput.ConfigValue config : input.configValues) {
            Setting setting = config.setting();
            if (!setting.appliesTo(deployment.isCluster())) continue;
            Optional<Member> source = sourceResolver.of(config.prompt());
            if (source.isPresent())
                members.computeIfPresent(
                        source.get().id(), (_, member) -> member.with(setting, config.value()));
            else if (config.prompt().server().isPresent() && !input.isSingleDeployment()) continue;
            else checkUnattributed(config, unattributed, input.notices);
            if (setting.isUsuallyShared())
                sharedValues.computeIfAbsent(setting, _ -> new ArrayList<>()).add(config.value());
        }
        SortedMap<Setting, String> commonValues = new TreeMap<>();
        sharedValues.forEach((setting, values) -> commonValues.put(setting, mostFrequent(values)));
        var common = new Settings(commonValues, Configuration.UNKNOWN);
        return new Deployment(
                members.values().stream()
                        .map(member -> member.with(member.settings().withFallback(common)))
                        .toList(),
                deployment.monitor(),
                deployment.openSlots(),
                common,
                oldestVersion(input));
    }

    private static void checkUnattributed(
            ParsedInput.ConfigValue config, Map<Setting, String> seen, Notices notices) {
        Setting setting = config.setting();
        String expected =
                setting.isUsuallyShared()
                        ? seen.computeIfAbsent(setting, _ -> config.value())
                        : setting.defaultValue();
        if (!config.value().equals(expected))
            notices.doubt(
                    "Line %s sets %s to %s, but does not show on which server. Put a prompt above it, such as"
                            + " 10.0.0.1:6379> CONFIG GET %s",
                    config.line(), setting.directive(), config.value(), setting.directive());
    }

    private static String mostFrequent(List<String> values) {
        Map<String, Long> counts =
                values.stream()
                        .collect(
                                Collectors.groupingBy(
                                        value -> value, TreeMap::new, Collectors.counting()));
        return Collections.max(counts.entrySet(), Map.Entry.comparingByValue()).getKey();
    }

    /// Returns the oldest version, because newer ones tolerate more failures.
    private static Optional<ReportedVersion> oldestVersion(ParsedInput input) {
        Set<ReportedVersion> versions =
                new TreeSet<>(
                        Comparator.comparing(ReportedVersion::nearest)
                                .thenComparing(ReportedVersion::server));
        for (ParsedInput.Info info : input.infos)
            ReportedVersion.parse(
                            "redis_version:%s\n;valkey_version:%s"
                                    .formatted(
                                            info.get("redis_version"), info.get("valkey_version")))
                    .ifPresent(versions::add);
        Optional<ReportedVersion> oldest =
                versions.stream()
                        .min(Comparator.comparing(version -> version.nearest().isValkey()));
        if (versions.size() > 1)
            input.notices.warning(
                    "The members run different versions: %s. All are simulated as %s.",
                    Member.abbreviate(versions.stream().map(ReportedVersion::server).toList()),
                    oldest.orElseThrow().nearest().id());
        return oldest;
    }
}
