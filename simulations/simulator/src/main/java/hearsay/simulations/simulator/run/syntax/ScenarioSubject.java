package hearsay.simulations.simulator.run.syntax;

import java.util.List;

/// The headings under which `sim --list --all` shows the built-in scenarios. A scenario's name
/// selects its subject, and must match exactly one.
public enum ScenarioSubject {
    // spotless:off
    FAILOVER(
            "Cluster failover",
            "calm|choose-.*|kill-.*|pause.*|(manual|repeated)-failover|failover-time|drop-votes|mass-failure|migration-barrier"
                    + "|orphaned-master|replica-rank|second-loss|two-masters-die|random-.*|clock-jump"),
    NETWORK(
            "Partitions and the network",
            "bridge|ring|nat|lossy-bus|one-way-partition|partition-.*|reset-links|slow-network|lost-reply|zone-outage"),
    REPLICATION(
            "Replication and lost writes",
            "failed-sync|fork-failover|full-sync-loop|large-data|lost-acknowledged-writes|master-returns-empty"
                    + "|replica-reads|resync-.*|wait-.*|wrong-password"),
    PERSISTENCE(
            "Persistence and disks",
            "aof-.*|rdb-.*|torn-aof|full-disk.*|slow-(disk|fsync)|power-cut|unreadable-file|lost-nodes.*"),
    OPERATIONS(
            "Resharding, restarts and upgrades",
            "atomic-migration.*|reshard.*|slot-.*|rolling-.*|restart-all|rack-by-rack"),
    SENTINEL("Sentinel", "sentinel-.*"),
    PLATFORMS("Kubernetes and managed services", "k8s-.*|managed-.*"),
    LOCKS("Locks and rate limiters", "(red|naive-)?lock.*|fencing.*|rate-limiter.*|naive-limiter"),
    CACHES(
            "Caches",
            "cache-aside|local-cache|(read|write)-through|write-behind|stampede|hot-key|key-copies|sessions"),
    APPLICATIONS(
            "Queues and other application patterns",
            "delayed-jobs|work-queue|streams|pubsub|idempotency.*|inventory.*|naive-stock|transfers|leaderboard|nearby"
                    + "|visitors|scripts|patterns-.*");
    // spotless:on

    private final String heading;
    private final String namePattern;

    ScenarioSubject(String heading, String namePattern) {
        this.heading = heading;
        this.namePattern = namePattern;
    }

    public String heading() {
        return heading;
    }

    /// Returns the names of this subject's scenarios, in alphabetical order.
    public List<String> scenarios() {
        return ScenarioCatalogue.names().stream()
                .filter(name -> name.matches(namePattern))
                .toList();
    }
}
