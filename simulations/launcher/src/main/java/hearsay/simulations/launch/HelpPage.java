package hearsay.simulations.launch;

import hearsay.simulations.console.ProgramName;
import picocli.CommandLine;
import picocli.CommandLine.Model.UsageMessageSpec;

/// The top-level `hearsay --help` page: the first commands to try and one line per command, on one
/// screen. Details are in each command's own help.
public final class HelpPage {

    private HelpPage() {}

    public static void of(CommandLine root) {
        var sections = root.getHelpSectionMap();
        sections.put(UsageMessageSpec.SECTION_KEY_OPTION_LIST, help -> "");
        sections.put(UsageMessageSpec.SECTION_KEY_COMMAND_LIST_HEADING, help -> "");
        sections.put(UsageMessageSpec.SECTION_KEY_COMMAND_LIST, help -> page());
    }

    private static String page() {
        return """
        First steps: %1$s up, then kill master of slot 0, status and down.
        Launch    up          Launches a cluster, a Sentinel group or a managed primary, or resumes one
                  down        Stops every node and deletes the data, unless --keep-data is given
                  restart     Restarts nodes in their directories, with their old IDs
                  node        Runs one node in the foreground, with redis-server's command line
                  sentinel    Runs one Sentinel in the foreground, with redis-sentinel's
        Inspect   status      Shows every node: role, slots, health
                  wait        Waits until the cluster is healthy, has replicated, or has failed over
                  watch       Shows the live cluster in a browser, and injects faults from there
                  commands    Logs the commands of clients, and counts their executions
        Faults    kill        Kills nodes (SIGKILL); also called crash
                  pause       Pauses nodes (SIGSTOP)
                  resume      Resumes paused nodes
                  partition   Cuts nodes off from the others; also called isolate
                  loss        Drops packets, with up --own-network
                  delay       Delays packets, with up --own-network
                  fault       Breaks client connections: drops, cuts or delays replies, and more
                  proxy       Applies such faults in front of real servers
                  heal        Removes all partitions, packet loss, delays and client faults
        Change    failover    Promotes a replica with a manual failover
                  add         Starts another master or replica
                  remove      Moves a node's slots to the other masters, and stops it
                  reshard     Moves slots with their keys to another master
                  rebalance   Gives every master its share of the slots
                  fix         Repairs slots that are half moved, or have several owners or none
        Simulate  sim         Runs a scenario in virtual time, with one seed or many
                  replay      Runs a seed again and prints what happened
                  review      Simulates your own cluster, and reports which failures would take it down
                  claims      Tests common claims about Redis, and reports whether they hold
        Compare   experiment  Injects faults into real clusters, and compares Hearsay with redis-server
                  clients     Puts client libraries or your application through failovers, and judges them
        Machines  host        Adds this machine to a group that shares campaigns and clusters
                  hosts       Lists the machines, and prints the command to add another
        Test      serve       Starts nodes and injects faults over HTTP, for tests in any language
                  testkit     Installs the test kit in the local Maven repository
        Shell     completion  Prints a shell completion script
        %1$s COMMAND --help has the details; up --help also the environment variables and files.
        Exit codes: 0 success; 1 failure; 2 usage error; 3 no cluster here.
        """
                .formatted(ProgramName.NAME);
    }
}
