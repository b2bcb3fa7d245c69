package hearsay.node.version;

import hearsay.gossip.version.Difference;
import hearsay.gossip.version.Release;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// A server version that a node can emulate: the values of `hearsay-version`.
///
/// It determines the available commands and arguments ([Since]), the behaviour ([Difference]) and
/// the RDB version. A version is offered only if we support everything that tools send to it
/// automatically.
///
/// Each one behaves like that release, bugs included. A name with two numbers, such as `redis-7.2`,
/// means the newest release of that line.
public enum ServerVersion {
    // spotless:off
    REDIS_7_2_6(Release.redis("7.2.6"), 11),
    REDIS_7_2_11(Release.redis("7.2.11"), 11),
    REDIS_7_4_7(Release.redis("7.4.7"), 12),
    REDIS_8_4_0(Release.redis("8.4.0"), 12),
    VALKEY_8_0_1(Release.valkey("8.0.1"), 11),
    VALKEY_8_0_9(Release.valkey("8.0.9"), 11),
    VALKEY_8_1_7(Release.valkey("8.1.7"), 11),
    VALKEY_9_0_3(Release.valkey("9.0.3"), 80),
    VALKEY_9_1_0(Release.valkey("9.1.0"), 80);

    // spotless:on

    /// The Redis version that Valkey reports for compatibility: the last one before the fork.
    private static final String VALKEY_REDIS_VERSION = "7.2.4";

    /// The newest RDB version that both Redis and Valkey read.
    private static final int LAST_COMMON_RDB = 11;

    private static final int FIRST_VALKEY_RDB = 80;

    /// The version emulated by default.
    public static final ServerVersion DEFAULT = REDIS_7_2_11;

    private final String id;
    private final Release release;
    private final int rdbVersion;

    @SuppressWarnings("ImmutableEnumChecker") // The set is unmodifiable.
    private final Set<Difference> differences;

    ServerVersion(Release release, int rdbVersion) {
        this.release = release;
        this.rdbVersion = rdbVersion;
        id = serverName() + "-" + release.number();
        differences = Difference.of(release);
    }

    /// Returns the newest version of each release line, oldest first within each product.
    public static List<ServerVersion> lines() {
        return Stream.of(values()).filter(version -> version.line() == version).toList();
    }

    /// Returns the newest version of this release line.
    public ServerVersion line() {
        return Stream.of(values())
                .filter(version -> version.release.isSameLine(release))
                .reduce(this, (_, newer) -> newer);
    }

    /// Returns the name of the release line, such as `valkey-9.0`.
    public String lineId() {
        return id.substring(0, id.lastIndexOf('.'));
    }

    public boolean has(Difference difference) {
        return differences.contains(difference);
    }

    public Set<Difference> differences() {
        return differences;
    }

    public Release release() {
        return release;
    }

    /// Returns the value of the directive, such as `valkey-9.0.3`.
    public String id() {
        return id;
    }

    /// Returns the server's own version number, such as `9.0.3`.
    public String number() {
        return release.number();
    }

    /// Returns the version number reported to programs that ask for the Redis version.
    public String redisNumber() {
        return isValkey() ? VALKEY_REDIS_VERSION : number();
    }

    /// Returns the RDB version written.
    public int rdbVersion() {
        return rdbVersion;
    }

    /// Returns whether snapshots use Valkey's own format, introduced in 9.0.
    public boolean usesValkeyRdb() {
        return rdbVersion >= FIRST_VALKEY_RDB;
    }

    /// Returns the nine-byte RDB header.
    public String rdbMagic() {
        return String.format(Locale.ROOT, usesValkeyRdb() ? "VALKEY%03d" : "REDIS%04d", rdbVersion);
    }

    /// Returns whether this server reads snapshots and payloads of the given RDB version. Versions
    /// after 11 are specific to one family: Redis continues from 12, Valkey from 80.
    public boolean canReadRdb(int other) {
        if (other <= LAST_COMMON_RDB) return true;
        return other <= rdbVersion && other >= FIRST_VALKEY_RDB == usesValkeyRdb();
    }

    /// Returns the comma-separated server versions that read the given RDB version.
    public static String versionsThatRead(int rdbVersion) {
        return lines().stream()
                .filter(version -> version.canReadRdb(rdbVersion))
                .map(ServerVersion::lineId)
                .collect(Collectors.joining(", "));
    }

    /// Returns whether a cluster can move slots atomically, by Redis' command or by Valkey's.
    public boolean hasAtomicSlotMigration() {
        return has(Difference.EXPORTS_SLOTS_ATOMICALLY) || has(Difference.IMPORTS_SLOTS_ATOMICALLY);
    }

    /// Returns whether the product is Valkey. To choose a behaviour, check for a [Difference]
    /// instead.
    public boolean isValkey() {
        return release.isValkey();
    }

    /// Returns the server name used in HELLO and elsewhere.
    public String serverName() {
        return isValkey() ? "valkey" : "redis";
    }

    /// Returns the capitalized product name.
    public String productName() {
        return isValkey() ? "Valkey" : "Redis";
    }

    /// Returns the version with this name, or the newest of the line with it (case-insensitive).
    public static Optional<ServerVersion> fromId(String id) {
        var lower = id.toLowerCase(Locale.ROOT);
        return Stream.of(values())
                .filter(version -> version.id.equals(lower) || version.lineId().equals(lower))
                .reduce((_, newer) -> newer);
    }

    /// Returns the names of all lines, and then those of all releases.
    public static List<String> ids() {
        return Stream.concat(
                        lines().stream().map(ServerVersion::lineId),
                        Stream.of(values()).map(ServerVersion::id))
                .toList();
    }

    /// Returns the name of each line, with the name of the release that it means.
    public static Map<String, String> idsByLine() {
        return lines().stream().collect(Collectors.toMap(ServerVersion::lineId, ServerVersion::id));
    }

    @Override
    public String toString() {
        return id;
    }
}
