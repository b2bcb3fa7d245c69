package hearsay.node.lua;

import hearsay.node.lua.compile.Instruction;
import hearsay.node.lua.compile.Opcode;
import hearsay.node.lua.text.LuaError;
import hearsay.node.lua.text.LuaString;
import org.jspecify.annotations.Nullable;

/// The bytecode interpreter. Lua-to-Lua calls stay within one dispatch loop, whichever coroutine
/// they belong to.
///
/// The loop handles numbers and plain tables inline and delegates everything else to [Operations].
/// It must stay below 8,000 bytes of JVM bytecode, or the JIT does not compile it.
final class Interpreter {

    private Interpreter() {}

    /// Runs until the call from Java returns.
    ///
    /// @param first the coroutine to run first
    /// @param start the coroutine that was called from Java
    /// @param baseDepth the depth of that call
    static void run(Coroutine first, Coroutine start, int baseDepth) {
        var co = first;
        var lua = start.lua;
        int savedInterpreterDepth = lua.interpreterDepth++;
        int nesting = lua.translatedDepth;
        try {
            while (true) {
                try {
                    var next = Calls.finishCompletedCalls(co, start, baseDepth);
                    if (next != null) execute(next, start, baseDepth);
                    return;
                } catch (LuaError error) {
                    lua.interpreterDepth = savedInterpreterDepth + 1;
                    lua.translatedDepth = nesting;
                    co = Calls.unwindToProtectedCall(lua.running, start, baseDepth, error);
                } catch (StackOverflowError _) {
                    lua.interpreterDepth = savedInterpreterDepth + 1;
                    lua.translatedDepth = nesting;
                    var error = lua.running.runtimeError("stack overflow");
                    co = Calls.unwindToProtectedCall(lua.running, start, baseDepth, error);
                }
            }
        } finally {
            lua.interpreterDepth = savedInterpreterDepth;
            lua.translatedDepth = nesting;
        }
    }

    private static void execute(Coroutine first, Coroutine start, int baseDepth) {
        var co = first;
        var lua = co.lua;
        while (true) {
            CallFrame frame = co.frame();
            if (!(frame.callee instanceof Closure closure)) {
                throw new IllegalStateException("not a Lua function");
            }
            var translated = closure.routine.translationAt(frame.pc);
            if (translated != null) {
                co = run(translated, co, start, baseDepth);
                if (co == null) return;
                continue;
            }
            var prototype = closure.prototype;
            int[] code = prototype.code();
            @Nullable Object[] constants = prototype.constants();
            @Nullable Object[] stack = co.stack;
            int base = frame.base;
            int pc = frame.pc;

            inFrame:
            while (true) {
                int instruction = code[pc++];
                int a = base + (instruction >>> 6 & 0xFF);
                switch (instruction & 0x3F) {
                    case Opcode.MOVE -> stack[a] = stack[base + (instruction >>> 23)];
                    case Opcode.LOAD_CONSTANT -> stack[a] = constants[instruction >>> 14];
                    case Opcode.LOAD_BOOLEAN -> {
                        stack[a] = instruction >>> 23 != 0;
                        if ((instruction >>> 14 & 0x1FF) != 0) pc++;
                    }
                    case Opcode.LOAD_NIL -> {
                        for (int i = a; i <= base + (instruction >>> 23); i++) stack[i] = null;
                    }
                    case Opcode.GET_UPVALUE ->
                            stack[a] = closure.upvalues[instruction >>> 23].get();
                    case Opcode.SET_UPVALUE -> closure.upvalues[instruction >>> 23].set(stack[a]);
                    case Opcode.GET_GLOBAL -> {
                        LuaString name = asGlobalName(constants[instruction >>> 14]);
                        Object value = closure.environment.get(name);
                        if (value == null && closure.environment.metatable() != null) {
                            frame.pc = pc;
                            value =
                                    Operations.index(
                                            co,
                                            closure.environment,
                                            name,
                                            VariableNames.NO_REGISTER);
                            stack = co.stack;
                        }
                        stack[a] = value;
                    }
                    case Opcode.SET_GLOBAL -> {
                        frame.pc = pc;
                        Operations.setIndex(
                                co,
                                closure.environment,
                                constants[instruction >>> 14],
                                stack[a],
                                VariableNames.NO_REGISTER);
                        stack = co.stack;
                    }
                    case Opcode.GET_TABLE -> {
                        int c = instruction >>> 14 & 0x1FF;
                        Object key = (c & 256) != 0 ? constants[c & 255] : stack[base + c];
                        Object receiver = stack[base + (instruction >>> 23)];
                        Object value = null;
                        boolean isPlain = false;
                        if (receiver instanceof LuaTable table) {
                            value = table.get(key);
                            isPlain = table.metatable() == null;
                        }
                        if (value == null && !isPlain) {
                            frame.pc = pc;
                            value =
                                    Operations.index(
                                            co, receiver, key, base + (instruction >>> 23));
                            stack = co.stack;
                        }
                        stack[a] = value;
                    }
                    case Opcode.SET_TABLE -> {
                        int b = instruction >>> 23;
                        int c = instruction >>> 14 & 0x1FF;
                        Object key = (b & 256) != 0 ? constants[b & 255] : stack[base + b];
                        Object value = (c & 256) != 0 ? constants[c & 255] : stack[base + c];
                        frame.pc = pc;
                        if (stack[a] instanceof LuaTable table && table.allowsRawSet(key)) {
                            table.put(key, value);
                        } else {
                            Operations.setIndex(co, stack[a], key, value, a);
                            stack = co.stack;
                        }
                    }
                    case Opcode.NEW_TABLE -> {
                        frame.pc = pc;
                        stack[a] =
                                new LuaTable(
                                        lua.memory(),
                                        Instruction.size(instruction >>> 23),
                                        Instruction.size(instruction >>> 14 & 0x1FF));
                    }
                    case Opcode.SELF -> {
                        int c = instruction >>> 14 & 0x1FF;
                        Object key = (c & 256) != 0 ? constants[c & 255] : stack[base + c];
                        Object receiver = stack[base + (instruction >>> 23)];
                        stack[a + 1] = receiver;
                        frame.pc = pc;
                        Object value =
                                Operations.index(co, receiver, key, base + (instruction >>> 23));
                        stack = co.stack;
                        stack[a] = value;
                    }
                    case Opcode.ADD -> {
                        int b = instruction >>> 23;
                        int c = instruction >>> 14 & 0x1FF;
                        Object left = (b & 256) != 0 ? constants[b & 255] : stack[base + b];
                        Object right = (c & 256) != 0 ? constants[c & 255] : stack[base + c];
                        if (left instanceof Double x && right instanceof Double y) {
                            stack[a] = Arithmetic.orElse(x + y, x, y);
                        } else {
                            frame.pc = pc;
                            Object sum = Operations.arithmetic(co, Metamethod.ADD, left, right);
                            stack = co.stack;
                            stack[a] = sum;
                        }
                    }
                    case Opcode.SUBTRACT -> {
                        int b = instruction >>> 23;
                        int c = instruction >>> 14 & 0x1FF;
                        Object left = (b & 256) != 0 ? constants[b & 255] : stack[base + b];
                        Object right = (c & 256) != 0 ? constants[c & 255] : stack[base + c];
                        if (left instanceof Double x && right instanceof Double y) {
                            stack[a] = Arithmetic.orElse(x - y, x, y);
                        } else {
                            frame.pc = pc;
                            Object difference =
                                    Operations.arithmetic(co, Metamethod.SUBTRACT, left, right);
                            stack = co.stack;
                            stack[a] = difference;
                        }
                    }
                    case Opcode.MULTIPLY -> {
                        int b = instruction >>> 23;
                        int c = instruction >>> 14 & 0x1FF;
                        Object left = (b & 256) != 0 ? constants[b & 255] : stack[base + b];
                        Object right = (c & 256) != 0 ? constants[c & 255] : stack[base + c];
                        if (left instanceof Double x && right instanceof Double y) {
                            stack[a] = Arithmetic.orElse(x * y, x, y);
                        } else {
                            frame.pc = pc;
                            Object product =
                                    Operations.arithmetic(co, Metamethod.MULTIPLY, left, right);
                            stack = co.stack;
                            stack[a] = product;
                        }
                    }
                    case Opcode.DIVIDE, Opcode.MODULO, Opcode.POWER, Opcode.NEGATE -> {
                        frame.pc = pc;
                        Object result = evaluateArithmetic(co, instruction, constants, stack, base);
                        stack = co.stack;
                        stack[a] = result;
                    }
                    case Opcode.NOT -> stack[a] = !Types.isTrue(stack[base + (instruction >>> 23)]);
                    case Opcode.LENGTH -> {
                        frame.pc = pc;
                        int b = base + (instruction >>> 23);
                        Object length = Operations.length(co, stack[b], b);
                        stack = co.stack;
                        stack[a] = length;
                    }
                    case Opcode.CONCATENATE -> {
                        frame.pc = pc;
                        int b = base + (instruction >>> 23);
                        Operations.concatenate(co, b, base + (instruction >>> 14 & 0x1FF));
                        stack = co.stack;
                        stack[a] = stack[b];
                    }
                    case Opcode.JUMP -> {
                        int jump = Instruction.jump(instruction);
                        pc += jump;
                        if (jump < 0 && --lua.steps < 0) {
                            frame.pc = pc;
                            if (lua.callHook()) return;
                            if (closure.routine.recordHotLoop(pc) != null) {
                                break inFrame;
                            }
                        }
                    }
                    case Opcode.EQUAL -> {
                        int b = instruction >>> 23;
                        int c = instruction >>> 14 & 0x1FF;
                        Object left = (b & 256) != 0 ? constants[b & 255] : stack[base + b];
                        Object right = (c & 256) != 0 ? constants[c & 255] : stack[base + c];
                        boolean equal;
                        if (left instanceof Double x && right instanceof Double y) {
                            equal = x.doubleValue() == y.doubleValue();
                        } else {
                            frame.pc = pc;
                            equal = Operations.equal(co, left, right);
                            stack = co.stack;
                        }
                        pc = pcAfterTest(code, pc, equal == ((instruction >>> 6 & 0xFF) != 0));
                    }
                    case Opcode.LESS -> {
                        int b = instruction >>> 23;
                        int c = instruction >>> 14 & 0x1FF;
                        Object left = (b & 256) != 0 ? constants[b & 255] : stack[base + b];
                        Object right = (c & 256) != 0 ? constants[c & 255] : stack[base + c];
                        boolean less;
                        if (left instanceof Double x && right instanceof Double y) {
                            less = x < y;
                        } else {
                            frame.pc = pc;
                            less = Operations.less(co, left, right);
                            stack = co.stack;
                        }
                        pc = pcAfterTest(code, pc, less == ((instruction >>> 6 & 0xFF) != 0));
                    }
                    case Opcode.LESS_OR_EQUAL -> {
                        int b = instruction >>> 23;
                        int c = instruction >>> 14 & 0x1FF;
                        Object left = (b & 256) != 0 ? constants[b & 255] : stack[base + b];
                        Object right = (c & 256) != 0 ? constants[c & 255] : stack[base + c];
                        boolean less;
                        if (left instanceof Double x && right instanceof Double y) {
                            less = x <= y;
                        } else {
                            frame.pc = pc;
                            less = Operations.lessOrEqual(co, left, right);
                            stack = co.stack;
                        }
                        pc = pcAfterTest(code, pc, less == ((instruction >>> 6 & 0xFF) != 0));
                    }
                    case Opcode.TEST -> {
                        boolean isTrue = Types.isTrue(stack[a]);
                        pc = pcAfterTest(code, pc, isTrue == ((instruction >>> 14 & 0x1FF) != 0));
                    }
                    case Opcode.TEST_AND_SET -> {
                        Object value = stack[base + (instruction >>> 23)];
                        if (Types.isTrue(value) == ((instruction >>> 14 & 0x1FF) != 0)) {
                            stack[a] = value;
                            pc += Instruction.jump(code[pc]);
                        }
                        pc++;
                    }
                    case Opcode.CALL -> {
                        if (--lua.steps < 0) {
                            frame.pc = pc - 1;
                            if (lua.callHook()) return;
                        }
                        int b = instruction >>> 23;
                        int results = (instruction >>> 14 & 0x1FF) - 1;
                        if (b != 0) co.top = a + b;
                        frame.pc = pc;
                        if (stack[a] instanceof Closure callee) {
                            Invocation.enterLuaFunction(co, callee, a, results);
                            break inFrame;
                        }
                        if (stack[a] instanceof Builtin callee
                                && callee.control == Builtin.Control.NONE) {
                            Invocation.call(co, callee, a, results);
                            stack = co.stack;
                            break;
                        }
                        co =
                                Calls.finishCompletedCalls(
                                        Calls.begin(co, a, results), start, baseDepth);
                        if (co == null) return;
                        break inFrame;
                    }
                    case Opcode.TAIL_CALL -> {
                        if (--lua.steps < 0) {
                            frame.pc = pc - 1;
                            if (lua.callHook()) return;
                        }
                        int b = instruction >>> 23;
                        if (b != 0) co.top = a + b;
                        frame.pc = pc;
                        if (stack[a] instanceof Closure callee) {
                            Instructions.tailCall(co, frame, callee, a);
                        } else {
                            co =
                                    Calls.finishCompletedCalls(
                                            Calls.begin(co, a, CallFrame.MULTI_RESULTS),
                                            start,
                                            baseDepth);
                            if (co == null) return;
                        }
                        break inFrame;
                    }
                    case Opcode.RETURN -> {
                        int b = instruction >>> 23;
                        if (b != 0) co.top = a + b - 1;
                        if (prototype.functions().length > 0) co.closeShared(base);
                        co.leave(a);
                        if (co.frame().kind != CallFrame.Kind.LUA
                                || (co == start && co.depth < baseDepth)) {
                            co = Calls.finishCompletedCalls(co, start, baseDepth);
                            if (co == null) return;
                        }
                        break inFrame;
                    }
                    case Opcode.FOR_LOOP -> {
                        double step = Instructions.unboxNumber(stack[a + 2]);
                        double index = Instructions.unboxNumber(stack[a]) + step;
                        double limit = Instructions.unboxNumber(stack[a + 1]);
                        if (step > 0 ? index <= limit : limit <= index) {
                            pc += Instruction.jump(instruction);
                            Double boxed = index;
                            stack[a] = boxed;
                            stack[a + 3] = boxed;
                            if (--lua.steps < 0) {
                                frame.pc = pc;
                                if (lua.callHook()) return;
                                if (closure.routine.recordHotLoop(pc) != null) {
                                    break inFrame;
                                }
                            }
                        }
                    }
                    case Opcode.FOR_PREPARE -> {
                        frame.pc = pc;
                        Instructions.prepareLoop(co, a);
                        pc += Instruction.jump(instruction);
                    }
                    case Opcode.FOR_EACH -> {
                        if (--lua.steps < 0) {
                            frame.pc = pc - 1;
                            if (lua.callHook()) return;
                        }
                        frame.pc = pc;
                        Instructions.nextOfEach(co, a, instruction >>> 14 & 0x1FF);
                        stack = co.stack;
                        if (stack[a + 3] != null) {
                            stack[a + 2] = stack[a + 3];
                            pc += Instruction.jump(code[pc]);
                        }
                        pc++;
                    }
                    case Opcode.SET_LIST -> {
                        int c = instruction >>> 14 & 0x1FF;
                        if (c == 0) c = code[pc++];
                        frame.pc = pc;
                        Instructions.setList(co, frame, a, instruction >>> 23, c);
                    }
                    case Opcode.CLOSE -> co.closeShared(a);
                    case Opcode.CLOSURE -> {
                        frame.pc = pc;
                        var inner = Instructions.close(co, closure, instruction >>> 14, pc, base);
                        stack[a] = inner;
                        pc += inner.upvalues.length;
                    }
                    case Opcode.MORE -> {
                        frame.pc = pc;
                        int parameters = prototype.parameters();
                        Instructions.giveMore(co, frame, parameters, a, (instruction >>> 23) - 1);
                        stack = co.stack;
                    }
                    default ->
                            throw new IllegalStateException("unknown instruction: " + instruction);
                }
            }
        }
    }

    /// @return the coroutine to run next, or null if there is none
    private static @Nullable Coroutine run(
            Translated translated, Coroutine co, Coroutine start, int baseDepth) {
        var lua = co.lua;
        int nesting = lua.translatedDepth;
        boolean returned = translated.run(co, co.frame(), false);
        lua.translatedDepth = nesting;
        if (!returned && lua.isPaused()) return null;
        return Calls.finishCompletedCalls(lua.running, start, baseDepth);
    }

    /// Returns the next pc after a test, which is always followed by a jump. A forward jump is
    /// taken immediately. A backward jump is dispatched normally, so that it counts as a step.
    private static int pcAfterTest(int[] code, int pc, boolean jumps) {
        if (!jumps) return pc + 1;
        int jump = Instruction.jump(code[pc]);
        return jump < 0 ? pc : pc + 1 + jump;
    }

    private static LuaString asGlobalName(@Nullable Object constant) {
        if (constant instanceof LuaString name) return name;
        throw new IllegalStateException("not a name: " + constant);
    }

    private static @Nullable Object evaluateArithmetic(
            Coroutine co,
            int instruction,
            @Nullable Object[] constants,
            @Nullable Object[] stack,
            int base) {
        int b = instruction >>> 23;
        Object left = (b & 256) != 0 ? constants[b & 255] : stack[base + b];
        if ((instruction & 0x3F) == Opcode.NEGATE) {
            return left instanceof Double x
                    ? (Object) Arithmetic.negate(x)
                    : Operations.arithmetic(co, Metamethod.NEGATE, left, left);
        }
        int c = instruction >>> 14 & 0x1FF;
        Object right = (c & 256) != 0 ? constants[c & 255] : stack[base + c];
        boolean bothNumbers = left instanceof Double && right instanceof Double;
        double x = bothNumbers ? Instructions.unboxNumber(left) : 0;
        double y = bothNumbers ? Instructions.unboxNumber(right) : 0;
        return switch (instruction & 0x3F) {
            case Opcode.DIVIDE ->
                    bothNumbers
                            ? (Object) Arithmetic.orElse(x / y, x, y)
                            : Operations.arithmetic(co, Metamethod.DIVIDE, left, right);
            case Opcode.MODULO ->
                    bothNumbers
                            ? (Object) Arithmetic.modulo(x, y)
                            : Operations.arithmetic(co, Metamethod.MODULO, left, right);
            default ->
                    bothNumbers
                            ? (Object) Arithmetic.power(x, y)
                            : Operations.arithmetic(co, Metamethod.POWER, left, right);
        };
    }
}
