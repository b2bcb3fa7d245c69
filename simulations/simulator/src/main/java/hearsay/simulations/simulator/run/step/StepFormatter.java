package hearsay.simulations.simulator.run.step;

import com.typesafe.config.ConfigUtil;
import hearsay.simulations.faults.fault.Quantities;
import hearsay.simulations.faults.syntax.FaultFormatter;
import hearsay.simulations.faults.text.CommandRedactor;
import java.util.Map;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Formats a [Step] as a scenario has it.
public final class StepFormatter {
    private StepFormatter() {}

    public static String of(Step step) {
        String mark = step.knownFailure().map(StepFormatter::of).orElse("");
        return "{ " + of(step.action(), UnaryOperator.identity()) + mark + " }";
    }

    private static String of(KnownFailure known) {
        return option("fails-on", Optional.of(known.releases().text()))
                + option(known.isBug() ? "bug" : "because", Optional.of(known.reason()))
                + option("instead", known.instead());
    }

    private static String option(String key, Optional<String> value) {
        return value.map(text -> ", " + key + " = " + quote(text)).orElse("");
    }

    /// Returns the form for reports, which has no passwords.
    public static String summary(Step step) {
        return of(step.action(), CommandRedactor::ofLine);
    }

    private static String of(Step.Action action, UnaryOperator<String> formatCommand) {
        return switch (action) {
            case Step.Inject(var fault) ->
                    FaultFormatter.formatFault(fault.fault(), fault.target())
                            + fault.duration()
                                    .map(time -> ", for = " + Quantities.of(time))
                                    .orElse("")
                            + (fault.isOptional() ? ", optional = yes" : "");
            case Step.Send(
                            var nodes,
                            var order,
                            var reply,
                            var within,
                            var client,
                            var isPending) ->
                    "send = "
                            + quote(nodes.format())
                            + (client.isEmpty() ? "" : ", client = " + quote(client))
                            + ", command = "
                            + quote(formatCommand.apply(order.command()))
                            + (isPending ? ", pending = yes" : "")
                            + option("reply", reply)
                            + (within.isZero() ? "" : ", within = " + Quantities.of(within));
            case Step.ExpectReply(var client, var reply, var within) ->
                    "expect = reply, client = %s%s, within = %s"
                            .formatted(
                                    quote(client), option("reply", reply), Quantities.of(within));
            case Step.NeverReply(var client, var duration) ->
                    "never = reply, client = %s, for = %s"
                            .formatted(quote(client), Quantities.of(duration));
            case Step.WriteFixture(var node, var tag, var without) ->
                    Step.WriteFixture.KEYWORD
                            + " = "
                            + quote(node.format())
                            + (tag.equals(Step.WriteFixture.DEFAULT_TAG)
                                    ? ""
                                    : ", tag = " + quote(tag))
                            + (without.isEmpty()
                                    ? ""
                                    : ", without = " + quote(String.join(", ", without)));
            case Step.ExpectFixture(var nodes, var hasFunctions, var ttlDrift, var within) ->
                    "expect = fixture, node = "
                            + quote(nodes.format())
                            + (hasFunctions ? "" : ", functions = no")
                            + (ttlDrift.isZero() ? "" : ", ttl-drift = " + Quantities.of(ttlDrift))
                            + ", within = "
                            + Quantities.of(within);
            case Step.Requires(var releases, var reason) ->
                    "requires = "
                            + quote(
                                    releases.map(ReleaseRanges::text)
                                            .orElse(Step.Requires.REAL_SERVER))
                            + option("because", Optional.of(reason));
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
