package hearsay.simulations.console;

import java.nio.file.Path;

/// The directory for Hearsay's persistent state, excluding caches.
public final class StateDirectory {

    private StateDirectory() {}

    public static Path path() {
        String xdgStateHome = System.getenv().getOrDefault("XDG_STATE_HOME", "");
        Path base =
                xdgStateHome.startsWith("/")
                        ? Path.of(xdgStateHome)
                        : Path.of(System.getProperty("user.home"), ".local", "state");
        return base.resolve("hearsay");
    }
}
