package hearsay.simulations.generated;

import static java.lang.Double.POSITIVE_INFINITY;

import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import org.json.JSONObject;

/// Changes a scenario in a way whose effect on the answer is known. Each variation costs a run, so
/// the seed chooses one.
final class Variations {

    private static final List<Consumer<Variations>> ALL =
            List.of(
                    Variations::replay,
                    Variations::changeNothingThatMatters,
                    Variations::addIgnoredDirective,
                    Variations::removeFaults,
                    Variations::shorten,
                    Variations::plantOutage,
                    Variations::sweep);

    /// INFO prints `hz`, and the hash covers the length of replies, so it keeps two digits.
    private static final List<String> IGNORED_DIRECTIVES =
            List.of(
                    "hz = 50",
                    "tcp-keepalive = 1",
                    "tcp-backlog = 1",
                    "repl-disable-tcp-nodelay = yes",
                    "tls-replication = yes",
                    "tls-cluster = yes");

    private final Run run;
    private final Draft draft;
    private final Cli cli;
    private final Findings findings;
    private final RandomGenerator random;

    private Variations(Run run, Cli cli, Findings findings) {
        this.run = run;
        this.cli = cli;
        this.findings = findings;
        draft = run.draft();
        random = new SplittableRandom(draft.seed()).split();
    }

    static void check(Run run, Cli cli, Findings findings) {
        ALL.get(Math.floorMod(run.draft().seed(), ALL.size()))
                .accept(new Variations(run, cli, findings));
    }

    private void replay() {
        var result = cli.execute(run.savedScenario(), "--seed", Long.toString(draft.seed()));
        findings.requireEqual(
                "exit code of the saved scenario", run.answer().exitCode(), result.exitCode());
        requireSameRun(
                "the saved scenario",
                new Answer(result.exitCode(), result.json(), result.errors(), List.of()));
    }

    private void changeNothingThatMatters() {
        Answer answer =
                cli.ask(
                        draft.with("world.redis-conf.always-show-logo = yes")
                                .with("command-log = on"),
                        List.of(),
                        "--all");
        requireSameRun("a neutral change", answer);
        Agreement.check(answer, findings);
    }

    private void addIgnoredDirective() {
        String directive = Table.pick(IGNORED_DIRECTIVES, random);
        Answer answer = cli.ask(draft.with("world.redis-conf." + directive), List.of(), "--all");
        if (answer.text().contains("The model ignores " + Draft.keyOf(directive)))
            requireSameRun("the ignored " + directive, answer);
    }

    private void removeFaults() {
        List<Rung> limits = cli.ladder(Draw.MAIN_METRICS + "|failovers");
        Run faultless = cli.record(healthy(), limits);
        Answer answer = faultless.answer();
        findings.requireEqual(
                "violations without faults",
                List.of(),
                answer.violatedInvariants().stream()
                        .filter(invariant -> !Excuse.existsWithoutFaults(invariant, faultless))
                        .toList());
        findings.checkValue(answer, new Range("failovers", 0, 0));
        findings.checkValue(answer, new Range(LossRecount.LOST, 0, 0));
        findings.checkValue(answer, new Range("outage", 0, 900));
        findings.checkValue(answer, new Range("availability", 91, 100));
    }

    /// Ends the scenario in the middle of its faults. Until then, both runs have the same history.
    private void shorten() {
        int seconds = random.nextInt(7, 10);
        if (draft.mayEndEarly() || draft.has("(at|until) = (9|1\\d)s|mean =")) return;
        Answer answer = cli.ask(draft.with("lasts = " + seconds + "s"), cli.ladder("outage"));
        OutageRecount.checkFailures(answer, run, run.requests(), seconds - 0.5, findings);
    }

    private void plantOutage() {
        String fault =
                Table.resolve(
                        "fault = at = 6s, (pause|silence|crash|busy) = all(, for = 3s|)", random);
        // Kubernetes would end the fault by itself.
        Answer answer =
                cli.ask(healthy().without("kubernetes|dns").with(fault), cli.ladder("outage"));
        findings.checkLimits(
                answer, Range.atLeast("outage", fault.contains("for") ? 2500 : POSITIVE_INFINITY));
    }

    /// Checks that a setting of a sweep is judged like the run by itself.
    private void sweep() {
        if (draft.has("^each")) return;
        var limits =
                cli.ladder(
                        Draw.MAIN_METRICS + "|failover|latency p99|longest full sync|peak memory");
        Answer sweep =
                cli.ask(
                        draft,
                        limits,
                        "--parallel",
                        "1",
                        "--seeds",
                        draft.seed() + ".." + draft.seed(),
                        "--sweep",
                        "lasts=%ds,%ds".formatted((int) draft.lasts(), (int) draft.lasts() + 1));
        JSONObject first = Answer.objects(sweep.json(), "points").getFirst();
        var setting = new Answer(sweep.exitCode(), first, sweep.text(), sweep.limits());
        for (Rung limit : sweep.limits())
            findings.requireEqual(
                    "a sweep's limit on " + limit.metric(),
                    run.answer().outcomeOf(limit),
                    setting.outcomeOf(limit));
    }

    /// Returns the scenario without its faults, and without the settings that do harm by
    /// themselves.
    private Draft healthy() {
        return draft.without(
                "^(fault|load|steps|each|ends-when-healthy) |data.fork|memory|oom-kills|maxclients|capacity|replicas = 0|network.(loss|bandwidth)|conf.timeout|buffer-limit");
    }

    private void requireSameRun(String change, Answer answer) {
        findings.requireEqual("history of " + change, run.answer().hash(), answer.hash());
        if (run.answer().hash().equals(answer.hash()))
            findings.requireEqual("metrics of " + change, run.answer().metrics(), answer.metrics());
    }
}
