package hearsay.simulations.simulator.answer;

import java.util.Collection;
import java.util.List;
import java.util.Locale;

/// Small pieces of English that many sentences share.
final class Words {
    private static final List<String> TIMES =
            List.of("once", "twice", "three times", "four times", "five times");

    private Words() {}

    static String times(int count) {
        return count <= TIMES.size() ? TIMES.get(count - 1) : count + " times";
    }

    static String capitalize(String text) {
        return text.substring(0, 1).toUpperCase(Locale.ROOT) + text.substring(1);
    }

    /// Returns `7000, 7001 and 7002`.
    static String list(Collection<String> names) {
        List<String> all = List.copyOf(names);
        if (all.size() == 1) return all.getFirst();
        return String.join(", ", all.subList(0, all.size() - 1)) + " and " + all.getLast();
    }

    /// Returns `1 write` or `1,200 writes`.
    static String counted(long count, String noun) {
        return String.format(Locale.ROOT, "%,d %s%s", count, noun, count == 1 ? "" : "s");
    }
}
