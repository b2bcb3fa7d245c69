package hearsay.gossip.model;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Normalizes numeric IP addresses, so that two spellings of one address never count as two nodes.
public final class Ip {

    private static final Pattern IPV6_PATTERN = Pattern.compile("[0-9a-fA-F:]*:[0-9a-fA-F:]*");
    private static final int V6_GROUPS = 8;

    private Ip() {}

    /// Returns the canonical form of `text`, or null if it is not a numeric address. Host names are
    /// not resolved.
    public static @Nullable String normalise(String text) {
        if (isV4(text)) return text;
        if (!IPV6_PATTERN.matcher(text).matches()) return null;
        try {
            return formatV6(InetAddress.getByName(text).getAddress());
        } catch (UnknownHostException _) {
            return null;
        }
    }

    /// Matches four numbers up to 255 without leading zeros. A Sentinel checks the address in every
    /// hello, which is too often for a regular expression.
    private static boolean isV4(String text) {
        int dots = 0;
        int number = -1;
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if (c == '.' && number >= 0) {
                dots++;
                number = -1;
                continue;
            }
            if (c < '0' || c > '9' || number == 0) return false;
            number = Math.max(0, number) * 10 + (c - '0');
            if (number > 255) return false;
        }
        return dots == 3 && number >= 0;
    }

    /// Formats an IPv6 address, replacing the longest run of zero groups with `::`.
    private static String formatV6(byte[] bytes) {
        var groups = new int[V6_GROUPS];
        for (int i = 0; i < V6_GROUPS; i++) {
            groups[i] = (bytes[2 * i] & 0xFF) << 8 | (bytes[2 * i + 1] & 0xFF);
        }
        int bestStart = -1;
        int bestLength = 1;
        for (int i = 0; i < V6_GROUPS; i++) {
            int length = 0;
            while (i + length < V6_GROUPS && groups[i + length] == 0) length++;
            if (length > bestLength) {
                bestStart = i;
                bestLength = length;
            }
        }
        var text = new StringBuilder();
        for (int i = 0; i < V6_GROUPS; i++) {
            if (i == bestStart) {
                text.append("::");
                i += bestLength - 1;
                continue;
            }
            if (!text.isEmpty() && text.charAt(text.length() - 1) != ':') text.append(':');
            text.append(Integer.toHexString(groups[i]));
        }
        return text.toString();
    }
}
