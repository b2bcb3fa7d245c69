package hearsay.simulations.launcher.deployment.config;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/// The part that a directive plays in a review. A directive that is not in this table is unknown,
/// and prevents the verdict "safe".
///
/// @param reason why the directive is irrelevant, or why it matters
/// @param minimum the lowest number, other than the default, that is known to be harmless
public record DirectiveRole(Kind kind, String reason, long minimum) {

    public enum Kind {
        /// Modelled: the simulated copy runs with the user's value, and rules may read it too.
        COPIED,
        /// Modelled by rules, or by the structure of the copy, which has addresses and files of its
        /// own.
        CHECKED,
        IRRELEVANT,
        /// Matters but is not modelled, so only the default is harmless.
        DEFAULT_ONLY
    }

    private static final long MB = 1 << 20;

    /// The directives of the modules that come with Redis 8 and with Valkey's bundle.
    private static final String MODULE_DIRECTIVE = "(search|bf|cf|ts|json)[-.].+";

    private static final DirectiveRole DATA_TYPE =
            new DirectiveRole(Kind.IRRELEVANT, "it tunes a data type of a bundled module", 0);

    private static final Map<String, DirectiveRole> TABLE = new HashMap<>();

    static {
        add(
                Kind.COPIED,
                "",
                """
                appendfsync, appendonly, aof-use-rdb-preamble, auto-aof-rewrite-min-size,
                auto-aof-rewrite-percentage, no-appendfsync-on-rewrite, save, rdb-del-sync-files,
                client-output-buffer-limit, client-query-buffer-limit, proto-max-bulk-len, timeout,
                databases, cluster-databases, rename-command,
                cluster-allow-reads-when-down, cluster-allow-pubsubshard-when-down,
                cluster-allow-replica-migration, cluster-migration-barrier, cluster-node-timeout,
                cluster-replica-no-failover, cluster-replica-validity-factor,
                cluster-require-full-coverage, min-replicas-max-lag, min-replicas-to-write,
                dual-channel-replication-enabled, repl-backlog-size, repl-backlog-ttl,
                repl-rdb-channel, replica-full-sync-buffer-limit,
                repl-diskless-load, repl-diskless-sync, repl-diskless-sync-delay,
                repl-diskless-sync-max-replicas, repl-ping-replica-period, repl-timeout,
                replica-lazy-flush, replica-priority, replica-read-only, replica-serve-stale-data,
                shutdown-on-sigterm, shutdown-timeout, sentinel rename-command
                """);
        add(
                Kind.CHECKED,
                "",
                """
                include, loadmodule, bind, port, protected-mode, daemonize, replicaof, maxmemory,
                maxclients, requirepass, masterauth, masteruser, user, aclfile, acl-pubsub-default,
                dir, dbfilename, appenddirname, logfile, unixsocket,
                cluster-enabled, cluster-config-file, cluster-port, cluster-announce-ip,
                cluster-announce-port, cluster-announce-bus-port, cluster-announce-tls-port,
                cluster-announce-hostname, cluster-preferred-endpoint-type, replica-announce-ip,
                replica-announce-port, replica-announced, availability-zone,
                tls-port, tls-cluster, tls-replication, tls-cert-file, tls-key-file,
                tls-client-cert-file, tls-client-key-file, tls-ca-cert-file, tls-ca-cert-dir,
                tls-dh-params-file, tls-auth-clients,
                sentinel, sentinel monitor, sentinel known-replica, sentinel known-slave,
                sentinel known-sentinel, sentinel myid, sentinel announce-ip,
                sentinel announce-port, sentinel down-after-milliseconds, sentinel failover-timeout,
                sentinel auth-pass, sentinel auth-user, sentinel sentinel-pass,
                sentinel sentinel-user, sentinel resolve-hostnames, sentinel announce-hostnames,
                sentinel notification-script, sentinel client-reconfig-script
                """);

        irrelevant(
                "it only changes what is logged or measured",
                """
                loglevel, log-format, log-timestamp-format, syslog-enabled, syslog-ident,
                syslog-facility, always-show-logo, hide-user-data-from-log, ignore-warnings,
                crash-log-enabled, crash-memcheck-enabled, watchdog-period, acllog-max-len,
                slowlog-log-slower-than, slowlog-max-len, slowlog-entry-max-argc,
                slowlog-entry-max-string-len, commandlog-large-reply-max-len,
                commandlog-large-request-max-len, commandlog-reply-larger-than,
                commandlog-request-larger-than, latency-monitor-threshold, latency-tracking,
                latency-tracking-info-percentiles, key-memory-histograms, cluster-slot-stats-enabled,
                cluster-compatibility-sample-ratio, cluster-announce-human-nodename,
                aof-timestamp-enabled, extended-redis-compatibility
                """);
        irrelevant(
                "it changes how values are stored, not which server has them",
                """
                hash-max-listpack-entries, hash-max-listpack-value, list-max-listpack-size,
                list-compress-depth, list-max-ziplist-entries, list-max-ziplist-value,
                set-max-intset-entries, set-max-listpack-entries, set-max-listpack-value,
                zset-max-listpack-entries, zset-max-listpack-value, hll-sparse-max-bytes,
                stream-node-max-entries, stream-node-max-bytes, stream-idmp-duration,
                stream-idmp-maxsize, array-slice-size, array-sparse-kmin, array-sparse-kmax,
                hash-seed, rdbcompression, rdbchecksum, sanitize-dump-payload, appendfilename
                """);
        irrelevant(
                "it only changes speed or the use of memory, for which --data and --rates stand",
                """
                io-threads, io-threads-do-reads, events-per-io-thread, prefetch-batch-max-size,
                lookahead, dynamic-hz, tcp-backlog, max-new-connections-per-cycle,
                max-new-tls-connections-per-cycle, repl-disable-tcp-nodelay, activerehashing,
                activedefrag, active-defrag-cycle-min, active-defrag-cycle-max,
                active-defrag-cycle-us, active-defrag-threshold-lower, active-defrag-threshold-upper,
                active-defrag-max-scan-fields, active-defrag-ignore-bytes, jemalloc-bg-thread,
                disable-thp, lazyfree-lazy-eviction, lazyfree-lazy-expire, lazyfree-lazy-server-del,
                lazyfree-lazy-user-del, lazyfree-lazy-user-flush, rdb-save-incremental-fsync,
                aof-rewrite-incremental-fsync, server_cpulist, bio_cpulist, aof_rewrite_cpulist,
                bgsave_cpulist, vset-force-single-threaded-execution, tls-session-caching,
                tls-session-cache-size, tls-session-cache-timeout, tls-prefer-server-ciphers
                """);
        irrelevant(
                "it decides which keys are evicted or expire, with or without a failure",
                """
                maxmemory-policy, maxmemory-samples, maxmemory-eviction-tenacity, lfu-log-factor,
                lfu-decay-time, active-expire-effort
                """);
        irrelevant(
                "it concerns commands that neither replication nor a failover uses",
                """
                notify-keyspace-events, tracking-table-max-keys, busy-reply-threshold,
                lua-replicate-commands, enable-debug-command, enable-module-command,
                enable-protected-configs, gopher-enabled, cluster-blacklist-ttl,
                cluster-slot-migration-handoff-max-lag-bytes,
                cluster-slot-migration-write-pause-timeout, cluster-slot-migration-log-max-len,
                slot-migration-max-failover-repl-bytes, sentinel deny-scripts-reconfig
                """);
        irrelevant(
                "it concerns the operating system's view of the process",
                """
                pidfile, supervised, set-proc-title, proc-title-template, oom-score-adj,
                oom-score-adj-values, unixsocketperm, use-exit-on-panic
                """);
        irrelevant(
                "it acts only when a disk fails, which is not among the reviewed failures",
                """
                stop-writes-on-bgsave-error, replica-ignore-disk-write-errors,
                aof-load-corrupt-tail-max-size, cluster-config-save-behavior, rdb-version-check
                """);
        irrelevant(
                "servers that share it agree on it, and certificates are assumed to be valid",
                """
                tls-protocols, tls-ciphers, tls-ciphersuites, tls-key-file-pass,
                tls-client-key-file-pass, tls-auto-reload-interval
                """);
        irrelevant("members detect failures by their own timeouts", "tcp-keepalive");
        irrelevant("no supervisor of the review stops a server with SIGINT", "shutdown-on-sigint");
        irrelevant(
                "it acts only with rdma-port", "rdma-bind, rdma-completion-vector, rdma-rx-size");
        irrelevant(
                "Sentinels agree on the highest epoch by themselves",
                "sentinel config-epoch, sentinel leader-epoch, sentinel current-epoch");
        irrelevant("it acts only after a replica has been promoted", "sentinel parallel-syncs");
        irrelevant(
                "it can only add a failover, for a master that has restarted",
                "sentinel master-reboot-down-after-period, sentinel primary-reboot-down-after-period");

        defaultOnly(
                "it changes how members reach each other",
                "bind-source-addr, socket-mark-id, mptcp, repl-mptcp, rdma-port, tls-auth-clients-user");
        defaultOnly(
                "it changes where clients are sent",
                """
                cluster-announce-client-ipv4, cluster-announce-client-ipv6,
                cluster-announce-client-port, cluster-announce-client-tls-port
                """);
        defaultOnly(
                "it can keep a server from starting",
                "aof-load-truncated, locale-collate, unixsocketgroup, aof-disable-auto-gc");
        defaultOnly("it can stop a replica", "propagation-error-behavior");
        defaultOnly(
                "it can make a replica's data differ from its master's",
                "replica-ignore-maxmemory, import-mode");
        defaultOnly(
                "it changes the timing of syncs or heartbeats",
                """
                key-load-delay, rdb-key-save-delay, loading-process-events-interval-bytes,
                cluster-ping-interval
                """);
        atLeast(5, "failures are detected at that rate", "hz");
        atLeast(2000, "a handover is given up after that time", "cluster-manual-failover-timeout");
        atLeast(MB, "connections are closed above it", "cluster-link-sendbuf-limit");
        atLeast(16 * MB, "connections are closed above it", "maxmemory-clients");
    }

    /// @param name a directive's current name; `sentinel NAME` for those of a Sentinel
    public static Optional<DirectiveRole> of(String name) {
        if (name.matches(MODULE_DIRECTIVE)) return Optional.of(DATA_TYPE);
        return Optional.ofNullable(TABLE.get(name));
    }

    /// Returns true if a value other than the default is known to be harmless. A percentage is one
    /// of `maxmemory`, and thus large.
    boolean allows(String value) {
        if (kind != Kind.DEFAULT_ONLY) return true;
        if (minimum == 0) return false;
        return value.endsWith("%")
                || (value.matches("\\d{1,18}") && Long.parseLong(value) >= minimum);
    }

    private static void irrelevant(String reason, String names) {
        add(Kind.IRRELEVANT, reason, names);
    }

    private static void defaultOnly(String reason, String names) {
        add(Kind.DEFAULT_ONLY, reason, names);
    }

    private static void atLeast(long minimum, String reason, String name) {
        TABLE.put(name, new DirectiveRole(Kind.DEFAULT_ONLY, reason, minimum));
    }

    private static void add(Kind kind, String reason, String names) {
        for (String name : names.split(",", -1))
            if (TABLE.put(name.strip(), new DirectiveRole(kind, reason, 0)) != null)
                throw new AssertionError(name + " is listed twice");
    }
}
