package hearsay.node.resp;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Arrays;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

/// A text of named fields that is written again and again, such as a section of INFO.
///
/// The caller supplies every value each time, so the text is never stale. Only the encoding is
/// reused, for a field that equals the previous one at its position. That is cheap even before the
/// JIT has optimized it.
public final class FieldText {

    private static final LongFunction<String> INTEGER = Long::toString;

    private static final class Field {
        String name = "";
        long number;

        /// The value if it is text, otherwise the format of `number`.
        @Nullable Object source;

        byte[] encoded = EmptyArrays.BYTES;
        int offset;
    }

    private final String separator;
    private final String terminator;
    private Field[] fields = new Field[0];
    private int count;
    private byte[] bytes = EmptyArrays.BYTES;

    /// The number of fields in [#bytes], or -1 if one of them has changed its length.
    private int joinedCount;

    /// @param separator written between a name and its value
    /// @param terminator written after each value
    public FieldText(String separator, String terminator) {
        this.separator = separator;
        this.terminator = terminator;
    }

    /// Begins the next text.
    public void clear() {
        count = 0;
    }

    public void add(String name, long value) {
        add(name, value, INTEGER);
    }

    /// @param format must depend only on its argument
    public void add(String name, long value, LongFunction<String> format) {
        var field = next();
        if (field.number == value && field.source == format && name.equals(field.name)) return;
        encode(field, name, format.apply(value), format);
        field.number = value;
    }

    public void add(String name, String value) {
        var field = next();
        if (!value.equals(field.source) || !name.equals(field.name))
            encode(field, name, value, value);
    }

    /// Returns the text in UTF-8. The array is valid until the next text begins.
    public byte[] toBytes() {
        if (joinedCount == count) return bytes;
        joinedCount = count;
        int length = 0;
        for (int i = 0; i < count; i++) length += fields[i].encoded.length;
        bytes = new byte[length];
        for (int i = 0, offset = 0; i < count; i++) {
            var encoded = fields[i].encoded;
            System.arraycopy(encoded, 0, bytes, offset, encoded.length);
            fields[i].offset = offset;
            offset += encoded.length;
        }
        return bytes;
    }

    private Field next() {
        if (count == fields.length) grow();
        return fields[count++];
    }

    private void grow() {
        fields = Arrays.copyOf(fields, count + count / 2 + 4);
        for (int i = count; i < fields.length; i++) fields[i] = new Field();
    }

    private void encode(Field field, String name, String value, Object source) {
        var encoded = (name + separator + value + terminator).getBytes(UTF_8);
        if (count <= joinedCount && encoded.length == field.encoded.length) {
            System.arraycopy(encoded, 0, bytes, field.offset, encoded.length);
        } else {
            joinedCount = -1;
        }
        field.encoded = encoded;
        field.name = name;
        field.source = source;
    }
}
