package hearsay.simulations.observer.eventlog;

import java.util.List;
import java.util.Locale;

/// The types and details of the events about data size, names and Kubernetes. Their source is the
/// node, except where noted.
public final class PlatformEvents {

    /// A replica starts to receive a snapshot.
    public static final String SYNCING = "syncing";

    public static final String LOADING = "loading";

    /// A node no longer syncs or loads.
    public static final String SERVING = "serving";

    /// Has the detail [#PROBE].
    public static final String PROBE_FAILED = "probe-failed";

    /// A probe makes the kubelet stop the container. Has the detail [#PROBE].
    public static final String PROBE_KILL = "probe-kill";

    /// The grace period is over, and the container is killed. Has the detail [#NANOS].
    public static final String GRACE_PERIOD_OVER = "grace-period-over";

    public static final String CONTAINER_RESTARTED = "container-restarted";
    public static final String BACK_OFF = "back-off";
    public static final String POD_READY = "pod-ready";
    public static final String POD_UNREADY = "pod-unready";

    /// Has the detail [#CAUSE].
    public static final String POD_DELETED = "pod-deleted";

    /// Has the details [#ADDRESS], [#HAS_NEW_ADDRESS] and [#HAS_EMPTY_VOLUME], and [#FORMER_OWNER]
    /// if its address was another node's.
    public static final String POD_CREATED = "pod-created";

    public static final String EVICTION_REFUSED = "eviction-refused";

    /// A rolling update or a drain begins or ends. Its source is the world, and it has the details
    /// [#CAUSE], [#IS_COMPLETE] and [#NANOS].
    public static final String ROLLOUT = "rollout";

    /// A name resolves to an outdated answer. Its source is the world, and it has the details
    /// [#NAME] and [#CAUSE]. It is logged at most once a second for each name.
    public static final String STALE_NAME = "stale-name";

    public static final String PROBE = "probe";
    public static final String NAME = "name";
    public static final String ADDRESS = "address";
    public static final String IS_COMPLETE = "isComplete";
    public static final String HAS_NEW_ADDRESS = "hasNewAddress";
    public static final String HAS_EMPTY_VOLUME = "hasEmptyVolume";
    public static final String FORMER_OWNER = "formerOwner";

    /// A [Cause]. A pause that has one was not injected as such.
    public static final String CAUSE = "cause";

    /// The length of a pause, if it is known at its start, of a termination, or of a rollout so
    /// far.
    public static final String NANOS = "nanos";

    public enum Cause {
        // Of a pause.
        FORK,
        SAVE,
        FREE,
        SCRIPT,
        COMMAND,
        LOOKUP,
        // Of a pod's deletion.
        DELETION,
        ROLLING_UPDATE,
        DRAIN,
        // Of a stale name.
        RESOLVER_CACHE,
        CLIENT_CACHE,
        // Of a kill.
        MEMORY;

        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT).replace('_', ' ');
        }
    }

    static final List<String> TRIGGERS =
            List.of(
                    SYNCING,
                    LOADING,
                    SERVING,
                    PROBE_FAILED,
                    PROBE_KILL,
                    GRACE_PERIOD_OVER,
                    CONTAINER_RESTARTED,
                    BACK_OFF,
                    POD_READY,
                    POD_UNREADY,
                    POD_DELETED,
                    POD_CREATED,
                    EVICTION_REFUSED,
                    ROLLOUT);

    private PlatformEvents() {}
}
