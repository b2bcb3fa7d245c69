package hearsay.node.version;

import hearsay.gossip.version.Difference;
import hearsay.gossip.version.Release;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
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
/// A name with three numbers is *exact*: it behaves like that release, bugs included. A name with
/// two is a *release line*. It behaves like one release of that line, with
/// [Difference#IMPROVEMENTS] added for Redis.
public enum ServerVersion {
    // spotless:off
    REDIS_7_2    ("redis-7.2",    Release.redis("7.2.6"),  10),
    REDIS_7_4    ("redis-7.4",    Release.redis("7.4.7"),  12),
    REDIS_8_4    ("redis-8.4",    Release.redis("8.4.0"),  12),
    VALKEY_8_0   ("valkey-8.0",   Release.valkey("8.0.1"), 11),
    VALKEY_8_1   ("valkey-8.1",   Release.valkey("8.1.7"), 11),
    VALKEY_9_0   ("valkey-9.0",   Release.valkey("9.0.3"), 80),
    VALKEY_9_1   ("valkey-9.1",   Release.valkey("9.1.0"), 80),

    // Exact versions, each verified against the real server or its source code.
    REDIS_7_2_6  ("redis-7.2.6",  Release.redis("7.2.6"),  11),
    REDIS_7_2_11 ("redis-7.2.11", Release.redis("7.2.11"), 11),
    REDIS_7_4_7  ("redis-7.4.7",  Release.redis("7.4.7"),  12),
    VALKEY_8_0_1 ("valkey-8.0.1", Release.valkey("8.0.1"), 11),
    VALKEY_8_0_9 ("valkey-8.0.9", Release.valkey("8.0.9"), 11),
    VALKEY_8_1_7 ("valkey-8.1.7", Release.valkey("8.1.7"), 11),
    VALKEY_9_0_3 ("valkey-9.0.3", Release.valkey("9.0.3"), 80),
    VALKEY_9_1_0 ("valkey-9.1.0", Release.valkey("9.1.0"), 80);
    // spotless:on

    /// The Redis version that Valkey reports for compatibility: the last one before the fork.
    private static final String VALKEY_REDIS_VERSION = "7.2.4";

    /// The newest RDB version that both Redis and Valkey read.
    private static final int LAST_COMMON_RDB = 11;

    private static final int FIRST_VALKEY_RDB = 80;

    /// The version emulated by default.
    public static final ServerVersion DEFAULT = REDIS_7_2;

    private final String id;
    private final Release release;
    private final int rdbVersion;

    @SuppressWarnings("ImmutableEnumChecker") // The set is unmodifiable.
    private final Set<Difference> differences;

    ServerVersion(String id, Release release, int rdbVersion) {
        this.id = id;
        this.release = release;
        this.rdbVersion = rdbVersion;
        var all = EnumSet.noneOf(Difference.class);
        all.addAll(Difference.of(release));
        if (!release.isValkey() && !isExact()) all.addAll(Difference.IMPROVEMENTS);
        differences = Collections.unmodifiableSet(all);
    }

    /// Returns the versions that are not exact, oldest first within each product.
    public static List<ServerVersion> lines() {
        return Stream.of(values()).filter(version -> !version.isExact()).toList();
    }

    public boolean isExact() {
        return id.endsWith("-" + release.number());
    }

    /// Returns the line of this version: `redis-7.2` for `redis-7.2.11`.
    public ServerVersion line() {
        if (!isExact()) return this;
        return lines().stream()
                .filter(line -> line.release.isSameLine(release))
                .findFirst()
                .orElseThrow();
    }

    /// Returns the version that behaves like a real server of this name. For a Redis line, that is
    /// its newest exact version, if it has one. Any other version already behaves like a real
    /// server.
    public ServerVersion withoutImprovements() {
        if (isExact() || isValkey()) return this;
        return Stream.of(values())
                .filter(version -> version.line() == this)
                .reduce((_, newer) -> newer)
                .orElseThrow();
    }

    /// Returns whether this version has a difference that its real server lacks.
    public boolean isImprovedBy(Difference difference) {
        return has(difference) && !Difference.of(release).contains(difference);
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

    /// Returns the value of the directive, such as `valkey-9.0`.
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

    /// Returns the RDB version written. For `redis-7.2` it is that of 7.0, which is equivalent here
    /// and more widely readable.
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
                .map(ServerVersion::id)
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

    /// Returns the version with this name (case-insensitive).
    public static Optional<ServerVersion> fromId(String id) {
        var lower = id.toLowerCase(Locale.ROOT);
        return Stream.of(values()).filter(version -> version.id.equals(lower)).findFirst();
    }

    /// Returns all version names, the default first.
    public static List<String> ids() {
        return Stream.of(values()).map(ServerVersion::id).toList();
    }

    @Override
    public String toString() {
        return id;
    }
}
