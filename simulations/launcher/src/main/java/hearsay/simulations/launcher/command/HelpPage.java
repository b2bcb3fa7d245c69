package hearsay.simulations.launcher.command;

import hearsay.simulations.console.ProgramName;
import java.util.HashMap;
import picocli.CommandLine;
import picocli.CommandLine.Model.UsageMessageSpec;

/// The top-level `hearsay --help` page: the three uses with an example each, and one line per
/// command, on one screen. Details are in each command's own help.
public final class HelpPage {

    private HelpPage() {}

    public static void of(CommandLine root) {
        var sections = root.getHelpSectionMap();
        sections.put(UsageMessageSpec.SECTION_KEY_OPTION_LIST, _ -> "");
        sections.put(UsageMessageSpec.SECTION_KEY_COMMAND_LIST_HEADING, _ -> "");
        sections.put(UsageMessageSpec.SECTION_KEY_COMMAND_LIST, _ -> page());
        seeAlso(root, "fault", "pause, resume, restart, partition, loss, delay, proxy");
    }

    /// Lists commands that the first page omits at the end of a related command's help.
    private static void seeAlso(CommandLine root, String name, String others) {
        CommandLine command = root.getSubcommands().get(name);
        if (command == null) return;
        var sections = new HashMap<>(command.getHelpSectionMap());
        sections.put(
                UsageMessageSpec.SECTION_KEY_COMMAND_LIST,
                _ -> "%nRelated commands: %s%n".formatted(others));
        command.setHelpSectionMap(sections);
    }

    private static String page() {
        return """

        Launch a cluster of JVMs:   %1$s up --cluster-bus akka
        Run a failover experiment:  %1$s sim kill-master --sweep timeout=1s,5s --seeds 10
        Test protocol behaviour:    %1$s check protocol election

        Launch    up          Launches a cluster, a Sentinel group or a managed primary, or resumes one
                  down        Stops every node and keeps the data; --purge deletes it.
                  node        Runs one node with redis-server's command line; sentinel runs a Sentinel
        Inspect   status      Shows every node: role, slots, health
                  wait        Waits until the cluster is healthy, has replicated, or has failed over
                  watch       Shows the live cluster in a browser, and injects faults from there
                  log         Logs the commands of clients, and counts their executions
                  explain     Says what happened in an incident, from the servers' logs
        Faults    kill        Kills nodes (SIGKILL); also called crash
                  fault       Injects a fault: pause, partition, drop-reply and the other keywords
                  heal        Removes all partitions, packet loss, delays and client faults
        Change    failover    Promotes a replica with a manual failover
                  cluster     Adds and removes nodes, and moves slots: add, remove, reshard, rebalance, fix
        Simulate  sim         Runs a scenario in virtual time, with many seeds or a sweep of settings
                  replay      Runs a seed again and prints what happened
                  review      Simulates your own cluster, and reports which failures would take it down
                  search      Searches for protocol bugs in a real server, in virtual time
        Compare   run         Runs a scenario on real processes, and compares Hearsay with redis-server
                  check       Tests the protocol, client libraries, or common claims about Redis
        Machines  host        Adds this machine to a group that shares campaigns and clusters
        Test      serve       Starts nodes and injects faults over HTTP, for tests in any language
                  testkit     Installs the test kit in the local Maven repository
        %1$s COMMAND --help has the details; up --help also the environment variables and files.
        %1$s completion prints a completion script for your shell.
        Write times as 500ms or 30s, sizes as 256mb, and seeds as 20 or 5..9.
        Exit codes: 0 success; 1 failure; 2 usage error; 3 no cluster here.
        """
                .formatted(ProgramName.NAME);
    }
}
