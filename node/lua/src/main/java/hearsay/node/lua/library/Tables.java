package hearsay.node.lua.library;

import hearsay.node.lua.Lua;
import hearsay.node.lua.LuaArguments;
import hearsay.node.lua.LuaTable;
import hearsay.node.lua.Types;
import hearsay.node.lua.text.LuaString;
import org.jspecify.annotations.Nullable;

/// The `table` library.
///
/// Source: the Lua 5.1 Reference Manual, "Table Manipulation".
public final class Tables {

    private Tables() {}

    public static void open(Lua lua) {
        LibraryTable.createGlobal(lua, "table", 9)
                .put("concat", Tables::concatenate)
                .put("foreach", Tables::forEach)
                .put("foreachi", Tables::forEachIndex)
                .put("getn", args -> args.answer((double) args.table(1).length()))
                .put("maxn", Tables::maxKey)
                .put("insert", Tables::insert)
                .put("remove", Tables::remove)
                .put("setn", Tables::setLength)
                .put("sort", TableSorter::sort);
    }

    /// Stores a value, raising an error if the table is read-only.
    static void put(LuaArguments args, LuaTable table, int key, @Nullable Object value) {
        if (table.isReadOnly()) {
            throw args.errorWith(LuaString.of("Attempt to modify a readonly table"));
        }
        table.put(key, value);
    }

    private static int forEachIndex(LuaArguments args) {
        var table = args.table(1);
        int length = table.length();
        var function = args.function(2);
        for (int i = 1; i <= length; i++) {
            Object result = args.call(function, (double) i, table.get(i));
            if (result != null) return args.answer(result);
        }
        return 0;
    }

    private static int forEach(LuaArguments args) {
        var table = args.table(1);
        var function = args.function(2);
        Object key = null;
        while (true) {
            Object next = table.keyAfter(key);
            if (next == null) return 0;
            Object result = args.call(function, next, table.get(next));
            if (result != null) return args.answer(result);
            key = next;
        }
    }

    private static int maxKey(LuaArguments args) {
        double[] max = {0};
        args.table(1)
                .forEach((key, _) -> {
                    if (key instanceof Double number) max[0] = Math.max(max[0], number);
                });
        return args.answer(max[0]);
    }

    private static int setLength(LuaArguments args) {
        args.table(1);
        throw args.error("'setn' is obsolete");
    }

    private static int insert(LuaArguments args) {
        var table = args.table(1);
        int end = table.length() + 1;
        int count = args.count();
        int position = end;
        if (count == 3) {
            position = args.index(2);
            if (position > end) end = position;
            args.lua().work(Math.max(end - position, 0) >> 2);
            for (int i = end; i > position; i--) put(args, table, i, table.get(i - 1));
        } else if (count != 2) {
            throw args.error("wrong number of arguments to 'insert'");
        }
        put(args, table, position, args.get(count));
        return 0;
    }

    private static int remove(LuaArguments args) {
        var table = args.table(1);
        int end = table.length();
        int position = args.index(2, end);
        if (position < 1 || position > end) return 0;
        Object removed = table.get(position);
        args.lua().work(end - position >> 2);
        for (int i = position; i < end; i++) put(args, table, i, table.get(i + 1));
        put(args, table, end, null);
        return args.answer(removed);
    }

    private static int concatenate(LuaArguments args) {
        var separator = args.string(2, LuaString.EMPTY);
        var table = args.table(1);
        int first = args.index(3, 1);
        int last = args.get(4) == null ? table.length() : args.index(4);
        var result = new ByteBuilder(args);
        for (long i = first; i <= last; i++) {
            args.lua().work(2);
            Object value = table.get((int) i);
            var text = Types.toLuaString(value);
            if (text == null) {
                throw args.error(
                        "invalid value (%s) at index %s in table for 'concat'"
                                .formatted(Types.nameOf(value), i));
            }
            result.add(text);
            if (i < last) result.add(separator);
        }
        return args.answer(result.toLuaString());
    }
}
