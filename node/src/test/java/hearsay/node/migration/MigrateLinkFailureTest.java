package hearsay.node.migration;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.node.TestNetwork;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Cuts or freezes the link between two nodes at every point of a migration. Whatever the reply, no
/// key may be lost, and a key reported as moved must be gone from the source.
@DisplayName("7. MIGRATE over an interrupted link")
class MigrateLinkFailureTest {

    private static final int KEY_COUNT = 5;
    private static final int MAX_FAULT_DELAY_MILLIS = 60;

    private enum LinkFault {
        CUT,
        CUT_TWICE,
        FROZEN
    }

    @ParameterizedTest
    @ValueSource(ints = {7, 64, 100_000})
    void retries_or_keeps_keys_after_link_is_cut(int fragmentSize) {
        for (int faultDelayMillis = 0;
                faultDelayMillis < MAX_FAULT_DELAY_MILLIS;
                faultDelayMillis++)
            new Trial(fragmentSize, faultDelayMillis, LinkFault.CUT).runAndVerify();
    }

    @ParameterizedTest
    @ValueSource(ints = {7, 64, 100_000})
    void loses_no_key_if_link_is_cut_twice(int fragmentSize) {
        for (int faultDelayMillis = 0;
                faultDelayMillis < MAX_FAULT_DELAY_MILLIS;
                faultDelayMillis++)
            new Trial(fragmentSize, faultDelayMillis, LinkFault.CUT_TWICE).runAndVerify();
    }

    @ParameterizedTest
    @ValueSource(ints = {7, 64, 100_000})
    void keeps_unconfirmed_keys_if_target_is_frozen(int fragmentSize) {
        for (int faultDelayMillis = 0;
                faultDelayMillis < MAX_FAULT_DELAY_MILLIS;
                faultDelayMillis++)
            new Trial(fragmentSize, faultDelayMillis, LinkFault.FROZEN).runAndVerify();
    }

    /// A single migration, with a fault injected after `faultDelayMillis`.
    private static final class Trial {

        private final TestNetwork network = new TestNetwork();
        private final TestNetwork.Host source = network.host(7001);
        private final TestNetwork.Host target = network.host(7002);
        private final TestNetwork.Client client = source.client();
        private final String name;
        private final int faultDelayMillis;
        private final LinkFault faultType;

        Trial(int fragmentSize, int faultDelayMillis, LinkFault faultType) {
            name = faultType + " after " + faultDelayMillis + " ms, pieces of " + fragmentSize;
            this.faultDelayMillis = faultDelayMillis;
            this.faultType = faultType;
            network.fragmentWrites(fragmentSize);
            for (int i = 0; i < KEY_COUNT; i++) source.call("SET key" + i + " value" + i);
        }

        void runAndVerify() {
            sendMigrate("");
            network.advance(faultDelayMillis);
            injectFault();
            network.advance(700);
            network.heal(source, target);
            network.advance(10);
            var reply = client.take();
            assertThat(reply).as(name).isNotEmpty();
            if (reply.equals("OK")) {
                assertThat(source.call("DBSIZE")).as(name).isEqualTo("(integer) 0");
            }
            assertNoKeyLost();

            sendMigrate("REPLACE ");
            network.advance(100);
            assertThat(client.take()).as(name).isIn("OK", "NOKEY");
            assertThat(source.call("DBSIZE")).as(name).isEqualTo("(integer) 0");
            assertThat(target.call("DBSIZE")).as(name).isEqualTo("(integer) " + KEY_COUNT);
            assertNoKeyLost();
        }

        private void sendMigrate(String option) {
            var command = new StringBuilder("MIGRATE 127.0.0.1 7002 \"\" 0 300 " + option + "KEYS");
            for (int i = 0; i < KEY_COUNT; i++) command.append(" key").append(i);
            client.send(command.toString());
        }

        private void injectFault() {
            switch (faultType) {
                case CUT -> network.closeStreams(source, target);
                case CUT_TWICE -> {
                    network.closeStreams(source, target);
                    network.advance(faultDelayMillis / 2);
                    network.closeStreams(source, target);
                }
                case FROZEN -> network.partition(source, target);
            }
        }

        private void assertNoKeyLost() {
            for (int i = 0; i < KEY_COUNT; i++) {
                var value = "\"value" + i + "\"";
                var onSource = source.call("GET key" + i);
                var onTarget = target.call("GET key" + i);
                assertThat(onSource.equals(value) || onTarget.equals(value)).as(name).isTrue();
            }
        }
    }
}
