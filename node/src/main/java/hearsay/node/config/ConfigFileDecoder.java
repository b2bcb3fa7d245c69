package hearsay.node.config;

/// Turns a configuration file into a byte string.
///
/// A byte-order mark is dropped. With it, redis-server fails on the first line and prints a line
/// that looks correct. If lines end only in carriage returns, these become line feeds; otherwise a
/// comment would run to the end of the file. All other bytes are unchanged.
public final class ConfigFileDecoder {

    private static final String BYTE_ORDER_MARK = ByteStrings.of("\uFEFF");

    private ConfigFileDecoder() {}

    public static String of(byte[] content) {
        String text = ByteStrings.of(content);
        if (text.startsWith(BYTE_ORDER_MARK)) text = text.substring(BYTE_ORDER_MARK.length());
        return text.indexOf('\n') < 0 ? text.replace('\r', '\n') : text;
    }
}
