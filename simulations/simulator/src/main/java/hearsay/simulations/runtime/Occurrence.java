package hearsay.simulations.runtime;

/// What an [Agenda] lets happen at its time. It is a class because the JVM stores and calls objects
/// of many kinds faster by a class than by an interface.
public abstract class Occurrence {

    /// Whether it will not happen any more: the agenda passes it by.
    boolean isOver;

    /// The time has come.
    public abstract void run();
}
