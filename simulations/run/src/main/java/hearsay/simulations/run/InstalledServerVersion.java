package hearsay.simulations.run;

import hearsay.simulations.launcher.deployment.ReportedVersion;
import hearsay.simulations.run.realtime.WorldKind;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Finds the version of the `redis-server` on the PATH, which may be Valkey.
public final class InstalledServerVersion {

    /// Extracts the version from output such as `Redis server v=7.0.15 sha=00000000:0
    /// malloc=jemalloc-5.3.0 bits=64 build=…`.
    private static final Pattern VERSION = Pattern.compile(" v=(\\S+)");

    private InstalledServerVersion() {}

    /// @return the server's name and version; empty if the server is Hearsay or the version is
    ///   unknown
    public static String of(WorldKind world) {
        if (world != WorldKind.REDIS_SERVER) return "";
        return find().map(version -> version.server().replace("Redis", "redis-server")).orElse("");
    }

    public static Optional<ReportedVersion> find() {
        return find("redis-server");
    }

    public static Optional<ReportedVersion> find(String program) {
        try {
            Process process = new ProcessBuilder(program, "--version").start();
            return parse(
                    new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8));
        } catch (IOException _) {
            return Optional.empty();
        }
    }

    static Optional<ReportedVersion> parse(String versionLine) {
        Matcher version = VERSION.matcher(versionLine);
        if (!version.find()) return Optional.empty();
        String field = versionLine.startsWith("Valkey") ? "valkey_version:" : "redis_version:";
        return ReportedVersion.parse(field + version.group(1));
    }
}
