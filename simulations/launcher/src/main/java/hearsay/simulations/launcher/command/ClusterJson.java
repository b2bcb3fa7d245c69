package hearsay.simulations.launcher.command;

import hearsay.simulations.console.JsonObject;
import hearsay.simulations.console.JsonReport;
import hearsay.simulations.launcher.packets.DirectedLink;
import hearsay.simulations.launcher.process.AkkaOverview;
import hearsay.simulations.launcher.process.ClusterOverview;
import java.io.PrintWriter;
import java.util.Collection;
import java.util.List;

/// Adds a launched cluster's state to the output of `--json`, in the same form for all commands.
final class ClusterJson {

    private ClusterJson() {}

    static void putNodes(PrintWriter out, ClusterOverview overview) {
        if (JsonReport.isRequested(out)) JsonReport.put(out, "nodes", overview.toJson());
    }

    /// Prints warnings, and adds them to the report.
    static void warn(PrintWriter out, List<String> warnings) {
        for (String warning : warnings) {
            out.println(warning);
            JsonReport.add(out, "warnings", warning);
        }
    }

    /// Adds the directions in which nodes cannot reach each other.
    static void putCuts(PrintWriter out, Collection<DirectedLink> cuts) {
        if (!JsonReport.isRequested(out)) return;
        JsonReport.put(
                out,
                "cuts",
                cuts.stream()
                        .map(cut -> new JsonObject().put("from", cut.from()).put("to", cut.to()))
                        .toList());
    }

    /// Prints the Akka cluster, and adds it to the report, if the JVMs form one.
    static void printAkka(PrintWriter out, ClusterOverview overview) {
        var akka = AkkaOverview.of(overview);
        if (akka.views().isEmpty()) return;
        out.println();
        out.print(akka.table());
        JsonReport.put(out, "akka", akka.toJson());
    }
}
