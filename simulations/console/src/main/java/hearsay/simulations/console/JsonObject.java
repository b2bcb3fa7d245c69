package hearsay.simulations.console;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// A JSON object whose members keep their order, written by Jackson's streaming generator. An
/// `ObjectMapper` is not used, because loading it would slow down short commands.
///
/// A value is null, a string, a number, a boolean, an `int[]`, a collection, a map, a [Raw] or
/// another object.
public final class JsonObject {

    /// A value that is JSON text already.
    public record Raw(String json) {}

    static final JsonFactory FACTORY = new JsonFactory();

    private final Map<String, @Nullable Object> members = new LinkedHashMap<>();

    public JsonObject put(String name, @Nullable Object value) {
        members.put(name, value);
        return this;
    }

    /// Returns a read-only view of the members.
    public Map<String, @Nullable Object> members() {
        return Collections.unmodifiableMap(members);
    }

    public JsonObject putAll(JsonObject other) {
        members.putAll(other.members);
        return this;
    }

    /// Returns the object as one line of JSON.
    @Override
    public String toString() {
        return format(this);
    }

    /// Writes the object to a file, indented.
    public void writeTo(Path file) throws IOException {
        try (JsonGenerator json = FACTORY.createGenerator(Files.newBufferedWriter(file))) {
            write(this, json.useDefaultPrettyPrinter());
        } catch (IOException e) {
            throw FileException.ofWrite(file, e);
        }
    }

    /// Returns any value as one line of JSON.
    public static String format(Object value) {
        var text = new StringWriter();
        try (JsonGenerator json = FACTORY.createGenerator(text)) {
            write(value, json);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return text.toString();
    }

    static void write(@Nullable Object value, JsonGenerator json) throws IOException {
        switch (value) {
            case null -> json.writeNull();
            case JsonObject object -> write(object.members, json);
            case Map<?, ?> map -> {
                json.writeStartObject();
                for (var entry : map.entrySet()) {
                    json.writeFieldName(String.valueOf(entry.getKey()));
                    write(entry.getValue(), json);
                }
                json.writeEndObject();
            }
            case Collection<?> items -> {
                json.writeStartArray();
                for (var item : items) write(item, json);
                json.writeEndArray();
            }
            case int[] numbers -> json.writeArray(numbers, 0, numbers.length);
            case Double number -> json.writeNumber(number);
            case Number number -> json.writeNumber(number.toString());
            case Boolean flag -> json.writeBoolean(flag);
            case Raw(String text) -> json.writeRawValue(text);
            default -> json.writeString(value.toString());
        }
    }
}
