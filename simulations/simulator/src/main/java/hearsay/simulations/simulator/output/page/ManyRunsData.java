package hearsay.simulations.simulator.output.page;

import hearsay.simulations.console.JsonObject;
import hearsay.simulations.simulator.answer.Answer;
import hearsay.simulations.simulator.answer.ReferenceValue;
import hearsay.simulations.simulator.answer.Verdict;
import hearsay.simulations.simulator.judge.metric.Metric;
import hearsay.simulations.simulator.judge.metric.MetricId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Page data for many runs: the values of each metric across all runs, in one or more worlds, plus
/// some complete runs that can be opened with a click.
///
/// | member    | content |
/// |-----------|---------|
/// | `worlds`  | name, `words` for use in a sentence, `software`, `answer`, `each`: what distinguishes runs, the `seeds` of its runs, and `again`: the command that shows a run when a seed is appended |
/// | `figures` | name and unit; `numbers`, a list for each world, in the order of its seeds; `never`: for each world, the runs in which it had no end; `limits`; `known`: published measurements; `apart`: each world's distance from the first |
/// | `runs`    | keyed by world and seed, as in `virtual 17`: a run as in [RunData] |
/// | `verdict` | how closely the worlds agree, if there are several |
public final class ManyRunsData implements PageData {

    /// The metrics of one run.
    ///
    /// @param number the run's seed, or its sequence number if it has no seed
    public record Run(long number, List<Metric> metrics) {}

    /// An environment and the runs made in it.
    ///
    /// @param name the name on the command line
    /// @param displayName the name for use in a sentence
    /// @param software the software that ran, with its version
    /// @param runLabel what distinguishes its runs: `seed`, or `run` for a sequence number
    /// @param replayCommand the command that shows a run when its seed is appended; empty if runs
    ///   are not reproducible
    /// @param sentences the result of its runs, in sentences
    public record World(
            String name,
            String displayName,
            String software,
            String runLabel,
            String replayCommand,
            List<String> sentences,
            List<Run> runs) {}

    /// Key for the distance between one world and the first in one metric.
    private record DistanceKey(String metric, String world) {}

    private final String title;
    private final String description;
    private final String command;
    private final List<ReferenceValue> referenceValues;
    private final List<World> worlds = new ArrayList<>();
    private final Map<DistanceKey, String> distances = new HashMap<>(); // never iterated
    private final JsonObject fullRuns = new JsonObject();
    private final JsonObject extraMembers = new JsonObject();
    private String verdict = "";
    private Optional<Question> question = Optional.empty();

    /// @param description a one-sentence description
    /// @param command the command that reproduces all runs
    public ManyRunsData(
            String title,
            String description,
            String command,
            List<ReferenceValue> referenceValues) {
        this.title = title;
        this.description = description;
        this.command = command;
        this.referenceValues = List.copyOf(referenceValues);
    }

    /// Adds a world with all its runs.
    public void add(World world) {
        worlds.add(world);
    }

    /// Sets the judgement of all runs in all worlds.
    public void setResult(Verdict result) {
        extraMembers.put("result", result.toJson().put("counts", result.counts()));
    }

    /// Sets the answer of a page that has only one world.
    public void setAnswer(Answer answer) {
        extraMembers.put(AnswerData.MEMBER, AnswerData.of(answer));
    }

    public void setQuestion(Question asked) {
        question = Optional.of(asked);
        extraMembers.put("asked", asked.metrics().stream().map(MetricId::name).toList());
    }

    /// Sets the verdict: one sentence on how closely the worlds agree.
    public void setVerdict(String sentence) {
        verdict = sentence;
    }

    /// Records, in a few words, how far a world is from the first one in a metric.
    public void setDistance(String metric, String world, String distance) {
        distances.put(new DistanceKey(metric, world), distance);
    }

    /// Adds a complete run that the reader can open.
    ///
    /// @param run the run as returned by [RunData#json]
    public void addFullRun(String world, long seed, String run) {
        fullRuns.put(world + " " + seed, new JsonObject.Raw(run));
    }

    /// Adds an extra JSON member.
    ///
    /// @param json the member's value
    public void put(String name, String json) {
        extraMembers.put(name, new JsonObject.Raw(json));
    }

    @Override
    public String title() {
        return title;
    }

    @Override
    public String summary() {
        var text = new StringBuilder(title).append('\n');
        for (World world : worlds) {
            if (worlds.size() > 1) text.append('\n').append(world.displayName()).append(":\n");
            text.append(String.join("\n", world.sentences())).append('\n');
        }
        return text.append(verdict)
                .append("\n\nEnable JavaScript to see the distribution of the metrics.")
                .append(" To reproduce: ")
                .append(command)
                .toString();
    }

    @Override
    public String json() {
        return PageData.header("many", title, description, command)
                .put("verdict", verdict)
                .put("worlds", worlds.stream().map(ManyRunsData::json).toList())
                .put("figures", metrics().stream().map(this::json).toList())
                .putAll(extraMembers)
                .put("runs", fullRuns)
                .toString();
    }

    private static JsonObject json(World world) {
        return new JsonObject()
                .put("name", world.name())
                .put("words", world.displayName())
                .put("software", world.software())
                .put("each", world.runLabel())
                .put("again", world.replayCommand())
                .put("answer", world.sentences())
                .put("seeds", world.runs().stream().map(Run::number).toList());
    }

    private JsonObject json(Metric metric) {
        String name = metric.name();
        var json =
                new JsonObject()
                        .put("name", name)
                        .put("unit", metric.unit())
                        .put(
                                "numbers",
                                worlds.stream().map(world -> valuesPerRun(name, world)).toList());
        json.put("never", worlds.stream().map(world -> countNever(metric.id(), world)).toList());
        json.put("limits", question.map(asked -> asked.limitsOn(metric.id())).orElse(List.of()));
        var keys = worlds.stream().map(world -> new DistanceKey(name, world.name()));
        if (!distances.isEmpty())
            json.put("apart", keys.map(key -> distances.getOrDefault(key, "")).toList());
        var references = referenceValues.stream().filter(value -> value.metricName().equals(name));
        return json.put("known", references.map(ManyRunsData::json).toList());
    }

    /// Returns the distinct metrics in order of first appearance.
    private List<Metric> metrics() {
        var byName = new LinkedHashMap<String, Metric>();
        for (World world : worlds)
            for (Run run : world.runs())
                for (Metric metric : run.metrics())
                    if (metric.wasSeen() || metric.reading().isNever())
                        byName.putIfAbsent(metric.name(), metric);
        return new ArrayList<>(byName.values());
    }

    /// Returns a metric for each run, rounded to three decimals for display, or null if the run
    /// lacks it or never saw its end.
    private static List<@Nullable Number> valuesPerRun(String name, World world) {
        List<@Nullable Number> numbers = new ArrayList<>();
        for (Run run : world.runs()) {
            var metric =
                    run.metrics().stream()
                            .filter(each -> each.wasSeen() && !each.reading().isNever())
                            .filter(runLabel -> runLabel.name().equals(name))
                            .findFirst();
            numbers.add(metric.map(byName -> round(byName.value())).orElse(null));
        }
        return numbers;
    }

    private static long countNever(MetricId metric, World world) {
        return world.runs().stream().filter(run -> metric.read(run.metrics()).isNever()).count();
    }

    private static Number round(double number) {
        double rounded = Math.round(number * 1000) / 1000.0;
        if (rounded == Math.rint(rounded)) return (long) rounded;
        return rounded;
    }

    private static JsonObject json(ReferenceValue value) {
        return new JsonObject()
                .put("from", value.from())
                .put("to", value.to())
                .put("says", value.description())
                .put("source", value.source());
    }
}
