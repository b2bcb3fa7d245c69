package hearsay.simulations.observer.status;

/// Something that an invariant needs and that only some runtimes show. All show the clients'
/// history, the servers' logs, and the replies to INFO and CLUSTER NODES.
public enum Observation {
    BUS_MESSAGES("the messages on the cluster bus"),
    KEYS("the keys of all nodes at one instant"),
    SENTINEL_CONFIG_EPOCHS("the epoch of a Sentinel's configuration"),
    SENTINEL_VOTES("which of several masters a Sentinel's vote is about"),
    SENTINEL_MASTERS("the Sentinels' view of several masters"),
    COMMAND_LOG("the command log"),
    WORKER_RECORDS("the records of workers"),
    SERVER_CRASHES("crashes of real servers");

    private final String description;

    Observation(String description) {
        this.description = description;
    }

    public String description() {
        return description;
    }
}
