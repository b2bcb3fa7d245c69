package hearsay.node.lua;

import hearsay.node.lua.LuaObject.Identities;
import hearsay.node.lua.text.LuaError;
import hearsay.node.lua.text.LuaString;
import org.jspecify.annotations.Nullable;

/// What all that runs in one [Lua] shares: memory, globals, and the steps until somebody looks how
/// long it takes.
public abstract class LuaState {

    /// Looks after a program that runs.
    @FunctionalInterface
    public interface Watch {
        /// Called now and then, after some thousand steps.
        ///
        /// @param steps since the last time: of some 10 ns each
        /// @param canPause whether the program can be interrupted here: not while a function in
        ///   Java waits for it
        /// @return whether it is to pause, if it can
        /// @throws LuaError it is to end
        boolean look(long steps, boolean canPause);
    }

    /// Jumps back and calls between two looks: some 100 µs.
    private static final int STEPS = 10_000;

    private static final Watch NOBODY = (steps, canPause) -> false;

    private final Memory memory;
    private final Identities addresses = new Identities();
    private final LuaTable globals;
    private @Nullable LuaTable metatableOfStrings;
    private Watch watch = NOBODY;
    private boolean isPaused;

    Coroutine running;

    /// Loops of the interpreter within each other.
    int runs;

    /// Translated functions that wait for each other on the stack of the JVM.
    int nesting;

    /// Left until the next look.
    int steps = STEPS;

    /// The function `next`, which loops need not call to have its answer.
    @Nullable LuaFunction next;

    LuaState(long bytes) {
        memory = new Memory(bytes, this::took);
        globals = new LuaTable(memory);
        running = new Coroutine(this, globals);
    }

    /// Calls a function from Java and waits for its end: see [Coroutine#call].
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
        metatableOfStrings = metatable;
    }

    public final @Nullable LuaTable metatableOf(@Nullable Object value) {
        return switch (value) {
            case LuaTable table -> table.metatable();
            case LuaString string -> metatableOfStrings;
            case Userdata data -> data.metatable();
            case null, default -> null;
        };
    }

    /// Where an object would be in memory: a number that stays the same in each run of a program.
    final int addressOf(LuaObject object) {
        return object.identity(addresses);
    }

    // ---- Time. ----

    final void startWatch(Watch newWatch) {
        if (watch != newWatch) watch = newWatch;
        steps = STEPS;
        isPaused = false;
    }

    final void endPause() {
        isPaused = false;
    }

    /// Called when [#steps] are used up.
    ///
    /// @return whether the program pauses at this instruction
    final boolean look() {
        boolean canPause = runs == 1;
        isPaused = watch.look(used(), canPause) && canPause;
        return isPaused;
    }

    final boolean isPaused() {
        return isPaused;
    }

    private long used() {
        long used = (long) STEPS - steps;
        steps = STEPS;
        return used;
    }

    /// A function in Java that may take long says now and then how many steps its work is worth.
    ///
    /// @throws LuaError the program is to end
    public final void work(int more) {
        steps -= more;
        if (steps < 0) watch.look(used(), false);
    }

    /// The same for work that ends soon: no watch looks before it has.
    public final void count(long more) {
        steps -= (int) Math.min(more, 1 << 20);
    }

    /// Memory that is taken is work too: it is filled.
    private void took(long bytes) {
        count(bytes >> 6);
    }

    /// The next look is at the next step: for a program that is to end, whatever it catches.
    public final void lookAtEachStep() {
        steps = 0;
    }
}
