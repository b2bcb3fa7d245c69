package hearsay.node.server;

/// A part that has something to do at the end of each turn of the loop. Turns are short, and end as
/// often as clients ask: other parts are not bothered.
public interface TurnPart extends Part {

    /// All clients were served in this turn of the loop, and nothing is sent yet. A part that needs
    /// it on disk before others hear of it says so: [Server#holdBack].
    void endTurn();

    /// A part that may make a turn longer.
    interface Gathering extends TurnPart {

        /// Whether the turn is not to end yet, as more is about to come that should be part of it.
        /// Asked again whenever a client was served.
        boolean isTurnToGoOn();
    }

    /// A part with peers of its own.
    interface Sending extends TurnPart {

        /// Others may hear of what was done up to the last [#endTurn], and of nothing later.
        void send();
    }
}
