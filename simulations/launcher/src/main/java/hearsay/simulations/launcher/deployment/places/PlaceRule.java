package hearsay.simulations.launcher.deployment.places;

import hearsay.simulations.launcher.deployment.Address;
import java.util.List;

/// One row of a places file.
///
/// @param pattern a host, `host:port`, a pattern with `*`, or a CIDR block; in lower case
/// @param pod the pod's name, with `.namespace` if the table shows it; otherwise empty
/// @param machine empty if each matching host is a machine of its own
/// @param zone empty if the row has none
record PlaceRule(int line, String text, String pattern, String pod, String machine, String zone) {

    static final int NO_MATCH = -1;

    private static final int ADDRESS_MATCH = 5000;
    private static final int HOST_MATCH = 4000;
    private static final int NAME_MATCH = 3000;
    private static final int IPV4_BITS = 32;

    /// Returns how specifically this rule matches, so that the order of the rows does not matter.
    int specificity(Address address) {
        int best = NO_MATCH;
        for (String host : List.of(address.host(), address.hostname()))
            if (!host.isEmpty()) best = Math.max(best, specificity(host, address.port()));
        return address.host().isEmpty() && pattern.equals(":" + address.port())
                ? ADDRESS_MATCH
                : best;
    }

    private int specificity(String host, int port) {
        if (pattern.equals(host + ":" + port)) return ADDRESS_MATCH;
        if (pattern.equals(host)) return HOST_MATCH;
        if (pattern.indexOf('*') >= 0)
            return matchesGlob(host) || matchesGlob(host + ":" + port)
                    ? pattern.replace("*", "").length()
                    : NO_MATCH;
        if (Address.isIpv4(host))
            return pattern.indexOf('/') >= 0 ? cidrSpecificity(host) : NO_MATCH;
        return matchesName(host) ? NAME_MATCH : NO_MATCH;
    }

    /// `redis-0.redis.shop.svc.cluster.local` is the pod `redis-0` in the namespace `shop`.
    private boolean matchesName(String host) {
        if (host.startsWith(pattern + ".") || pattern.startsWith(host + "."))
            return !pattern.isEmpty();
        if (pod.isEmpty()) return false;
        String[] parts = pod.split("\\.", 2);
        boolean isOtherNamespace =
                parts.length == 2
                        && host.contains(".svc")
                        && !host.contains("." + parts[1] + ".svc");
        return (host.equals(parts[0]) || host.startsWith(parts[0] + ".")) && !isOtherNamespace;
    }

    private boolean matchesGlob(String text) {
        String[] parts = pattern.split("\\*", -1);
        if (!text.startsWith(parts[0])) return false;
        int index = parts[0].length();
        for (int i = 1; i < parts.length - 1; i++) {
            index = text.indexOf(parts[i], index);
            if (index < 0) return false;
            index += parts[i].length();
        }
        String last = parts[parts.length - 1];
        return text.length() - index >= last.length() && text.endsWith(last);
    }

    private int cidrSpecificity(String host) {
        String[] parts = pattern.split("/", 2);
        if (!Address.isIpv4(parts[0]) || !parts[1].matches("\\d\\d?")) return NO_MATCH;
        int prefixLength = Math.min(IPV4_BITS, Integer.parseInt(parts[1]));
        return (ipv4ToLong(host) ^ ipv4ToLong(parts[0])) >> (IPV4_BITS - prefixLength) == 0
                ? prefixLength
                : NO_MATCH;
    }

    private static long ipv4ToLong(String ip) {
        long bits = 0;
        for (String octet : ip.split("\\.", -1)) bits = bits << 8 | Integer.parseInt(octet);
        return bits;
    }
}
