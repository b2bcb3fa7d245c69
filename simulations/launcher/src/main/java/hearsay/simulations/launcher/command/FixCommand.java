package hearsay.simulations.launcher.command;

import hearsay.simulations.console.CommandFailedException;
import hearsay.simulations.console.JsonReport;
import hearsay.simulations.console.ProgramName;
import hearsay.simulations.launcher.process.reshard.ClusterConnections;
import hearsay.simulations.launcher.process.reshard.KeyConflictPolicy;
import hearsay.simulations.launcher.process.reshard.NodeRequestException;
import hearsay.simulations.launcher.process.reshard.SlotRepairer;
import hearsay.simulations.launcher.reshard.Diagnosis;
import hearsay.simulations.launcher.reshard.MergedTopology;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/// `hearsay cluster fix`: closes slots left open by an interrupted reshard, and gives every slot
/// exactly one owner.
@Command(
        name = "fix",
        sortOptions = false,
        mixinStandardHelpOptions = true,
        description = {
            "Finds slots that are half moved or have several owners or none, and keys on a"
                    + " node that does not serve their slot. Prints a repair plan and executes it."
                    + " Works with any Redis cluster.",
            ""
        },
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {"0:the cluster is consistent now", "1:problems remain", "2:usage error"},
        footer = {"", "Example:", "  ${ROOT-COMMAND-NAME} cluster fix --dry-run"})
public final class FixCommand extends SlotMoveCommand {

    private static final int MAX_KEYS_SHOWN = 10;

    @Option(
            names = "--prefer",
            paramLabel = "owner|copy",
            description =
                    "Which value to keep if a key has two: the slot owner's, or the copy elsewhere."
                            + " Without this option both are kept, and the keys are listed.")
    private Optional<String> prefer = Optional.empty();

    @Option(names = "--dry-run", description = "Only reports what is wrong.")
    private boolean dryRun;

    @Override
    int execute(ClusterConnections connections) throws Exception {
        KeyConflictPolicy policy = conflictPolicy();
        MergedTopology topology = connections.awaitConvergence();
        Diagnosis diagnosis = Diagnosis.of(topology, countKeys(connections, topology));
        JsonReport.put(out(), "findings", diagnosis.findings());
        if (diagnosis.isHealthy()) {
            out().println("Nothing is wrong: every slot has one owner, and its keys are there.");
            return 0;
        }
        diagnosis.findings().forEach(out()::println);
        if (dryRun) return CommandFailedException.FAILED;
        String prompt =
                "Repair it, in %s steps, moving %s?"
                        .formatted(
                                diagnosis.steps().size(),
                                diagnosis.strayKeys() == 1
                                        ? "1 key"
                                        : diagnosis.strayKeys() + " keys");
        if (!confirm(prompt)) return CommandFailedException.FAILED;
        return repair(connections, topology, diagnosis, policy);
    }

    private int repair(
            ClusterConnections connections,
            MergedTopology topology,
            Diagnosis diagnosis,
            KeyConflictPolicy policy)
            throws InterruptedException {
        List<String> conflicts;
        try (var bar = new MigrationProgressBar("repairing", diagnosis.steps().size())) {
            var repairer = new SlotRepairer(connections, topology, settings(), bar, policy);
            conflicts = repairer.repair(diagnosis.steps());
        } catch (NodeRequestException failure) {
            throw new CommandFailedException(
                    failure.text()
                            + "\nThe repair is not complete. No data is lost: run "
                            + ProgramName.NAME
                            + " cluster fix again.");
        }
        JsonReport.put(out(), "conflictingKeys", conflicts);
        if (!conflicts.isEmpty()) {
            out().println(
                            "%s %s two different values, one at the slot's owner and one elsewhere: %s"
                                    .formatted(
                                            conflicts.size(),
                                            conflicts.size() == 1 ? "key has" : "keys have",
                                            conflicts.stream().limit(MAX_KEYS_SHOWN).toList()));
            out().println(
                            "Both were kept. --prefer owner keeps the owner's, --prefer copy the other one.");
            return CommandFailedException.FAILED;
        }
        MergedTopology repairedTopology = connections.awaitConvergence();
        Diagnosis remaining =
                Diagnosis.of(repairedTopology, countKeys(connections, repairedTopology));
        remaining.findings().forEach(out()::println);
        JsonReport.put(out(), "remainingFindings", remaining.findings());
        out().println(
                        remaining.isHealthy()
                                ? "Repaired."
                                : "These problems remain; run the command again.");
        return remaining.isHealthy() ? 0 : CommandFailedException.FAILED;
    }

    private java.util.Map<String, int[]> countKeys(
            ClusterConnections connections, MergedTopology topology) throws InterruptedException {
        try {
            return connections.countKeys(topology);
        } catch (NodeRequestException failure) {
            throw new CommandFailedException(failure.text());
        }
    }

    private KeyConflictPolicy conflictPolicy() {
        return switch (prefer.orElse("")) {
            case "" -> KeyConflictPolicy.NEITHER;
            case "owner" -> KeyConflictPolicy.OWNER;
            case "copy" -> KeyConflictPolicy.COPY;
            default ->
                    throw CommandFailedException.usage(
                            "--prefer must be owner or copy, but was " + prefer.orElse("") + ".");
        };
    }
}
