package hearsay.simulations.observer.eventlog;

import hearsay.simulations.faults.testbed.Fact;
import java.util.ArrayList;
import java.util.List;

/// A log entry that does not come from a node's protocol: a fault applied to a node, or a client's
/// observation.
public record WorldEvent(String type, String text, List<Detail> details, Fact fact)
        implements EntryContent {

    /// Event types for what happens to nodes, disks and the network. All writers and readers of the
    /// event log use these, from fault injection to visualizations.
    public static final String CRASH = "crash";

    public static final String POWER_CUT = "power-cut";
    public static final String START = "start";
    public static final String RESTART = "restart";

    /// A Sentinel runs, or a real process was started before the event log began.
    public static final String RUNNING = "running";

    /// A process exited by itself, because it could not continue or was told to stop.
    public static final String FATAL_ERROR = "gave-up";

    /// The detail of a [#FATAL_ERROR] that marks a crash or a failed assertion of a real server.
    public static final String CRASHED = "crashed";

    public static final String EXITED = "ended";

    /// A power cut left a file that is neither the old nor the new version.
    public static final String HALF_REPLACED = "half-replaced";

    public static final String PAUSE = "pause";
    public static final String RESUME = "resume";
    public static final String PARTITION = "partition";
    public static final String HEAL = "heal";
    public static final String FAULT = "fault";

    /// A client fault has hit a command on a node.
    public static final String CLIENT_FAULT = "client-fault";

    /// A managed service has moved its address to this node.
    public static final String PROMOTED = "promoted";

    /// Any other action or observation of a managed service.
    public static final String SERVICE = "service";

    /// The operator has started, retried or finished an atomic slot migration.
    public static final String OPERATOR = "operator";

    public static final String LOST_WRITE = "lost-write";

    /// Events of a worker, a client process that runs user code: its own records and the faults
    /// applied to it.
    public static final String WORKER_BEGINS = "worker-begins";

    public static final String WORKER_ENDS = "worker-ends";
    public static final String WORKER_FAILS = "worker-fails";
    public static final String WORKER_PAUSES = "worker-pauses";
    public static final String WORKER_RESUMES = "worker-resumes";

    /// Logged when a node's role changes.
    public static final String BECOMES_MASTER = "becomes-master";

    public static final String BECOMES_REPLICA = "becomes-replica";

    /// A node will restart as another server version, given in the detail [#VERSION].
    public static final String UPGRADE = "upgrade";

    /// A node no longer works with the upgraded ones, so the last upgraded nodes are rolled back.
    public static final String UPGRADE_STOPS = "upgrade-stops";

    /// Name of the detail that holds a version, such as `valkey-9.0`.
    public static final String VERSION = "version";

    /// Name of the detail that lists the affected nodes, separated by spaces.
    public static final String NODES = "nodes";

    /// Name of the detail that marks a fault which affects only the connections of clients.
    public static final String CLIENTS_ONLY = "clientsOnly";

    /// The types that can trigger a fault in a scenario.
    static final List<String> TRIGGERS =
            List.of(
                    CRASH,
                    POWER_CUT,
                    START,
                    RESTART,
                    FATAL_ERROR,
                    EXITED,
                    PAUSE,
                    RESUME,
                    PARTITION,
                    HEAL,
                    FAULT,
                    CLIENT_FAULT,
                    PROMOTED,
                    WORKER_BEGINS,
                    WORKER_ENDS,
                    WORKER_FAILS,
                    WORKER_PAUSES,
                    WORKER_RESUMES,
                    BECOMES_MASTER,
                    BECOMES_REPLICA);

    private static final List<String> INJECTED =
            List.of(CRASH, POWER_CUT, START, RESTART, PAUSE, RESUME, PARTITION, HEAL, FAULT);

    /// Returns whether the event type is something done to the nodes rather than by them.
    public static boolean isInjected(String type) {
        return INJECTED.contains(type);
    }

    public static WorldEvent of(String type, String text) {
        return new WorldEvent(type, text, List.of(), Fact.Kind.NONE);
    }

    /// Returns a copy with one more detail.
    public WorldEvent withDetail(String name, Object value) {
        List<Detail> updated = new ArrayList<>(details);
        updated.add(new Detail(name, value));
        return new WorldEvent(type, text, List.copyOf(updated), fact);
    }

    public WorldEvent with(Fact newFact) {
        return new WorldEvent(type, text, details, newFact);
    }
}
