package hearsay.node.lua;

import hearsay.node.lua.Coroutine.Status;
import hearsay.node.lua.text.LuaError;
import hearsay.node.lua.text.LuaString;
import org.jspecify.annotations.Nullable;

/// How calls begin and end: functions in Java and in Lua, protected calls, coroutines. None of them
/// waits for another on the JVM's stack, so the code that runs a program asks after each step which
/// coroutine goes on.
final class Calls {

    private static final LuaString NO_YIELD =
            LuaString.of("attempt to yield across metamethod/C-call boundary");

    private Calls() {}

    /// Begins a call. A function in Java has ended then; one in Lua is the current frame.
    ///
    /// @param function where it stands, with its arguments behind it up to the top
    /// @return the coroutine that goes on
    static Coroutine begin(Coroutine co, int function, int results) {
        Object callee = co.stack[function];
        if (callee instanceof Closure closure) {
            Invocation.enter(co, closure, function, results);
            return co;
        }
        if (callee instanceof Builtin builtin) return begin(co, builtin, function, results);
        insertMetamethod(co, function, callee);
        return begin(co, function, results);
    }

    private static Coroutine begin(Coroutine co, Builtin callee, int function, int results) {
        return switch (callee.control) {
            case NONE -> {
                Invocation.call(co, callee, function, results);
                yield co;
            }
            case PROTECTED_CALL, PROTECTED_CALL_WITH_HANDLER ->
                    protect(co, callee, function, results);
            case RESUME, RESUME_WRAPPED -> resume(co, callee, function, results);
            case YIELD -> giveBack(co, callee, function, results);
        };
    }

    /// `__call` becomes the function, and what was called its first argument.
    private static void insertMetamethod(Coroutine co, int function, @Nullable Object callee) {
        Object metamethod = Operations.metamethod(co.lua, callee, Metamethod.CALL);
        if (!(metamethod instanceof LuaFunction)) {
            throw VariableNames.typeError(co, "call", callee, function);
        }
        co.ensure(co.top + 1);
        System.arraycopy(co.stack, function, co.stack, function + 1, co.top - function);
        co.top++;
        co.stack[function] = metamethod;
    }

    private static Builtin builtin(CallFrame frame) {
        if (frame.callee instanceof Builtin builtin) return builtin;
        throw new IllegalStateException("no function in Java");
    }

    // ---- Protected calls. ----

    private static Coroutine protect(Coroutine co, Builtin callee, int function, int results) {
        var frame = co.pushFrame(CallFrame.Kind.PROTECTED, callee, function, results);
        frame.javaCalls = co.javaCalls;
        boolean handled = callee.control == Builtin.Control.PROTECTED_CALL_WITH_HANDLER;
        if (co.top <= function + (handled ? 2 : 1)) {
            throw new LuaArguments(co, frame.base).argumentError(handled ? 2 : 1, "value expected");
        }
        if (handled) co.top = function + 3;
        if (handled) {
            // The handler stays below, in the place of the function.
            Object called = co.stack[function + 1];
            co.stack[function + 1] = co.stack[function + 2];
            co.stack[function + 2] = called;
        }
        if (++co.javaCalls >= Coroutine.MAX_JAVA_CALLS) throw co.failure("C stack overflow");
        return begin(co, function + (handled ? 2 : 1), CallFrame.ALL);
    }

    static void finishProtected(Coroutine co, CallFrame frame) {
        co.javaCalls = frame.javaCalls;
        boolean handled = builtin(frame).control == Builtin.Control.PROTECTED_CALL_WITH_HANDLER;
        int first = frame.function + (handled ? 1 : 0);
        co.stack[first] = Boolean.TRUE;
        co.leave(first);
    }

    // ---- Coroutines. ----

    private static Coroutine resume(Coroutine co, Builtin callee, int function, int results) {
        var frame = co.pushFrame(CallFrame.Kind.RESUMING, callee, function, results);
        Coroutine other = callee.wrapped;
        int first = function + 1;
        if (other == null) {
            if (!(co.top > first && co.stack[first] instanceof Coroutine named)) {
                throw new LuaArguments(co, frame.base).argumentError(1, "coroutine expected");
            }
            other = named;
            first++;
        }
        if (other.status != Status.SUSPENDED) {
            String status = other == co ? Status.RUNNING.word : other.status.word;
            return failed(co, LuaString.of("cannot resume " + status + " coroutine"));
        }
        if (nesting(co) >= Coroutine.MAX_JAVA_CALLS) {
            if (other.depth == 0) other.status = Status.DEAD;
            return failed(co, LuaString.of("C stack overflow"));
        }
        other.resumer = co;
        other.status = Status.RUNNING;
        co.status = Status.NORMAL;
        co.lua.running = other;
        move(co, first, other);
        if (other.depth == 0) return begin(other, 1, CallFrame.ALL);
        other.leave(other.frame().base);
        return other;
    }

    private static int nesting(Coroutine co) {
        int count = 0;
        for (var at = co; at != null; at = at.resumer) count++;
        return count;
    }

    /// Appends values that stand from a register on up to the top.
    private static void move(Coroutine from, int first, Coroutine to) {
        int count = from.top - first;
        to.ensure(to.top + count);
        System.arraycopy(from.stack, first, to.stack, to.top, count);
        to.top += count;
    }

    private static Coroutine giveBack(Coroutine co, Builtin callee, int function, int results) {
        var resumer = co.resumer;
        if (resumer == null || co.javaCalls > 0) {
            co.pushFrame(CallFrame.Kind.JAVA, callee, function, results);
            throw new LuaError(NO_YIELD, co.place());
        }
        var frame = co.pushFrame(CallFrame.Kind.YIELDED, callee, function, results);
        co.status = Status.SUSPENDED;
        deliver(co, frame.base);
        co.top = frame.base;
        return resumer;
    }

    /// Gives the resumer values that stand from a register on up to the top.
    private static void deliver(Coroutine co, int first) {
        var resumer = back(co);
        var frame = resumer.frame();
        resumer.top = frame.base;
        if (builtin(frame).wrapped == null) resumer.push(Boolean.TRUE);
        move(co, first, resumer);
        resumer.leave(frame.base);
    }

    private static Coroutine back(Coroutine co) {
        var resumer = co.resumer;
        if (resumer == null) throw new IllegalStateException("no coroutine has resumed it");
        co.resumer = null;
        resumer.status = Status.RUNNING;
        co.lua.running = resumer;
        return resumer;
    }

    /// The current frame has resumed a coroutine in vain, or that one has ended with an error.
    private static Coroutine failed(Coroutine co, @Nullable Object error) {
        var frame = co.frame();
        if (builtin(frame).wrapped != null) {
            var text = Types.toLuaString(error);
            throw new LuaError(
                    text == null ? error : LuaString.concat(co.positionOf(1), text), co.place());
        }
        co.top = frame.base;
        co.push(Boolean.FALSE);
        co.push(error);
        co.leave(frame.base);
        return co;
    }

    // ---- Ends. ----

    /// Ends all calls that wait for nothing any more, until a function in Lua is the current frame.
    ///
    /// @param start who was called from Java, and `floor` the depth of that call
    /// @return the coroutine that goes on, null if the call from Java has ended
    static @Nullable Coroutine proceed(Coroutine from, Coroutine start, int floor) {
        var co = from;
        while (co != start || co.depth >= floor) {
            var frame = co.frame();
            switch (frame.kind) {
                case LUA -> {
                    return co;
                }
                case PROTECTED -> finishProtected(co, frame);
                case BOTTOM -> {
                    var ended = co;
                    ended.status = Status.DEAD;
                    var resumer = ended.resumer;
                    if (resumer == null)
                        throw new IllegalStateException("no coroutine has resumed it");
                    deliver(ended, 1);
                    ended.keepOnly(null);
                    co = resumer;
                }
                case JAVA, RESUMING, YIELDED ->
                        throw new IllegalStateException("a call cannot go on: " + frame.kind);
            }
        }
        return null;
    }

    /// Looks for a protected call, in this coroutine and in those that wait for it.
    ///
    /// @return the coroutine that goes on
    /// @throws LuaError none is above the call from Java
    static Coroutine recover(Coroutine from, Coroutine start, int floor, LuaError thrown) {
        var co = from;
        var error = thrown.place() == null ? new LuaError(thrown.value(), co.place()) : thrown;
        while (true) {
            int lowest = co == start ? floor : 1;
            for (int at = co.depth; at >= lowest; at--) {
                if (co.frame(at).kind != CallFrame.Kind.PROTECTED) continue;
                try {
                    return catchIt(co, at, error);
                } catch (LuaError further) {
                    // What looks into an error may fail itself.
                    error = further;
                }
            }
            if (co == start) throw error;
            co.status = Status.DEAD;
            co.closeShared(0);
            co.depth = 0;
            co = back(co);
            try {
                return failed(co, error.value());
            } catch (LuaError further) {
                error = further;
            }
        }
    }

    private static Coroutine catchIt(Coroutine co, int at, LuaError error) {
        var frame = co.frame(at);
        var builtin = builtin(frame);
        Object handled = null;
        boolean isHandled =
                builtin.control == Builtin.Control.PROTECTED_CALL_WITH_HANDLER
                        && co.stack[frame.base] instanceof LuaFunction;
        if (isHandled) handled = handled(co, co.stack[frame.base], error.value());
        co.unwind(at, frame.javaCalls, frame.base);
        @Nullable Object[] answers =
                isHandled
                        ? new Object[] {handled}
                        : builtin.caught.answers(new LuaArguments(co, frame.base), error.value());
        co.push(Boolean.FALSE);
        for (var answer : answers) co.push(answer);
        co.leave(frame.base);
        return co;
    }

    /// The handler of `xpcall` runs where the error was, above all calls that will be given up.
    private static @Nullable Object handled(
            Coroutine co, @Nullable Object handler, @Nullable Object value) {
        try {
            return co.askHandler(handler, value);
        } catch (LuaError further) {
            return LuaString.of("error in error handling");
        }
    }
}
