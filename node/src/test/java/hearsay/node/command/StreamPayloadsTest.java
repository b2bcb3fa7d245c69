package hearsay.node.command;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.node.RespText;
import hearsay.node.TestNode;
import hearsay.node.persistence.Crc64;
import java.util.HexFormat;
import org.junit.jupiter.api.Test;

/// Stream DUMP payloads from different Redis versions, and inconsistent payloads.
///
/// The fragments come from a payload made by redis-server 7.2.6: entries 1-1 and 2-0 with a deleted
/// entry between them, and a group with one entry pending for alice and a consumer bob who has
/// never been active.
class StreamPayloadsTest {

    // spotless:off
    private static final String NODE_ID = "1000000000000000010000000000000001";
    private static final String NODE =
            "c34048404e074e0000001800020140000b856669656c640600010201002001098576616c756506040103200c0401010c010460070e"
                    + "dfff020201856f7468657206817802a034058179020801ff";
    private static final String NODES = "01" + NODE_ID + NODE;
    private static final String LENGTH_AND_LAST_ID = "020200";
    private static final String FIRST_DELETED_AND_ADDED = "0101010203";
    private static final String GROUP = "0567726f75700101";
    private static final String ENTRIES_READ_UNKNOWN = "81ffffffffffffffff";
    private static final String ENTRY_ID = "00000000000000010000000000000001";
    private static final String EARLIER_TIME = "7c1142f9a1010000";
    private static final String LATER_TIME = "941142f9a1010000";
    private static final String NEVER_ACTIVE = "ffffffffffffffff";
    private static final String PENDING = "01" + ENTRY_ID + EARLIER_TIME + "01";
    private static final String ALICE = "05616c696365" + EARLIER_TIME;
    private static final String BOB = "03626f62" + LATER_TIME;
    // spotless:on

    private static final String BAD_FORMAT_ERROR = "(error) ERR Bad data format\n";

    private final TestNode.Client client = new TestNode("--enable-debug-command", "yes").connect();

    @Test
    void restores_consumer_active_time_from_7_2_payload() {
        assertRestores(
                "15"
                        + NODES
                        + LENGTH_AND_LAST_ID
                        + FIRST_DELETED_AND_ADDED
                        + ("01" + GROUP + ENTRIES_READ_UNKNOWN + PENDING)
                        + ("02" + ALICE + EARLIER_TIME + "01" + ENTRY_ID)
                        + (BOB + NEVER_ACTIVE + "00"));
        assertThat(call("XINFO", "STREAM", "k", "FULL"))
                .contains("\"active-time\"\n               6) (integer) 1795183219068")
                .contains("\"active-time\"\n               6) (integer) -1")
                .contains("\"max-deleted-entry-id\"\n10) \"1-2\"")
                .contains("\"entries-added\"\n12) (integer) 3");
    }

    @Test
    void defaults_active_time_to_seen_time_for_7_0_payload() {
        assertRestores(
                "13"
                        + NODES
                        + LENGTH_AND_LAST_ID
                        + FIRST_DELETED_AND_ADDED
                        + ("01" + GROUP + ENTRIES_READ_UNKNOWN + PENDING)
                        + ("02" + ALICE + "01" + ENTRY_ID)
                        + (BOB + "00"));
        assertThat(call("XINFO", "STREAM", "k", "FULL"))
                .contains("\"active-time\"\n               6) (integer) 1795183219068")
                .contains("\"active-time\"\n               6) (integer) 1795183219092");
    }

    @Test
    void derives_entry_counters_for_5_0_payload() {
        assertRestores(
                "0f"
                        + NODES
                        + LENGTH_AND_LAST_ID
                        + ("01" + GROUP + PENDING)
                        + ("02" + ALICE + "01" + ENTRY_ID)
                        + (BOB + "00"));
        assertThat(call("XINFO", "STREAM", "k", "FULL"))
                .contains("\"max-deleted-entry-id\"\n10) \"0-0\"")
                .contains("\"entries-added\"\n12) (integer) 2")
                .contains("\"recorded-first-entry-id\"\n14) \"1-1\"")
                .contains("\"entries-read\"\n        6) (integer) 1");
    }

    @Test
    void dumps_streams_in_the_format_of_7_0() {
        var payload =
                "13"
                        + NODES
                        + LENGTH_AND_LAST_ID
                        + FIRST_DELETED_AND_ADDED
                        + ("01" + GROUP + ENTRIES_READ_UNKNOWN + PENDING)
                        + ("02" + ALICE + "01" + ENTRY_ID)
                        + (BOB + "00");
        assertRestores(payload);
        client.request("DUMP", "k");
        var dump = new String(client.take(), ISO_8859_1);
        var bytes = dump.substring(dump.indexOf('\n') + 1, dump.length() - 2).getBytes(ISO_8859_1);
        assertThat(HexFormat.of().formatHex(bytes)).startsWith("13").contains("0b00");
        assertThat(call("RESTORE", "again", "0", new String(bytes, ISO_8859_1))).isEqualTo("OK\n");
        assertThat(call("XINFO", "STREAM", "again", "FULL"))
                .isEqualTo(call("XINFO", "STREAM", "k", "FULL"));
    }

    @Test
    void rejects_inconsistent_payloads() {
        var group = GROUP + ENTRIES_READ_UNKNOWN;
        var alice = ALICE + "01" + ENTRY_ID;
        var prefix = "13" + NODES + LENGTH_AND_LAST_ID + FIRST_DELETED_AND_ADDED;
        // Wrong length; wrong last id; duplicate node; node id too short; not a listpack.
        assertRejected("13" + NODES + "030200" + FIRST_DELETED_AND_ADDED + "00");
        assertRejected("13" + NODES + "020101" + FIRST_DELETED_AND_ADDED + "00");
        assertRejected(
                "13"
                        + "02"
                        + NODE_ID
                        + NODE
                        + NODE_ID
                        + NODE
                        + "040200"
                        + FIRST_DELETED_AND_ADDED
                        + "00");
        assertRejected("13" + "01" + "080000000000000001" + NODE + LENGTH_AND_LAST_ID);
        assertRejected(
                "13" + "01" + NODE_ID + "03616263" + LENGTH_AND_LAST_ID + FIRST_DELETED_AND_ADDED);
        // Duplicate group; duplicate pending entry; an entry pending for no consumer, for two, or
        // not in the group.
        assertRejected(prefix + "02" + group + "0000" + group + "0000");
        assertRejected(
                prefix
                        + "01"
                        + group
                        + "02"
                        + ENTRY_ID
                        + EARLIER_TIME
                        + "01"
                        + ENTRY_ID
                        + EARLIER_TIME
                        + "01"
                        + "01"
                        + alice);
        assertRejected(prefix + "01" + group + PENDING + "00");
        assertRejected(prefix + "01" + group + PENDING + "01" + ALICE + "00");
        assertRejected(prefix + "01" + group + PENDING + "02" + alice + BOB + "01" + ENTRY_ID);
        assertRejected(prefix + "01" + group + "00" + "01" + alice);
        // Duplicate consumer; invalid counts.
        assertRejected(prefix + "01" + group + PENDING + "02" + alice + ALICE + "00");
        assertRejected(prefix + "01" + group + "81ffffffffffffffff");
        assertRejected(prefix + "81ffffffffffffffff");
    }

    private void assertRestores(String hex) {
        call("DEL", "k");
        assertThat(restore(hex)).isEqualTo("OK\n");
    }

    private void assertRejected(String hex) {
        assertThat(restore(hex)).as(hex).isEqualTo(BAD_FORMAT_ERROR);
    }

    private String restore(String hex) {
        var payload = HexFormat.of().parseHex(hex + "0b00" + "0000000000000000");
        int end = payload.length - 8;
        long checksum = Crc64.of(payload, 0, end);
        for (int i = 0; i < 8; i++) payload[end + i] = (byte) (checksum >>> (8 * i));
        return call("RESTORE", "k", "0", new String(payload, ISO_8859_1));
    }

    private String call(String... args) {
        var request = new byte[args.length][];
        for (int i = 0; i < args.length; i++) request[i] = args[i].getBytes(ISO_8859_1);
        client.request(request);
        return RespText.of(client.take());
    }
}
