package hearsay.node.script;

import hearsay.node.lua.Basics;
import hearsay.node.lua.Builtin;
import hearsay.node.lua.Closure;
import hearsay.node.lua.Lua;
import hearsay.node.lua.LuaArguments;
import hearsay.node.lua.LuaTable;
import hearsay.node.lua.library.Bits;
import hearsay.node.lua.library.Json;
import hearsay.node.lua.library.Maths;
import hearsay.node.lua.library.MessagePack;
import hearsay.node.lua.library.Strings;
import hearsay.node.lua.library.Struct;
import hearsay.node.lua.library.Tables;
import hearsay.node.lua.text.LuaError;
import hearsay.node.lua.text.LuaString;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/// A sandboxed Lua state with all the libraries that Redis provides. Programs cannot leave state
/// behind in it.
abstract sealed class LuaEngine permits ScriptEngine, LibraryEngine {

    private final Lua lua;
    private final ReplyReader reader;

    LuaEngine(RedisTable redis) {
        lua = redis.newState();
        lua.memory().ask(redis::canAllocate);
        reader = new ReplyReader(lua);
        Basics.open(lua);
        Tables.open(lua);
        Strings.open(lua);
        Maths.open(lua);
        // Redis loads `debug` temporarily. Add and later remove it too, because that affects the
        // order of `pairs`.
        lua.globals().put(LuaString.of("debug"), lua.newTable());
        Json.open(lua);
        Struct.open(lua);
        MessagePack.open(lua);
        Bits.open(lua);
        lua.globals().put(LuaString.of("pcall"), Builtin.protectedCall(ScriptErrors::pcallResults));
        var table = redis.of(lua);
        for (var name : redis.names()) lua.globals().put(LuaString.of(name), table);
        if (lua.globals().get(LuaString.of("math")) instanceof LuaTable math) {
            redis.random().install(math);
        }
        lua.globals().put(LuaString.of("debug"), null);
    }

    final ReplyReader reader() {
        return reader;
    }

    final Lua lua() {
        return lua;
    }

    /// Passes keys and arguments to the next program.
    ///
    /// @return the arguments to call the program with
    abstract @Nullable Object[] bindArguments(byte[][] keys, byte[][] arguments);

    final LuaTable toLuaList(byte[][] values) {
        var list = new LuaTable(lua.memory(), values.length, 0);
        for (int i = 0; i < values.length; i++) list.put(i + 1, new LuaString(values[i]));
        return list;
    }

    /// @param headerLength the length in bytes of the first line, if it is not Lua
    /// @param name see [hearsay.node.lua.text.ChunkName]
    /// @throws LuaError if the code does not compile
    final Closure compile(byte[] code, int headerLength, String name) {
        byte[] source =
                headerLength == 0 ? code : Arrays.copyOfRange(code, headerLength, code.length);
        return lua.load(source, LuaString.of(name));
    }

    /// Makes reading an unknown key of this table an error.
    final void rejectUnknownKeys(LuaTable table) {
        var metatable = lua.newTable();
        metatable.put(LuaString.of("__index"), new Builtin(LuaEngine::unknown));
        table.setMetatable(metatable);
    }

    private static int unknown(LuaArguments in) {
        throw in.error(
                "Script attempted to access nonexistent global variable '" + in.string(2) + "'");
    }

    /// Makes the state shared by all scripts read-only: the globals and, since Redis 7.2.11, the
    /// string metatable, through which one user's script could change the behaviour of another's.
    final void makeSharedStateReadOnly() {
        makeReadOnly(lua.globals());
        var stringMetatable = lua.metatableOf(LuaString.of(""));
        if (stringMetatable != null) makeReadOnly(stringMetatable);
    }

    /// Makes a table read-only, recursively.
    static void makeReadOnly(LuaTable table) {
        if (table.isReadOnly()) return;
        table.setReadOnly(true);
        table.forEach((_, value) -> {
            if (value instanceof LuaTable inner) makeReadOnly(inner);
        });
        var metatable = table.metatable();
        if (metatable != null) makeReadOnly(metatable);
    }
}
