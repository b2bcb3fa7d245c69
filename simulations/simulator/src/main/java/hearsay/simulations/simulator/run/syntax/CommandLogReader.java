package hearsay.simulations.simulator.run.syntax;

import com.typesafe.config.ConfigUtil;
import hearsay.node.fault.CommandFilter;
import hearsay.node.fault.CommandLog;
import hearsay.simulations.faults.fault.ClientFaultSyntax;
import hearsay.simulations.faults.syntax.ScenarioSection;
import hearsay.simulations.simulator.judge.invariant.Invariants;
import hearsay.simulations.simulator.run.scenario.CommandLogPlan;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/// Parses and formats the keys of a scenario file that concern the command log.
///
/// ```
/// command-log = on                                            or off, or a capacity
/// invariants { runs-once { command = INCR, key = "paid:*" } }  or a list; switches the log on
/// ```
final class CommandLogReader {

    static final String RUNS_ONCE = Invariants.RUNS_ONCE.name();

    private static final String KEY = "command-log";
    private static final List<String> FILTER_KEYS = ClientFaultSyntax.FILTER_OPTIONS;

    private CommandLogReader() {}

    static CommandLogPlan read(ScenarioSection root, ScenarioSection invariants) {
        int capacity = root.read(KEY, 0, CommandLogReader::parseCapacity);
        List<CommandFilter> filters = new ArrayList<>();
        if (invariants.hasSingleValue(RUNS_ONCE)) {
            if (invariants.flag(RUNS_ONCE, false))
                invariants
                        .errors()
                        .add(
                                invariants.originOf(RUNS_ONCE),
                                "runs-once needs the commands to check; expected for instance runs-once { command = INCR }");
        } else {
            for (ScenarioSection section : invariants.sections(RUNS_ONCE))
                readFilter(section).ifPresent(filters::add);
        }
        var plan = new CommandLogPlan(capacity, filters);
        if (filters.isEmpty() || plan.isOn()) return plan;
        if (root.has(KEY))
            root.errors().add(root.originOf(KEY), "runs-once needs the command log; expected on");
        return plan.switchedOn();
    }

    private static Optional<CommandFilter> readFilter(ScenarioSection section) {
        var _ = section.required("command", "", Function.identity());
        Map<String, String> options = section.texts(FILTER_KEYS);
        section.close();
        return section.build(() -> ClientFaultSyntax.parseFilter(options));
    }

    private static int parseCapacity(String text) {
        if (text.matches("on|yes|true")) return CommandLog.DEFAULT_CAPACITY;
        if (text.matches("off|no|false")) return 0;
        if (text.matches("[1-9][0-9]{0,8}") && Integer.parseInt(text) <= CommandLog.MAX_CAPACITY)
            return Integer.parseInt(text);
        throw new IllegalArgumentException(
                "expected on, off or a capacity from 1 to %s, but was '%s'"
                        .formatted(CommandLog.MAX_CAPACITY, text));
    }

    static String formatCapacity(CommandLogPlan plan) {
        return KEY + " = " + plan.capacity();
    }

    static String formatRunsOnce(CommandLogPlan plan) {
        return plan.runsOnce().stream()
                .map(CommandLogReader::format)
                .collect(Collectors.joining(", ", RUNS_ONCE + " = [", "]"));
    }

    private static String format(CommandFilter filter) {
        var values =
                List.of(
                        String.join(",", filter.commands()),
                        filter.key(),
                        filter.client(),
                        filter.library(),
                        filter.user(),
                        filter.address());
        List<String> fields = new ArrayList<>();
        for (int i = 0; i < values.size(); i++)
            if (!values.get(i).isEmpty())
                fields.add(FILTER_KEYS.get(i) + " = " + ConfigUtil.quoteString(values.get(i)));
        return "{ " + String.join(", ", fields) + " }";
    }
}
