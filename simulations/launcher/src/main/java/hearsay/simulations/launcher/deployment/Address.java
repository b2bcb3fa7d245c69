package hearsay.simulations.launcher.deployment;

import hearsay.simulations.console.ShellQuoting;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/// The address at which clients reach a member.
///
/// @param host an IP address or a name; empty if the input does not show it
/// @param hostname the name that the member announces in addition to its IP address, or empty
/// @param isTlsOnly whether the port is known to need TLS
public record Address(String host, int port, String hostname, boolean isTlsOnly) {

    public static final Address UNKNOWN = new Address("", 0);

    private static final Set<String> LOCAL_HOSTS = Set.of("localhost", "127.0.0.1", "::1");
    private static final Pattern IPV4 = Pattern.compile("\\d{1,3}(\\.\\d{1,3}){3}");
    private static final Pattern PORT = Pattern.compile("\\d{1,5}");

    public Address {
        if (host.startsWith("[") && host.endsWith("]")) host = host.substring(1, host.length() - 1);
        host = host.toLowerCase(Locale.ROOT);
        hostname = hostname.toLowerCase(Locale.ROOT);
    }

    public Address(String host, int port) {
        this(host, port, "", false);
    }

    /// Parses `host:port`.
    public static Optional<Address> parse(String text) {
        int colon = text.lastIndexOf(':');
        return colon < 0
                ? Optional.empty()
                : of(text.substring(0, colon), text.substring(colon + 1));
    }

    public static Optional<Address> of(String host, String port) {
        if (!PORT.matcher(port).matches() || Integer.parseInt(port) > 65_535)
            return Optional.empty();
        return Optional.of(new Address(host, Integer.parseInt(port)));
    }

    public static boolean isIpv4(String text) {
        return IPV4.matcher(text).matches();
    }

    public boolean isIp() {
        return isIpv4(host) || host.contains(":");
    }

    /// Returns true if the host means "this machine", and so does not identify a particular one.
    public boolean isLocalhost() {
        return LOCAL_HOSTS.contains(host);
    }

    public boolean hasName(String name) {
        return !name.isEmpty() && (name.equalsIgnoreCase(host) || name.equalsIgnoreCase(hostname));
    }

    public boolean matches(Address other) {
        return port == other.port && (hasName(other.host) || hasName(other.hostname));
    }

    public Address withHost(String other) {
        return new Address(other, port, hostname, isTlsOnly);
    }

    /// Returns a redis-cli command prefix that connects to this address.
    public String redisCliPrefix() {
        return "redis-cli -h %s -p %s%s"
                .formatted(
                        host.isEmpty() ? "HOST" : ShellQuoting.quote(host),
                        port == 0 ? "PORT" : port,
                        isTlsOnly ? " --tls" : "");
    }

    @Override
    public String toString() {
        return host + ":" + port;
    }
}
