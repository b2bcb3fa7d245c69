package hearsay.simulations.faults.fault;

import java.time.Duration;
import java.util.Locale;
import java.util.Optional;

/// The precautions that an operator takes at each step of a rolling restart.
///
/// @param failsOver whether a master hands over to a replica before it is stopped
/// @param waits whether the next step waits until all nodes have loaded and synced
/// @param timeout how long each wait may last; empty for a time that suits the size of the data
public record Runbook(boolean failsOver, boolean waits, Optional<Duration> timeout) {

    public static final Runbook NONE = new Runbook(false, false, Optional.empty());

    /// @param wait `on`, `off` or a timeout
    public static Runbook of(boolean failsOver, String wait) {
        String word = wait.strip().toLowerCase(Locale.ROOT);
        if (word.matches("on|yes|true|off|no|false"))
            return new Runbook(failsOver, word.matches("on|yes|true"), Optional.empty());
        Duration timeout = Quantities.parseDuration(word);
        ArgumentChecks.requirePositive("the timeout", timeout);
        return new Runbook(failsOver, true, Optional.of(timeout));
    }

    public String formatWait() {
        return timeout.map(Quantities::of).orElse(waits ? "on" : "off");
    }
}
