package hearsay.simulations.launcher.live;

import hearsay.simulations.console.CommandFailedException;
import hearsay.simulations.console.JsonObject;
import hearsay.simulations.console.web.EventStream;
import hearsay.simulations.console.web.FormData;
import hearsay.simulations.console.web.HttpResponse;
import hearsay.simulations.console.web.PageServer;
import hearsay.simulations.faults.text.Durations;
import hearsay.simulations.launcher.process.ClusterOverview.Row;
import hearsay.simulations.launcher.process.LaunchedClusterView;
import hearsay.simulations.launcher.process.OpenSlots;
import hearsay.simulations.launcher.process.PartitionManager;
import hearsay.simulations.launcher.process.StateFile;
import hearsay.simulations.launcher.program.RespConnection;
import hearsay.simulations.simulator.output.page.LiveData;
import hearsay.simulations.simulator.output.page.Page;
import hearsay.simulations.simulator.output.page.PageData;
import java.io.IOException;
import java.io.StringWriter;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// The web page for a running cluster. It shows events as they happen and lets the user act on the
/// nodes.
public final class LiveSite implements AutoCloseable {

    private static final int POLL_MILLIS = 250;
    private static final int REPLY_TIMEOUT_MILLIS = 500;

    /// One cluster, from the first poll until it is removed. Another may then be launched in the
    /// same directory.
    private record WatchSession(
            StateFile state,
            LiveCluster cluster,
            ClientMetrics metrics,
            Optional<ShardProbes> probes) {}

    private final LaunchedClusterView view;
    private final LauncherCommands commands;
    private final boolean probes;
    private final PageServer server;
    private volatile WatchSession session;
    private volatile PageActionRunner actionRunner;
    private volatile String pollError = "";

    /// @param port the HTTP port; empty to use the default port or any free one
    /// @param probes true to measure the client's view with a small write load
    public LiveSite(
            LaunchedClusterView view,
            StateFile state,
            Optional<Integer> port,
            boolean probes,
            LauncherCommands commands)
            throws IOException {
        this.view = view;
        this.commands = commands;
        this.probes = probes;
        server = new PageServer(port).requiringToken();
        session = begin(state);
        actionRunner = newActionRunner(session);
        var panel = new ClientFaultPanel(view);
        server
                .get("/", _ -> page())
                .get("/faults", _ -> panel.faults())
                .get("/commands", panel::commands)
                .get("/before", this::preview)
                .post("/do", this::runAction)
                .post("/console", this::runCommand)
                .post("/load", this::setLoad)
                .stream("/events", this::streamEvents);
    }

    private WatchSession begin(StateFile state) {
        var cluster = new LiveCluster(view, state);
        var metrics = new ClientMetrics(cluster::elapsedNanos);
        Optional<ShardProbes> clients =
                probes
                        ? Optional.of(
                                new ShardProbes(
                                        view.directory(),
                                        state.isClusterMode(),
                                        metrics,
                                        cluster::elapsedNanos))
                        : Optional.empty();
        return new WatchSession(state, cluster, metrics, clients);
    }

    private PageActionRunner newActionRunner(WatchSession current) {
        return new PageActionRunner(commands, () -> current.cluster.elapsedNanos() / 1_000_000);
    }

    public String address() {
        return server.url();
    }

    /// Serves the page until the thread is interrupted.
    public void run() throws InterruptedException {
        poll();
        server.start();
        while (true) {
            Thread.sleep(POLL_MILLIS);
            poll();
        }
    }

    /// Polls the cluster. Errors with the cluster or its files are shown on the page, and may be
    /// gone by the next poll.
    private void poll() throws InterruptedException {
        try {
            if (session.cluster.isRemoved()) {
                Optional<StateFile> nextState = view.state();
                if (nextState.isEmpty()) return;
                stopWatching(session);
                session = begin(nextState.get());
                actionRunner = newActionRunner(session);
            }
            session.cluster.poll();
            if (session.cluster.isRemoved()) session.probes.ifPresent(ShardProbes::close);
            else session.probes.ifPresent(running -> running.update(session.cluster.overview()));
            pollError = "";
        } catch (RuntimeException e) {
            pollError = "Cannot poll the cluster: " + e.getMessage();
        }
    }

    private HttpResponse page() throws IOException {
        String title = "The cluster " + view.location();
        String headerJson =
                PageData.header(
                                "live",
                                title,
                                "Live events, and everything since the first node started.",
                                commands.commandLine(List.of("watch")))
                        .put("wall", session.cluster.startMillis())
                        .put("token", server.token())
                        .toString();
        var page = new StringWriter();
        Page.write(title, title, headerJson, true, page);
        return HttpResponse.html(page.toString());
    }

    /// Returns a preview of an action's effects.
    private HttpResponse preview(FormData form) {
        PageAction action = PageAction.of(form);
        var actionPreview =
                new ActionPreview(
                        session.cluster.overview(),
                        session.state.isClusterMode(),
                        nodeTimeoutText(),
                        new PartitionManager(view.directory(), session.state));
        return HttpResponse.json(
                new JsonObject()
                        .put("says", actionPreview.of(action))
                        .put("line", commands.commandLine(action.args()))
                        .toString());
    }

    /// Returns the node timeout as text, such as `2 s`.
    private String nodeTimeoutText() {
        for (Row row : session.cluster.overview().rows()) {
            if (!session.state.isClusterMode() || row.report().isEmpty()) continue;
            try (RespConnection node =
                    row.member().connect(view.directory(), REPLY_TIMEOUT_MILLIS)) {
                List<String> setting = node.callForList("CONFIG", "GET", "cluster-node-timeout");
                if (setting.size() == 2)
                    return Durations.formatExactSeconds(
                            Duration.ofMillis(Long.parseLong(setting.get(1))));
            } catch (IOException _) {
                // Try the next node.
            }
        }
        return "the node timeout";
    }

    private HttpResponse runAction(FormData form) {
        return HttpResponse.message(actionRunner.execute(PageAction.of(form)));
    }

    private HttpResponse runCommand(FormData form) {
        var members = session.cluster.overview().rows().stream().map(Row::member).toList();
        if (session.cluster.isRemoved())
            throw new CommandFailedException("The cluster was stopped.");
        var console = LiveConsole.of(view.directory(), members, session.state.isClusterMode());
        return HttpResponse.json(
                console.run(form.required("line"), form.required("node")).toJson().toString());
    }

    private HttpResponse setLoad(FormData form) {
        boolean enabled = form.required("on").equals("yes");
        session.probes.ifPresent(running -> running.setHighLoad(enabled));
        return HttpResponse.message("");
    }

    /// Streams the full state and then incremental updates. After a cluster is removed, only that
    /// fact is sent. When another cluster is launched, the page starts over.
    private void streamEvents(EventStream page) throws IOException, InterruptedException {
        WatchSession current = session;
        var data = new LiveData(current.cluster::isSentinel);
        ClientMetrics.MetricsCursor metrics = current.metrics.new MetricsCursor();
        PageActionRunner.ActionCursor actions = actionRunner.new ActionCursor();
        var traffic = new LiveTraffic(view.directory(), current.cluster.startMillis());
        boolean removalSent = false;
        while (current == session) {
            boolean isGone = current.cluster.isRemoved();
            if (!isGone) traffic.poll(current.cluster.overview(), current.cluster.elapsedNanos());
            if (!removalSent)
                page.send(
                        "more",
                        current.cluster
                                .nextUpdate(data, traffic)
                                .put("recording", traffic.describe())
                                .put("probe", new JsonObject.Raw(metrics.nextUpdate()))
                                .put("orders", new JsonObject.Raw(actions.nextUpdate()))
                                .put(
                                        "load",
                                        current.probes.map(ShardProbes::isHighLoad).orElse(null))
                                .put(
                                        "openSlots",
                                        OpenSlots.of(current.cluster.overview()).stream()
                                                .map(OpenSlots::describe)
                                                .toList())
                                .put("error", describePollProblem(current.cluster))
                                .put("silentLogs", current.cluster.unreadableLogs())
                                .toString());
            else page.sendKeepAlive();
            if (isGone && !removalSent) page.send("gone", "{}");
            removalSent = isGone;
            Thread.sleep(POLL_MILLIS);
        }
        page.send("another", "{}");
    }

    private String describePollProblem(LiveCluster cluster) {
        return pollError.isEmpty() && !cluster.isRemoved() && !cluster.isCurrent()
                ? "The poll of the nodes is overdue."
                : pollError;
    }

    private static void stopWatching(WatchSession old) {
        old.probes.ifPresent(ShardProbes::close);
    }

    @Override
    public void close() {
        server.close();
        stopWatching(session);
    }
}
