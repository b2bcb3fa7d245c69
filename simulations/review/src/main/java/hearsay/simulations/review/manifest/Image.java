package hearsay.simulations.review.manifest;

import hearsay.node.version.ServerVersion;
import hearsay.simulations.launcher.deployment.ReportedVersion;
import hearsay.simulations.launcher.deployment.config.ConfigReader;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// A container image, and what its name shows about the server and the programs in it.
public record Image(String reference) {

    private static final String OFFICIAL =
            "(.*/)?(library/redis|valkey/valkey)([:@].*)?|([^/]*[.:][^/]*/)?redis([:@].*)?";

    private static final Pattern VERSION =
            Pattern.compile(
                    "(?:.*/)?(redis|valkey)[^/:]*:v?(\\d{1,2})(\\.\\d{1,3}(?:\\.\\d{1,5})?)?\\b[^/]*");

    /// Returns the name without registry, organization, tag and digest.
    public String name() {
        String path = reference.split("@", 2)[0];
        return path.substring(path.lastIndexOf('/') + 1).split(":", 2)[0];
    }

    public boolean isOfficial() {
        return reference.matches(OFFICIAL);
    }

    public boolean isValkey() {
        return name().startsWith("valkey");
    }

    public boolean isAlpine() {
        return reference.matches(".*:[^/]*\\balpine[^/]*");
    }

    /// Returns true if the image is known to have `sh` and the usual text tools.
    public boolean hasShellTools() {
        return isOfficial() || isAlpine() || isBitnami();
    }

    public boolean isBitnami() {
        return reference.matches("(.*/)?bitnami(legacy)?/.*");
    }

    /// Returns true if the image certainly has no program of this name. Valkey's has the `redis-`
    /// names too.
    public boolean lacks(String program) {
        if (!isOfficial()) return false;
        return program.startsWith("valkey-") ? !isValkey() : program.equals("bash") && isAlpine();
    }

    /// Returns true unless the version is known to lack `shutdown-on-sigterm failover`.
    public boolean mayHandOver() {
        return isValkey() && majorVersion().orElse(9) >= 9;
    }

    Optional<Integer> majorVersion() {
        Matcher tag = VERSION.matcher(reference);
        return tag.matches() ? Optional.of(Integer.parseInt(tag.group(2))) : Optional.empty();
    }

    /// Returns the version, if the tag has at least the major and the minor number.
    public Optional<ReportedVersion> version() {
        Matcher tag = VERSION.matcher(reference);
        if (!tag.matches() || tag.group(3) == null) return Optional.empty();
        return ReportedVersion.parse(tag.group(1) + "_version:" + tag.group(2) + tag.group(3));
    }

    /// A tag such as `7` or `latest` stands for the newest version that it can mean.
    ConfigReader configReader() {
        if (version().isPresent()) return version().get().configReader();
        if (!name().matches("(redis|valkey).*")) return ConfigReader.ofAnyVersion();
        int major = majorVersion().orElse(Integer.MAX_VALUE);
        return ConfigReader.of(
                ServerVersion.lines().reversed().stream()
                        .filter(line -> line.isValkey() == isValkey())
                        .filter(line -> line.release().major() <= major)
                        .findFirst()
                        .orElse(ServerVersion.DEFAULT),
                false);
    }

    @Override
    public String toString() {
        return reference;
    }
}
