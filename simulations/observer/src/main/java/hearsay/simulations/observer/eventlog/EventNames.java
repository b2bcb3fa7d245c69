package hearsay.simulations.observer.eventlog;

import hearsay.gossip.eventlog.ClusterLogEvent;
import hearsay.gossip.eventlog.ClusterLogEvent.State;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/// The event type names for what happens to cluster members. Scenario triggers and searches in log
/// files rely on them, so they must stay stable.
public final class EventNames {

    /// A node starts without a nodes.conf.
    public static final String BORN = "born";

    public static final String SUSPECTS = "suspects";
    public static final String FAILED = "failed";
    public static final String FAIL_RECEIVED = "hears-fail";
    public static final String ASKS_FOR_VOTES = "asks-for-votes";
    public static final String VOTES = "votes";
    public static final String REFUSES_VOTE = "refuses-vote";
    public static final String ELECTED = "elected";
    public static final String TAKEOVER = "takeover";
    public static final String TAKES_SLOTS = "takes-slots";
    public static final String FOLLOWS = "follows";

    /// A replica leaves its master for one that has lost its replicas.
    public static final String MIGRATES = "migrates";

    /// A master pauses its clients, so that its replica can take over without losing writes.
    public static final String HANDS_OVER = "hands-over";

    /// A manual failover timed out, on the master or on its replica.
    public static final String GIVES_UP = "gives-up";

    public static final String STATE_OK = "state-ok";
    public static final String STATE_FAIL = "state-fail";

    /// The name of each kind of event, except `StateChanged`, whose name depends on the state.
    private static final Map<Class<?>, String> NAMES = new LinkedHashMap<>();

    // spotless:off
    static {
        NAMES.put(ClusterLogEvent.IdentityCreated.class,         BORN);
        NAMES.put(ClusterLogEvent.IdentityLoaded.class,          "recalls");
        NAMES.put(ClusterLogEvent.IdentityReset.class,           "reborn");
        NAMES.put(ClusterLogEvent.OwnAddressLearned.class,       "own-address");
        NAMES.put(ClusterLogEvent.HandshakeKnown.class,          "knows-already");
        NAMES.put(ClusterLogEvent.AddressChanged.class,          "address");
        NAMES.put(ClusterLogEvent.LinkFreed.class,               "frees-link");
        NAMES.put(ClusterLogEvent.Suspected.class,               SUSPECTS);
        NAMES.put(ClusterLogEvent.SuspicionLifted.class,         "trusts-again");
        NAMES.put(ClusterLogEvent.ReportHeard.class,             "reports");
        NAMES.put(ClusterLogEvent.ReportWithdrawn.class,         "reports-back");
        NAMES.put(ClusterLogEvent.MarkedFailed.class,            FAILED);
        NAMES.put(ClusterLogEvent.FailHeard.class,               FAIL_RECEIVED);
        NAMES.put(ClusterLogEvent.FailIgnored.class,             "ignores-fail");
        NAMES.put(ClusterLogEvent.FailCleared.class,             "clears-fail");
        NAMES.put(ClusterLogEvent.ElectionScheduled.class,       "plans-election");
        NAMES.put(ClusterLogEvent.RankGrew.class,                "ranks-lower");
        NAMES.put(ClusterLogEvent.ElectionStarted.class,         ASKS_FOR_VOTES);
        NAMES.put(ClusterLogEvent.ElectionOvertaken.class,       "is-overtaken");
        NAMES.put(ClusterLogEvent.ElectionStalled.class,         "waits");
        NAMES.put(ClusterLogEvent.VotesMissing.class,            "lacks-votes");
        NAMES.put(ClusterLogEvent.VoteReceived.class,            "gets-vote");
        NAMES.put(ClusterLogEvent.ElectionWon.class,             ELECTED);
        NAMES.put(ClusterLogEvent.VoteGranted.class,             VOTES);
        NAMES.put(ClusterLogEvent.VoteDenied.class,              REFUSES_VOTE);
        NAMES.put(ClusterLogEvent.EpochTaken.class,              "takes-epoch");
        NAMES.put(ClusterLogEvent.EpochBumped.class,             "raises-epoch");
        NAMES.put(ClusterLogEvent.EpochCollision.class,          "epoch-collision");
        NAMES.put(ClusterLogEvent.EpochSet.class,                "sets-epoch");
        NAMES.put(ClusterLogEvent.EpochReset.class,              "resets-epoch");
        NAMES.put(ClusterLogEvent.SlotsTaken.class,              TAKES_SLOTS);
        NAMES.put(ClusterLogEvent.SlotsRebound.class,            "sees-owner");
        NAMES.put(ClusterLogEvent.SlotMigrating.class,           "gives-slot");
        NAMES.put(ClusterLogEvent.SlotImporting.class,           "takes-slot");
        NAMES.put(ClusterLogEvent.SlotStable.class,              "closes-slot");
        NAMES.put(ClusterLogEvent.SlotAssigned.class,            "assigns-slot");
        NAMES.put(ClusterLogEvent.OpenSlotsInherited.class,      "sees-heir");
        NAMES.put(ClusterLogEvent.ImportEnded.class,             "ends-import");
        NAMES.put(ClusterLogEvent.Follows.class,                 FOLLOWS);
        NAMES.put(ClusterLogEvent.FollowsGrandmaster.class,      FOLLOWS);
        NAMES.put(ClusterLogEvent.Migrates.class,                MIGRATES);
        NAMES.put(ClusterLogEvent.UpdateSent.class,              "sends-update");
        NAMES.put(ClusterLogEvent.UpdateDiscarded.class,         "ignores-update");
        NAMES.put(ClusterLogEvent.KeysAdopted.class,             "adopts-slot");
        NAMES.put(ClusterLogEvent.KeysOfAnother.class,           "imports-slot");
        NAMES.put(ClusterLogEvent.UnownedKeysDeleted.class,      "deletes-keys");
        NAMES.put(ClusterLogEvent.ManualFailoverAccepted.class,  "manual-failover");
        NAMES.put(ClusterLogEvent.ForcedFailoverAccepted.class,  "forced-failover");
        NAMES.put(ClusterLogEvent.TakeoverAccepted.class,        TAKEOVER);
        NAMES.put(ClusterLogEvent.ManualFailoverRequested.class, HANDS_OVER);
        NAMES.put(ClusterLogEvent.PausedOffsetHeard.class,       "hears-offset");
        NAMES.put(ClusterLogEvent.CaughtUp.class,                "caught-up");
        NAMES.put(ClusterLogEvent.ManualFailoverTimedOut.class,  GIVES_UP);
    }
    // spotless:on

    private EventNames() {}

    public static String of(ClusterLogEvent event) {
        if (event instanceof ClusterLogEvent.StateChanged(State state))
            return state == State.OK ? STATE_OK : STATE_FAIL;
        return Objects.requireNonNull(NAMES.get(event.getClass()), "the event has no name");
    }

    public static boolean isClusterEvent(String name) {
        return NAMES.containsValue(name) || name.equals(STATE_OK) || name.equals(STATE_FAIL);
    }

    /// Returns the event types that can trigger a fault: what nodes do, and what is done to them.
    public static List<String> triggers() {
        return Stream.of(
                        WorldEvent.TRIGGERS,
                        PlatformEvents.TRIGGERS,
                        SentinelMilestoneEvent.TYPES,
                        SentinelViewEvent.TYPES,
                        MigrationStateEvent.TYPES,
                        NAMES.values(),
                        List.of(STATE_OK, STATE_FAIL))
                .flatMap(Collection::stream)
                .distinct()
                .toList();
    }
}
