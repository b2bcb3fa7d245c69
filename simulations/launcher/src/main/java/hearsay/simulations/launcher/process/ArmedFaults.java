package hearsay.simulations.launcher.process;

import hearsay.node.fault.ClientFaults;
import hearsay.node.fault.FaultControl;
import hearsay.simulations.console.JsonObject;
import hearsay.simulations.console.Table;
import hearsay.simulations.faults.fault.ClientFaultSyntax;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/// The client faults that are armed on some endpoints, with their counts added up.
///
/// @param faults sorted by ID
/// @param warnings a sentence for each running endpoint that could not be asked
public record ArmedFaults(List<ClientFaults.Status> faults, List<String> warnings) {

    public static final ArmedFaults NONE = new ArmedFaults(List.of(), List.of());

    public static ArmedFaults query(List<FaultEndpoint> endpoints) {
        Map<Long, ClientFaults.Status> faults = new TreeMap<>();
        List<String> warnings = new ArrayList<>();
        for (FaultEndpoint endpoint : endpoints) {
            try {
                for (var fault : FaultControl.parseList(endpoint.call(FaultControl.listRequest())))
                    faults.merge(fault.id(), locate(fault, endpoint), ArmedFaults::sum);
            } catch (FaultEndpoint.NotRunningException _) {
                // Its faults have ended with its process.
            } catch (IOException e) {
                warnings.add("Cannot list the faults of " + endpoint.describe(e));
            }
        }
        return new ArmedFaults(List.copyOf(faults.values()), warnings);
    }

    /// A node's rule names no ports, whereas a proxy's names those that it applies to.
    private static ClientFaults.Status locate(ClientFaults.Status fault, FaultEndpoint endpoint) {
        Set<Integer> nodes = endpoint.isProxy() ? fault.nodes() : Set.of(endpoint.port());
        return new ClientFaults.Status(
                fault.id(), fault.rule(), nodes, fault.matched(), fault.applied());
    }

    private static ClientFaults.Status sum(ClientFaults.Status a, ClientFaults.Status b) {
        Set<Integer> nodes = new TreeSet<>(a.nodes());
        nodes.addAll(b.nodes());
        return new ClientFaults.Status(
                a.id(), a.rule(), nodes, a.matched() + b.matched(), a.applied() + b.applied());
    }

    public static String describeRemoval(ClientFaults.Status fault) {
        String count =
                fault.applied() == 0
                        ? "never applied"
                        : fault.applied() == 1
                                ? "applied once"
                                : "applied " + fault.applied() + " times";
        return "Removed fault %s, %s: %s"
                .formatted(fault.id(), count, ClientFaultSyntax.format(fault.rule()));
    }

    public Table table() {
        var table = new Table("id", "fault", "matched", "applied", "nodes");
        for (ClientFaults.Status fault : faults)
            table.addRow(
                    Long.toString(fault.id()),
                    ClientFaultSyntax.format(fault.rule()),
                    Long.toString(fault.matched()),
                    Long.toString(fault.applied()),
                    fault.nodes().isEmpty()
                            ? "all"
                            : fault.nodes().stream()
                                    .sorted()
                                    .map(String::valueOf)
                                    .collect(Collectors.joining(" ")));
        return table;
    }

    public List<JsonObject> toJson() {
        return faults.stream().map(ArmedFaults::toJson).toList();
    }

    public static JsonObject toJson(ClientFaults.Status fault) {
        return new JsonObject()
                .put("id", fault.id())
                .put("fault", fault.rule().action().keyword())
                .put("options", ClientFaultSyntax.toOptions(fault.rule()))
                .put("text", ClientFaultSyntax.format(fault.rule()))
                .put("nodes", new TreeSet<>(fault.nodes()))
                .put("matched", fault.matched())
                .put("applied", fault.applied());
    }
}
