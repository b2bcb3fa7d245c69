package hearsay.node.script;

import hearsay.node.lua.LuaTable;
import hearsay.node.lua.text.LuaError;
import hearsay.node.lua.text.LuaString;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The Lua state for function libraries. While a library's code runs to register its functions, it
/// sees only a restricted `redis` table.
final class LibraryEngine extends LuaEngine {

    private static final long MAX_LOAD_MILLIS = 500;
    private static final LuaString INDEX = LuaString.of("__index");

    private final ScriptClock clock;
    private final LuaTable metatable;
    private final LuaTable loadTimeGlobals;
    private @Nullable FunctionRegistration registration;

    LibraryEngine(RedisTable redis, ScriptClock clock) {
        super(redis);
        this.clock = clock;
        var lua = lua();
        var restricted = lua.newTable();
        restricted.put(
                LuaString.of("register_function"),
                FunctionRegistration.newBuiltin(() -> registration));
        redis.addLog(restricted);
        redis.addVersion(restricted);
        rejectUnknownKeys(restricted);
        loadTimeGlobals = lua.newTable();
        for (var name : redis.names()) loadTimeGlobals.put(LuaString.of(name), restricted);
        rejectUnknownKeys(loadTimeGlobals);
        makeReadOnly(loadTimeGlobals);
        rejectUnknownKeys(lua.globals());
        makeSharedStateReadOnly();

        // Programs see an empty globals table whose metatable redirects lookups to the real one.
        metatable = lua.newTable();
        var proxyGlobals = lua.newTable();
        proxyGlobals.setMetatable(metatable);
        proxyGlobals.setReadOnly(true);
        lua.setGlobals(proxyGlobals);
        redirectGlobals(lua.globals());
    }

    private void redirectGlobals(LuaTable globals) {
        metatable.setReadOnly(false);
        metatable.put(INDEX, globals);
        metatable.setReadOnly(true);
    }

    @Override
    @Nullable Object[] bindArguments(byte[][] keys, byte[][] arguments) {
        return new Object[] {toLuaList(keys), toLuaList(arguments)};
    }

    /// Runs a library's code.
    ///
    /// @param noTimeout true to disable the load timeout
    /// @return the functions that the code registered
    /// @throws ScriptException if the code does not compile or fails
    List<LibraryFunction> load(byte[] code, int headerLength, boolean noTimeout) {
        redirectGlobals(loadTimeGlobals);
        var newRegistration = new FunctionRegistration();
        try {
            var chunk = compile(code, headerLength, "@user_function");
            registration = newRegistration;
            clock.begin();
            lua().begin(chunk, (steps, _) -> checkTimeout(steps, noTimeout));
            return newRegistration.functions();
        } catch (LuaError error) {
            throw new ScriptException(
                    registration == null
                            ? "ERR Error compiling function: " + error.getMessage()
                            : "ERR Error registering functions: " + ScriptErrors.message(error));
        } finally {
            registration = null;
            redirectGlobals(lua().globals());
        }
    }

    private boolean checkTimeout(long steps, boolean noTimeout) {
        clock.update(steps);
        if (noTimeout || clock.elapsedMillis() <= MAX_LOAD_MILLIS) return false;
        lua().lookAtEachStep();
        throw new LuaError(ReplyReader.errorTable(lua(), "ERR FUNCTION LOAD timeout"), null);
    }
}
