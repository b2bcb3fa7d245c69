package hearsay.simulations.launcher.command;

import hearsay.simulations.faults.fault.Latency;
import hearsay.simulations.faults.testbed.LinkCondition;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/// `hearsay delay`: adds latency to packets.
@Command(
        name = "delay",
        mixinStandardHelpOptions = true,
        description = {
            "Delays each packet, in a cluster that was launched with --own-network. A round"
                    + " trip takes twice the delay.",
            ""
        },
        footer = {
            "",
            "Examples:",
            "  ${ROOT-COMMAND-NAME} delay 50ms",
            "  ${ROOT-COMMAND-NAME} delay 80ms..120ms 7000,7003 from 7001,7002,7004,7005",
            "  ${ROOT-COMMAND-NAME} delay 0s"
        })
public final class DelayCommand extends LinkConditionCommand {

    @Parameters(
            index = "0",
            paramLabel = "TIME",
            description =
                    "The delay: 50ms (constant), 1ms..5ms (uniform), or 'about 5ms 0.5' (log-normal,"
                            + " as in real networks).")
    private String delayText = "";

    @Override
    LinkCondition condition() {
        return new LinkCondition.Delay(Latency.parse(delayText));
    }
}
