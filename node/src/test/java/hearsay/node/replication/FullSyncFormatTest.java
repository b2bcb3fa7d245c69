package hearsay.node.replication;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.node.TestNetwork;
import hearsay.node.keyspace.StringValue;
import hearsay.node.script.Functions;
import hearsay.node.script.ScriptRunner;
import java.util.Objects;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/// Tests the exact bytes that a master sends to a replica.
@DisplayName("42. Replication: the wire format of a full resync")
class FullSyncFormatTest {

    private final TestNetwork network = new TestNetwork();
    private final TestNetwork.Host master = network.host(7000);

    @Test
    void sends_length_prefixed_rdb_without_capa_eof() {
        master.call("SET color red");
        var replica = master.client();
        replica.send("PSYNC ? -1");
        master.call("SET color blue");
        network.advance(50);
        var text = new String(replica.takeBytes(), ISO_8859_1);
        assertThat(text).startsWith("+FULLRESYNC " + master.info("master_replid") + " 0\r\n$");
        var afterHeader = text.substring(text.indexOf('\n') + 1);
        int eol = afterHeader.indexOf("\r\n");
        int length = Integer.parseInt(afterHeader.substring(1, eol));
        var rdb = afterHeader.substring(eol + 2, eol + 2 + length);
        assertThat(rdb).startsWith("REDIS0011");
        assertThat(loadColorKey("$" + length + "\r\n" + rdb)).isEqualTo("red");
        assertThat(afterHeader.substring(eol + 2 + length))
                .isEqualTo(
                        "*2\r\n$6\r\nSELECT\r\n$1\r\n0\r\n*3\r\n$3\r\nSET\r\n$5\r\ncolor\r\n$4\r\nblue\r\n");
    }

    @Test
    void sends_eof_delimited_rdb_with_capa_eof() {
        master.call("SET color red");
        var replica = master.client();
        assertThat(replica.call("REPLCONF capa eof capa psync2")).isEqualTo("OK");
        replica.send("PSYNC ? -1");
        network.advance(3_000);
        assertThat(new String(replica.takeBytes(), ISO_8859_1)).matches("\n+");
        network.advance(3_000);
        master.call("SET color blue");
        var text = new String(replica.takeBytes(), ISO_8859_1).stripLeading();
        assertThat(text).startsWith("+FULLRESYNC ");
        var payload = text.substring(text.indexOf('\n') + 1);
        assertThat(payload).startsWith("$EOF:");
        var eofMarker = payload.substring(5, 45);
        assertThat(payload).endsWith(eofMarker).doesNotContain("blue");
        assertThat(loadColorKey(payload)).isEqualTo("red");
        replica.send("REPLCONF ACK 0");
        assertThat(new String(replica.takeBytes(), ISO_8859_1)).endsWith("$4\r\nblue\r\n");
    }

    @Test
    void disconnects_replica_that_sends_keyspace_command() {
        var replica = master.client();
        replica.send("PSYNC ? -1");
        network.advance(50);
        replica.send("GET color");
        assertThat(replica.isOpen()).isFalse();
        assertThat(master.countLogLines("Replica generated a reply")).isEqualTo(1);
        assertThat(master.info("connected_slaves")).isEqualTo("0");
    }

    @Test
    void disconnects_rdb_only_client_after_snapshot() {
        var rdbClient = master.client();
        rdbClient.call("REPLCONF rdb-only 1");
        rdbClient.send("PSYNC ? -1");
        network.advance(200);
        assertThat(rdbClient.isOpen()).isFalse();
        assertThat(master.info("connected_slaves")).isEqualTo("0");
    }

    private static String loadColorKey(String payload) {
        var bytes = payload.getBytes(ISO_8859_1);
        for (int chunkSize : new int[] {1, 7, bytes.length}) {
            var server = new TestNetwork().host(1).server();
            var preamble = new SnapshotPreamble();
            int offset = 0;
            while (!preamble.isComplete()) preamble.feed(bytes[offset++]);
            var loader =
                    new DisklessLoader(
                            preamble,
                            server.keyspaces().emptyCopy(),
                            server.settings().values(),
                            new Functions(new ScriptRunner(server)));
            while (offset < bytes.length) {
                offset += loader.feed(bytes, offset, Math.min(chunkSize, bytes.length - offset));
            }
            assertThat(loader.isComplete()).isTrue();
            var entry = loader.keyspaces().get(0).peek("color".getBytes(ISO_8859_1), 0, 5);
            var value = (StringValue) Objects.requireNonNull(entry).value();
            if (chunkSize == bytes.length) return new String(value.bytes(), ISO_8859_1);
        }
        throw new AssertionError("never reached");
    }
}
