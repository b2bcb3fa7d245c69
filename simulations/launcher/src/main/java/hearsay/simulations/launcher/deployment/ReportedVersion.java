package hearsay.simulations.launcher.deployment;

import hearsay.gossip.version.Release;
import hearsay.node.version.ServerVersion;
import hearsay.simulations.launcher.deployment.config.ConfigReader;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// The server version that a deployment reports, and the version that simulates it.
///
/// @param server for example `Valkey 8.1.3`
/// @param nearest the simulated version with the same major and minor number and the closest patch
///   number; if there is none, the newest older version, or else the oldest version
public record ReportedVersion(String server, ServerVersion nearest) {

    /// Valkey also reports a `redis_version`, for compatibility, so this field is checked first.
    private static final Pattern VALKEY_VERSION = fieldPattern("valkey_version");

    private static final Pattern REDIS_VERSION = fieldPattern("redis_version");

    /// Valkey 7.2 is Redis 7.2 under another name.
    private static final int FIRST_VALKEY_MAJOR = 8;

    private static final Comparator<Release> BY_LINE =
            Comparator.comparingInt(Release::major).thenComparingInt(Release::minor);

    private static Pattern fieldPattern(String field) {
        return Pattern.compile(
                "\\b" + field + ":\\s*((\\d{1,5})\\.(\\d{1,5})(?:\\.(\\d{1,5}))?[.\\w-]*)");
    }

    /// Finds the version in the output of `INFO server`.
    public static Optional<ReportedVersion> parse(String text) {
        Matcher valkey = VALKEY_VERSION.matcher(text);
        if (valkey.find()) {
            ServerVersion nearest = modelOf(parseRelease(true, valkey));
            return Optional.of(new ReportedVersion("Valkey " + valkey.group(1), nearest));
        }
        Matcher redis = REDIS_VERSION.matcher(text);
        if (!redis.find()) return Optional.empty();
        return Optional.of(
                new ReportedVersion(
                        "Redis " + redis.group(1), nearest(parseRelease(false, redis))));
    }

    private static Release parseRelease(boolean isValkey, Matcher number) {
        return new Release(
                isValkey,
                Integer.parseInt(number.group(2)),
                Integer.parseInt(number.group(3)),
                number.group(4) == null ? 0 : Integer.parseInt(number.group(4)));
    }

    private static ServerVersion nearest(Release reported) {
        List<ServerVersion> newestFirst =
                Stream.of(ServerVersion.values())
                        .filter(version -> version.isValkey() == reported.isValkey())
                        .sorted(Comparator.comparing(ServerVersion::release, BY_LINE))
                        .toList()
                        .reversed();
        return newestFirst.stream()
                .filter(version -> version.release().isSameLine(reported))
                .min(
                        Comparator.comparingInt(
                                version -> Math.abs(version.release().patch() - reported.patch())))
                .or(() ->
                        newestFirst.stream()
                                .filter(version -> BY_LINE.compare(version.release(), reported) < 0)
                                .findFirst())
                .orElse(newestFirst.getLast());
    }

    /// Returns true if the simulated version has the same major and minor number, and so the same
    /// directives.
    public boolean isSimulatedLine() {
        Release release = nearest.release();
        return (server + ".")
                .startsWith(
                        "%s %s.%s."
                                .formatted(
                                        nearest.productName(), release.major(), release.minor()));
    }

    public ConfigReader configReader() {
        return ConfigReader.of(nearest, isSimulatedLine()).forRelease(release());
    }

    public Release release() {
        return Release.find(server).orElseThrow();
    }

    /// Returns whether the simulated version is the reported release, and no stand-in for it.
    public boolean isSimulated() {
        return release().equals(nearest.release());
    }

    /// Returns `valkey-8.1.7, the nearest to Valkey 8.1.3`, or only the name if it is that release.
    public String describe() {
        return isSimulated() ? nearest.id() : nearest.id() + ", the nearest to " + server;
    }

    /// Returns the version of the model that imitates a real release.
    public static ServerVersion modelOf(Release release) {
        return release.isValkey() && release.major() < FIRST_VALKEY_MAJOR
                ? ServerVersion.REDIS_7_2_6
                : nearest(release);
    }
}
