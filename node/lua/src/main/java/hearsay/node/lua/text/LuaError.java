package hearsay.node.lua.text;

import org.jspecify.annotations.Nullable;

/// An error of a program, on its way to the function that catches it with `pcall`.
@SuppressWarnings("serial") // It is never sent.
public final class LuaError extends RuntimeException {

    private final @Nullable Object value;
    private final @Nullable Place place;

    /// Where a program was when it failed.
    ///
    /// @param source the name of the chunk
    /// @param line -1 outside Lua
    public record Place(LuaString source, int line) {}

    /// @param value what the program threw: mostly a string
    /// @param place null for an error that has none, such as one of syntax
    public LuaError(@Nullable Object value, @Nullable Place place) {
        super(null, null, false, false);
        this.value = value;
        this.place = place;
    }

    /// The same error, at a place.
    public LuaError at(Place newPlace) {
        return new LuaError(value, newPlace);
    }

    public @Nullable Object value() {
        return value;
    }

    public @Nullable Place place() {
        return place;
    }

    @Override
    public String getMessage() {
        return value instanceof Double number ? NumberText.text(number) : String.valueOf(value);
    }
}
