package hearsay.simulations.run.realtime;

import hearsay.gossip.bus.BusMessage;
import hearsay.simulations.observer.eventlog.EntryContent;
import hearsay.simulations.observer.eventlog.MemberEvent;
import hearsay.simulations.observer.eventlog.SentinelMilestoneEvent;
import hearsay.simulations.observer.status.InspectedNode;
import hearsay.simulations.simulator.judge.history.ClientCall;
import hearsay.simulations.simulator.judge.history.History;
import hearsay.simulations.simulator.judge.history.Operation;
import hearsay.simulations.simulator.judge.history.OperationOutcome;
import hearsay.simulations.simulator.judge.history.RedisReply;
import hearsay.simulations.simulator.judge.invariant.InvariantContext;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.LongStream;

/// A change to what a runtime has observed, as a server with a bug would cause it.
final class Alteration {

    Function<EntryContent, List<EntryContent>> events = List::of;
    Function<BusMessage, Optional<BusMessage>> messages = Optional::of;
    private Function<Operation, List<Operation>> operations = List::of;
    private final Map<String, Function<InspectedNode, Object>> answers = new TreeMap<>();
    private String disagreement = "";

    /// Replaces the events of a type; the others stay.
    <T> Alteration events(Class<T> type, Function<T, List<EntryContent>> change) {
        events =
                content -> {
                    Object event =
                            switch (content) {
                                case MemberEvent(var member) -> member;
                                case SentinelMilestoneEvent(var milestone) -> milestone;
                                default -> content;
                            };
                    return type.isInstance(event)
                            ? change.apply(type.cast(event))
                            : List.of(content);
                };
        return this;
    }

    /// Hides the faults, which would excuse what clients have seen.
    Alteration withoutEvents() {
        return events(Object.class, _ -> List.of());
    }

    Alteration messages(Function<BusMessage, Optional<BusMessage>> change) {
        messages = change;
        return this;
    }

    /// Replaces the result of a method of each node's view.
    Alteration view(String method, Function<InspectedNode, Object> answer) {
        answers.put(method, answer);
        return this;
    }

    Alteration disagreement(String text) {
        disagreement = text;
        return this;
    }

    Alteration repeated(ClientCall call) {
        operations = each -> each.call() == call ? List.of(each, each) : List.of(each);
        return this;
    }

    /// Changes the number or the numbers in each reply to a call.
    Alteration replies(ClientCall call, UnaryOperator<LongStream> change) {
        operations =
                each -> {
                    if (each.call() != call
                            || !(each.outcome() instanceof OperationOutcome.Ok(var reply)))
                        return List.of(each);
                    RedisReply changed =
                            switch (reply) {
                                case RedisReply.Number(long value) ->
                                        new RedisReply.Number(
                                                change.apply(LongStream.of(value)).sum());
                                case RedisReply.Numbers numbers ->
                                        new RedisReply.Numbers(
                                                change.apply(LongStream.of(numbers.values()))
                                                        .toArray());
                                default -> reply;
                            };
                    return List.of(
                            new Operation(
                                    each.client(),
                                    each.key(),
                                    call,
                                    each.argument(),
                                    each.invokedNanos(),
                                    each.completedNanos(),
                                    new OperationOutcome.Ok(changed),
                                    each.node()));
                };
        return this;
    }

    History applyTo(History history) {
        var changed = new History();
        for (int i = 0; i < history.size(); i++)
            operations.apply(history.get(i)).forEach(changed::add);
        return changed;
    }

    InvariantContext applyTo(InvariantContext context) {
        return new InvariantContext(
                context.timer(),
                context.clock(),
                context.nodes().stream().map(this::applyTo).toList(),
                context.nodeTimeoutNanos(),
                context.maxDataAgeNanos(),
                context.convergenceTimeoutNanos(),
                context.sentinels(),
                () -> context.disagreement().get() + disagreement);
    }

    private InspectedNode applyTo(InspectedNode node) {
        return (InspectedNode)
                Proxy.newProxyInstance(
                        InspectedNode.class.getClassLoader(),
                        new Class<?>[] {InspectedNode.class},
                        (_, method, arguments) ->
                                answers.containsKey(method.getName())
                                        ? answers.get(method.getName()).apply(node)
                                        : method.invoke(node, arguments));
    }
}
