package hearsay.simulations.launcher.machines;

/// Marks a message or event that Akka serializes with Jackson. No other class is deserialized.
public interface JsonSerializable {}
