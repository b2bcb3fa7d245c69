package hearsay.simulations.simulator.command.sim;

import hearsay.simulations.console.ProgramName;
import hearsay.simulations.console.web.FormData;
import hearsay.simulations.console.web.HttpResponse;
import hearsay.simulations.console.web.PageServer;
import hearsay.simulations.simulator.experiment.branch.Branch;
import hearsay.simulations.simulator.experiment.branch.FaultChoice;
import hearsay.simulations.simulator.experiment.branch.FaultMenu;
import hearsay.simulations.simulator.output.page.BranchData;
import hearsay.simulations.simulator.output.page.Page;
import hearsay.simulations.simulator.output.page.RunData;
import hearsay.simulations.simulator.output.report.CommandLineBuilder;
import hearsay.simulations.simulator.run.RunResult;
import hearsay.simulations.simulator.run.ask.PastConsole;
import hearsay.simulations.syntax.InvalidScenarioException;
import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.time.Duration;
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

    /// A run and its rendered page. The first is the unchanged scenario.
    private record RenderedRun(RunResult run, String page) {}

    private final PageServer server;
    private final CommandLineBuilder command;
    private final String faultMenuJson;
    private final List<RenderedRun> pages = new ArrayList<>();
    private volatile boolean branchRequested;

    ScenarioSite(RunData run, CommandLineBuilder command, Optional<Integer> port)
            throws IOException {
        this.command = command;
        faultMenuJson = BranchData.paletteJson(run.result().scenario().world());
        server = new PageServer(port);
        addPage(run);
        server.get("/", this::handlePage)
                .post("/branch", this::handleBranch)
                .post("/console", this::handleConsole);
        server.start();
    }

    String address() {
        return server.url();
    }

    /// Warms up the JIT while the user reads the page, so that the first branch is as fast as later
    /// ones. Stops when the user requests a branch.
    ///
    /// @return the warm-up thread
    Thread warmUp() {
        RunResult run = run(0);
        var thread = new Thread(() -> runWarmUp(run), "warm-up");
        thread.setDaemon(true);
        thread.setPriority(Thread.MIN_PRIORITY);
        thread.start();
        return thread;
    }

    /// Repeatedly runs and renders the same branch.
    private void runWarmUp(RunResult run) {
        try {
            Duration middle = run.scenario().duration().dividedBy(2);
            for (int i = 0; i < WARM_UP_ITERATIONS && !branchRequested; i++) {
                Branch branch = Branch.of(run, middle, WARM_UP_FAULT);
                var _ = render(BranchData.of(branch, WARM_UP_FAULT, ""));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    /// Returns the page for `?branch=N`, or for the unchanged scenario without that parameter.
    private synchronized HttpResponse handlePage(FormData form) {
        List<String> number = form.values("branch");
        int at = number.isEmpty() ? 0 : Integer.parseInt(number.getFirst());
        if (at < 0 || at >= pages.size())
            return HttpResponse.error(
                    404, "This branch belongs to an earlier server process. Create it again.");
        return HttpResponse.html(pages.get(at).page);
    }

    private HttpResponse handleBranch(FormData form) throws IOException, InterruptedException {
        branchRequested = true;
        RunResult baseRun = run(Integer.parseInt(form.required("from")));
        String fault =
                form.values("line").isEmpty()
                        ? parseFault(form)
                        : PastConsole.toFault(
                                Integer.parseInt(form.required("node")), form.required("line"));
        try {
            Duration at = momentOf(form);
            Branch branch = Branch.of(baseRun, at, List.of(fault));
            String commandLine =
                    baseRun == run(0)
                            ? command.branchCommand(baseRun.seed(), at, List.of(fault))
                            : ProgramName.NAME + " sim what-if.conf";
            int number = addPage(BranchData.of(branch, List.of(fault), commandLine));
            return HttpResponse.json("{\"see\":\"/?branch=" + number + "\"}");
        } catch (InvalidScenarioException e) {
            throw new IllegalArgumentException(e.text(), e);
        }
    }

    private HttpResponse handleConsole(FormData form) {
        branchRequested = true;
        RunResult run = run(Integer.parseInt(form.required("from")));
        var result =
                PastConsole.ask(
                        run.scenario(),
                        run.seed(),
                        momentOf(form),
                        Optional.of(form.required("node")),
                        form.required("line"));
        return HttpResponse.json(result.toJson().toString());
    }

    private static Duration momentOf(FormData form) {
        return Duration.ofNanos(Math.round(Double.parseDouble(form.required("at")) * 1e6));
    }

    private synchronized RunResult run(int number) {
        return pages.get(number).run;
    }

    /// Converts the form to a fault in scenario syntax: `pause = 7003, for = 5s`.
    private String parseFault(FormData form) {
        String id = form.required("fault");
        FaultChoice choice =
                FaultMenu.of(run(0).scenario().world()).stream()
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
    private synchronized int addPage(RunData run) throws IOException {
        pages.add(
                new RenderedRun(run.result(), render(run.addMember("number", "" + pages.size()))));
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
