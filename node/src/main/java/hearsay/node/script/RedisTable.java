package hearsay.node.script;

import hearsay.gossip.version.Difference;
import hearsay.node.lua.Builtin;
import hearsay.node.lua.Lua;
import hearsay.node.lua.LuaArguments;
import hearsay.node.lua.LuaTable;
import hearsay.node.lua.Types;
import hearsay.node.lua.text.LuaError;
import hearsay.node.lua.text.LuaString;
import hearsay.node.port.Log;
import hearsay.node.resp.ArgumentsBuilder;
import hearsay.node.resp.Doubles;
import hearsay.node.resp.EmptyArrays;
import hearsay.node.server.Eviction;
import hearsay.node.server.Propagation.PropagationTarget;
import hearsay.node.server.Session;
import hearsay.node.version.ServerVersion;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// The `redis` table, through which scripts access the node.
///
/// Source: Redis documentation, "Lua API reference".
final class RedisTable {

    /// Approximate cost of a command, in Lua execution steps.
    private static final int STEPS_PER_COMMAND = 100;

    private static final long GARBAGE_HEADROOM_BYTES = 8 << 20;

    private static final Log.Level[] LEVELS = Log.Level.values();

    private final ServerVersion version;
    private final long heapLimit;
    private final Eviction eviction;
    private final Log log;
    private final Session session;
    private final Supplier<ScriptRun> current;
    private final ScriptRandom random;
    private final ArgumentsBuilder requestBuilder = new ArgumentsBuilder();

    /// @param version the server version that the node emulates
    /// @param session the session that executes the scripts' commands
    /// @param currentRun supplies the running script invocation
    RedisTable(
            ServerVersion version,
            long heapLimit,
            Eviction eviction,
            Log log,
            Session session,
            Supplier<ScriptRun> currentRun,
            ScriptRandom random) {
        this.version = version;
        this.heapLimit = heapLimit;
        this.eviction = eviction;
        this.log = log;
        this.session = session;
        this.current = currentRun;
        this.random = random;
    }

    /// Creates a Lua state that may use a quarter of the node's heap, and at least 16 MiB.
    Lua newState() {
        long limit = Math.max(heapLimit / 4, 16L << 20);
        return version.has(Difference.LUA_USES_MURMUR_HASH)
                ? Lua.withMurmurHash(limit)
                : new Lua(limit);
    }

    /// Returns whether programs may use this many bytes now. They may use part of the headroom
    /// reserved for garbage.
    boolean canAllocate(long bytes) {
        return eviction.hasRoomFor(bytes - GARBAGE_HEADROOM_BYTES);
    }

    /// Returns the random generator shared by all programs of the node.
    ScriptRandom random() {
        return random;
    }

    /// Creates the full `redis` table.
    LuaTable of(Lua lua) {
        var redis = lua.newTable();
        put(redis, "call", in -> call(in, true));
        put(redis, "pcall", in -> call(in, false));
        addLog(redis);
        addVersion(redis);
        put(redis, "setresp", this::setProtocol);
        put(redis, "sha1hex", RedisTable::sha1);
        put(redis, "error_reply", RedisTable::errorReply);
        put(redis, "status_reply", RedisTable::statusReply);
        put(redis, "set_repl", this::setPropagation);
        put(redis, "REPL_NONE", PropagationTarget.NONE.ordinal());
        put(redis, "REPL_AOF", PropagationTarget.FILES.ordinal());
        put(redis, "REPL_SLAVE", PropagationTarget.REPLICAS.ordinal());
        put(redis, "REPL_REPLICA", PropagationTarget.REPLICAS.ordinal());
        put(redis, "REPL_ALL", PropagationTarget.ALL.ordinal());
        put(redis, "acl_check_cmd", this::aclCheckCommand);
        return redis;
    }

    void addLog(LuaTable redis) {
        put(redis, "log", this::log);
        put(redis, "LOG_DEBUG", 0);
        put(redis, "LOG_VERBOSE", 1);
        put(redis, "LOG_NOTICE", 2);
        put(redis, "LOG_WARNING", 3);
    }

    void addVersion(LuaTable redis) {
        addVersion(redis, "REDIS", version.redisNumber());
        if (!version.has(Difference.LUA_SERVER_TABLE)) return;
        addVersion(redis, "VALKEY", version.number());
        redis.put(LuaString.of("SERVER_NAME"), LuaString.of(version.serverName()));
    }

    private static void addVersion(LuaTable redis, String server, String number) {
        String[] versionParts = number.split("\\.", -1);
        int packedVersion =
                Integer.parseInt(versionParts[0]) << 16
                        | Integer.parseInt(versionParts[1]) << 8
                        | Integer.parseInt(versionParts[2]);
        put(redis, server + "_VERSION_NUM", packedVersion);
        redis.put(LuaString.of(server + "_VERSION"), LuaString.of(number));
    }

    /// Returns the global names of the table. Valkey adds `server`.
    List<String> names() {
        return version.has(Difference.LUA_SERVER_TABLE)
                ? List.of("redis", "server")
                : List.of("redis");
    }

    /// Adds the functions that only EVAL scripts have, including the hooks for a debugger.
    void addDebugging(Lua lua) {
        if (!(lua.globals().get(LuaString.of("redis")) instanceof LuaTable redis)) return;
        put(redis, "breakpoint", in -> in.answer(false));
        put(redis, "debug", _ -> 0);
        put(redis, "replicate_commands", in -> in.answer(true));
    }

    private static void put(LuaTable table, String name, Builtin.Body body) {
        table.put(LuaString.of(name), new Builtin(body));
    }

    private static void put(LuaTable table, String name, int number) {
        table.put(LuaString.of(name), (double) number);
    }

    // ---- Commands. ----

    private int call(LuaArguments in, boolean raiseErrors) {
        var run = current.get();
        var lua = in.lua();
        lua.count(STEPS_PER_COMMAND);
        Object result;
        boolean isError;
        String errorMessage = null;
        boolean argsValid = buildRequest(in);
        if (!argsValid) {
            errorMessage = "ERR Lua redis lib command arguments must be strings or integers";
            result = ReplyReader.errorTable(lua, errorMessage);
            isError = true;
        } else if (in.count() == 0) {
            errorMessage = "ERR Please specify at least one argument for this redis lib call";
            result = ReplyReader.errorTable(lua, errorMessage);
            isError = true;
        } else {
            var replies = session.replies();
            replies.truncate(0);
            replies.protocol(run.protocol);
            errorMessage =
                    run.invocation()
                            .commands()
                            .call(run, session, commandName(in), requestBuilder.build());
            requestBuilder.end();
            if (errorMessage != null) {
                var error = ReplyReader.errorTable(lua, errorMessage);
                error.put(ScriptErrors.IGNORE_ERROR_STATS, Boolean.TRUE);
                result = error;
                isError = true;
            } else {
                byte[] bytes = replies.bytes();
                isError = bytes[0] == '-';
                result = run.reader().read(bytes);
            }
        }
        if (isError && raiseErrors) throw in.errorWith(result);
        return in.answer(result);
    }

    /// Builds the next request from the Lua arguments.
    ///
    /// @return false if an argument is neither a string nor a number
    private boolean buildRequest(LuaArguments in) {
        requestBuilder.begin();
        int count = in.count();
        for (int i = 1; i <= count; i++) {
            switch (in.get(i)) {
                case LuaString string -> requestBuilder.add(string.bytes());
                // Avoid Lua's own number formatting, which drops digits.
                case Double number -> addNumber(number);
                case null, default -> {
                    return false;
                }
            }
        }
        return true;
    }

    private void addNumber(double number) {
        long longValue = (long) number;
        boolean isWhole = longValue == number && Math.abs(number) <= 1L << 52;
        if (isWhole) requestBuilder.add(longValue);
        else requestBuilder.add(Doubles.shortest(number));
    }

    /// Returns the command name. A given call site in a program yields the same array each time.
    private static byte[] commandName(LuaArguments in) {
        return in.get(1) instanceof LuaString string ? string.bytes() : EmptyArrays.BYTES;
    }

    /// Implements `redis.acl_check_cmd`: whether the caller may run a command.
    private int aclCheckCommand(LuaArguments in) {
        if (!buildRequest(in)) {
            throw luaError(in, "Lua redis lib command arguments must be strings or integers");
        }
        if (in.count() == 0) {
            throw luaError(in, "Please specify at least one argument for this redis lib call");
        }
        var run = current.get();
        var request = requestBuilder.build();
        if (!run.invocation().commands().isKnownCommand(request)) {
            throw luaError(in, "Invalid command passed to redis.acl_check_cmd()");
        }
        return in.answer(run.invocation().commands().isAllowed(run, request));
    }

    private int setProtocol(LuaArguments in) {
        if (in.count() != 1) throw luaError(in, "redis.setresp() requires one argument.");
        int version = (int) toNumber(in.get(1));
        if (version != 2 && version != 3) throw luaError(in, "RESP version must be 2 or 3.");
        current.get().protocol = version;
        return 0;
    }

    private int setPropagation(LuaArguments in) {
        if (in.count() != 1) throw luaError(in, "redis.set_repl() requires one argument.");
        int number = (int) toNumber(in.get(1));
        var targets = PropagationTarget.values();
        if (number < 0 || number >= targets.length) {
            throw luaError(
                    in,
                    "Invalid replication flags. Use REPL_AOF, REPL_REPLICA, REPL_ALL or REPL_NONE.");
        }
        current.get().propagationTarget = targets[number];
        return 0;
    }

    private static double toNumber(@Nullable Object value) {
        Double number = Types.toNumber(value);
        return number == null ? 0 : number;
    }

    private static LuaError luaError(LuaArguments in, String text) {
        return in.errorWith(ReplyReader.errorTable(in.lua(), "ERR " + text));
    }

    // ---- Replies. ----

    private static int errorReply(LuaArguments in) {
        if (in.count() != 1 || !(in.get(1) instanceof LuaString argument)) {
            return in.answer(
                    ReplyReader.errorTable(in.lua(), "ERR wrong number or type of arguments"));
        }
        String text = argument.toString();
        if (text.startsWith("-")) text = text.substring(1);
        int space = text.indexOf(' ');
        String message = space < 0 ? text : text.substring(space + 1);
        String code = space < 0 ? "ERR" : text.substring(0, space);
        return in.answer(
                ReplyReader.errorTable(
                        in.lua(), code + " " + message.replaceAll("^[\r\n]+|[\r\n]+$", "")));
    }

    private static int statusReply(LuaArguments in) {
        if (in.count() != 1 || !(in.get(1) instanceof LuaString text)) {
            return in.answer(
                    ReplyReader.errorTable(in.lua(), "ERR wrong number or type of arguments"));
        }
        var status = in.lua().newTable();
        status.put(LuaString.of("ok"), text);
        return in.answer(status);
    }

    private static int sha1(LuaArguments in) {
        if (in.count() != 1) throw luaError(in, "wrong number of arguments");
        var text = Types.toLuaString(in.get(1));
        return in.answer(sha1(text == null ? new byte[0] : text.bytes()));
    }

    static String sha1(byte[] text) {
        try {
            return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-1").digest(text));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("this JDK does not support SHA-1", e);
        }
    }

    // ---- The log. ----

    private int log(LuaArguments in) {
        int count = in.count();
        if (count < 2) throw luaError(in, "redis.log() requires two arguments or more.");
        Double level = Types.toNumber(in.get(1));
        if (level == null) throw luaError(in, "First argument must be a number (log level).");
        if (level < 0 || level.intValue() >= LEVELS.length) {
            throw luaError(in, "Invalid debug level.");
        }
        var line = new StringBuilder();
        for (int i = 2; i <= count; i++) {
            var text = Types.toLuaString(in.get(i));
            if (text == null) continue;
            if (i > 2) line.append(' ');
            line.append(new String(text.bytes(), java.nio.charset.StandardCharsets.UTF_8));
        }
        log.log(LEVELS[level.intValue()], line.toString());
        return 0;
    }
}
