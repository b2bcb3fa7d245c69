package hearsay.simulations.launcher.hosts;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// An agent's join tokens. Each admits a single machine, within an hour of being issued. Used and
/// expired ones are remembered, to give a helpful error.
final class JoinTokens {

    static final Duration LIFETIME = Duration.ofHours(1);

    /// More machines than this are not expected to join during an agent's lifetime.
    private static final int MAX_REMEMBERED = 1000;

    sealed interface Status {}

    record Valid(Instant expiry) implements Status {}

    record Used(String host) implements Status {}

    record Expired() implements Status {}

    record Unknown() implements Status {}

    private final Supplier<JoinToken> generator;
    private final InstantSource clock;

    /// By secret, oldest first.
    private final Map<String, Status> issued = new LinkedHashMap<>();

    private @Nullable JoinToken current;

    JoinTokens(Supplier<JoinToken> generator, InstantSource clock) {
        this.generator = generator;
        this.clock = clock;
    }

    /// Returns a token that is valid for at least half of the lifetime.
    synchronized JoinToken current() {
        Instant now = clock.instant();
        if (current != null
                && status(current.secret()) instanceof Valid(var expiry)
                && now.plus(LIFETIME.dividedBy(2)).isBefore(expiry)) return current;
        current = generator.get();
        issued.put(current.secret(), new Valid(now.plus(LIFETIME)));
        if (issued.size() > MAX_REMEMBERED) issued.remove(issued.keySet().iterator().next());
        return current;
    }

    synchronized Status status(String secret) {
        Status status = issued.getOrDefault(secret, new Unknown());
        boolean hasExpired =
                status instanceof Valid(var expiry) && !clock.instant().isBefore(expiry);
        return hasExpired ? new Expired() : status;
    }

    /// Consumes the token to admit `host`.
    ///
    /// @return false if the token is no longer valid
    synchronized boolean consume(String secret, String host) {
        if (!(status(secret) instanceof Valid)) return false;
        issued.put(secret, new Used(host));
        return true;
    }
}
