package hearsay.node.config;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;

/// Converts between text and the byte strings (one character per byte) used for configuration.
public final class ByteStrings {

    private ByteStrings() {}

    /// Decodes the bytes as UTF-8 or, if they are not valid UTF-8, as ISO 8859-1, which old files
    /// use.
    public static String toText(String byteString) {
        if (isAscii(byteString)) return byteString;
        try {
            return decodeUtf8(byteString);
        } catch (CharacterCodingException _) {
            return byteString;
        }
    }

    public static boolean isUtf8(String byteString) {
        try {
            var _ = decodeUtf8(byteString);
            return true;
        } catch (CharacterCodingException _) {
            return false;
        }
    }

    public static String of(String text) {
        return new String(text.getBytes(UTF_8), ISO_8859_1);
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

    private static String decodeUtf8(String byteString) throws CharacterCodingException {
        var bytes = ByteBuffer.wrap(byteString.getBytes(ISO_8859_1));
        return UTF_8.newDecoder().decode(bytes).toString();
    }
}
