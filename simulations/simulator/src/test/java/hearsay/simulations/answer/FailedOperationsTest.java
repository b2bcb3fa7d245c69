package hearsay.simulations.answer;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.json.JsonMapper;
import org.junit.jupiter.api.Test;

class FailedOperationsTest {

    @Test
    void counts_of_an_earlier_journal_are_read_and_stored_as_errors() throws Exception {
        var mapper = new JsonMapper();

        var read =
                mapper.readValue(
                        "{\"unanswered\":3,\"refused\":1,\"total\":4000}", FailedOperations.class);

        assertThat(read.describe())
                .isEqualTo("4 of 4,000 requests failed: 3 got no reply and 1 was refused");
        assertThat(mapper.readValue(mapper.writeValueAsString(read), FailedOperations.class))
                .isEqualTo(read);
    }
}
