package hearsay.simulations.virtual.jvm.net;

/// A channel that a [SimulatedSelector] can watch.
interface Pollable {

    /// Returns the operations that would not block, as bits of [SelectionKey].
    int readyOps();

    /// Adds a listener that is called whenever an operation may have become ready.
    void addListener(Runnable listener);
}
