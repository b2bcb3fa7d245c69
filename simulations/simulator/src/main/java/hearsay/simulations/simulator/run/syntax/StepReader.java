package hearsay.simulations.simulator.run.syntax;

import hearsay.node.config.ConfigTokenizer;
import hearsay.simulations.faults.fault.Fault;
import hearsay.simulations.faults.fault.Quantities;
import hearsay.simulations.faults.syntax.ScenarioSection;
import hearsay.simulations.observer.protocol.FieldType;
import hearsay.simulations.observer.protocol.ProtocolEvents;
import hearsay.simulations.simulator.run.data.FixtureWriter;
import hearsay.simulations.simulator.run.scenario.EachTarget;
import hearsay.simulations.simulator.run.step.FieldCondition;
import hearsay.simulations.simulator.run.step.KnownFailure;
import hearsay.simulations.simulator.run.step.NodeFilter;
import hearsay.simulations.simulator.run.step.OccurrencePattern;
import hearsay.simulations.simulator.run.step.ReleaseRanges;
import hearsay.simulations.simulator.run.step.Step;
import hearsay.simulations.simulator.world.WorldPlan;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/// Parses `steps`.
final class StepReader {

    private static final String ANY_ORDER = "any-order";
    private static final List<String> KEYWORDS =
            List.of(
                    "expect",
                    "never",
                    "send",
                    "wait",
                    "requires",
                    ANY_ORDER,
                    Step.WriteFixture.KEYWORD);
    private static final Duration DEFAULT_WITHIN = Duration.ofSeconds(30);

    private final WorldPlan world;
    private final PatternReader patterns;
    private final FaultReader faults;
    private final Map<String, FieldType> saved = new TreeMap<>();

    /// The names that the current step saves. Others in its group cannot use them yet.
    private final Map<String, FieldType> newlySaved = new TreeMap<>();

    /// The node of each named client.
    private final Map<String, NodeFilter> clients = new TreeMap<>();

    private final boolean isSaved;
    private boolean hasFixture;

    private StepReader(WorldPlan world, EachTarget each, boolean isSaved) {
        this.world = world;
        this.isSaved = isSaved;
        faults = new FaultReader(world, Duration.ZERO, List.of(), each);
        patterns = new PatternReader(world, faults, saved);
    }

    /// @param isSaved true if Hearsay has written the scenario, which must then open even if it has
    ///   a step that checks less than it seems to
    static List<Step> read(
            ScenarioSection root, WorldPlan world, EachTarget each, boolean isSaved) {
        List<Step> steps = new ArrayList<>();
        if (!root.has("steps")) return steps;
        var reader = new StepReader(world, each, isSaved);
        List<ScenarioSection> sections = root.sections("steps");
        if (sections.isEmpty())
            root.errors().add(root.originOf("steps"), "steps: expected at least one step");
        for (ScenarioSection section : sections) {
            reader.read(section).ifPresent(steps::add);
            reader.saved.putAll(reader.newlySaved);
        }
        return steps;
    }

    private Optional<Step> read(ScenarioSection entry) {
        ScenarioSection section = entry.withoutAliases();
        List<String> keywords = section.presentKeys(KEYWORDS);
        if (keywords.size() > 1) {
            section.errors()
                    .add(
                            entry.origin(),
                            "a step must have one type, but has " + String.join(" and ", keywords));
            return Optional.empty();
        }
        section.allowKeys(KEYWORDS);
        int errorCount = section.errors().count();
        Optional<Step> step =
                section.build(() -> {
                    String keyword = keywords.isEmpty() ? "" : keywords.getFirst();
                    Optional<KnownFailure> mark =
                            keyword.matches("expect|never|send")
                                    ? readKnownFailure(section)
                                    : Optional.empty();
                    return new Step(
                            entry.origin().lineNumber(), readAction(keyword, section), mark);
                });
        // After an error, some valid keys have not been read.
        if (section.errors().count() == errorCount) section.close();
        return step;
    }

    private static Optional<KnownFailure> readKnownFailure(ScenarioSection section) {
        if (!section.has("fails-on")) return Optional.empty();
        boolean isBug = section.has("bug");
        return Optional.of(
                new KnownFailure(
                        section.read(
                                "fails-on", new ReleaseRanges("redis"), StepReader::parseReleases),
                        isBug,
                        section.required(isBug ? "bug" : "because", "", String::strip),
                        section.read("instead", Optional.empty(), Optional::of)));
    }

    private static ReleaseRanges parseReleases(String text) {
        return new ReleaseRanges(text.toLowerCase(Locale.ROOT));
    }

    private Step.Action readAction(String keyword, ScenarioSection section) {
        if (keyword.matches("expect|never") && section.text(keyword, "").equalsIgnoreCase("reply"))
            return readReplyCheck(keyword, section);
        return switch (keyword) {
            case "requires" ->
                    new Step.Requires(
                            section.read(
                                    keyword,
                                    Optional.empty(),
                                    text ->
                                            text.equalsIgnoreCase(Step.Requires.REAL_SERVER)
                                                    ? Optional.empty()
                                                    : Optional.of(parseReleases(text))),
                            section.required("because", "", String::strip));
            case "expect" ->
                    section.text(keyword, "").equalsIgnoreCase("fixture")
                            ? readExpectFixture(section)
                            : readExpect(section);
            case Step.WriteFixture.KEYWORD -> readWriteFixture(section);
            case "never" -> {
                OccurrencePattern pattern = patterns.read(section, keyword);
                if (pattern.name().equals(ProtocolEvents.LOG))
                    throw new IllegalArgumentException(
                            "never = log would pass whenever a server words its line differently; expected an event or a message");
                if (pattern.isView() && pattern.conditions().isEmpty())
                    throw new IllegalArgumentException(
                            "a view needs a condition; expected for instance with { role = master }");
                if (!isSaved && !pattern.isView()) refuseWeakConditions(pattern);
                yield new Step.Never(
                        pattern, section.required("for", DEFAULT_WITHIN, StepReader::parseTime));
            }
            case "wait" ->
                    new Step.Wait(section.read(keyword, DEFAULT_WITHIN, StepReader::parseTime));
            case "send" -> readSend(section);
            case ANY_ORDER -> {
                List<Step> steps =
                        section.sections(keyword).stream()
                                .flatMap(each -> read(each).stream())
                                .toList();
                if (steps.isEmpty() || steps.stream().anyMatch(step -> step.pattern().isEmpty()))
                    throw new IllegalArgumentException(
                            "any-order takes a list of expect and never steps about messages, events or views");
                yield new Step.AnyOrder(steps);
            }
            default ->
                    new Step.Inject(
                            faults.readUntimed(section).orElseThrow(IllegalArgumentException::new));
        };
    }

    private static void refuseWeakConditions(OccurrencePattern never) {
        for (FieldCondition condition : never.conditions()) {
            if (condition.field().equals("reason"))
                throw new IllegalArgumentException(
                        "a never with a reason would pass whenever a server words it differently; leave out the reason, or expect the right one");
            if (FieldType.of(condition.field()) == FieldType.TEXT
                    && condition.text().contains(" or "))
                throw new IllegalArgumentException(
                        "%s: 'or' would be a part of the text; expected any-order with a never for each alternative, or ?or? to match the word"
                                .formatted(condition.field()));
        }
    }

    private Step.Send readSend(ScenarioSection section) {
        String command =
                section.required(
                        "command",
                        "PING",
                        text -> world.platform().original().resolveInCommand(text.strip()));
        List<String> words = ConfigTokenizer.split(command);
        if (words == null) throw new IllegalArgumentException("command: expected balanced quotes");
        if (words.size() > 2 && words.get(1).equalsIgnoreCase("monitor"))
            patterns.addMasterName(words.get(2));
        var send =
                new Step.Send(
                        section.read("send", NodeFilter.ANY, patterns::parseNodes),
                        new Fault.Order(command),
                        readReply(section),
                        section.read("within", Duration.ZERO, StepReader::parseTime),
                        section.text("client", ""),
                        section.flag("pending", false));
        if (send.nodes().join() == NodeFilter.Join.OR && !send.nodes().isNegated())
            throw new IllegalArgumentException(
                    "send: a command goes to each selected node; expected 'and' in place of 'or'");
        if (!send.client().isEmpty()
                && !clients.computeIfAbsent(send.client(), _ -> send.nodes()).equals(send.nodes()))
            throw new IllegalArgumentException(
                    "the client '%s' has one connection; expected the same 'send' as in its first step, or another client"
                            .formatted(send.client()));
        if (send.isPending()
                && (send.client().isEmpty()
                        || send.reply().isPresent()
                        || send.within().isPositive()))
            throw new IllegalArgumentException(
                    "a pending command needs a 'client', and takes neither 'reply' nor 'within'; expected those in a later { expect = reply, client = NAME }");
        return send;
    }

    private Step.WriteFixture readWriteFixture(ScenarioSection section) {
        hasFixture = true;
        String tag = section.text("tag", Step.WriteFixture.DEFAULT_TAG);
        if (!tag.matches("\\w+"))
            throw new IllegalArgumentException(
                    "tag: expected letters or digits, but was '%s'".formatted(tag));
        return new Step.WriteFixture(
                section.read(Step.WriteFixture.KEYWORD, NodeFilter.ANY, patterns::parseNodes),
                tag,
                section.read("without", List.of(), FixtureWriter::parseParts));
    }

    private Step.ExpectFixture readExpectFixture(ScenarioSection section) {
        if (!hasFixture)
            throw new IllegalArgumentException(
                    "no fixture has been written; expected an earlier step such as { write-fixture = 7000 }");
        NodeFilter nodes = section.required("node", NodeFilter.ANY, patterns::parseNodes);
        if (nodes.join() == NodeFilter.Join.OR && !nodes.isNegated())
            throw new IllegalArgumentException(
                    "node: each selected node must have the fixture; expected 'and' in place of 'or'");
        return new Step.ExpectFixture(
                nodes,
                section.flag("functions", true),
                section.duration("ttl-drift", Duration.ZERO),
                section.read("within", DEFAULT_WITHIN, StepReader::parseTime));
    }

    private static Optional<String> readReply(ScenarioSection section) {
        return section.has("reply") ? Optional.of(section.verbatim("reply")) : Optional.empty();
    }

    private Step.Action readReplyCheck(String keyword, ScenarioSection section) {
        String client =
                section.required(
                        "client",
                        "",
                        name -> {
                            if (clients.containsKey(name)) return name;
                            throw new IllegalArgumentException(
                                    "'%s' has sent nothing; expected the 'client' of an earlier send"
                                            .formatted(name));
                        });
        return keyword.equals("expect")
                ? new Step.ExpectReply(
                        client,
                        readReply(section),
                        section.read("within", DEFAULT_WITHIN, StepReader::parseTime))
                : new Step.NeverReply(
                        client, section.required("for", DEFAULT_WITHIN, StepReader::parseTime));
    }

    private static Duration parseTime(String text) {
        Duration time = Quantities.parseDuration(text);
        if (!time.isPositive() || time.compareTo(Duration.ofHours(1)) > 0)
            throw new IllegalArgumentException(
                    "expected more than 0s and at most 1h, but was " + text);
        return time;
    }

    private Step.Expect readExpect(ScenarioSection section) {
        OccurrencePattern pattern = patterns.read(section, "expect");
        if (!pattern.nodes().isCountable()
                || !pattern.others().orElse(NodeFilter.ANY).isCountable())
            throw new IllegalArgumentException(
                    "an expect counts the nodes of one group; expected any-order with a step for each group, zone or machine");
        for (NodeFilter filter : List.of(pattern.nodes(), pattern.others().orElse(NodeFilter.ANY)))
            if (!isSaved && !pattern.isView() && filter.lacksQuantifier())
                throw new IllegalArgumentException(
                        "this step " + filter.describeMissingQuantifier());
        List<String> ends = pattern.isMessage() ? List.of("from", "to") : List.of("node");
        List<String> fields =
                Stream.concat(
                                ends.stream(),
                                patterns
                                        .fieldsOf(pattern.name(), pattern.nodes(), pattern.others())
                                        .stream())
                        .toList();
        SortedMap<String, String> saves = new TreeMap<>();
        for (var entry : section.section("save").entries()) {
            if (!entry.key().matches("[a-z][\\w-]*")
                    || entry.key().matches("none|not|or|it|all|yes|no|ok|p?fail|master|replica"))
                section.errors()
                        .add(
                                entry.origin(),
                                "save: '%s' cannot be a name; expected a word of your own, as in save { old = epoch }"
                                        .formatted(entry.key()));
            if (!fields.contains(entry.text()))
                section.errors().addUnknown(entry.origin(), "field", entry.text(), fields);
            saves.put(entry.key(), entry.text());
            newlySaved.put(
                    entry.key(),
                    ends.contains(entry.text()) ? FieldType.NODES : FieldType.of(entry.text()));
        }
        if (pattern.isView() && pattern.conditions().isEmpty() && ends.containsAll(saves.values()))
            throw new IllegalArgumentException(
                    "a view needs a condition; expected for instance with { role = master }");
        return new Step.Expect(
                pattern, section.read("within", DEFAULT_WITHIN, StepReader::parseTime), saves);
    }
}
