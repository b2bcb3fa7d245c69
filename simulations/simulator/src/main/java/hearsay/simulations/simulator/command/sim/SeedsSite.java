package hearsay.simulations.simulator.command.sim;

import hearsay.simulations.console.web.FormData;
import hearsay.simulations.console.web.HttpResponse;
import hearsay.simulations.console.web.PageServer;
import hearsay.simulations.simulator.experiment.runner.VariantResults;
import hearsay.simulations.simulator.output.page.ManyRunsData;
import hearsay.simulations.simulator.output.page.Page;
import hearsay.simulations.simulator.output.page.RunData;
import hearsay.simulations.simulator.output.report.CommandLineBuilder;
import java.io.IOException;
import java.io.StringWriter;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/// Serves the results of many seeds to a browser. Opening a seed runs it again and serves it at its
/// own address, where the user can inject other faults.
final class SeedsSite implements AutoCloseable {

    private final VariantResults results;
    private final CommandLineBuilder command;
    private final PageServer server;
    private final String page;
    private final Map<Long, ScenarioSite> sitesBySeed = new HashMap<>();

    SeedsSite(
            VariantResults results,
            ManyRunsData data,
            CommandLineBuilder command,
            Optional<Integer> port)
            throws IOException {
        this.results = results;
        this.command = command;
        server = new PageServer(port);
        data.put("token", "\"" + server.token() + "\"");
        var text = new StringWriter();
        Page.write(data.title(), data.summary(), data.json(), true, text);
        page = text.toString();
        server.get("/", _ -> HttpResponse.html(page)).post("/open", this::handleOpen);
        server.start();
    }

    String address() {
        return server.url();
    }

    private synchronized HttpResponse handleOpen(FormData form) throws IOException {
        long seed = Long.parseLong(form.required("seed"));
        ScenarioSite site = sitesBySeed.get(seed);
        if (site == null) {
            var run = RunData.ofOne(results, seed, command.simCommand(seed));
            site = new ScenarioSite(run, command, Optional.of(0));
            sitesBySeed.put(seed, site);
        }
        return HttpResponse.json("{\"see\":\"" + site.address() + "\"}");
    }

    @Override
    public synchronized void close() {
        sitesBySeed.values().forEach(ScenarioSite::close);
        server.close();
    }
}
