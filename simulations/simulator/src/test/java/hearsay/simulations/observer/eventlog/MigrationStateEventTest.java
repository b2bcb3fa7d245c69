package hearsay.simulations.observer.eventlog;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class MigrationStateEventTest {

    /// A real server ends the line with a space, which the reader of its log removes.
    @ParameterizedTest
    @ValueSource(strings = {"Message:", "Message: ", "Message: none"})
    void success_is_an_event_although_its_message_is_empty(String end) {
        String line =
                "Slot migration {name: 2e3e, operation: export, target_node_id: 9f1c, slots: 0-2999} finished. State: success, ";

        assertThat(MigrationStateEvent.parse(line + end))
                .contains(new MigrationStateEvent(true, "0-2999", "success", ""));
    }
}
