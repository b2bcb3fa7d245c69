package hearsay.simulations.serve;

import hearsay.simulations.faults.fault.ClientFaultSyntax;
import hearsay.simulations.faults.fault.InvalidFaultException;
import hearsay.simulations.faults.fault.LiveTargetResolver;
import hearsay.simulations.faults.syntax.FaultRequest;
import hearsay.simulations.faults.syntax.ImmediateFault;
import hearsay.simulations.faults.testbed.RuntimeKind;
import hearsay.simulations.serve.http.ApiException;
import hearsay.simulations.serve.http.Fields;
import hearsay.simulations.testkit.group.GroupNemesis;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.UnaryOperator;

/// The faults of one group, with their IDs. Thread-safe.
final class FaultRegistry {

    /// Limit for the faults of a group, including those that have ended.
    static final int MAX_FAULTS = 10_000;

    private static final Duration MAX_DURATION = Duration.ofDays(1);

    /// Limit for the text of a fault, which is kept until its group is removed.
    private static final int MAX_LENGTH = 4096;

    private final GroupNemesis nemesis;

    /// In the order of their IDs, which count from 1.
    private final List<InjectedFault> faults = new CopyOnWriteArrayList<>();

    FaultRegistry(GroupNemesis nemesis) {
        this.nemesis = nemesis;
    }

    /// Builds the parsers' tables, which would otherwise delay the first fault of each kind.
    static void prepareParsers() {
        ClientFaultSyntax.parse("drop-reply", Map.of("command", "INCR"));
        ImmediateFault.parse("clock-jump", Map.of("by", "1s"));
        LiveTargetResolver.parse(List.of("master of slot 0"));
    }

    /// @throws ApiException if the fault is invalid, or not possible in this group
    /// @throws IllegalStateException if the state of a node does not allow it
    InjectedFault inject(Fields fields) throws InterruptedException {
        String keyword = fields.requiredText("fault", "a keyword such as drop-reply or crash");
        Optional<String> target = fields.text("target");
        Optional<Duration> duration = fields.duration("for", MAX_DURATION);
        boolean isOptional = fields.flag("optional", false);
        var request = new FaultRequest(keyword, target, fields.remaining(), duration);
        if (request.format(UnaryOperator.identity()).length() > MAX_LENGTH)
            throw ApiException.invalid(
                    "body", "expected a fault of at most " + MAX_LENGTH + " characters");
        if (faults.size() >= MAX_FAULTS)
            throw ApiException.conflict(
                    "A group takes at most %s faults. Create a new group.".formatted(MAX_FAULTS));
        try {
            refuseIfOnlyForOwnNodes(request);
            return register(nemesis.inject(request), isOptional);
        } catch (InvalidFaultException e) {
            throw ApiException.invalid(e.field(), String.valueOf(e.getMessage()));
        }
    }

    private void refuseIfOnlyForOwnNodes(FaultRequest request) {
        var runtime = nemesis.testbed().runtime();
        var fault = request.fault();
        if (runtime.supports(fault) || !RuntimeKind.EMBEDDED.supports(fault)) return;
        throw ApiException.invalid("fault", runtime.refusal(fault).orElseThrow())
                .withSkipReason(
                        "%s needs %s, which a real server does not offer. Run this test without HEARSAY_SERVER, or set its group's server to \"model\"."
                                .formatted(request.keyword(), runtime.describeMissing(fault)));
    }

    private synchronized InjectedFault register(
            GroupNemesis.Injected injected, boolean isOptional) {
        var fault = new InjectedFault(faults.size() + 1, injected, isOptional);
        faults.add(fault);
        return fault;
    }

    List<InjectedFault> faults() {
        return List.copyOf(faults);
    }

    Optional<InjectedFault> find(String id) {
        return faults.stream().filter(fault -> id.equals("" + fault.id())).findFirst();
    }
}
