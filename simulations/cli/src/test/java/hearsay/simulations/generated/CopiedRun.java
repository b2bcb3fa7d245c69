package hearsay.simulations.generated;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.json.JSONObject;

/// Moves the settings of a scenario into a deployment that it copies with `like`, and sweeps one of
/// them. Neither may change the result.
final class CopiedRun {
    /// A check costs four runs, so only some seeds get one.
    private static final int PERIOD = 5;

    private static final String DIRECTIVE = "world.redis-conf.";
    private static final String INPUT = "deployment.txt";

    private static final List<String> SETTINGS =
            List.of(
                    "min-replicas-to-write = (0|1)",
                    "appendonly = (no|yes)",
                    "rdb-del-sync-files = (no|yes)",
                    "repl-diskless-sync-delay = (0|2|5)",
                    "repl-ping-replica-period = (1|10)",
                    "repl-diskless-sync = (no|yes)");

    private static final List<String> SENTINEL_CONF =
            List.of(
                    "sentinel monitor shop 10.0.0.1 6379 2",
                    "sentinel known-replica shop 10.0.0.2 6379",
                    "sentinel known-sentinel shop 10.0.0.4 26379 " + "a".repeat(40),
                    "sentinel known-sentinel shop 10.0.0.5 26379 " + "b".repeat(40));

    private final Cli cli;
    private final Findings findings;
    private final RandomGenerator random;
    private final List<Rung> limits;

    private CopiedRun(long seed, Cli cli, Findings findings) {
        this.cli = cli;
        this.findings = findings;
        random = new SplittableRandom(~seed);
        limits = cli.ladder(Draw.MAIN_METRICS + "|failover");
    }

    static void check(Draft draft, Cli cli, Findings findings) {
        boolean needsOwnTopology =
                draft.has(
                        "^(each|world.(managed|standalone|like|nodes|machines|zones|replicas|masters = [^1]|sentinels.(count = [^3]|machines|zones)))");
        if (draft.seed() % PERIOD == 0 && !needsOwnTopology)
            new CopiedRun(draft.seed(), cli, findings).compare(draft);
    }

    private void compare(Draft original) {
        String template = Table.pick(SETTINGS, random);
        String setting = Table.resolve(template, random);
        Draft stated =
                original.without("^world.masters")
                        .with("world.like = " + INPUT)
                        .with(DIRECTIVE + setting);
        List<String> members =
                stated.has("^world.sentinels") ? SENTINEL_CONF : TextFiles.resource("nodes.txt");
        cli.write(INPUT, members);
        Answer expected = cli.ask(stated, limits);

        List<String> input = new ArrayList<>(members);
        boolean isReply = random.nextBoolean();
        List<String> kept = new ArrayList<>();
        for (String entry : stated.entries())
            paste(entry, isReply).ifPresentOrElse(input::add, () -> kept.add(entry));
        cli.write(INPUT, input);
        var copy = new Draft(stated.seed(), kept);
        Answer copied = cli.ask(copy, limits);
        Agreement.check(copied, findings);
        if (!differencesOf(expected).containsAll(differencesOf(copied))) return;
        findings.requireEqual("metrics of the copy", expected.metrics(), copied.metrics());
        sweep(copy, input, template, setting, expected);
    }

    /// Gives the deployment another value, which the sweep must replace.
    private void sweep(
            Draft copy, List<String> input, String template, String setting, Answer expected) {
        String other =
                Stream.generate(() -> Table.resolve(template, random))
                        .filter(drawn -> !drawn.equals(setting))
                        .findFirst()
                        .orElseThrow();
        String name = Draft.keyOf(setting);
        cli.write(
                INPUT,
                input.stream()
                        .map(line ->
                                line.matches(name + "\\s\\S+") ? other.replace(" = ", " ") : line)
                        .toList());
        String values = "%s=%s,%s".formatted(name, Draft.valueOf(setting), Draft.valueOf(other));
        Answer sweep =
                cli.ask(
                        copy,
                        limits,
                        "--parallel",
                        "1",
                        "--seeds",
                        copy.seed() + ".." + copy.seed(),
                        "--sweep",
                        values);
        JSONObject first = Answer.objects(sweep.json(), "points").getFirst();
        var point = new Answer(sweep.exitCode(), first, sweep.text(), limits);
        for (Rung limit : limits)
            findings.requireEqual(
                    "a swept copy's limit on " + limit.metric(),
                    expected.outcomeOf(limit),
                    point.outcomeOf(limit));
    }

    /// Returns an entry as an operator would paste it; empty if it stays in the scenario.
    ///
    /// @param isReply true for the output of CONFIG GET, and false for redis.conf
    private static Optional<String> paste(String entry, boolean isReply) {
        String key = Draft.keyOf(entry);
        String value = Draft.valueOf(entry).replace("\"", "");
        String separator =
                isReply && key.substring(key.lastIndexOf('.') + 1).contains("-") ? "\n" : " ";
        return switch (key) {
            case "world.node-timeout" ->
                    Optional.of("cluster-node-timeout" + separator + millisOf(value));
            case "world.sentinels.down-after" ->
                    Optional.of("sentinel down-after-milliseconds shop " + millisOf(value));
            case "world.sentinels.failover-timeout" ->
                    Optional.of("sentinel failover-timeout shop " + millisOf(value));
            default ->
                    key.startsWith(DIRECTIVE)
                                    && !key.matches(
                                            ".*(requirepass|priority|no-failover|rename-command|hearsay-.*)")
                            ? Optional.of(key.substring(DIRECTIVE.length()) + separator + value)
                            : Optional.empty();
        };
    }

    private static long millisOf(String duration) {
        return Math.round(Draft.parseSeconds(duration) * 1000);
    }

    private static List<String> differencesOf(Answer answer) {
        return Answer.objects(answer.result(), "doubts").stream()
                .filter(doubt ->
                        doubt.getString("kind").equals("unlike-copy")
                                || doubt.getString("text").startsWith("The copy lacks"))
                .map(doubt -> doubt.getString("text"))
                .toList();
    }
}
