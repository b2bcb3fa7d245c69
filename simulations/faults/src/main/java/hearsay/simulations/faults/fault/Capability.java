package hearsay.simulations.faults.fault;

/// Something that a runtime must be able to do for a [Fault].
public enum Capability {
    POWER_CUTS("power cuts"),
    UPGRADES("restarts as another version"),
    RECONFIGURATION("restarts with other directives"),
    LONG_COMMANDS("long commands"),
    WORKERS("workers"),
    KUBERNETES("Kubernetes"),
    NAME_SERVICE("a simulated name service"),
    CLOCKS("control of the clocks"),
    DISKS("control of the disks"),
    BACKUPS("a copy of the initial files"),
    REPLACEMENTS("control of the address and the program of a node"),
    PARTITIONS("partitions"),
    /// Each client has an address of its own, which a partition can put on either side.
    CLIENT_MACHINES("clients on machines of their own"),
    LATENCY_AND_LOSS("latency and packet loss"),
    BANDWIDTH("a bandwidth limit"),
    BUS_MESSAGES("control of single bus messages"),
    LINK_RESETS("resets of the connections between nodes"),
    CLIENT_FAULTS("client faults"),
    HELD_MIGRATIONS("migrations that are held in a state"),
    MANAGED_PRIMARY("a managed primary"),
    LOST_WRITES("control of the replication stream");

    private final String description;

    Capability(String description) {
        this.description = description;
    }

    /// Returns a noun phrase that completes "it needs".
    public String description() {
        return description;
    }
}
