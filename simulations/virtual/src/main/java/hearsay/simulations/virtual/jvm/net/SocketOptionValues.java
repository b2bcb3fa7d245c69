package hearsay.simulations.virtual.jvm.net;

import java.net.SocketOption;
import java.net.StandardSocketOptions;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import jdk.net.ExtendedSocketOptions;

/// The options of one socket. Only those of [KeepAlive] affect the simulated network, which has no
/// Nagle algorithm and fixed buffer sizes.
final class SocketOptionValues {

    /// The defaults on Linux.
    private static final Map<SocketOption<?>, Object> DEFAULTS =
            Map.ofEntries(
                    Map.entry(StandardSocketOptions.TCP_NODELAY, false),
                    Map.entry(StandardSocketOptions.SO_KEEPALIVE, false),
                    Map.entry(StandardSocketOptions.SO_REUSEADDR, false),
                    Map.entry(StandardSocketOptions.SO_REUSEPORT, false),
                    Map.entry(StandardSocketOptions.SO_LINGER, -1),
                    Map.entry(StandardSocketOptions.SO_SNDBUF, 43_520),
                    Map.entry(StandardSocketOptions.SO_RCVBUF, 65_536),
                    Map.entry(StandardSocketOptions.IP_TOS, 0),
                    Map.entry(ExtendedSocketOptions.TCP_KEEPIDLE, 7_200),
                    Map.entry(ExtendedSocketOptions.TCP_KEEPINTERVAL, 75),
                    Map.entry(ExtendedSocketOptions.TCP_KEEPCOUNT, 9),
                    Map.entry(ExtendedSocketOptions.TCP_QUICKACK, true));

    static final Set<SocketOption<?>> SUPPORTED = DEFAULTS.keySet();

    private final Map<String, Object> valuesByName = new HashMap<>(); // never iterated

    <T> void set(SocketOption<T> option, T value) {
        requireSupported(option);
        valuesByName.put(option.name(), value);
    }

    <T> T get(SocketOption<T> option) {
        requireSupported(option);
        Object value = valuesByName.getOrDefault(option.name(), DEFAULTS.get(option));
        return option.type().cast(Objects.requireNonNull(value));
    }

    private static void requireSupported(SocketOption<?> option) {
        if (!SUPPORTED.contains(option))
            throw new UnsupportedOperationException("'" + option + "' not supported");
    }
}
