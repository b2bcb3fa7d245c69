package hearsay.client.demonstration;

import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// A property that must hold across all workers, checked against the history that they recorded.
public interface Promise {

    /// Returns the promise as a sentence, such as `No two workers ever held the lock at once.`
    String says();

    /// Returns the violations in a history.
    ///
    /// @param entries the entries of all workers, ordered by start time
    List<Breach> breaches(List<Entry> entries);

    /// Returns the measurements taken by the check, keyed by their label in the metrics table, such
    /// as `most requests passed within 10s`.
    default Map<String, Long> metrics(List<Entry> entries) {
        return Map.of();
    }

    /// Returns the disturbances that excuse a violation. An excused violation is reported, but does
    /// not count as an invariant violation. By default nothing is excused.
    default Set<Disturbance> exceptions() {
        return Set.of();
    }

    /// Returns whether this promise is an invariant. If it only describes the usual behaviour,
    /// violations are reported but do not count as invariant violations.
    default boolean isInvariant() {
        return true;
    }

    /// Returns this promise with every disturbance excused, limiting it to what Redis can
    /// guarantee.
    default Promise unlessDisturbed() {
        return unless(EnumSet.allOf(Disturbance.class));
    }

    /// Returns this promise with the given disturbances excused.
    default Promise unless(Set<Disturbance> exceptions) {
        return new Excepted(this, Set.copyOf(exceptions));
    }

    /// @param exceptions the disturbances that excuse a violation
    record Excepted(Promise promise, Set<Disturbance> exceptions) implements Promise {

        @Override
        public String says() {
            return promise.says();
        }

        @Override
        public List<Breach> breaches(List<Entry> entries) {
            return promise.breaches(entries);
        }

        @Override
        public Map<String, Long> metrics(List<Entry> entries) {
            return promise.metrics(entries);
        }

        @Override
        public boolean isInvariant() {
            return promise.isInvariant();
        }
    }
}
