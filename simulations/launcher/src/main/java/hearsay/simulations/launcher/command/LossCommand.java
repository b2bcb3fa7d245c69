package hearsay.simulations.launcher.command;

import hearsay.simulations.faults.fault.Quantities;
import hearsay.simulations.faults.testbed.LinkCondition;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/// `hearsay loss`: drops packets at random.
@Command(
        name = "loss",
        mixinStandardHelpOptions = true,
        description = {
            "Drops a fraction of the packets, in a cluster that was launched with"
                    + " --own-network. TCP retransmits them, so nodes and clients see occasional"
                    + " stalls.",
            ""
        },
        footer = {
            "",
            "Examples:",
            "  ${ROOT-COMMAND-NAME} loss 1%",
            "  ${ROOT-COMMAND-NAME} loss 20% 7000 from 7001,7002",
            "  ${ROOT-COMMAND-NAME} loss 0"
        })
public final class LossCommand extends LinkConditionCommand {

    @Parameters(
            index = "0",
            paramLabel = "SHARE",
            description = "The fraction to drop: 1%% or 0.01.")
    private String lossRate = "";

    @Override
    LinkCondition condition() {
        return new LinkCondition.Loss(Quantities.parseFraction(lossRate));
    }
}
