package hearsay.simulations.faults.testbed;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/// A fault that has been applied.
///
/// @param undo ends the fault
/// @param heal ends the fault for `heal`; usually the same
/// @param hits counts what the fault has affected so far: commands, messages, connections, file
///   operations or nodes
/// @param whyNoHits explains a count of 0, as a clause that completes "It had no effect, because"
/// @param operation present for a procedure that takes time
public record Effect(
        Runnable undo,
        Runnable heal,
        LongSupplier hits,
        Supplier<String> whyNoHits,
        Optional<Supplier<OperationState>> operation) {

    private static final Runnable NOTHING = () -> {};

    public Effect(Runnable undo, Runnable heal, LongSupplier hits, Supplier<String> whyNoHits) {
        this(undo, heal, hits, whyNoHits, Optional.empty());
    }

    public Effect(Runnable undo, LongSupplier hits, String whyNoHits) {
        this(undo, undo, hits, () -> whyNoHits);
    }

    /// Returns an effect that counts as one hit, for a runtime that cannot count them.
    public static Effect uncounted(Runnable undo) {
        return new Effect(undo, () -> 1, "");
    }

    /// Returns an effect that has no undo.
    public static Effect done(LongSupplier hits, String whyNoHits) {
        return new Effect(NOTHING, hits, whyNoHits);
    }

    /// Returns an effect that has no undo, and whose result is known only later.
    public static Effect done(LongSupplier hits, Supplier<String> whyNoHits) {
        return new Effect(NOTHING, NOTHING, hits, whyNoHits);
    }

    /// Returns the effect of an action that is complete, and has hit one thing.
    public static Effect done() {
        return uncounted(NOTHING);
    }

    public static Effect none(String why) {
        return done(() -> 0, why);
    }

    /// Applies a fault to each of at least one node.
    public static Effect onEach(List<Integer> ports, Function<Integer, Effect> fault) {
        return all(ports.stream().map(fault).toList());
    }

    /// Returns the combination of several effects, which has the explanation of the first.
    public static Effect all(List<Effect> effects) {
        return new Effect(
                () -> effects.forEach(effect -> effect.undo.run()),
                () -> effects.forEach(effect -> effect.heal.run()),
                () -> effects.stream().mapToLong(effect -> effect.hits.getAsLong()).sum(),
                effects.getFirst().whyNoHits);
    }

    /// Returns a copy that is ended by another action.
    public Effect withUndo(Runnable action) {
        return new Effect(action, action, hits, whyNoHits);
    }

    public Effect asOperation(Supplier<OperationState> state) {
        return new Effect(undo, heal, hits, whyNoHits, Optional.of(state));
    }
}
