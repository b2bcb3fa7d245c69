package hearsay.simulations.simulator.judge.invariant;

/// An invariant that is checked in a run.
///
/// @param name a hyphenated name, such as `one-owner-per-slot`
/// @param description the invariant, stated in one sentence
public record Invariant(String name, String description, Severity severity) {

    /// Creates an invariant that must hold under any fault.
    public Invariant(String name, String description) {
        this(name, description, Severity.VIOLATION);
    }

    @Override
    public String toString() {
        return name;
    }
}
