package hearsay.simulations.explain.cause;

import java.util.Locale;

/// A cause of an incident, with the setting that matters.
public enum Cause {
    CRASH(""),
    SHUTDOWN(""),
    FAILED_START(""),
    /// A client has made a master a replica.
    DEMOTED(""),
    STALL(""),
    PARTITION("min-replicas-to-write"),

    /// A master did not answer, and the logs do not tell a stall from a partition or a power cut.
    UNREACHABLE(""),
    MANUAL_FAILOVER(""),
    ELECTION_FAILED(""),
    NO_ELIGIBLE_REPLICA(""),
    SYNC_LOOP("client-output-buffer-limit replica"),
    FAILED_SYNC(""),
    BACKLOG_TOO_SMALL("repl-backlog-size"),
    RETURNED_EMPTY("appendonly"),
    WRONG_PASSWORD("masterauth"),
    TILT(""),
    FULL_DISK("dir"),
    DISK_ERROR("dir"),
    SLOW_DISK("appendfsync"),
    OUT_OF_MEMORY("maxmemory"),
    UNRESOLVED_NAME("resolve-hostnames"),

    CLUSTER_DOWN("cluster-require-full-coverage"),
    FAILED_SAVE("stop-writes-on-bgsave-error"),
    DATA_DELETED(""),
    /// A node has logged a problem, and the logs do not show the reason.
    UNEXPLAINED("");

    private final String setting;

    Cause(String setting) {
        this.setting = setting;
    }

    /// Returns the name in JSON, such as `sync-loop`.
    public String id() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    String setting() {
        return setting;
    }
}
