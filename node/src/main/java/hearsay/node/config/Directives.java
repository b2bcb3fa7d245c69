package hearsay.node.config;

import static hearsay.node.config.Directive.Trait.CUSTOM_DEFAULT;
import static hearsay.node.config.Directive.Trait.HIDDEN;
import static hearsay.node.config.Directive.Trait.IMMUTABLE;
import static hearsay.node.config.Directive.Trait.NOT_WHILE_LOADING;
import static hearsay.node.config.Directive.Trait.PROTECTED;
import static hearsay.node.config.Directive.Trait.SENSITIVE;
import static hearsay.node.config.Directive.Trait.VOLATILE;
import static hearsay.node.config.DirectiveFeature.COLLATION;
import static hearsay.node.config.DirectiveFeature.CRON;
import static hearsay.node.config.DirectiveFeature.ERRORS;
import static hearsay.node.config.DirectiveFeature.INTERNALS;
import static hearsay.node.config.DirectiveFeature.MODULES;
import static hearsay.node.config.DirectiveFeature.PROCESS;
import static hearsay.node.config.DirectiveFeature.SOCKETS;
import static hearsay.node.config.DirectiveFeature.SUPPORTED;
import static hearsay.node.config.DirectiveFeature.SYSLOG;
import static hearsay.node.config.DirectiveFeature.WATCHDOG;

import hearsay.gossip.rules.RuleName;
import hearsay.node.config.Directive.Trait;
import hearsay.node.config.SpecialDirectiveTypes.Addresses;
import hearsay.node.config.SpecialDirectiveTypes.Directory;
import hearsay.node.config.SpecialDirectiveTypes.OomScores;
import hearsay.node.config.SpecialDirectiveTypes.Percentiles;
import hearsay.node.version.ServerVersion;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// The table of all Redis 7.2 directives, plus Hearsay's own, which begin with `hearsay-`.
///
/// Defaults are Redis', except that `bind` is 127.0.0.1, so that a node is reachable from other
/// machines only on request. Additions and changes in newer versions are in [NewerDirectives].
///
/// - `hearsay-version`: the server version that the node emulates; see [ServerVersion].
/// - `hearsay-cluster-bus` (alias `cluster-bus`): the cluster bus transport, either `redis` for
///   Redis' protocol or `akka` for actor messages. With `akka`, `cluster-port` 0 means the port +
///   20000.
/// - `hearsay-seed-nodes`: addresses (`host:port`, the port + 20000) of JVMs that this one joins in
///   order to be observed. If empty, Akka remoting is off unless the bus needs it.
/// - `hearsay-tls-library`: `boringssl` uses BoringSSL even on connections that verify peer
///   certificates. It is faster than the JDK, but rejects peers with P-521, EdDSA or RSA-PSS keys.
/// - `hearsay-authority`: the directory of the certificate authority whose certificates these JVMs
///   use to authenticate each other.
/// - `hearsay-rules`: replaces one of Redis' cluster or Sentinel decisions with an alternative; see
///   [RuleName]. All nodes should use the same rules.
/// - `hearsay-log-format`, `hearsay-log-timestamp-format`: Valkey 9.1's `log-format` and
///   `log-timestamp-format`, for every version.
/// - `hearsay-cut-off`: creates a deliberate partition; see [BlockedPeer].
public final class Directives {

    private static final long KB = 1L << 10;
    private static final long MB = 1L << 20;
    private static final long INT = Integer.MAX_VALUE;
    private static final long UINT = 0xFFFFFFFFL;
    private static final long LONG = Long.MAX_VALUE;

    /// All directives, in the order of `CONFIG GET *`.
    ///
    /// Columns: name, alias, bounds (if any), default, feature, traits.
    // spotless:off
    public static final List<Directive<?>> ALL = List.of(
        // Network
        integer("port",                       "", 0, 65535, 6379,      SUPPORTED),
        custom("bind",                       "", new Addresses(), List.of("127.0.0.1"), SUPPORTED, CUSTOM_DEFAULT),
        optional("bind-source-addr",          "",                      SUPPORTED),
        optional("unixsocket",                "",                      SUPPORTED, IMMUTABLE),
        octal("unixsocketperm",               "", 0, 0777, 0,          SUPPORTED, IMMUTABLE),
        unsigned("socket-mark-id",            "", 0, UINT, 0,          SOCKETS, IMMUTABLE),
        yesNo("protected-mode",               "", true,                SUPPORTED),
        integer("tcp-backlog",                "", 0, INT, 511,         SUPPORTED, IMMUTABLE),
        integer("tcp-keepalive",              "", 0, INT, 300,         SUPPORTED),
        integer("timeout",                    "", 0, INT, 0,           SUPPORTED),
        unsigned("maxclients",                "", 1, UINT, 10000,      SUPPORTED),
        optional("requirepass",               "",                      SUPPORTED, SENSITIVE),
        memory("proto-max-bulk-len",          "", MB, LONG, 512 * MB,  SUPPORTED),
        size("client-query-buffer-limit",     "", MB, LONG, 1024 * MB, SUPPORTED),
        custom("client-output-buffer-limit", "", new OutputLimits.LimitsType(), OutputLimits.DEFAULTS, SUPPORTED),
        integer("io-threads",                 "", 1, 128, 1,           INTERNALS, IMMUTABLE),
        yesNo("io-threads-do-reads",          "", false,               INTERNALS, IMMUTABLE),

        // General
        integer("databases",               "", 1, INT, 16,           SUPPORTED, IMMUTABLE),
        clampedInteger("hz",                         "", 0, INT, 1, 500, 10,   CRON),
        yesNo("dynamic-hz",                "", true,                 INTERNALS),
        custom("dir",                     "", new Directory(), ".", SUPPORTED, PROTECTED, NOT_WHILE_LOADING),
        optional("pidfile",                "",                       SUPPORTED, IMMUTABLE),
        text("logfile",                    "", "",                   SUPPORTED, IMMUTABLE),
        choice("loglevel",                 "", "notice", Choice.of("debug", "verbose", "notice", "warning", "nothing"), SUPPORTED),
        choice("hearsay-log-format",       "", "legacy", Choice.of("legacy", "logfmt", "json"), SUPPORTED, HIDDEN),
        choice("hearsay-log-timestamp-format", "", "legacy", Choice.of("legacy", "iso8601", "milliseconds"), SUPPORTED, HIDDEN),
        choice("enable-debug-command",     "", "no", Choice.of("no", "yes", "local"), SUPPORTED, IMMUTABLE),
        choice("enable-protected-configs", "", "no", Choice.of("no", "yes", "local"), SUPPORTED, IMMUTABLE),
        choice("enable-module-command",    "", "no", Choice.of("no", "yes", "local"), MODULES, IMMUTABLE),
        choice("hearsay-version",          "", ServerVersion.DEFAULT.id(), new Choice(ServerVersion.ids(), ServerVersion.idsByLine()), SUPPORTED, IMMUTABLE),
        integer("shutdown-timeout",        "", 0, INT, 10,           SUPPORTED),
        signal("shutdown-on-sigint",       List.of()),
        signal("shutdown-on-sigterm",      List.of()),
        yesNo("always-show-logo",          "", false,                SUPPORTED, IMMUTABLE),
        text("ignore-warnings",            "", "",                   INTERNALS),

        // Replication
        custom("replicaof",                       "slaveof",                new HostPort.ReplicaOfType(), Optional.empty(), SUPPORTED, IMMUTABLE),
        optional("masterauth",                     "",                                      SUPPORTED, SENSITIVE),
        optional("masteruser",                     "",                                      SUPPORTED, SENSITIVE),
        yesNo("replica-read-only",                 "slave-read-only",        true,          SUPPORTED),
        yesNo("replica-serve-stale-data",          "slave-serve-stale-data", true,          SUPPORTED),
        yesNo("replica-lazy-flush",                "slave-lazy-flush",       false,         INTERNALS),
        integer("replica-priority",                "slave-priority",         0, INT, 100,   SUPPORTED),
        yesNo("replica-announced",                 "",                       true,          SUPPORTED),
        optional("replica-announce-ip",            "slave-announce-ip",                     SUPPORTED),
        integer("replica-announce-port",           "slave-announce-port",    0, 65535, 0,   SUPPORTED),
        yesNo("replica-ignore-disk-write-errors",  "",                       false,         SUPPORTED),
        integer("repl-timeout",                    "",                       1, INT, 60,    SUPPORTED),
        integer("repl-ping-replica-period",        "repl-ping-slave-period", 1, INT, 10,    SUPPORTED),
        clampedMemory("repl-backlog-size",                "",                       1, LONG, 16 * KB, LONG, MB, SUPPORTED),
        integer("repl-backlog-ttl",                "",                       0, LONG, 3600, SUPPORTED),
        yesNo("repl-disable-tcp-nodelay",          "",                       false,         INTERNALS),
        yesNo("repl-diskless-sync",                "",                       true,          SUPPORTED),
        integer("repl-diskless-sync-delay",        "",                       0, INT, 5,     SUPPORTED),
        integer("repl-diskless-sync-max-replicas", "",                       0, INT, 0,     SUPPORTED),
        choice("repl-diskless-load",               "",                       "disabled", Choice.of("disabled", "on-empty-db", "swapdb"), SUPPORTED, NOT_WHILE_LOADING),
        integer("min-replicas-to-write",           "min-slaves-to-write",    0, INT, 0,     SUPPORTED),
        integer("min-replicas-max-lag",            "min-slaves-max-lag",     0, INT, 10,    SUPPORTED),
        choice("propagation-error-behavior",       "",                       "ignore", Choice.of("ignore", "panic", "panic-on-replicas"), ERRORS),

        // Cluster
        yesNo("cluster-enabled",                     "",                              false,                             SUPPORTED, IMMUTABLE),
        text("cluster-config-file",                  "",                              "nodes.conf",                      SUPPORTED, IMMUTABLE),
        integer("cluster-node-timeout",              "",                              0, LONG, 15000,                    SUPPORTED),
        integer("cluster-ping-interval",             "",                              0, LONG, 0,                        SUPPORTED, HIDDEN),
        integer("cluster-port",                      "",                              0, 65535, 0,                       SUPPORTED, IMMUTABLE),
        choice("hearsay-cluster-bus",                "cluster-bus",                   "redis", Choice.of("redis", "akka"), SUPPORTED, IMMUTABLE, HIDDEN),
        yesNo("cluster-require-full-coverage",       "",                              true,                              SUPPORTED),
        yesNo("cluster-allow-reads-when-down",       "",                              false,                             SUPPORTED),
        yesNo("cluster-allow-pubsubshard-when-down", "",                              true,                              SUPPORTED),
        yesNo("cluster-replica-no-failover",         "cluster-slave-no-failover",     false,                             SUPPORTED),
        integer("cluster-replica-validity-factor",   "cluster-slave-validity-factor", 0, INT, 10,                        SUPPORTED),
        integer("cluster-migration-barrier",         "",                              0, INT, 1,                         SUPPORTED),
        yesNo("cluster-allow-replica-migration",     "",                              true,                              SUPPORTED),
        optional("cluster-announce-ip",              "",                                                                 SUPPORTED),
        optional("cluster-announce-hostname",        "",                              ConfigChecks::checkHostname,                  SUPPORTED),
        optional("cluster-announce-human-nodename",  "",                              ConfigChecks::checkNodename,                  SUPPORTED),
        integer("cluster-announce-port",             "",                              0, 65535, 0,                       SUPPORTED),
        integer("cluster-announce-bus-port",         "",                              0, 65535, 0,                       SUPPORTED),
        integer("cluster-announce-tls-port",         "",                              0, 65535, 0,                       SUPPORTED),
        choice("cluster-preferred-endpoint-type",    "",                              "ip", Choice.of("ip", "hostname", "unknown-endpoint"), SUPPORTED),
        size("cluster-link-sendbuf-limit",           "",                              0, -1L, 0,                         SUPPORTED),
        custom("hearsay-seed-nodes",                "",                              new HostPort.ListType(), List.of(), SUPPORTED),
        choice("hearsay-tls-library",                "",                              "auto", Choice.of("auto", "boringssl"), SUPPORTED, HIDDEN),
        text("hearsay-authority",                    "",                              "",                                SUPPORTED, IMMUTABLE),
        choice("hearsay-rules",                      "",                              RuleName.REDIS.configName(), new Choice(RuleName.configNames(), Map.of()), SUPPORTED, IMMUTABLE),
        custom("hearsay-cut-off",                   "",                              new BlockedPeer.ListType(), List.of(),   SUPPORTED),

        // Memory and expiry
        size("maxmemory",                        "",                       0, -1L, 0,         SUPPORTED),
        choice("maxmemory-policy",               "",                       "noeviction", Choice.of("volatile-lru", "volatile-lfu", "volatile-random", "volatile-ttl", "allkeys-lru", "allkeys-lfu", "allkeys-random", "noeviction"), SUPPORTED),
        integer("maxmemory-samples",             "",                       1, INT, 5,         SUPPORTED),
        integer("maxmemory-eviction-tenacity",   "",                       0, 100, 10,        SUPPORTED),
        memoryOrPercent("maxmemory-clients",     "",                       -100, LONG, 0,     SUPPORTED),
        yesNo("replica-ignore-maxmemory",        "slave-ignore-maxmemory", true,              SUPPORTED),
        integer("lfu-log-factor",                "",                       0, INT, 10,        SUPPORTED),
        integer("lfu-decay-time",                "",                       0, INT, 1,         SUPPORTED),
        integer("active-expire-effort",          "",                       1, 10, 1,          SUPPORTED),
        yesNo("lazyfree-lazy-eviction",          "",                       false,             SUPPORTED),
        yesNo("lazyfree-lazy-expire",            "",                       false,             SUPPORTED),
        yesNo("lazyfree-lazy-server-del",        "",                       false,             SUPPORTED),
        yesNo("lazyfree-lazy-user-del",          "",                       false,             SUPPORTED),
        yesNo("lazyfree-lazy-user-flush",        "",                       false,             SUPPORTED),
        yesNo("activerehashing",                 "",                       true,              INTERNALS),
        yesNo("activedefrag",                    "",                       false,             INTERNALS),
        integer("active-defrag-cycle-min",       "",                       1, 99, 1,          INTERNALS),
        integer("active-defrag-cycle-max",       "",                       1, 99, 25,         INTERNALS),
        integer("active-defrag-threshold-lower", "",                       0, 1000, 10,       INTERNALS),
        integer("active-defrag-threshold-upper", "",                       0, 1000, 100,      INTERNALS),
        integer("active-defrag-max-scan-fields", "",                       1, LONG, 1000,     INTERNALS),
        size("active-defrag-ignore-bytes",       "",                       1, LONG, 100 * MB, INTERNALS),
        yesNo("jemalloc-bg-thread",              "",                       true,              INTERNALS),
        yesNo("disable-thp",                     "",                       true,              INTERNALS, IMMUTABLE),

        // Values
        unsigned("hash-max-listpack-entries", "hash-max-ziplist-entries", 0, LONG, 512,               SUPPORTED),
        size("hash-max-listpack-value",       "hash-max-ziplist-value",   0, LONG, 64,                SUPPORTED),
        integer("list-max-listpack-size",     "list-max-ziplist-size",    Integer.MIN_VALUE, INT, -2, SUPPORTED),
        integer("list-compress-depth",        "",                         0, INT, 0,                  SUPPORTED),
        unsigned("set-max-intset-entries",    "",                         0, LONG, 512,               SUPPORTED),
        unsigned("set-max-listpack-entries",  "",                         0, LONG, 128,               SUPPORTED),
        unsigned("set-max-listpack-value",    "",                         0, LONG, 64,                SUPPORTED),
        unsigned("zset-max-listpack-entries", "zset-max-ziplist-entries", 0, LONG, 128,               SUPPORTED),
        size("zset-max-listpack-value",       "zset-max-ziplist-value",   0, LONG, 64,                SUPPORTED),
        size("hll-sparse-max-bytes",          "",                         0, LONG, 3000,              SUPPORTED),
        integer("stream-node-max-entries",    "",                         0, LONG, 100,               SUPPORTED),
        size("stream-node-max-bytes",         "",                         0, LONG, 4096,              SUPPORTED),
        choice("sanitize-dump-payload",       "",                         "no", Choice.of("no", "yes", "clients"), INTERNALS),
        text("locale-collate",                "",                         "",                         COLLATION),

        // Persistence
        custom("save",                                  "", new SavePoint.ListType(), SavePoint.DEFAULTS, SUPPORTED),
        yesNo("rdbcompression",                          "", true,                              SUPPORTED),
        yesNo("rdbchecksum",                             "", true,                              SUPPORTED, IMMUTABLE),
        yesNo("rdb-del-sync-files",                      "", false,                             SUPPORTED),
        yesNo("rdb-save-incremental-fsync",              "", true,                              SUPPORTED),
        integer("rdb-key-save-delay",                    "", Integer.MIN_VALUE, INT, 0,         SUPPORTED, HIDDEN),
        integer("key-load-delay",                        "", Integer.MIN_VALUE, INT, 0,         SUPPORTED, HIDDEN),
        integer("loading-process-events-interval-bytes", "", 1024, INT, 2 * MB,                 INTERNALS, HIDDEN),
        text("dbfilename",                               "", "dump.rdb", ConfigChecks::checkDbFilename,    SUPPORTED, PROTECTED),
        yesNo("stop-writes-on-bgsave-error",             "", true,                              SUPPORTED),
        yesNo("appendonly",                              "", false,                             SUPPORTED, NOT_WHILE_LOADING),
        text("appendfilename",                           "", "appendonly.aof", ConfigChecks::checkAppendFilename, SUPPORTED, IMMUTABLE),
        text("appenddirname",                            "", "appendonlydir", ConfigChecks::checkAppendDirname, SUPPORTED, IMMUTABLE),
        choice("appendfsync",                            "", "everysec", Choice.of("everysec", "always", "no"), SUPPORTED),
        yesNo("no-appendfsync-on-rewrite",               "", false,                             SUPPORTED),
        integer("auto-aof-rewrite-percentage",           "", 0, INT, 100,                       SUPPORTED),
        memory("auto-aof-rewrite-min-size",              "", 0, LONG, 64 * MB,                  SUPPORTED),
        yesNo("aof-load-truncated",                      "", true,                              SUPPORTED),
        yesNo("aof-use-rdb-preamble",                    "", true,                              SUPPORTED),
        yesNo("aof-timestamp-enabled",                   "", false,                             SUPPORTED),
        yesNo("aof-rewrite-incremental-fsync",           "", true,                              SUPPORTED),
        yesNo("aof-disable-auto-gc",                     "", false,                             SUPPORTED, HIDDEN),

        // Notifications, monitoring and ACL
        custom("notify-keyspace-events",            "",               new KeyspaceEventFlags(), 0, SUPPORTED),
        unsigned("tracking-table-max-keys",          "",               0, LONG, 1000000,        SUPPORTED),
        integer("slowlog-log-slower-than",           "",               -1, LONG, 10000,         SUPPORTED),
        integer("slowlog-max-len",                   "",               0, LONG, 128,            SUPPORTED),
        integer("latency-monitor-threshold",         "",               0, LONG, 0,              SUPPORTED),
        yesNo("latency-tracking",                    "",               true,                    SUPPORTED),
        custom("latency-tracking-info-percentiles", "",               new Percentiles(), List.of(50.0, 99.0, 99.9), SUPPORTED),
        integer("busy-reply-threshold",              "lua-time-limit", 0, LONG, 5000,           SUPPORTED),
        integer("acllog-max-len",                    "",               0, LONG, 128,            SUPPORTED),
        choice("acl-pubsub-default",                 "",               "resetchannels", Choice.of("allchannels", "resetchannels"), SUPPORTED),
        text("aclfile",                              "",               "",                      SUPPORTED, IMMUTABLE),

        // TLS
        integer("tls-port",                  "", 0, 65535, 0,       SUPPORTED),
        integer("tls-session-cache-size",    "", 0, INT, 20 * 1024, SUPPORTED),
        integer("tls-session-cache-timeout", "", 0, INT, 300,       SUPPORTED),
        yesNo("tls-cluster",                 "", false,             SUPPORTED),
        yesNo("tls-replication",             "", false,             SUPPORTED),
        choice("tls-auth-clients",           "", "yes", Choice.of("no", "yes", "optional"), SUPPORTED),
        yesNo("tls-prefer-server-ciphers",   "", false,             SUPPORTED),
        yesNo("tls-session-caching",         "", true,              SUPPORTED),
        optional("tls-cert-file",            "",                    SUPPORTED, VOLATILE),
        optional("tls-key-file",             "",                    SUPPORTED, VOLATILE),
        optional("tls-key-file-pass",        "",                    SUPPORTED, SENSITIVE),
        optional("tls-client-cert-file",     "",                    SUPPORTED, VOLATILE),
        optional("tls-client-key-file",      "",                    SUPPORTED, VOLATILE),
        optional("tls-client-key-file-pass", "",                    SUPPORTED, SENSITIVE),
        optional("tls-dh-params-file",       "",                    INTERNALS, VOLATILE),
        optional("tls-ca-cert-file",         "",                    SUPPORTED, VOLATILE),
        optional("tls-ca-cert-dir",          "",                    SUPPORTED, VOLATILE),
        optional("tls-protocols",            "",                    SUPPORTED),
        optional("tls-ciphers",              "",                    SUPPORTED),
        optional("tls-ciphersuites",         "",                    SUPPORTED),

        // Process
        yesNo("daemonize",              "", false,     SUPPORTED, IMMUTABLE),
        choice("supervised",            "", "no", Choice.of("upstart", "systemd", "auto", "no"), PROCESS, IMMUTABLE),
        yesNo("set-proc-title",         "", true,      PROCESS, IMMUTABLE),
        text("proc-title-template",     "", "{title} {listen-addr} {server-mode}", ConfigChecks::checkProcessTitle, PROCESS),
        yesNo("syslog-enabled",         "", false,     SYSLOG, IMMUTABLE),
        text("syslog-ident",            "", "redis",   SYSLOG, IMMUTABLE),
        choice("syslog-facility",       "", "local0", Choice.of("user", "local0", "local1", "local2", "local3", "local4", "local5", "local6", "local7"), SYSLOG, IMMUTABLE),
        custom("oom-score-adj",        "", new Choice(List.of("no", "yes", "relative", "absolute"), Map.of("relative", "yes")), "no", PROCESS),
        custom("oom-score-adj-values", "", new OomScores(), List.of(0, 200, 800), PROCESS),
        optional("server_cpulist",      "",            PROCESS, IMMUTABLE),
        optional("bio_cpulist",         "",            PROCESS, IMMUTABLE),
        optional("aof_rewrite_cpulist", "",            PROCESS, IMMUTABLE),
        optional("bgsave_cpulist",      "",            PROCESS, IMMUTABLE),
        yesNo("crash-log-enabled",      "", true,      INTERNALS),
        yesNo("crash-memcheck-enabled", "", true,      INTERNALS),
        yesNo("use-exit-on-panic",      "", false,     INTERNALS, HIDDEN),
        integer("watchdog-period",      "", 0, INT, 0, WATCHDOG, HIDDEN));
    // spotless:on

    private Directives() {}

    /// Returns the directive with this name or alias in any version, ignoring case, or null if
    /// there is none.
    public static @Nullable Directive<?> find(String name) {
        return DirectiveTable.findInAnyVersion(name);
    }

    static Directive<?> require(String name) {
        Directive<?> directive = find(name);
        if (directive == null) throw new AssertionError("unknown directive " + name);
        return directive;
    }

    static Directive<Boolean> yesNo(
            String name,
            String alias,
            boolean defaultValue,
            DirectiveFeature feature,
            Trait... traits) {
        return custom(name, alias, new DirectiveType.YesNo(), defaultValue, feature, traits);
    }

    /// Declares a string directive that is unset by default.
    static Directive<String> optional(
            String name, String alias, DirectiveFeature feature, Trait... traits) {
        return custom(
                name,
                alias,
                new DirectiveType.Text(true, ConfigChecks::acceptAny),
                "",
                feature,
                traits);
    }

    static Directive<String> optional(
            String name,
            String alias,
            DirectiveType.Validator check,
            DirectiveFeature feature,
            Trait... traits) {
        return custom(name, alias, new DirectiveType.Text(true, check), "", feature, traits);
    }

    static Directive<String> text(
            String name,
            String alias,
            String defaultValue,
            DirectiveFeature feature,
            Trait... traits) {
        return custom(
                name,
                alias,
                new DirectiveType.Text(false, ConfigChecks::acceptAny),
                defaultValue,
                feature,
                traits);
    }

    static Directive<String> text(
            String name,
            String alias,
            String defaultValue,
            DirectiveType.Validator check,
            DirectiveFeature feature,
            Trait... traits) {
        return custom(
                name, alias, new DirectiveType.Text(false, check), defaultValue, feature, traits);
    }

    static Directive<String> choice(
            String name,
            String alias,
            String defaultValue,
            Choice choice,
            DirectiveFeature feature,
            Trait... traits) {
        return custom(name, alias, choice, defaultValue, feature, traits);
    }

    /// Declares a directive that holds the shutdown options for a signal.
    ///
    /// @param newerOptions the options that Redis 7.2 lacks
    static Directive<Set<String>> signal(String name, List<String> newerOptions) {
        var options = new ArrayList<>(List.of("default", "save", "nosave", "now", "force"));
        options.addAll(newerOptions);
        DirectiveType<Set<String>> type =
                new Choice.MultiChoice(
                        List.copyOf(options),
                        List.of("save", "nosave"),
                        "shutdown options SAVE and NOSAVE can't be used simultaneously");
        return custom(name, "", type, Set.of(), SUPPORTED);
    }

    static Directive<Long> integer(
            String name,
            String alias,
            long min,
            long max,
            long defaultValue,
            DirectiveFeature feature,
            Trait... traits) {
        return number(
                name,
                alias,
                NumericType.Form.INTEGER,
                false,
                min,
                max,
                defaultValue,
                feature,
                traits);
    }

    private static Directive<Long> unsigned(
            String name,
            String alias,
            long min,
            long max,
            long defaultValue,
            DirectiveFeature feature,
            Trait... traits) {
        return number(
                name,
                alias,
                NumericType.Form.INTEGER,
                true,
                min,
                max,
                defaultValue,
                feature,
                traits);
    }

    private static Directive<Long> memory(
            String name,
            String alias,
            long min,
            long max,
            long defaultValue,
            DirectiveFeature feature,
            Trait... traits) {
        return number(
                name,
                alias,
                NumericType.Form.MEMORY,
                false,
                min,
                max,
                defaultValue,
                feature,
                traits);
    }

    /// Declares an unsigned memory size.
    static Directive<Long> size(
            String name,
            String alias,
            long min,
            long max,
            long defaultValue,
            DirectiveFeature feature,
            Trait... traits) {
        return number(
                name,
                alias,
                NumericType.Form.MEMORY,
                true,
                min,
                max,
                defaultValue,
                feature,
                traits);
    }

    private static Directive<Long> memoryOrPercent(
            String name,
            String alias,
            long min,
            long max,
            long defaultValue,
            DirectiveFeature feature,
            Trait... traits) {
        return number(
                name,
                alias,
                NumericType.Form.MEMORY_OR_PERCENT,
                false,
                min,
                max,
                defaultValue,
                feature,
                traits);
    }

    private static Directive<Long> octal(
            String name,
            String alias,
            long min,
            long max,
            long defaultValue,
            DirectiveFeature feature,
            Trait... traits) {
        return number(
                name, alias, NumericType.Form.OCTAL, true, min, max, defaultValue, feature, traits);
    }

    /// Declares a number that is clamped to `clampMin`..`clampMax`, and rejected only outside
    /// `min`..`max`.
    private static Directive<Long> clampedInteger(
            String name,
            String alias,
            long min,
            long max,
            long clampMin,
            long clampMax,
            long defaultValue,
            DirectiveFeature feature) {
        return custom(
                name,
                alias,
                new NumericType(NumericType.Form.INTEGER, false, min, max, clampMin, clampMax),
                defaultValue,
                feature);
    }

    private static Directive<Long> clampedMemory(
            String name,
            String alias,
            long min,
            long max,
            long clampMin,
            long clampMax,
            long defaultValue,
            DirectiveFeature feature) {
        return custom(
                name,
                alias,
                new NumericType(NumericType.Form.MEMORY, false, min, max, clampMin, clampMax),
                defaultValue,
                feature);
    }

    private static Directive<Long> number(
            String name,
            String alias,
            NumericType.Form form,
            boolean unsigned,
            long min,
            long max,
            long defaultValue,
            DirectiveFeature feature,
            Trait... traits) {
        return custom(
                name,
                alias,
                new NumericType(form, unsigned, min, max, min, max),
                defaultValue,
                feature,
                traits);
    }

    private static <V> Directive<V> custom(
            String name,
            String alias,
            DirectiveType<V> type,
            V defaultValue,
            DirectiveFeature feature,
            Trait... traits) {
        return new Directive<>(name, alias, type, defaultValue, feature, Set.of(traits));
    }
}
