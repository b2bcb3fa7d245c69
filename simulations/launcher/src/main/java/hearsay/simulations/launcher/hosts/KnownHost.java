package hearsay.simulations.launcher.hosts;

import hearsay.simulations.launcher.machines.JsonSerializable;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;

/// A machine that runs an agent, as known to the other hosts.
///
/// @param name one or more letters
record KnownHost(String name, HostAddress address) implements JsonSerializable {

    /// Orders by name: a, b, … z, aa, ab.
    static final Comparator<KnownHost> ORDER =
            Comparator.comparing((KnownHost host) -> host.name.length())
                    .thenComparing(KnownHost::name)
                    .thenComparing(host -> host.address.toString());

    private static final String LETTERS = "abcdefghijklmnopqrstuvwxyz";

    /// Formats the hosts, one per line.
    static String format(List<KnownHost> hosts) {
        return hosts.stream()
                .map(host -> host.name + " " + host.address + "\n")
                .collect(Collectors.joining());
    }

    static List<KnownHost> parse(String text) {
        return text.lines()
                .map(line -> line.split(" ", 2))
                .map(fields ->
                        new KnownHost(fields[0], HostAddress.parse(fields[fields.length - 1])))
                .toList();
    }

    /// Returns the first name in the sequence a, b, … that is not taken.
    static String firstUnusedName(List<String> taken) {
        for (int i = 0; ; i++) {
            String name = name(i);
            if (!taken.contains(name)) return name;
        }
    }

    private static String name(int number) {
        int radix = LETTERS.length();
        String last = LETTERS.substring(number % radix, number % radix + 1);
        return number < radix ? last : name(number / radix - 1) + last;
    }
}
