package hearsay.simulations.generated;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.tiers.ComputeOnly;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Checks that the generator covers the scenario language.
@ComputeOnly
@Timeout(600)
class LanguageCoverageIT {

    private static final int MAX_ATTEMPTS = 12;

    @Test
    void each_word_is_drawn_or_excluded_with_a_reason(@TempDir Path directory) {
        Set<String> words = Vocabulary.ofLanguage(new Cli(directory));
        assertThat(words)
                .contains(
                        "world.sentinels.quorum",
                        "workload.retry.jitter",
                        "world.nodes.zone",
                        "fault every",
                        "on restart",
                        "kind lock",
                        "directive save");
        LongStream.rangeClosed(1, 30_000)
                .boxed()
                .flatMap(seed -> new Generator(seed).next().entries().stream())
                .distinct()
                .forEach(entry -> words.removeAll(Vocabulary.of(entry)));
        for (String line : TextFiles.resource("excluded.txt")) {
            if (line.isBlank() || line.startsWith("#")) continue;
            var isExcluded =
                    Pattern.compile(line.substring(0, line.indexOf(": "))).asMatchPredicate();
            assertThat(words.removeIf(isExcluded))
                    .as("this exclusion is needed: %s", line)
                    .isTrue();
        }
        assertThat(words)
                .as("the words that need a line in features.txt, triggers.txt or excluded.txt")
                .isEmpty();
    }

    @Test
    void each_feature_takes_effect(@TempDir Path directory) {
        var cli = new Cli(directory);
        Map<Draft, List<Object>> observed = new HashMap<>();
        Function<Draft, List<Object>> observe =
                draft -> observed.computeIfAbsent(draft, key -> observe(key, cli));
        List<String> idle = new ArrayList<>();
        for (Feature feature : Feature.ALL) {
            try {
                if (IntStream.range(0, MAX_ATTEMPTS)
                        .noneMatch(attempt -> takesEffect(feature, attempt, cli, observe)))
                    idle.add(feature.template());
            } catch (Cli.RefusedException e) {
                idle.add(feature.template() + " is refused: " + e.getMessage());
            }
        }
        assertThat(idle).isEmpty();
    }

    @Test
    void each_event_triggers_a_fault_in_each_of_its_topologies(@TempDir Path directory) {
        var cli = new Cli(directory);
        List<String> idle = new ArrayList<>();
        for (Trigger trigger : Trigger.ALL)
            for (String topology : trigger.topologies()) {
                List<String> events = trigger.events();
                for (int seed = 1; seed <= MAX_ATTEMPTS && !events.isEmpty(); seed++) {
                    var generator = new Generator(seed);
                    Draft plain = generator.plain(List.of(topology)).with("settles = 1s");
                    events = findIdle(events, generator.add(plain, trigger.context()), cli);
                }
                events.forEach(event -> idle.add(event + " in " + topology));
            }
        assertThat(idle).isEmpty();
    }

    /// Returns the events on which a harmless fault is not injected.
    private static List<String> findIdle(List<String> events, Draft context, Cli cli) {
        Draft draft = context;
        for (String event : events)
            draft = draft.with("fault = on = " + event + ", clock-jump = 7000, by = 1ms");
        var results = Answer.objects(cli.ask(draft, List.of()).result(), "faults");
        int first = results.size() - events.size();
        return IntStream.range(0, events.size())
                .filter(i -> results.get(first + i).getInt("injections") == 0)
                .mapToObj(events::get)
                .toList();
    }

    /// A fault must hit something. Any other feature must change the run of its context.
    private static boolean takesEffect(
            Feature feature, int attempt, Cli cli, Function<Draft, List<Object>> observe) {
        var generator = new Generator(attempt + 1);
        // The last topology is the cheapest to simulate.
        String topology =
                feature.topologies().reversed().get(attempt % feature.topologies().size());
        Draft without =
                generator.add(
                        generator.plain(List.of(topology)).with("settles = 1s"), feature.context());
        Draft with = generator.add(without, List.of(feature.template()));
        if (feature.group() == Feature.Group.FAULT)
            return cli.ask(with, List.of()).haveAllFaultsHit();
        return !observe.apply(with).equals(observe.apply(without));
    }

    private static List<Object> observe(Draft draft, Cli cli) {
        Answer answer = cli.ask(draft, List.of());
        return List.of(
                answer.hash(), answer.metrics(), answer.result().getJSONObject("held").toMap());
    }
}
