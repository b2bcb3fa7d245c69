package hearsay.gossip.version;

import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// One release of Redis or Valkey, such as Valkey 9.0.3.
public record Release(boolean isValkey, int major, int minor, int patch) {

    private static final String NONE = "-";
    private static final Pattern NAME =
            Pattern.compile("(Redis|Valkey) (\\d{1,5}\\.\\d{1,5})(\\.\\d{1,5})?");

    /// @param number three numbers, such as `7.2.11`
    public static Release redis(String number) {
        return parse(false, number);
    }

    /// @param number three numbers, such as `9.0.3`
    public static Release valkey(String number) {
        return parse(true, number);
    }

    /// Reads a name such as `Redis 8.8.0` or `Valkey 9.2`.
    public static Optional<Release> find(String name) {
        Matcher words = NAME.matcher(name);
        if (!words.lookingAt()) return Optional.empty();
        return Optional.of(
                parse(
                        words.group(1).equals("Valkey"),
                        words.group(2) + Objects.requireNonNullElse(words.group(3), ".0")));
    }

    private static Release parse(boolean isValkey, String number) {
        var parts = number.split("\\.", -1);
        return new Release(
                isValkey,
                Integer.parseInt(parts[0]),
                Integer.parseInt(parts[1]),
                Integer.parseInt(parts[2]));
    }

    /// Returns whether this release is among those given for its product. The notation:
    ///
    /// - `-`: no release
    /// - `8.1`: 8.1.0 and everything after it
    /// - `8.0.2`: 8.0.2 and the later patches of 8.0 only, as for a backport or a bug
    /// - `8.1, 8.0.2`: either
    public boolean isIn(String redisReleases, String valkeyReleases) {
        var releases = isValkey ? valkeyReleases : redisReleases;
        if (releases.equals(NONE)) return false;
        for (var first : releases.split(",", -1)) {
            if (isAtLeast(first.strip())) return true;
        }
        return false;
    }

    private boolean isAtLeast(String first) {
        var parts = first.split("\\.", -1);
        int firstMajor = Integer.parseInt(parts[0]);
        int firstMinor = Integer.parseInt(parts[1]);
        if (parts.length == 2)
            return major == firstMajor ? minor >= firstMinor : major > firstMajor;
        return major == firstMajor && minor == firstMinor && patch >= Integer.parseInt(parts[2]);
    }

    /// Returns whether the releases differ at most in their patch number.
    public boolean isSameLine(Release other) {
        return isValkey == other.isValkey && major == other.major && minor == other.minor;
    }

    /// Returns the version number, such as `9.0.3`.
    public String number() {
        return major + "." + minor + "." + patch;
    }
}
