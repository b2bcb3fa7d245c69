package hearsay.simulations.simulator.judge.trace;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonToken;
import hearsay.node.port.Log.Level;
import hearsay.simulations.observer.eventlog.EventLogFixture;
import hearsay.simulations.observer.eventlog.LogLine;
import hearsay.simulations.observer.eventlog.WorldEvent;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The event log as JSON lines")
class JsonLinesWriterTest {

    private final EventLogFixture fixture = new EventLogFixture();

    @Test
    void writes_one_object_per_line_in_fixed_member_order() {
        fixture.at(2_000).note("7000", WorldEvent.of(WorldEvent.CRASH, "is killed"));
        fixture.at(4_113)
                .note(
                        "7001",
                        Level.WARNING,
                        WorldEvent.of("votes", "votes for " + EventLogFixture.id(7003))
                                .withDetail("candidate", EventLogFixture.id(7003))
                                .withDetail("epoch", 7L)
                                .withDetail("share", 0.5)
                                .withDetail("forced", false));
        assertThat(fixture.jsonLines())
                .isEqualTo(
                        """
                        {"nanos":2000000000,"node":"7000","level":"notice","word":"crash","text":"is killed"}
                        {"nanos":4113000000,"node":"7001","level":"warning","word":"votes","text":"votes for 7003","details":{"candidate":"7003","epoch":7,"share":0.5,"forced":false}}
                        """);
    }

    @Test
    void escapes_special_characters() throws Exception {
        String specialChars = "a \"quoted\"\nline\twith \\ and \u0001 and Grüße";
        fixture.at(0).note("7000", new LogLine(specialChars));
        String text = fixture.jsonLines();
        assertThat(text.lines()).hasSize(1);
        try (var parser = new JsonFactory().createParser(text)) {
            String parsedText = "";
            for (var token = parser.nextToken(); token != null; token = parser.nextToken())
                if (token == JsonToken.VALUE_STRING && "text".equals(parser.currentName()))
                    parsedText = parser.getText();
            assertThat(parsedText).isEqualTo(specialChars);
        }
    }
}
