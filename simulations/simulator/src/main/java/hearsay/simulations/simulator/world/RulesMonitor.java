package hearsay.simulations.simulator.world;

import hearsay.rules.ProtocolRules;
import hearsay.simulations.simulator.world.doubt.Doubt;
import hearsay.simulations.simulator.world.doubt.Doubt.Kind;
import hearsay.simulations.simulator.world.scheduler.EventQueue;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Calls a user's rules for the processes of one world. It counts the calls, and ends the run if
/// one fails.
public final class RulesMonitor {

    /// Bounds the times that a rule returns, so that no deadline overflows.
    private static final long MAX_MILLIS = Duration.ofDays(1).toMillis();

    private static final int MAX_FRAMES = 8;

    private final RulesPlan plan;
    private final EventQueue eventQueue;
    private final long seed;
    private final SortedSet<String> unconsulted;
    private long callCount;

    RulesMonitor(RulesPlan plan, EventQueue eventQueue, long seed) {
        this.plan = plan;
        this.eventQueue = eventQueue;
        this.seed = seed;
        unconsulted = new TreeSet<>(plan.rulesClass().overrides());
    }

    public long callCount() {
        return callCount;
    }

    /// Names each method that the run did not call. Without any call, it is undecided.
    List<Doubt> doubts() {
        List<Doubt> doubts = new ArrayList<>(unconsulted.stream().map(plan::untested).toList());
        if (callCount == 0) doubts.add(Kind.UNUSED_RULES.of(plan.neverConsulted()));
        return doubts;
    }

    /// Creates the rules of a process that is starting.
    ProtocolRules newInstance(String process) {
        ProtocolRules rules;
        try {
            rules = plan.rulesClass().instantiate();
        } catch (IllegalArgumentException e) {
            fail(process, String.valueOf(e.getMessage()));
            return new ProtocolRules() {};
        }
        InvocationHandler handler =
                (_, method, arguments) ->
                        method.isDefault()
                                ? call(process, rules, method, arguments)
                                : method.invoke(rules, arguments);
        return (ProtocolRules)
                Proxy.newProxyInstance(
                        ProtocolRules.class.getClassLoader(),
                        new Class<?>[] {ProtocolRules.class},
                        handler);
    }

    private Object call(String process, ProtocolRules rules, Method rule, Object[] arguments)
            throws IllegalAccessException {
        Object standard = arguments[arguments.length - 1];
        if (!plan.rulesClass().overrides().contains(rule.getName())) return standard;
        callCount++;
        unconsulted.remove(rule.getName());
        String problem;
        try {
            Object answer = rule.invoke(rules, arguments);
            if (!(answer instanceof Number number) || answer.equals(standard)) return answer;
            long max = rule.getName().endsWith("Millis") ? MAX_MILLIS : Long.MAX_VALUE;
            if (number.longValue() >= 0 && number.longValue() <= max) return answer;
            problem =
                    "returned %s; expected %s"
                            .formatted(
                                    answer,
                                    number.longValue() < 0 ? "at least 0" : "at most one day");
        } catch (InvocationTargetException e) {
            problem = "threw " + describe(RulesClass.causeOf(e));
        }
        String values = Stream.of(arguments).map(String::valueOf).collect(Collectors.joining(", "));
        fail(
                process,
                "%s.%s(%s) %s"
                        .formatted(plan.rulesClass().name(), rule.getName(), values, problem));
        return standard;
    }

    /// Throws from an event of its own. Within a node's turn, an exception would count as a crash
    /// of that node.
    private void fail(String process, String problem) {
        eventQueue.after(
                0,
                () -> {
                    throw RulesPlan.error(
                            "on %s with seed %s, %s".formatted(process, seed, problem));
                });
    }

    /// Formats an exception with the frames of the user's code.
    private static String describe(Throwable thrown) {
        return thrown
                + Stream.of(thrown.getStackTrace())
                        .takeWhile(
                                frame -> !frame.getClassName().startsWith("jdk.internal.reflect."))
                        .limit(MAX_FRAMES)
                        .map(frame -> "\n    at " + frame)
                        .collect(Collectors.joining());
    }
}
