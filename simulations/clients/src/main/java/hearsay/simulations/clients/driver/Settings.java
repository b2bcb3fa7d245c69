package hearsay.simulations.clients.driver;

/// The configuration with which a driver creates its client.
public enum Settings {
    DEFAULTS,
    /// The shortest configuration that does best.
    TUNED
}
