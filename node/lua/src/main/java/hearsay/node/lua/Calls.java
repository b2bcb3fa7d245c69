package hearsay.node.lua;

import hearsay.node.lua.Coroutine.Status;
import hearsay.node.lua.text.LuaError;
import hearsay.node.lua.text.LuaString;
import org.jspecify.annotations.Nullable;

/// Starts and finishes calls: Java and Lua functions, protected calls and coroutines. They do not
/// nest on the JVM stack, so each step returns the coroutine that the interpreter must run next.
final class Calls {

    private static final LuaString NO_YIELD =
            LuaString.of("attempt to yield across metamethod/C-call boundary");

    private Calls() {}

    /// Starts a call. On return, a Java function has completed, and a Lua function is the current
    /// frame.
    ///
    /// @param function the register of the function; its arguments follow, up to the top
    /// @return the coroutine to run next
    static Coroutine begin(Coroutine co, int function, int expectedResults) {
        Object callee = co.stack[function];
        if (callee instanceof Closure closure) {
            Invocation.enterLuaFunction(co, closure, function, expectedResults);
            return co;
        }
        if (callee instanceof Builtin builtin) return begin(co, builtin, function, expectedResults);
        insertMetamethod(co, function, callee);
        return begin(co, function, expectedResults);
    }

    private static Coroutine begin(
            Coroutine co, Builtin callee, int function, int expectedResults) {
        return switch (callee.control) {
            case NONE -> {
                Invocation.call(co, callee, function, expectedResults);
                yield co;
            }
            case PROTECTED_CALL, PROTECTED_CALL_WITH_HANDLER ->
                    startProtectedCall(co, callee, function, expectedResults);
            case RESUME, RESUME_WRAPPED -> resume(co, callee, function, expectedResults);
            case YIELD -> doYield(co, callee, function, expectedResults);
        };
    }

    /// Makes `__call` the function and the called value its first argument.
    private static void insertMetamethod(Coroutine co, int function, @Nullable Object callee) {
        Object metamethod = Operations.metamethod(co.lua, callee, Metamethod.CALL);
        if (!(metamethod instanceof LuaFunction)) {
            throw VariableNames.typeError(co, "call", callee, function);
        }
        co.ensureStack(co.top + 1);
        System.arraycopy(co.stack, function, co.stack, function + 1, co.top - function);
        co.top++;
        co.stack[function] = metamethod;
    }

    private static Builtin builtinOf(CallFrame frame) {
        if (frame.callee instanceof Builtin builtin) return builtin;
        throw new IllegalStateException("not a Java function");
    }

    // ---- Protected calls. ----

    private static Coroutine startProtectedCall(
            Coroutine co, Builtin callee, int function, int expectedResults) {
        var frame = co.pushFrame(CallFrame.Kind.PROTECTED, callee, function, expectedResults);
        frame.javaCalls = co.javaCalls;
        boolean handled = callee.control == Builtin.Control.PROTECTED_CALL_WITH_HANDLER;
        if (co.top <= function + (handled ? 2 : 1)) {
            throw new LuaArguments(co, frame.base).argumentError(handled ? 2 : 1, "value expected");
        }
        if (handled) co.top = function + 3;
        if (handled) {
            // Swap so that the handler stays below the called function.
            Object calledFunction = co.stack[function + 1];
            co.stack[function + 1] = co.stack[function + 2];
            co.stack[function + 2] = calledFunction;
        }
        if (++co.javaCalls >= Coroutine.MAX_JAVA_CALLS) throw co.runtimeError("C stack overflow");
        return begin(co, function + (handled ? 2 : 1), CallFrame.MULTI_RESULTS);
    }

    static void finishProtectedCall(Coroutine co, CallFrame frame) {
        co.javaCalls = frame.javaCalls;
        boolean handled = builtinOf(frame).control == Builtin.Control.PROTECTED_CALL_WITH_HANDLER;
        int first = frame.function + (handled ? 1 : 0);
        co.stack[first] = Boolean.TRUE;
        co.leave(first);
    }

    // ---- Coroutines. ----

    private static Coroutine resume(
            Coroutine co, Builtin callee, int function, int expectedResults) {
        var frame = co.pushFrame(CallFrame.Kind.RESUMING, callee, function, expectedResults);
        Coroutine target = callee.wrapped;
        int first = function + 1;
        if (target == null) {
            if (!(co.top > first && co.stack[first] instanceof Coroutine argument)) {
                throw new LuaArguments(co, frame.base).argumentError(1, "coroutine expected");
            }
            target = argument;
            first++;
        }
        if (target.status != Status.SUSPENDED) {
            String status = target == co ? Status.RUNNING.label : target.status.label;
            return reportResumeFailure(co, LuaString.of("cannot resume " + status + " coroutine"));
        }
        if (resumeDepth(co) >= Coroutine.MAX_JAVA_CALLS) {
            if (target.depth == 0) target.status = Status.DEAD;
            return reportResumeFailure(co, LuaString.of("C stack overflow"));
        }
        target.resumer = co;
        target.status = Status.RUNNING;
        co.status = Status.NORMAL;
        co.lua.running = target;
        transferValues(co, first, target);
        if (target.depth == 0) return begin(target, 1, CallFrame.MULTI_RESULTS);
        target.leave(target.frame().base);
        return target;
    }

    private static int resumeDepth(Coroutine co) {
        int count = 0;
        for (var at = co; at != null; at = at.resumer) count++;
        return count;
    }

    /// Appends the values from register `first` up to the top to another coroutine's stack.
    private static void transferValues(Coroutine from, int first, Coroutine to) {
        int count = from.top - first;
        to.ensureStack(to.top + count);
        System.arraycopy(from.stack, first, to.stack, to.top, count);
        to.top += count;
    }

    private static Coroutine doYield(
            Coroutine co, Builtin callee, int function, int expectedResults) {
        var resumer = co.resumer;
        if (resumer == null || co.javaCalls > 0) {
            co.pushFrame(CallFrame.Kind.JAVA, callee, function, expectedResults);
            throw new LuaError(NO_YIELD, co.sourcePosition());
        }
        var frame = co.pushFrame(CallFrame.Kind.YIELDED, callee, function, expectedResults);
        co.status = Status.SUSPENDED;
        deliverToResumer(co, frame.base);
        co.top = frame.base;
        return resumer;
    }

    /// Returns the values from register `first` up to the top to the resumer.
    private static void deliverToResumer(Coroutine co, int first) {
        var resumer = returnToResumer(co);
        var frame = resumer.frame();
        resumer.top = frame.base;
        if (builtinOf(frame).wrapped == null) resumer.push(Boolean.TRUE);
        transferValues(co, first, resumer);
        resumer.leave(frame.base);
    }

    private static Coroutine returnToResumer(Coroutine co) {
        var resumer = co.resumer;
        if (resumer == null) throw new IllegalStateException("the coroutine has no resumer");
        co.resumer = null;
        resumer.status = Status.RUNNING;
        co.lua.running = resumer;
        return resumer;
    }

    /// Reports that the current frame could not resume a coroutine, or that the coroutine died with
    /// an error.
    private static Coroutine reportResumeFailure(Coroutine co, @Nullable Object error) {
        var frame = co.frame();
        if (builtinOf(frame).wrapped != null) {
            var text = Types.toLuaString(error);
            throw new LuaError(
                    text == null ? error : LuaString.concat(co.positionPrefix(1), text),
                    co.sourcePosition());
        }
        co.top = frame.base;
        co.push(Boolean.FALSE);
        co.push(error);
        co.leave(frame.base);
        return co;
    }

    // ---- Returning and unwinding. ----

    /// Finishes all completed calls until the current frame is a Lua function.
    ///
    /// @param start the coroutine that was called from Java; `baseDepth` is the depth of that call
    /// @return the coroutine to run next, or null if the call from Java has finished
    static @Nullable Coroutine finishCompletedCalls(
            Coroutine from, Coroutine start, int baseDepth) {
        var co = from;
        while (co != start || co.depth >= baseDepth) {
            var frame = co.frame();
            switch (frame.kind) {
                case LUA -> {
                    return co;
                }
                case PROTECTED -> finishProtectedCall(co, frame);
                case BOTTOM -> {
                    var finished = co;
                    finished.status = Status.DEAD;
                    var resumer = finished.resumer;
                    if (resumer == null)
                        throw new IllegalStateException("the coroutine has no resumer");
                    deliverToResumer(finished, 1);
                    finished.resetTo(null);
                    co = resumer;
                }
                case JAVA, RESUMING, YIELDED ->
                        throw new IllegalStateException(
                                "cannot resume a call of kind " + frame.kind);
            }
        }
        return null;
    }

    /// Unwinds to the nearest protected call in this coroutine or its resumers.
    ///
    /// @return the coroutine to run next
    /// @throws LuaError if there is no protected call above the call from Java
    static Coroutine unwindToProtectedCall(
            Coroutine from, Coroutine start, int baseDepth, LuaError thrown) {
        var co = from;
        var error =
                thrown.place() == null ? new LuaError(thrown.value(), co.sourcePosition()) : thrown;
        while (true) {
            int lowest = co == start ? baseDepth : 1;
            for (int at = co.depth; at >= lowest; at--) {
                if (co.frame(at).kind != CallFrame.Kind.PROTECTED) continue;
                try {
                    return catchError(co, at, error);
                } catch (LuaError nested) {
                    // Inspecting the error may itself fail.
                    error = nested;
                }
            }
            if (co == start) throw error;
            co.status = Status.DEAD;
            co.closeShared(0);
            co.depth = 0;
            co = returnToResumer(co);
            try {
                return reportResumeFailure(co, error.value());
            } catch (LuaError nested) {
                error = nested;
            }
        }
    }

    private static Coroutine catchError(Coroutine co, int at, LuaError error) {
        var frame = co.frame(at);
        var builtin = builtinOf(frame);
        Object handled = null;
        boolean hasHandler =
                builtin.control == Builtin.Control.PROTECTED_CALL_WITH_HANDLER
                        && co.stack[frame.base] instanceof LuaFunction;
        if (hasHandler) handled = runHandler(co, co.stack[frame.base], error.value());
        co.unwind(at, frame.javaCalls, frame.base);
        @Nullable Object[] errorResults =
                hasHandler
                        ? new Object[] {handled}
                        : builtin.errorConverter.answers(
                                new LuaArguments(co, frame.base), error.value());
        co.push(Boolean.FALSE);
        for (var result : errorResults) co.push(result);
        co.leave(frame.base);
        return co;
    }

    /// Runs the `xpcall` handler at the point of the error, before the stack is unwound.
    private static @Nullable Object runHandler(
            Coroutine co, @Nullable Object handler, @Nullable Object value) {
        try {
            return co.callErrorHandler(handler, value);
        } catch (LuaError _) {
            return LuaString.of("error in error handling");
        }
    }
}
