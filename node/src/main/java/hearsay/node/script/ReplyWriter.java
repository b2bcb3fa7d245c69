package hearsay.node.script;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import hearsay.node.lua.LuaArguments;
import hearsay.node.lua.LuaTable;
import hearsay.node.lua.text.LuaString;
import hearsay.node.resp.Replies;
import org.jspecify.annotations.Nullable;

/// Converts a script's return value to a reply.
///
/// Source: Redis documentation, "Lua to RESP type conversion".
final class ReplyWriter {

    /// Listener for errors in a program's return value.
    interface ErrorListener {
        /// @param isCounted true if the error came from a command and is already in the statistics
        void onError(String error, boolean isCounted);
    }

    private static final int MAX_DEPTH = 1_000;

    private final Replies out;
    private final int protocol;
    private final ErrorListener errorListener;
    private int depth;

    /// @param protocol the RESP version that the script selected
    ReplyWriter(Replies out, int protocol, ErrorListener errorListener) {
        this.errorListener = errorListener;
        this.out = out;
        this.protocol = protocol;
    }

    void write(@Nullable Object value) {
        switch (value) {
            case LuaString string -> out.bulk(string.bytes());
            case Double number -> out.integer(LuaArguments.truncated(number));
            case Boolean bool -> {
                if (protocol == 3) out.bool(bool);
                else if (bool) out.integer(1);
                else out.nil();
            }
            case LuaTable table -> writeNested(table);
            case null, default -> out.nil();
        }
    }

    private void writeNested(LuaTable table) {
        if (++depth > MAX_DEPTH) out.error("ERR reached lua stack limit");
        else writeTable(table);
        depth--;
    }

    private static @Nullable Object field(LuaTable table, String name) {
        return table.get(LuaString.of(name));
    }

    private void writeTable(LuaTable table) {
        if (field(table, "err") instanceof LuaString error) {
            out.error(error.toString());
            errorListener.onError(
                    error.toString(), table.get(ScriptErrors.IGNORE_ERROR_STATS) == Boolean.TRUE);
        } else if (field(table, "ok") instanceof LuaString status) {
            out.status(toSingleLine(status));
        } else if (field(table, "double") instanceof Double number) {
            out.number(number);
        } else if (field(table, "big_number") instanceof LuaString digits) {
            out.bigNumber(toSingleLine(digits));
        } else if (field(table, "verbatim_string") instanceof LuaTable verbatim
                && field(verbatim, "format") instanceof LuaString format
                && field(verbatim, "string") instanceof LuaString text) {
            out.verbatim(format.toString(), new String(text.bytes(), ISO_8859_1));
        } else if (field(table, "map") instanceof LuaTable map) {
            writeMap(map);
        } else if (field(table, "set") instanceof LuaTable set) {
            set(set);
        } else {
            writeArray(table);
        }
    }

    private static String toSingleLine(LuaString text) {
        return text.toString().replace('\r', ' ').replace('\n', ' ');
    }

    private void writeMap(LuaTable map) {
        int mark = out.mark();
        int[] pairCount = {0};
        map.forEach((key, value) -> {
            write(key);
            write(value);
            pairCount[0]++;
        });
        out.finishMap(mark, pairCount[0]);
    }

    private void set(LuaTable set) {
        int mark = out.mark();
        int[] memberCount = {0};
        set.forEach((key, _) -> {
            write(key);
            memberCount[0]++;
        });
        out.finishSet(mark, memberCount[0]);
    }

    /// Writes a table as an array, up to its first nil.
    private void writeArray(LuaTable list) {
        int mark = out.mark();
        int length = 0;
        for (Object item = list.get(1); item != null; item = list.get(length + 1)) {
            write(item);
            length++;
        }
        out.finishArray(mark, length);
    }
}
