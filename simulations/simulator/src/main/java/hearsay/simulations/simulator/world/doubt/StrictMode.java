package hearsay.simulations.simulator.world.doubt;

import java.util.Locale;
import java.util.Set;
import java.util.stream.Stream;

/// In strict mode, every warning that is not accepted by its name makes an answer undecided. The
/// test kit reads the same variable and property.
public final class StrictMode {
    /// Any other value means strict, so that a typo cannot switch the checks off.
    private static final Set<String> OFF = Set.of("", "0", "false", "no", "off");

    private StrictMode() {}

    public static boolean isRequested() {
        return Stream.of(
                        System.getProperty("hearsay.strict", ""),
                        System.getenv().getOrDefault("HEARSAY_STRICT", ""))
                .anyMatch(value -> !OFF.contains(value.strip().toLowerCase(Locale.ROOT)));
    }
}
