package hearsay.simulations.dev.experiment.compare;

import static hearsay.simulations.run.option.NumberOption.AT_ONCE;
import static hearsay.simulations.run.option.NumberOption.PORT;
import static hearsay.simulations.run.option.NumberOption.SEEDS;
import static hearsay.simulations.run.option.NumberOption.TIMEOUT;

import hearsay.simulations.console.JsonObject;
import hearsay.simulations.console.JsonReport;
import hearsay.simulations.console.SizeOption;
import hearsay.simulations.console.Table;
import hearsay.simulations.console.TimeOption;
import hearsay.simulations.faults.fault.Quantities;
import hearsay.simulations.faults.fault.Topology;
import hearsay.simulations.launcher.process.ParallelTasks;
import hearsay.simulations.observer.eventlog.WorldEvent;
import hearsay.simulations.run.option.ExperimentOptions;
import hearsay.simulations.run.realtime.PortRangeAllocator;
import hearsay.simulations.run.realtime.ProcessGroup;
import hearsay.simulations.run.realtime.WorldKind;
import hearsay.simulations.simulator.run.RunResult;
import hearsay.simulations.simulator.run.scenario.Scenario;
import hearsay.simulations.simulator.run.syntax.ScenarioCatalogue;
import java.io.IOException;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/// `hearsay dev compare resyncs`: compares how long a replica can be cut off before it needs a full
/// resynchronization.
@Command(
        name = "resyncs",
        sortOptions = false,
        mixinStandardHelpOptions = true,
        header = "Compares how a replica resynchronizes after it was cut off.",
        description = {
            "Cuts a replica off from a master that receives 130 kB of writes per second, with repl-timeout 3. Shows the"
                    + " resynchronization that follows (none, partial or full) by length of the cut and repl-backlog-size.",
            ""
        },
        footer = {
            "",
            "Example:",
            "  ${ROOT-COMMAND-NAME} dev compare resyncs --cut 5s --backlog 1mb"
        })
final class ResyncsCommand implements Callable<Integer> {

    private static final String SCENARIO_NAME = "resync-after-cut";

    private static final Duration CUT_AT = Duration.ofSeconds(5);
    private static final int PORTS_PER_PAIR = 2;

    @Spec private CommandSpec spec = CommandSpec.create();

    @Option(
            names = "--cut",
            paramLabel = "TIME",
            converter = TimeOption.AsWritten.class,
            split = ",",
            description = "Lengths of the cut (default: 1s,5s,12s,24s).")
    private List<String> cutDurations = new ArrayList<>(List.of("1s", "5s", "12s", "24s"));

    @Option(
            names = "--backlog",
            paramLabel = "SIZE",
            converter = SizeOption.Directive.class,
            split = ",",
            description = "repl-backlog-size (default: 500kb,1mb,2mb,4mb).")
    private List<String> backlogSizes = new ArrayList<>(List.of("500kb", "1mb", "2mb", "4mb"));

    @Mixin
    private ExperimentOptions options =
            new ExperimentOptions()
                    .withWorlds(
                            "redis-server,jvms,virtual",
                            WorldKind.REDIS_SERVER,
                            WorldKind.JVMS,
                            WorldKind.VIRTUAL)
                    .withOption(SEEDS, 10)
                    .withOption(AT_ONCE, 16, "Number of pairs of processes that run concurrently")
                    .withOption(PORT, 7000)
                    .withOption(TIMEOUT, 120);

    private record Cell(WorldKind world, String backlog, String cut) {}

    @Override
    public Integer call() throws IOException, InterruptedException {
        validate();
        List<WorldKind> worlds = options.worlds();
        int concurrency = options.get(AT_ONCE);
        PrintWriter out = spec.commandLine().getOut();
        Map<Cell, String> results = new LinkedHashMap<>();
        List<Cell> realCells = new ArrayList<>();
        // Start the longest cuts first, so that they do not run alone at the end.
        for (String cut : cutDurations.reversed())
            for (String backlog : backlogSizes)
                for (WorldKind world : worlds)
                    if (world != WorldKind.VIRTUAL) realCells.add(new Cell(world, backlog, cut));
        if (worlds.contains(WorldKind.VIRTUAL)) {
            for (String backlog : backlogSizes)
                for (String cut : cutDurations)
                    results.put(
                            new Cell(WorldKind.VIRTUAL, backlog, cut), runVirtual(backlog, cut));
            out.println("virtual time: done");
        }
        out.println(
                "%s cuts on real processes, %s at a time".formatted(realCells.size(), concurrency));
        out.flush();
        var ports = new PortRangeAllocator(options.get(PORT));
        List<Callable<ResyncKind>> tasks = new ArrayList<>();
        for (Cell cell : realCells) tasks.add(() -> runReal(cell, ports, out));
        List<ResyncKind> realResults = ParallelTasks.run(concurrency, tasks);
        for (int i = 0; i < realCells.size(); i++)
            results.put(realCells.get(i), realResults.get(i).toString());
        printTable(results, out);
        results.forEach((cell, resync) ->
                JsonReport.add(
                        out,
                        "runs",
                        new JsonObject()
                                .put("on", cell.world())
                                .put("backlog", cell.backlog())
                                .put("cut", cell.cut())
                                .put("resync", resync)));
        return 0;
    }

    private void validate() {
        for (WorldKind world : options.worlds()) world.requirePrograms(false);
        // Validate all durations and sizes before anything starts.
        for (String cut : cutDurations) for (String backlog : backlogSizes) scenario(backlog, cut);
    }

    private static Scenario scenario(String backlog, String cut) {
        Duration runTime = CUT_AT.plus(Quantities.parseDuration(cut)).plusSeconds(10);
        var settings =
                new TreeMap<>(
                        Map.of("backlog", backlog, "cut", cut, "lasts", Quantities.of(runTime)));
        return ScenarioCatalogue.scenario(SCENARIO_NAME, settings);
    }

    /// Returns the result in virtual time, or each result with its count if the seeds disagree.
    private String runVirtual(String backlog, String cut) throws IOException, InterruptedException {
        List<ResyncKind> resyncs =
                VirtualRuns.of(
                        scenario(backlog, cut),
                        options.seedRange(),
                        ResyncsCommand::classifyResync);
        var distinct = new TreeSet<>(resyncs);
        return distinct.size() == 1
                ? distinct.first().toString()
                : distinct.stream()
                        .map(kind ->
                                kind
                                        + " "
                                        + resyncs.stream().filter(resync -> resync == kind).count())
                        .collect(Collectors.joining(", "));
    }

    /// Considers only log entries from the partition on. A world starts before its scenario, and
    /// the initial synchronization is long over by then.
    private static ResyncKind classifyResync(RunResult result) {
        long cut =
                result.eventLog().entries().stream()
                        .filter(entry -> entry.is(WorldEvent.PARTITION))
                        .mapToLong(entry -> entry.nanos())
                        .findFirst()
                        .orElseThrow();
        return ResyncKind.of(result.eventLog().entries(), cut);
    }

    private ResyncKind runReal(Cell cell, PortRangeAllocator ports, PrintWriter out)
            throws IOException, InterruptedException {
        var up =
                cell.world()
                        .plan(
                                Topology.standalone(1),
                                ports.allocate(PORTS_PER_PAIR),
                                options.get(TIMEOUT));
        scenario(cell.backlog(), cell.cut()).world().directives().forEach(up::directive);
        try (var pair = new ProcessGroup(out)) {
            pair.launch(up);
            ResyncKind resync = ResyncTrial.run(pair, Quantities.parseDuration(cell.cut()));
            pair.markSucceeded();
            out.println(
                    "%s, %s, cut for %s: %s"
                            .formatted(cell.world(), cell.backlog(), cell.cut(), resync));
            out.flush();
            return resync;
        }
    }

    private void printTable(Map<Cell, String> results, PrintWriter out) {
        List<WorldKind> worlds = options.worlds();
        List<String> headings = new ArrayList<>(List.of("repl-backlog-size", "on"));
        for (String cut : cutDurations) headings.add("cut " + cut);
        var table = new Table(headings.toArray(new String[0]));
        int agreeingCount = 0;
        for (String backlog : backlogSizes) {
            for (WorldKind world : worlds) {
                List<String> cells = new ArrayList<>();
                cells.add(world.equals(worlds.getFirst()) ? backlog : "");
                cells.add(world.toString());
                for (String cut : cutDurations)
                    cells.add(results.getOrDefault(new Cell(world, backlog, cut), ""));
                table.addRow(cells.toArray(new String[0]));
            }
            for (String cut : cutDurations)
                if (worlds.stream()
                                .map(world -> results.get(new Cell(world, backlog, cut)))
                                .distinct()
                                .count()
                        == 1) agreeingCount++;
        }
        out.println();
        out.print(table);
        out.println();
        out.println(
                "The same in all worlds: %s of %s."
                        .formatted(agreeingCount, cutDurations.size() * backlogSizes.size()));
        out.flush();
    }
}
