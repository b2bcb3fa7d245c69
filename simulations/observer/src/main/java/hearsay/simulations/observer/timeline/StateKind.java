package hearsay.simulations.observer.timeline;

import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/// The kinds by which a timeline lists its states. A state lasts until another one of its [Aspect]
/// begins.
@SuppressWarnings("ImmutableEnumChecker")
public enum StateKind {
    // spotless:off
    UP(               Aspect.PROCESS, State.Up.class),
    DOWN(             Aspect.PROCESS, State.Down.class),
    PAUSED(           Aspect.PAUSE,   State.Paused.class),
    STALLED(          Aspect.PAUSE,   State.Stalled.class),
    RESUMED(          Aspect.PAUSE,   State.Resumed.class),
    TILT(             Aspect.TILT,    State.Tilt.class),
    UNTILTED(         Aspect.TILT,    State.Untilted.class),
    LOADING(          Aspect.DATA,    State.Loading.class),
    LOADED(           Aspect.DATA,    State.Loaded.class),
    SAVE_FAILING(     Aspect.DISK,    State.SaveFailing.class),
    SAVING(           Aspect.DISK,    State.Saving.class),
    INITIAL_MASTER(   Aspect.ROLE,    State.InitialMaster.class),
    MASTER(           Aspect.ROLE,    State.Master.class),
    REPLICA(          Aspect.ROLE,    State.Replica.class),
    LINK_DOWN(        Aspect.LINK,    State.LinkDown.class),
    WAITING(          Aspect.LINK,    State.Waiting.class),
    SYNCING(          Aspect.LINK,    State.Syncing.class),
    FULLY_SYNCED(     Aspect.LINK,    State.FullySynced.class),
    PARTIALLY_SYNCED( Aspect.LINK,    State.PartiallySynced.class),
    UNLINKED(         Aspect.LINK,    State.Unlinked.class),
    REFUSING(         Aspect.SERVICE, State.Refusing.class),
    SERVING(          Aspect.SERVICE, State.Serving.class),
    SUSPECTS(         Aspect.OPINION, State.Suspects.class),
    CONVICTS(         Aspect.OPINION, State.Convicts.class),
    TRUSTS(           Aspect.OPINION, State.Trusts.class),
    SLOT_OPEN(        Aspect.SLOT,    State.SlotOpen.class, State.Migrating.class),
    SLOT_CLOSED(      Aspect.SLOT,    State.SlotClosed.class),
    FAULT(            Aspect.FAULT,   State.Impaired.class),
    HEALED(           Aspect.FAULT,   State.Healed.class),
    FAILING(          Aspect.NONE,    State.Failing.class),
    SWITCHED(         Aspect.NONE,    State.Switched.class),
    CANDIDATE(        Aspect.NONE,    State.Candidate.class, State.Leads.class, State.Demoted.class),
    PLATFORM(         Aspect.NONE,    State.Noted.class, State.Deleted.class, State.Created.class,
                                      State.BackOff.class),
    ACTION(           Aspect.NONE,    State.Action.class, State.Answered.class, State.GotAddress.class,
                                      State.Migrated.class, State.Readdressed.class, State.Upgraded.class,
                                      State.UpgradeStopped.class, State.Rollout.class, State.RolloutComplete.class),
    SETBACK(          Aspect.NONE,    State.VoteRefused.class, State.ElectionStalled.class, State.Overtaken.class,
                                      State.OrderAbandoned.class, State.GaveUp.class, State.Dropped.class,
                                      State.FatalLine.class, State.MigrationFailed.class, State.FileHalfReplaced.class,
                                      State.ProbeKill.class, State.GracePeriodOver.class, State.EvictionRefused.class),
    /// Only metrics and detectors read the remaining states.
    UNLISTED(         Aspect.NONE);
    // spotless:on

    public enum Aspect {
        PROCESS,
        PAUSE,
        TILT,
        DATA,
        DISK,
        ROLE,
        LINK,
        SERVICE,
        /// A node has one opinion of each peer.
        OPINION,
        SLOT,
        FAULT,
        /// The state replaces no other.
        NONE
    }

    private static final Map<Class<?>, StateKind> BY_TYPE = new HashMap<>(); // never iterated

    static {
        for (StateKind kind : values()) for (Class<?> type : kind.types) BY_TYPE.put(type, kind);
    }

    public final Aspect aspect;
    private final List<Class<?>> types;

    StateKind(Aspect aspect, Class<?>... types) {
        this.aspect = aspect;
        this.types = List.of(types);
    }

    public static StateKind of(State state) {
        return BY_TYPE.getOrDefault(state.getClass(), UNLISTED);
    }

    /// Returns whether such a state only ends another one.
    public boolean isEnding() {
        return switch (this) {
            case RESUMED,
                    UNTILTED,
                    LOADED,
                    SAVING,
                    UNLINKED,
                    SERVING,
                    TRUSTS,
                    SLOT_CLOSED,
                    HEALED ->
                    true;
            default -> false;
        };
    }

    public String keyword() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
