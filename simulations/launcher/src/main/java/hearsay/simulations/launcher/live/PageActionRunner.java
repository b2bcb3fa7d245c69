package hearsay.simulations.launcher.live;

import hearsay.simulations.console.CommandFailedException;
import hearsay.simulations.console.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongSupplier;

/// Executes and records the actions requested from all open pages. Every page shows their results,
/// including those of actions from other pages.
///
/// Actions may run concurrently: killing a node while slots move is what the page is for. Only
/// actions that move slots or add and remove nodes exclude each other, because they would undo each
/// other's work.
final class PageActionRunner {

    private enum State {
        RUNS,
        DONE,
        REFUSED
    }

    /// An action and its progress. Guarded by the list's lock.
    private static final class ActionRecord {
        final int number;
        final long millis;
        final String commandLine;
        State state = State.RUNS;
        String output = "";
        int plannedSlots;
        int movedSlots;
        long version;

        ActionRecord(int number, long millis, String commandLine) {
            this.number = number;
            this.millis = millis;
            this.commandLine = commandLine;
        }
    }

    private final LauncherCommands commands;
    private final LongSupplier millis;
    private final List<ActionRecord> records = new ArrayList<>();
    private final AtomicBoolean isChangingTopology = new AtomicBoolean();
    private long lastVersion;

    /// @param millis supplies the time since the cluster started
    PageActionRunner(LauncherCommands commands, LongSupplier millis) {
        this.commands = commands;
        this.millis = millis;
    }

    /// Runs an action and waits for it to finish.
    ///
    /// @return the command's output
    /// @throws CommandFailedException if the action fails
    String execute(PageAction action) {
        boolean changesTopology =
                !(action instanceof PageAction.Inject
                        || action instanceof PageAction.ControlClients);
        if (changesTopology && !isChangingTopology.compareAndSet(false, true))
            throw new CommandFailedException(
                    "Another action is already moving slots, or adding or removing a node. Wait until it has finished.");
        try {
            return execute(action.args());
        } finally {
            if (changesTopology) isChangingTopology.set(false);
        }
    }

    private String execute(List<String> args) {
        ActionRecord actionRecord = begin(commands.commandLine(args));
        try {
            String output = commands.run(args, progressOf(actionRecord));
            finish(actionRecord, State.DONE, output);
            return output;
        } catch (CommandFailedException e) {
            finish(actionRecord, State.REFUSED, e.text());
            throw e;
        } catch (RuntimeException failure) {
            finish(actionRecord, State.REFUSED, "It failed: " + failure);
            throw failure;
        }
    }

    private ActionRecord begin(String commandLine) {
        synchronized (records) {
            var actionRecord = new ActionRecord(records.size(), millis.getAsLong(), commandLine);
            actionRecord.version = ++lastVersion;
            records.add(actionRecord);
            return actionRecord;
        }
    }

    private void finish(ActionRecord actionRecord, State state, String output) {
        synchronized (records) {
            actionRecord.state = state;
            actionRecord.output = output;
            actionRecord.version = ++lastVersion;
        }
    }

    private MoveProgress progressOf(ActionRecord actionRecord) {
        return new MoveProgress() {
            @Override
            public void onPlanned(int slots) {
                synchronized (records) {
                    actionRecord.plannedSlots = slots;
                    actionRecord.movedSlots = 0;
                    actionRecord.version = ++lastVersion;
                }
            }

            @Override
            public void slots(int movedSlots) {
                synchronized (records) {
                    actionRecord.movedSlots += movedSlots;
                    actionRecord.version = ++lastVersion;
                }
            }

            @Override
            public void keys(int movedSlots) {}
        };
    }

    /// Tracks which changes one browser page has already received.
    final class ActionCursor {
        private long sentVersion;

        /// Returns the actions that have changed since the last call, as JSON.
        String nextUpdate() {
            synchronized (records) {
                var changed = records.stream().filter(entry -> entry.version > sentVersion);
                String text = JsonObject.format(changed.map(PageActionRunner::toJson).toList());
                sentVersion = lastVersion;
                return text;
            }
        }
    }

    private static JsonObject toJson(ActionRecord entry) {
        return new JsonObject()
                .put("number", entry.number)
                .put("t", entry.millis)
                .put("line", entry.commandLine)
                .put("state", entry.state.name().toLowerCase(Locale.ROOT))
                .put("said", entry.output)
                .put("planned", entry.plannedSlots)
                .put("moved", entry.movedSlots);
    }
}
