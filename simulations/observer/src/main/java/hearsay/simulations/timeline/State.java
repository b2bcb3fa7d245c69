package hearsay.simulations.timeline;

import java.util.Locale;

/// A state of a node or of the clients. It lasts until another one of its [Aspect] begins.
public enum State {
    // spotless:off
    UP(              Aspect.PROCESS, Display.PLAIN, Weight.MAJOR),
    DOWN(            Aspect.PROCESS, Display.PLAIN, Weight.KEY),
    PAUSED(          Aspect.PAUSE,   Display.TIMED, Weight.KEY),
    STALLED(         Aspect.PAUSE,   Display.TIMED, Weight.NORMAL),
    RESUMED(         Aspect.PAUSE,   Display.END,   Weight.MINOR),
    LOADING(         Aspect.DATA,    Display.TIMED, Weight.NORMAL),
    LOADED(          Aspect.DATA,    Display.END,   Weight.MINOR),
    /// The process has started as a master, as a replica does too for a moment.
    INITIAL_MASTER(  Aspect.ROLE,    Display.PLAIN, Weight.NORMAL),
    MASTER(          Aspect.ROLE,    Display.PLAIN, Weight.KEY),
    REPLICA(         Aspect.ROLE,    Display.PLAIN, Weight.NORMAL),
    LINK_DOWN(       Aspect.LINK,    Display.TIMED, Weight.NORMAL),
    WAITING(         Aspect.LINK,    Display.TIMED, Weight.MINOR),
    SYNCING(         Aspect.LINK,    Display.TIMED, Weight.NORMAL),
    FULLY_SYNCED(    Aspect.LINK,    Display.PLAIN, Weight.MAJOR),
    PARTIALLY_SYNCED(Aspect.LINK,    Display.PLAIN, Weight.MAJOR),
    UNLINKED(        Aspect.LINK,    Display.END,   Weight.MINOR),
    REFUSING(        Aspect.SERVICE, Display.TIMED, Weight.MAJOR),
    SERVING(         Aspect.SERVICE, Display.END,   Weight.MINOR),
    SAVE_FAILING(    Aspect.DISK,    Display.TIMED, Weight.NORMAL),
    SAVING(          Aspect.DISK,    Display.END,   Weight.MINOR),
    SUSPECTS(        Aspect.OPINION, Display.PLAIN, Weight.MINOR),
    CONVICTS(        Aspect.OPINION, Display.PLAIN, Weight.NORMAL),
    TRUSTS(          Aspect.OPINION, Display.END,   Weight.MINOR),
    TILT(            Aspect.TILT,    Display.TIMED, Weight.NORMAL),
    UNTILTED(        Aspect.TILT,    Display.END,   Weight.MINOR),
    CANDIDATE(       Aspect.NONE,    Display.PLAIN, Weight.MINOR),
    /// A Sentinel names another master to its clients.
    SWITCHED(        Aspect.NONE,    Display.PLAIN, Weight.MAJOR),
    /// An election or a sync is refused, postponed or abandoned.
    SETBACK(         Aspect.NONE,    Display.PLAIN, Weight.NORMAL),
    /// Kubernetes or a managed service acts.
    PLATFORM(        Aspect.NONE,    Display.PLAIN, Weight.MINOR),
    /// A fault or an operator acts once.
    ACTION(          Aspect.NONE,    Display.PLAIN, Weight.KEY),
    SLOT_OPEN(       Aspect.SLOT,    Display.TIMED, Weight.MAJOR),
    SLOT_CLOSED(     Aspect.SLOT,    Display.END,   Weight.MINOR),
    FAULT(           Aspect.FAULT,   Display.TIMED, Weight.KEY),
    HEALED(          Aspect.FAULT,   Display.END,   Weight.MINOR),
    FAILING(         Aspect.NONE,    Display.TIMED, Weight.MAJOR);
    // spotless:on

    public enum Aspect {
        PROCESS,
        PAUSE,
        DATA,
        ROLE,
        LINK,
        SERVICE,
        DISK,
        /// A node has one opinion of each peer.
        OPINION,
        TILT,
        SLOT,
        FAULT,
        /// The change replaces no other.
        NONE
    }

    enum Display {
        PLAIN,
        /// The line says how long the state lasted.
        TIMED,
        /// The change has no line, because it only ends another state.
        END
    }

    /// A short timeline leaves the lighter lines out first.
    enum Weight {
        MINOR,
        NORMAL,
        MAJOR,
        /// The run cannot be understood without it.
        KEY
    }

    public final Aspect aspect;
    final Display display;
    final Weight weight;

    State(Aspect aspect, Display display, Weight weight) {
        this.aspect = aspect;
        this.display = display;
        this.weight = weight;
    }

    public String keyword() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
