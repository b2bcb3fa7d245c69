package hearsay.node.lua;

import hearsay.node.lua.LuaObject.Identities;
import hearsay.node.lua.text.LuaError;
import hearsay.node.lua.text.LuaString;
import org.jspecify.annotations.Nullable;

/// The state shared by everything that runs in one [Lua]: memory, globals, and the step budget
/// until the next timeout check.
public abstract class LuaState {

    /// A hook that supervises a running script.
    @FunctionalInterface
    public interface Watch {
        /// Called periodically, every few thousand steps.
        ///
        /// @param steps number of steps since the last call, about 10 ns each
        /// @param canPause whether the script can be paused here; false while a Java function is
        ///   waiting for it
        /// @return true to pause the script if possible
        /// @throws LuaError to abort the script
        boolean look(long steps, boolean canPause);
    }

    /// Number of backward jumps and calls between two calls of the hook: about 100 µs.
    private static final int STEPS_PER_CHECK = 10_000;

    private static final Watch NO_WATCH = (_, _) -> false;

    private final Memory memory;
    private final Identities addressAllocator = new Identities();
    private final LuaTable globals;
    private @Nullable LuaTable stringMetatable;
    private Watch watch = NO_WATCH;
    private boolean isPaused;

    Coroutine running;

    /// Number of nested interpreter loops.
    int interpreterDepth;

    /// Number of translated functions nested on the JVM stack.
    int translatedDepth;

    /// Steps remaining until the hook is called.
    int steps = STEPS_PER_CHECK;

    /// The builtin `next`, which `for` loops recognize and inline.
    @Nullable LuaFunction next;

    LuaState(long bytes, boolean usesMurmurHash) {
        memory = new Memory(bytes, this::chargeAllocation, usesMurmurHash);
        globals = new LuaTable(memory);
        running = new Coroutine(this, globals);
    }

    /// Calls a function from Java and waits for it to return. See [Coroutine#call].
    abstract void call(Coroutine co, int function, int results);

    public final Memory memory() {
        return memory;
    }

    public final LuaTable globals() {
        return globals;
    }

    public final LuaTable newTable() {
        return new LuaTable(memory);
    }

    /// All strings share one metatable, which makes `s:len()` work.
    public final void setMetatableOfStrings(LuaTable metatable) {
        stringMetatable = metatable;
    }

    public final @Nullable LuaTable metatableOf(@Nullable Object value) {
        return switch (value) {
            case LuaTable table -> table.metatable();
            case LuaString _ -> stringMetatable;
            case Userdata data -> data.metatable();
            case null, default -> null;
        };
    }

    /// Returns a deterministic substitute for an object's memory address.
    final int addressOf(LuaObject object) {
        return object.identity(addressAllocator);
    }

    // ---- Step budget and timeout hook. ----

    final void startWatch(Watch newWatch) {
        if (watch != newWatch) watch = newWatch;
        steps = STEPS_PER_CHECK;
        isPaused = false;
    }

    final void endPause() {
        isPaused = false;
    }

    /// Calls the hook. Invoked when [#steps] runs out.
    ///
    /// @return true if the script pauses at this instruction
    final boolean callHook() {
        boolean canPause = interpreterDepth == 1;
        isPaused = watch.look(takeUsedSteps(), canPause) && canPause;
        return isPaused;
    }

    final boolean isPaused() {
        return isPaused;
    }

    private long takeUsedSteps() {
        long used = (long) STEPS_PER_CHECK - steps;
        steps = STEPS_PER_CHECK;
        return used;
    }

    /// Charges steps and calls the hook if it is due. Long-running Java functions call this
    /// periodically.
    ///
    /// @throws LuaError if the script must abort
    public final void work(int extraSteps) {
        steps -= extraSteps;
        if (steps < 0) watch.look(takeUsedSteps(), false);
    }

    /// Charges steps for short work, without calling the hook.
    public final void count(long extraSteps) {
        steps -= (int) Math.min(extraSteps, 1 << 20);
    }

    /// Charges steps for an allocation, because the memory has to be filled.
    private void chargeAllocation(long bytes) {
        count(bytes >> 6);
    }

    /// Makes the hook run at the next step. Used to abort a script even if it catches the error.
    public final void lookAtEachStep() {
        steps = 0;
    }
}
