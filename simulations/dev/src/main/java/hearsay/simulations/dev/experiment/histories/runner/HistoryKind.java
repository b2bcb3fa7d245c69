package hearsay.simulations.dev.experiment.histories.runner;

import hearsay.simulations.faults.fault.Fault;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// The two kinds of history, with the steps that each accepts in `--schedule`.
public enum HistoryKind {

    /// Nodes 0, 1 and 2 start as masters, and 3, 4 and 5 as their replicas.
    // spotless:off
    CLUSTER(
            "[0-5]",
            "kill 0, start 0, pause 1, resume 1, failover 3 force, replicate 3 of 1, move 20 slots from 5400 to 2,"
                    + " set cluster-require-full-coverage no, cut 0, mend 0, failover 3 4 times, wipe 0, reset 3 hard,"
                    + " meet 3 at 0, forget 3, forget 3 at 1, drain 2 to 0",
            new Rule(
                    "failover (TARGET)",
                    m -> Step.failover(target(m, 1), Fault.ManualFailover.Kind.NORMAL)),
            new Rule(
                    "failover (TARGET) force",
                    m -> Step.failover(target(m, 1), Fault.ManualFailover.Kind.FORCE)),
            new Rule(
                    "failover (TARGET) takeover",
                    m -> Step.failover(target(m, 1), Fault.ManualFailover.Kind.TAKEOVER)),
            new Rule(
                    "failover (TARGET) ([2-9]) times",
                    m -> new Step.RepeatFailover(target(m, 1), parseNumber(m, 2))),
            new Rule("wipe (TARGET)", m -> new Step.Wipe(target(m, 1))),
            new Rule(
                    "reset (TARGET)( hard)?",
                    m -> new Step.ResetNode(target(m, 1), m.group(2) != null)),
            new Rule("meet (TARGET) at (TARGET)", m -> new Step.Meet(target(m, 2), target(m, 1))),
            new Rule("forget (TARGET)", m -> new Step.Forget(target(m, 1), Optional.empty())),
            new Rule(
                    "forget (TARGET) at (TARGET)",
                    m -> new Step.Forget(target(m, 1), Optional.of(target(m, 2)))),
            new Rule("drain (TARGET) to (TARGET)", m -> new Step.Drain(target(m, 1), target(m, 2))),
            new Rule(
                    "replicate (TARGET) \\S+ (TARGET)",
                    m -> new Step.Replicate(target(m, 1), target(m, 2))),
            new Rule(
                    "move (\\d{1,5}) \\S+ \\S+ (\\d{1,5}) \\S+ (TARGET)",
                    m -> new Step.Move(parseNumber(m, 1), parseNumber(m, 2), target(m, 3))),
            new Rule(
                    "set (\\S+) (\\S+)",
                    m ->
                            new Step.Set(
                                    lowerCaseGroup(m, 1), lowerCaseGroup(m, 2), Optional.empty()))),

    /// A master, two replicas and three Sentinels.
    SENTINELS(
            "(?:sentinel )?[0-2]",
            "kill 0, start 0, pause sentinel 1, resume sentinel 1, cut 2, mend 2, failover by sentinel 0,"
                    + " crash sentinel 0 after promotion, reset by sentinel 0, set replica-priority 0 at 1,"
                    + " set quorum 3 at sentinel 2, replicate 2 of 1, promote 2",
            new Rule(
                    "failover by (sentinel [0-2])",
                    m -> Step.failover(target(m, 1), Fault.ManualFailover.Kind.NORMAL)),
            new Rule(
                    "crash (sentinel [0-2]) after (election|promotion)",
                    m -> new Step.CrashInFailover(target(m, 1), lowerCaseGroup(m, 2))),
            new Rule("reset by (sentinel [0-2])", m -> new Step.Reset(target(m, 1))),
            new Rule(
                    "set (\\S+) (\\S+) at (TARGET)",
                    m -> new Step.Set(lowerCaseGroup(m, 1), m.group(2), Optional.of(target(m, 3)))),
            new Rule(
                    "replicate ([0-2]) of ([0-2])",
                    m -> new Step.Replicate(target(m, 1), target(m, 2))),
            new Rule("promote ([0-2])", m -> new Step.Promote(target(m, 1))));

    private static final List<Rule> FAULT_RULES =
            List.of(
                    new Rule("kill (TARGET)", m -> new Step.Inject(Step.CRASH, target(m, 1))),
                    new Rule("start (TARGET)", m -> new Step.Revert(Step.CRASH, target(m, 1))),
                    new Rule("pause (TARGET)", m -> new Step.Inject(Step.PAUSE, target(m, 1))),
                    new Rule("resume (TARGET)", m -> new Step.Revert(Step.PAUSE, target(m, 1))),
                    new Rule("cut (TARGET)", m -> new Step.Inject(Step.CUT, target(m, 1))),
                    new Rule("mend (TARGET)", m -> new Step.Revert(Step.CUT, target(m, 1))));

    // spotless:on

    /// @param syntax a regular expression, in which `TARGET` stands for any process of the history
    private record Rule(String syntax, Function<MatchResult, Step> step) {}

    private final String targetSyntax;
    private final String examples;

    @SuppressWarnings("ImmutableEnumChecker")
    private final List<Rule> rules;

    HistoryKind(String targetSyntax, String examples, Rule... rules) {
        this.targetSyntax = targetSyntax;
        this.examples = examples;
        this.rules = List.of(rules);
    }

    /// Parses comma-separated steps.
    ///
    /// @throws IllegalArgumentException if one is invalid, with a message for the user
    public List<Step> parse(String schedule) {
        return Stream.of(schedule.split(",", -1)).map(step -> parseStep(step.strip())).toList();
    }

    private Step parseStep(String text) {
        for (Rule rule : Stream.concat(FAULT_RULES.stream(), rules.stream()).toList()) {
            Matcher matcher =
                    Pattern.compile(
                                    rule.syntax.replace("TARGET", targetSyntax),
                                    Pattern.CASE_INSENSITIVE)
                            .matcher(text.replaceAll("\\s+", " "));
            if (matcher.matches()) return rule.step.apply(matcher);
        }
        throw new IllegalArgumentException(
                "'%s' is not a valid step. Examples: %s".formatted(text, examples));
    }

    private static TargetProcess target(MatchResult match, int group) {
        String[] words = match.group(group).split(" ", -1);
        return new TargetProcess(words.length > 1, Integer.parseInt(words[words.length - 1]));
    }

    private static int parseNumber(MatchResult match, int group) {
        return Integer.parseInt(match.group(group));
    }

    private static String lowerCaseGroup(MatchResult match, int group) {
        return match.group(group).toLowerCase(Locale.ROOT);
    }
}
