package hearsay.node.server;

import java.util.ArrayList;
import java.util.List;

/// The end of a turn: the parts finish theirs, and then everything that was said is sent, unless it
/// has to wait for the disk.
///
/// ```
///   turn 1: SET  │ its end: written, not yet on disk │
///   turn 2: GET  │ held back                         │
///                    … on disk: both are answered
/// ```
final class Delivery {

    private final List<TurnPart> parts = new ArrayList<>();
    private final List<TurnPart.Gathering> gathering = new ArrayList<>();
    private final List<TurnPart.Sending> sending = new ArrayList<>();
    private final Output output;
    private boolean isHeldBack;

    /// Whether a turn has ended of which no client or replica has heard yet.
    private boolean isUntold;

    Delivery(Output output) {
        this.output = output;
    }

    void add(TurnPart part) {
        parts.add(part);
        if (part instanceof TurnPart.Gathering gathers) gathering.add(gathers);
        if (part instanceof TurnPart.Sending sends) sending.add(sends);
    }

    /// See [Server#holdBack].
    void holdBack(boolean yes) {
        isHeldBack = yes;
    }

    /// While something is held back, turns go on without an end: theirs is that of a later one.
    void endTurn() {
        if (isHeldBack) return;
        if (isUntold) send();
        for (int i = 0; i < gathering.size(); i++) if (gathering.get(i).isTurnToGoOn()) return;
        for (int i = 0; i < parts.size(); i++) parts.get(i).endTurn();
        output.queue();
        isUntold = true;
        if (!isHeldBack) send();
    }

    private void send() {
        isUntold = false;
        for (int i = 0; i < sending.size(); i++) sending.get(i).send();
        output.send();
    }

    /// See [Server#handOn].
    void handOn(Session session) {
        if (!isHeldBack) output.handOn(session);
    }
}
