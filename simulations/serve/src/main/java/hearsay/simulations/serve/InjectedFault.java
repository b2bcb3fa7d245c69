package hearsay.simulations.serve;

import hearsay.simulations.faults.fault.ClientFaultSyntax;
import hearsay.simulations.testkit.group.GroupNemesis;
import hearsay.simulations.testkit.hosting.TestDoubt;
import java.util.Optional;
import java.util.OptionalLong;

/// A fault that has been injected over HTTP, whether or not it is still active.
///
/// @param isOptional whether it may go unmatched without being reported
record InjectedFault(int id, GroupNemesis.Injected fault, boolean isOptional) {

    /// Returns the number of hits; empty for `heal`, which needs none.
    OptionalLong appliedCount() {
        return fault.request().keyword().equals("heal")
                ? OptionalLong.empty()
                : OptionalLong.of(fault.hits());
    }

    /// Returns whether the fault should have had an effect, but has not.
    boolean isUnmatched() {
        return !isOptional && appliedCount().equals(OptionalLong.of(0));
    }

    /// Returns whether the fault must have an effect also in a program that is not a test. This
    /// holds for the faults that wait for a command or a message.
    boolean isRequired() {
        String keyword = fault.request().keyword();
        return !isOptional && (ClientFaultSyntax.isKeyword(keyword) || keyword.equals("drop"));
    }

    /// Returns the explanation for a fault that is unmatched.
    String reason() {
        return "It had no effect, because %s. If that is expected, inject it with the option 'optional'."
                .formatted(fault.whyNoHits());
    }

    /// Explains why a fault that had an effect may not have tested the application.
    Optional<TestDoubt> doubt() {
        return isOptional || appliedCount().orElse(0) == 0
                ? Optional.empty()
                : fault.watch().doubt();
    }

    boolean followsLastCommand() {
        return fault.watch().followsLastCommand();
    }
}
