package hearsay.simulations.launcher.live;

import hearsay.simulations.launcher.process.reshard.SlotMover;

/// Receives progress updates from a command that moves slots. It may be called from several
/// threads.
public interface MoveProgress extends SlotMover.MigrationListener {

    /// A listener that ignores all updates.
    MoveProgress NONE =
            new MoveProgress() {
                @Override
                public void onPlanned(int slots) {}

                @Override
                public void keys(int moved) {}

                @Override
                public void slots(int moved) {}
            };

    /// Reports the total number of slots to be moved.
    void onPlanned(int slots);
}
