package hearsay.node.version;

import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The Redis and Valkey versions that introduced a command, keyword, directive or INFO field, such
/// as `8.4`, or `-` if the product lacks it.
public final class Since {

    /// Present in Redis 7.2 and all later versions.
    public static final Since ALWAYS = new Since("7.2", "8.0");

    private final String redis;
    private final String valkey;

    /// Bit set of the versions that have the feature, precomputed because commands check on every
    /// call.
    private final int supportedMask;

    public Since(String redis, String valkey) {
        this.redis = redis;
        this.valkey = valkey;
        int bits = 0;
        for (var version : ServerVersion.values()) {
            if (version.release().isIn(redis, valkey)) bits |= 1 << version.ordinal();
        }
        supportedMask = bits;
    }

    /// Returns whether the given version has the feature.
    public boolean isSupportedBy(ServerVersion version) {
        return (supportedMask >>> version.ordinal() & 1) != 0;
    }

    /// Returns the introducing version in the given version's family, as in COMMAND DOCS: `8.4.0`.
    public String introducedIn(ServerVersion version) {
        return of(version) + ".0";
    }

    private String of(ServerVersion version) {
        return version.isValkey() ? valkey : redis;
    }

    /// Returns the oldest supported version of each family that has the feature, such as `redis-8.4
    /// or valkey-9.0`, or an empty string if there is none.
    public String describeMinimumVersions() {
        return Stream.of(false, true)
                .flatMap(valkey ->
                        ServerVersion.lines().stream()
                                .filter(version -> version.isValkey() == valkey)
                                .filter(this::isSupportedBy)
                                .limit(1))
                .map(ServerVersion::lineId)
                .collect(Collectors.joining(" or "));
    }
}
