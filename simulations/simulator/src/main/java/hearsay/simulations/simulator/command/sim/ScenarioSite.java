package hearsay.simulations.simulator.command.sim;

import hearsay.simulations.console.JsonObject;
import hearsay.simulations.console.web.FormData;
import hearsay.simulations.console.web.HttpResponse;
import hearsay.simulations.console.web.PageServer;
import hearsay.simulations.simulator.experiment.branch.Branch;
import hearsay.simulations.simulator.experiment.branch.BranchPoint;
import hearsay.simulations.simulator.experiment.branch.FaultChoice;
import hearsay.simulations.simulator.experiment.branch.FaultMenu;
import hearsay.simulations.simulator.experiment.runner.SeedRuns;
import hearsay.simulations.simulator.output.page.BranchData;
import hearsay.simulations.simulator.output.page.Page;
import hearsay.simulations.simulator.output.page.RunData;
import hearsay.simulations.simulator.output.report.CommandLineBuilder;
import hearsay.simulations.simulator.run.ask.PastConsole;
import hearsay.simulations.simulator.run.scenario.Scenario;
import hearsay.simulations.syntax.InvalidScenarioException;
import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Serves a run of a scenario to a browser and reruns the seed with extra faults that the user
/// chooses. Each such branch has its own page, from which further branches can be made.
final class ScenarioSite implements AutoCloseable {

    private static final String PARAMETER_PREFIX = "with.";
    private static final int WARM_UP_ITERATIONS = 20;

    /// A fault that is valid in every scenario, used for warm-up.
    private static final List<String> WARM_UP_FAULT = List.of("pause = any master, for = 1s");

    /// @param scenario the one that was run
    /// @param points the faults that the user has added
    private record RenderedRun(Scenario scenario, List<BranchPoint> points, String page) {}

    private final PageServer server;
    private final Scenario base;
    private final long seed;
    private final CommandLineBuilder command;
    private final String faultMenuJson;
    private final List<RenderedRun> pages = new ArrayList<>();
    private volatile boolean branchRequested;

    ScenarioSite(RunData run, CommandLineBuilder command, Optional<Integer> port)
            throws IOException {
        this(run.result().scenario(), List.of(), run, command, port);
    }

    ScenarioSite(Branch branch, CommandLineBuilder command, Optional<Integer> port)
            throws IOException {
        this(branch.base(), branch.points(), dataOf(branch, command), command, port);
    }

    private ScenarioSite(
            Scenario base,
            List<BranchPoint> points,
            RunData first,
            CommandLineBuilder command,
            Optional<Integer> port)
            throws IOException {
        this.base = base;
        this.command = command;
        seed = first.result().seed();
        faultMenuJson = BranchData.paletteJson(base.world());
        server = new PageServer(port);
        addPage(points, first);
        server.get("/", this::handlePage)
                .post("/branch", this::handleBranch)
                .post("/console", this::handleConsole);
        server.start();
    }

    static RunData dataOf(Branch branch, CommandLineBuilder command) {
        return BranchData.of(
                branch,
                command.branchCommand(branch.changed().seed(), branch.points()),
                command.replayFileCommand(BranchData.SCENARIO_FILE));
    }

    String address() {
        return server.url();
    }

    /// Warms up the JIT while the user reads the page, so that the first branch is as fast as later
    /// ones. Stops when the user requests a branch.
    ///
    /// @return the warm-up thread
    Thread warmUp() {
        var thread = new Thread(this::runWarmUp, "warm-up");
        thread.setDaemon(true);
        thread.setPriority(Thread.MIN_PRIORITY);
        thread.start();
        return thread;
    }

    /// Repeatedly runs and renders the same branch.
    private void runWarmUp() {
        try {
            var points = List.of(new BranchPoint(Duration.ZERO, WARM_UP_FAULT));
            for (int i = 0; i < WARM_UP_ITERATIONS && !branchRequested; i++) {
                var _ = render(run(points));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    /// Returns the page for `?branch=N`, or else the first. With `&keep=K`, it has only the first K
    /// of that page's branch points.
    private HttpResponse handlePage(FormData form) throws IOException, InterruptedException {
        RenderedRun page = page(form.values("branch").stream().findFirst().orElse("0"));
        for (String count : form.values("keep"))
            page = page(numberOf(page.points.stream().limit(Integer.parseInt(count)).toList()));
        return HttpResponse.html(page.page);
    }

    private HttpResponse handleBranch(FormData form) throws IOException, InterruptedException {
        branchRequested = true;
        List<BranchPoint> points = new ArrayList<>(page(form.required("from")).points);
        String fault =
                form.values("line").isEmpty()
                        ? parseFault(form)
                        : PastConsole.toFault(
                                Integer.parseInt(form.required("node")), form.required("line"));
        points.add(new BranchPoint(momentOf(form), List.of(fault)));
        try {
            return HttpResponse.json(
                    new JsonObject().put("see", "/?branch=" + numberOf(points)).toString());
        } catch (InvalidScenarioException e) {
            throw new IllegalArgumentException(e.text(), e);
        }
    }

    private HttpResponse handleConsole(FormData form) {
        branchRequested = true;
        var result =
                PastConsole.ask(
                        page(form.required("from")).scenario,
                        seed,
                        momentOf(form),
                        Optional.of(form.required("node")),
                        form.required("line"));
        return HttpResponse.json(result.toJson().toString());
    }

    /// A page has its times to the microsecond.
    private static Duration momentOf(FormData form) {
        return Duration.of(
                Math.round(Double.parseDouble(form.required("at")) * 1e3), ChronoUnit.MICROS);
    }

    private synchronized RenderedRun page(String number) {
        for (int i = 0; i < pages.size(); i++) if (number.equals("" + i)) return pages.get(i);
        throw new IllegalArgumentException(
                "There is no branch %s. It may belong to an earlier run of the command. Open %s and make it again."
                        .formatted(number, address()));
    }

    /// Returns the number of the page with these branch points, which is made unless it exists.
    private String numberOf(List<BranchPoint> points) throws IOException, InterruptedException {
        synchronized (this) {
            for (int i = 0; i < pages.size(); i++)
                if (pages.get(i).points.equals(points)) return "" + i;
        }
        return "" + addPage(points, run(points));
    }

    private RunData run(List<BranchPoint> points) throws InterruptedException {
        return points.isEmpty()
                ? new RunData(SeedRuns.recorded(base, seed), command.simCommand(seed))
                : dataOf(Branch.of(base, seed, points), command);
    }

    /// Converts the form to a fault in scenario syntax: `pause = 7003, for = 5s`.
    private String parseFault(FormData form) {
        String id = form.required("fault");
        FaultChoice choice =
                FaultMenu.of(base.world()).stream()
                        .filter(candidate -> candidate.id().equals(id))
                        .findFirst()
                        .orElseThrow(() -> new IllegalArgumentException("no such fault: " + id));
        Map<String, String> values = new LinkedHashMap<>();
        for (FaultChoice.Parameter parameter : choice.parameters())
            form.values(PARAMETER_PREFIX + parameter.name())
                    .forEach(value -> values.put(parameter.name(), value));
        return choice.format(form.required("target"), values, form.required("lasting"));
    }

    /// @return the index of the new page
    private synchronized int addPage(List<BranchPoint> points, RunData run) throws IOException {
        pages.add(
                new RenderedRun(
                        run.result().scenario(),
                        points,
                        render(run.addMember("number", "" + pages.size()))));
        return pages.size() - 1;
    }

    private String render(RunData run) throws IOException {
        String data =
                run.addMember("token", "\"" + server.token() + "\"")
                        .addMember("palette", faultMenuJson)
                        .json();
        var page = new StringWriter();
        Page.write(run.title(), run.summary(), data, true, page);
        return page.toString();
    }

    @Override
    public void close() {
        server.close();
    }
}
