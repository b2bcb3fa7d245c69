package hearsay.simulations.realtime;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.node.port.Log;
import hearsay.sentinel.model.InstanceAddress;
import hearsay.sentinel.model.Milestone;
import hearsay.simulations.eventlog.EventLogEntry;
import hearsay.simulations.eventlog.LogLine;
import hearsay.simulations.eventlog.SentinelMilestoneEvent;
import org.junit.jupiter.api.Test;

class SentinelLogParserTest {

    private static final String REPLICA =
            "slave 127.0.0.1:7001 127.0.0.1 7001 @ mymaster 127.0.0.1 7000";

    private final SentinelLogParser parser = new SentinelLogParser();

    @Test
    void parses_failover_steps_into_milestone_events() {
        parse("+new-epoch 3");
        assertThat(parse("+elected-leader master mymaster 127.0.0.1 7000").type())
                .isEqualTo(SentinelMilestoneEvent.ELECTED);
        assertThat(parse("+failover-state-send-slaveof-noone " + REPLICA).content())
                .isEqualTo(
                        new SentinelMilestoneEvent(
                                new Milestone.PromotionRequested("mymaster", 3, address(7001))));
        assertThat(parse("+promoted-slave " + REPLICA).content())
                .isEqualTo(
                        new SentinelMilestoneEvent(
                                new Milestone.Promoted("mymaster", 3, address(7001))));
        assertThat(parse("+switch-master mymaster 127.0.0.1 7000 127.0.0.1 7001").content())
                .isEqualTo(
                        new SentinelMilestoneEvent(
                                new Milestone.Switched(
                                        "mymaster", 3, address(7000), address(7001))));
    }

    @Test
    void leaves_other_lines_unchanged() {
        assertThat(parse("+sdown " + REPLICA).content())
                .isEqualTo(new LogLine("+sdown " + REPLICA));
    }

    private EventLogEntry parse(String line) {
        return parser.parse(new EventLogEntry(0, "26379", Log.Level.WARNING, new LogLine(line)));
    }

    private static InstanceAddress address(int port) {
        return new InstanceAddress("127.0.0.1", "127.0.0.1", port);
    }
}
