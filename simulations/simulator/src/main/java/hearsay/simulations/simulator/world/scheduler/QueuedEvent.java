package hearsay.simulations.simulator.world.scheduler;

/// An event that an [EventQueue] runs at its due time. This is a class because the JVM stores and
/// calls objects of many types faster through a class than through an interface.
public abstract class QueuedEvent {

    /// Whether the event is cancelled or finished, in which case the queue skips it.
    boolean isDone;

    /// Called when the event is due.
    public abstract void run();
}
