package hearsay.simulations.launcher.live;

import hearsay.node.fault.CommandFilter;
import hearsay.simulations.console.JsonObject;
import hearsay.simulations.console.web.FormData;
import hearsay.simulations.console.web.HttpResponse;
import hearsay.simulations.faults.fault.ClientFaultSyntax;
import hearsay.simulations.launcher.process.ArmedFaults;
import hearsay.simulations.launcher.process.FaultEndpoint;
import hearsay.simulations.launcher.process.FaultLedger;
import hearsay.simulations.launcher.process.LaunchedClusterView;
import hearsay.simulations.launcher.process.LoggedCommands;
import hearsay.simulations.launcher.process.StateFile;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// Answers the requests of the web page's panel for client faults and the command log.
record ClientFaultPanel(LaunchedClusterView view) {

    private static final int MAX_SHOWN_COMMANDS = 50;

    /// Returns the faults that can be armed, and those that are.
    HttpResponse faults() throws IOException {
        Optional<StateFile> state = view.state();
        ArmedFaults armed =
                state.isEmpty()
                        ? ArmedFaults.NONE
                        : new FaultLedger(view.directory()).update(state.get());
        return HttpResponse.json(
                new JsonObject()
                        .put(
                                "kinds",
                                ClientFaultSyntax.keywords().stream()
                                        .map(ClientFaultPanel::describe)
                                        .toList())
                        .put("faults", armed.toJson())
                        .toString());
    }

    private static JsonObject describe(String keyword) {
        return new JsonObject()
                .put("keyword", keyword)
                .put("description", ClientFaultSyntax.describe(keyword))
                .put("options", ClientFaultSyntax.options(keyword));
    }

    /// Returns the most recent entries of the command log that match the form's filter.
    HttpResponse commands(FormData form) {
        CommandFilter filter =
                ClientFaultSyntax.parseFilter(
                        PageAction.ControlClients.options(form, ClientFaultSyntax.FILTER_OPTIONS));
        List<FaultEndpoint> endpoints =
                view.state()
                        .map(state -> FaultEndpoint.of(state, view.directory()))
                        .orElse(List.of());
        LoggedCommands logged = LoggedCommands.query(endpoints, Set.of(), filter);
        return HttpResponse.json(
                new JsonObject()
                        .put("count", logged.commands().size())
                        .put("table", logged.last(MAX_SHOWN_COMMANDS).table())
                        .put("warnings", logged.warnings())
                        .toString());
    }
}
