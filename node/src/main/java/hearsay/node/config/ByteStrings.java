package hearsay.node.config;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;

/// Converts between text and the byte strings (one character per byte) used for configuration.
public final class ByteStrings {

    private static final int ESCAPED_BYTE = 0xDC00;

    private ByteStrings() {}

    /// Decodes the bytes as UTF-8. A byte that is not part of a character becomes a lone surrogate,
    /// from which [#of(String)] restores it, so that a password of any bytes survives.
    ///
    /// Source: PEP 383.
    public static String toText(String byteString) {
        if (isAscii(byteString)) return byteString;
        var bytes = ByteBuffer.wrap(toBytes(byteString));
        var text = CharBuffer.allocate(bytes.remaining());
        var decoder = UTF_8.newDecoder();
        while (decoder.decode(bytes, text, true).isError())
            text.put((char) (ESCAPED_BYTE | (bytes.get() & 0xFF)));
        return text.flip().toString();
    }

    public static boolean isUtf8(String byteString) {
        return toText(byteString).codePoints().noneMatch(ByteStrings::isEscapedByte);
    }

    public static String of(String text) {
        return isAscii(text) ? text : of(encode(text));
    }

    /// Encodes a text as UTF-8, with the other bytes that [#toText] has kept.
    public static byte[] encode(String text) {
        if (isAscii(text)) return toBytes(text);
        var bytes = new ByteArrayOutputStream();
        for (int c : text.codePoints().toArray()) {
            if (isEscapedByte(c)) bytes.write(c);
            else bytes.writeBytes(Character.toString(c).getBytes(UTF_8));
        }
        return bytes.toByteArray();
    }

    public static String of(byte[] bytes) {
        return new String(bytes, ISO_8859_1);
    }

    public static byte[] toBytes(String byteString) {
        return byteString.getBytes(ISO_8859_1);
    }

    private static boolean isAscii(String text) {
        for (int i = 0; i < text.length(); i++) if (text.charAt(i) >= 0x80) return false;
        return true;
    }

    private static boolean isEscapedByte(int codePoint) {
        return (codePoint & ~0x7F) == (ESCAPED_BYTE | 0x80);
    }
}
