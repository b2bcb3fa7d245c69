package hearsay.simulations.simulator.load.pattern;

import hearsay.client.demonstration.Demonstration;
import hearsay.client.demonstration.Never;
import hearsay.client.demonstration.Promise;
import hearsay.client.demonstration.Settings;
import hearsay.client.demonstration.Worker;
import hearsay.client.pattern.Sessions;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/// Demonstrates sessions: users log in, return a few times, log out, and check whether their cookie
/// still works.
public final class SessionsDemo implements Demonstration {

    private static final String NAME = "session";
    private static final String SESSION_LOST_LABEL = "finds no session";
    private static final String SESSION_RESURRECTED_LABEL = "finds a session that had ended";

    private final Duration idleTimeout;

    /// Settings: `idle` is the idle timeout of a session.
    public SessionsDemo(Settings settings) {
        idleTimeout = settings.duration("idle", Duration.ofMinutes(30));
    }

    @Override
    public void work(Worker worker) {
        var world = worker.world();
        var sessions = new Sessions(worker.redis(), world, NAME, idleTimeout);
        var id = sessions.begin(Map.of("user", "user " + worker.number()));
        worker.notes("logs in", NAME, 0);
        long loginNanos = world.nanoTime();
        for (int visit = 0; visit < 3; visit++) {
            world.sleep(Duration.ofMillis(world.random().nextLong(1_000)));
            if (sessions.find(id).isPresent()) continue;
            worker.notes(SESSION_LOST_LABEL, NAME, (world.nanoTime() - loginNanos) / 1_000_000);
            return;
        }
        sessions.end(id);
        worker.notes("logs out", NAME, 0);
        long logoutNanos = world.nanoTime();
        for (int visit = 0; visit < 3; visit++) {
            world.sleep(Duration.ofMillis(world.random().nextLong(1_000)));
            if (sessions.find(id).isEmpty()) continue;
            worker.notes(
                    SESSION_RESURRECTED_LABEL, NAME, (world.nanoTime() - logoutNanos) / 1_000_000);
            return;
        }
    }

    @Override
    public List<Promise> promises() {
        return List.of(
                new Never(
                                SESSION_LOST_LABEL,
                                Duration.ZERO,
                                "Each session was there until its user logged out.",
                                "A session was lost")
                        .unlessDisturbed(),
                new Never(
                                SESSION_RESURRECTED_LABEL,
                                Duration.ZERO,
                                "No session was found after its user had logged out.",
                                "A session that had ended was found again")
                        .unlessDisturbed());
    }
}
