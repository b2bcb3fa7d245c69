package hearsay.simulations.launcher.deployment.input;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/// The name and value pairs of one entry in a reply.
///
/// @param end the index of the first word after the entry
record Fields(Map<String, String> values, int end) {

    private static final Pattern COMPOUND_NAME = Pattern.compile("[a-z0-9]++(?:-[a-z0-9]++){1,8}");
    private static final Set<String> MAY_BE_EMPTY =
            Set.of("runid", "ip", "endpoint", "hostname", "availability-zone");

    /// Reads pairs until a name repeats or a word is not a name.
    ///
    /// @param names the known names. Others are accepted if they contain a hyphen, so that fields
    ///   of future versions do not end the entry.
    static Fields read(LineTokens tokens, int start, Set<String> names) {
        Map<String, String> values = new LinkedHashMap<>();
        int index = start;
        while (tokens.isSameOutput(start, index + 1)) {
            String name = tokens.get(index);
            boolean isName = names.contains(name) || COMPOUND_NAME.matcher(name).matches();
            if (!isName || values.containsKey(name)) break;
            String next = tokens.get(index + 1);
            boolean isEmpty = MAY_BE_EMPTY.contains(name) && names.contains(next);
            values.put(name, isEmpty ? "" : next);
            index += isEmpty ? 1 : 2;
        }
        return new Fields(values, index);
    }

    String get(String name) {
        return values.getOrDefault(name, "");
    }
}
