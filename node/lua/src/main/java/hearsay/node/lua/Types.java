package hearsay.node.lua;

import hearsay.node.lua.text.LuaString;
import hearsay.node.lua.text.NumberReader;
import hearsay.node.lua.text.NumberText;
import org.jspecify.annotations.Nullable;

/// Lua's types and their Java representations:
///
/// | Lua | Java |
/// |---|---|
/// | nil | null |
/// | boolean | `Boolean` |
/// | number | `Double` |
/// | string | [LuaString] |
/// | table, function, thread, userdata | a subclass of [LuaObject] for each |
public final class Types {

    private Types() {}

    public static String nameOf(@Nullable Object value) {
        return switch (value) {
            case null -> "nil";
            case Boolean _ -> "boolean";
            case Double _ -> "number";
            case LuaString _ -> "string";
            case LuaObject object -> object.typeName();
            default -> throw new IllegalArgumentException("not a Lua value: " + value.getClass());
        };
    }

    /// Returns true for every value except nil and false.
    public static boolean isTrue(@Nullable Object value) {
        return value != null && value != Boolean.FALSE;
    }

    /// Returns whether two values are equal, ignoring metatables.
    public static boolean areSame(@Nullable Object a, @Nullable Object b) {
        if (a == b) return !(a instanceof Double number) || !number.isNaN();
        if (a instanceof LuaString x) return b instanceof LuaString y && x.isSame(y);
        // Not Double.equals, which distinguishes 0 from -0.
        return a instanceof Double x && b instanceof Double y && x.doubleValue() == y.doubleValue();
    }

    /// Coerces a string or number to a string.
    ///
    /// @return null for other types
    public static @Nullable LuaString toLuaString(@Nullable Object value) {
        if (value instanceof LuaString string) return string;
        return value instanceof Double number ? NumberText.of(number) : null;
    }

    /// Coerces a number or numeric string to a number.
    ///
    /// @return null for anything else
    public static @Nullable Double toNumber(@Nullable Object value) {
        if (value instanceof Double number) return number;
        return value instanceof LuaString string ? NumberReader.read(string) : null;
    }
}
