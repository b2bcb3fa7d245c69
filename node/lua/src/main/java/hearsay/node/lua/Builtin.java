package hearsay.node.lua;

import hearsay.node.lua.compile.Prototype;
import org.jspecify.annotations.Nullable;

/// A function written in Java.
public final class Builtin extends LuaFunction {

    /// The implementation of a builtin.
    @FunctionalInterface
    public interface Body {
        /// @return the number of results pushed
        int call(LuaArguments args);
    }

    /// Builtins that transfer control, and are therefore implemented by [Calls] itself.
    enum Control {
        NONE,
        PROTECTED_CALL,
        PROTECTED_CALL_WITH_HANDLER,
        RESUME,
        RESUME_WRAPPED,
        YIELD
    }

    /// Computes the values that a failed protected call returns after `false`.
    @FunctionalInterface
    public interface Catch {
        /// @param args access to the interpreter for inspecting the error, including its metatable
        @Nullable Object[] answers(LuaArguments args, @Nullable Object error);
    }

    private static final Body NO_OP = _ -> 0;
    private static final Catch PASS_THROUGH = (_, error) -> new Object[] {error};

    final Body body;
    final Control control;

    /// Converts the error caught by a protected call into its results.
    final Catch errorConverter;

    /// The coroutine that a function from `coroutine.wrap` resumes.
    final @Nullable Coroutine wrapped;

    private Builtin(Body body, Control control, Catch errorConverter, @Nullable Coroutine wrapped) {
        this.body = body;
        this.control = control;
        this.errorConverter = errorConverter;
        this.wrapped = wrapped;
    }

    @Override
    @Nullable Prototype prototype() {
        return null;
    }

    public Builtin(Body body) {
        this(body, Control.NONE, PASS_THROUGH, null);
    }

    static Builtin of(Control control) {
        return new Builtin(NO_OP, control, PASS_THROUGH, null);
    }

    static Builtin resuming(Coroutine wrapped) {
        return new Builtin(NO_OP, Control.RESUME_WRAPPED, PASS_THROUGH, wrapped);
    }

    /// Returns a `pcall` that converts errors with `errorConverter`.
    public static Builtin protectedCall(Catch errorConverter) {
        return new Builtin(NO_OP, Control.PROTECTED_CALL, errorConverter, null);
    }
}
