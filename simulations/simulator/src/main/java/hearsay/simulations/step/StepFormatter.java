package hearsay.simulations.step;

import com.typesafe.config.ConfigUtil;
import hearsay.simulations.fault.Quantities;
import hearsay.simulations.syntax.FaultFormatter;
import hearsay.simulations.text.CommandRedactor;
import java.util.Map;
import java.util.StringJoiner;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Formats a [Step] as a scenario has it.
public final class StepFormatter {
    private StepFormatter() {}

    public static String of(Step step) {
        String mark =
                step.knownFailure()
                        .map(known ->
                                ", fails-on = %s, %s = %s"
                                        .formatted(
                                                quote(known.releases()),
                                                known.isBug() ? "bug" : "because",
                                                quote(known.reason())))
                        .orElse("");
        return "{ " + of(step.action(), UnaryOperator.identity()) + mark + " }";
    }

    /// Returns the form for reports, which has no passwords.
    public static String summary(Step step) {
        return of(step.action(), CommandRedactor::ofLine);
    }

    private static String of(Step.Action action, UnaryOperator<String> formatCommand) {
        return switch (action) {
            case Step.Inject(var fault, var isOptional) ->
                    FaultFormatter.formatFault(fault.fault(), fault.target())
                            + fault.duration()
                                    .map(time -> ", for = " + Quantities.of(time))
                                    .orElse("")
                            + (isOptional ? ", optional = yes" : "");
            case Step.Send(var nodes, var order, var reply, var within) ->
                    "send = "
                            + quote(nodes.format())
                            + ", command = "
                            + quote(formatCommand.apply(order.command()))
                            + reply.map(text -> ", reply = " + quote(text)).orElse("")
                            + (within.isZero() ? "" : ", within = " + Quantities.of(within));
            case Step.Expect(var pattern, var within, var saves) ->
                    "expect = "
                            + of(pattern)
                            + ", within = "
                            + Quantities.of(within)
                            + section("save", saves.entrySet().stream());
            case Step.Never(var pattern, var duration) ->
                    "never = " + of(pattern) + ", for = " + Quantities.of(duration);
            case Step.Wait(var duration) -> "wait = " + Quantities.of(duration);
            case Step.AnyOrder(var steps) ->
                    steps.stream()
                            .map(StepFormatter::of)
                            .collect(Collectors.joining("\n    ", "any-order = [\n    ", "\n  ]"));
        };
    }

    private static String of(OccurrencePattern pattern) {
        var text = new StringBuilder(quote(pattern.name()));
        if (pattern.isView() || !pattern.nodes().equals(NodeFilter.ANY))
            text.append(pattern.isMessage() ? ", from = " : ", node = ")
                    .append(quote(pattern.nodes().format()));
        pattern.others()
                .ifPresent(others ->
                        text.append(pattern.isMessage() ? ", to = " : ", of = ")
                                .append(quote(others.format())));
        return text
                + section(
                        "with",
                        pattern.conditions().stream()
                                .map(each -> Map.entry(each.field(), each.text())));
    }

    private static String section(String name, Stream<Map.Entry<String, String>> entries) {
        var text = new StringJoiner(", ", ", " + name + " { ", " }").setEmptyValue("");
        entries.forEach(entry -> text.add(entry.getKey() + " = " + quote(entry.getValue())));
        return text.toString();
    }

    private static String quote(String text) {
        return text.matches("(?!null)[a-z][a-z-]*|0|[1-9]\\d{0,8}")
                ? text
                : ConfigUtil.quoteString(text);
    }
}
