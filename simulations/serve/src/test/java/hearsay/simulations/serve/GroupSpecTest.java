package hearsay.simulations.serve;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import hearsay.simulations.faults.fault.Topology;
import hearsay.simulations.serve.http.ApiException;
import hearsay.simulations.serve.http.Fields;
import hearsay.simulations.serve.http.JsonReader;
import java.time.Duration;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisplayName("A request for a group")
final class GroupSpecTest {

    @Test
    void a_cluster_has_three_masters_with_a_replica_each_by_default() {
        assertThat(parse("{'type': 'cluster', 'masters': null}").topology())
                .isEqualTo(Topology.cluster(3, 1, Duration.ofSeconds(1)));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            textBlock =
                    """
                    ``                                         | type: is missing; expected one of single,
                    {'type': 'shard'}                          | type: expected one of single,
                    {'type': 'single', 'masters': 3}           | masters: unknown field; expected one of type,
                    {'type': 'cluster', 'masters': 0}          | masters: expected a whole number from 1 to 61, but was 0
                    {'type': 'cluster', 'masters': 1.5}        | masters: expected a whole number
                    {'type': 'cluster', 'masters': 1e999999999}| masters: expected a whole number
                    {'type': 'cluster', 'masters': [3]}        | masters: expected a whole number
                    {'type': 'cluster', 'replicas': 20}        | replicas: expected at most 61 nodes
                    {'type': 'cluster', 'nodeTimeout': 1000}   | nodeTimeout:
                    {'type': 'cluster', 'nodeTimeout': '-1s'}  | nodeTimeout: expected a duration from 1ms
                    {'type': 'sentinel', 'masterName': 'a b'}  | masterName: expected 1 to 100 letters
                    {'type': 'managed', 'oldConnections': 'x'} | oldConnections: expected one of close,
                    {'type': 'single', 'version': '7'}         | version: expected one of redis-
                    {'type': 'single', 'tls': 'yes'}           | tls: expected true or false
                    {'type': 'single', 'config': 'save 1 1'}   | config: expected an array of strings
                    {'type': 'single', 'config': ['Port 1']}   | config: expected none of the reserved
                    {'type': 'single', 'config': ['a\\nport 1']} | config: expected one line per element
                    {'type': 'single', 'commandLog': 1000001}  | commandLog: expected a whole number from 0 to 1000000
                    {'type': 'single', 'type': 'cluster'}      | body: expected a JSON object: Duplicate
                    {'type': 'single'                          | body: expected a JSON object
                    {'type': 'single'} {}                      | body: expected one JSON object
                    ['single']                                 | body: expected a JSON object
                    """)
    void an_error_names_the_field_and_what_was_expected(String body, String message) {
        assertThatThrownBy(() -> parse(body))
                .isInstanceOf(ApiException.class)
                .hasMessageStartingWith(message);
    }

    @Test
    void deep_nesting_is_an_error_and_no_stack_overflow() {
        assertThatThrownBy(() -> parse("{'config': " + "[".repeat(100_000)))
                .hasMessageStartingWith("body: ");
    }

    private static GroupSpec parse(String body) {
        byte[] json = body.replace('\'', '"').getBytes(UTF_8);
        return GroupSpec.parse(
                new Fields(JsonReader.readObject(json)),
                name -> {
                    throw new IllegalArgumentException(name + " is not installed");
                });
    }
}
