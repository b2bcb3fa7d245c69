package hearsay.node.lua.library;

import hearsay.node.lua.Builtin;
import hearsay.node.lua.LuaState;
import hearsay.node.lua.LuaTable;
import hearsay.node.lua.text.LuaString;

/// Adds functions to a table, in the order that `pairs` shows.
final class LibraryTable {

    private final LuaTable table;

    private LibraryTable(LuaTable table) {
        this.table = table;
    }

    static LibraryTable in(LuaTable table) {
        return new LibraryTable(table);
    }

    /// A new table among the globals, with room for so many functions.
    static LibraryTable named(LuaState lua, String name, int size) {
        var table = new LuaTable(lua.memory(), 0, size);
        lua.globals().put(LuaString.of(name), table);
        return new LibraryTable(table);
    }

    LibraryTable with(String name, Builtin.Body body) {
        return with(name, new Builtin(body));
    }

    LibraryTable with(String name, Object value) {
        table.put(LuaString.of(name), value);
        return this;
    }

    /// For something that the host program adds: the order of `pairs` shows when a key was new.
    LibraryTable keepPlace(String name) {
        table.put(LuaString.of(name), null);
        return this;
    }

    LuaTable table() {
        return table;
    }
}
