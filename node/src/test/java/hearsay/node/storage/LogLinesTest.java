package hearsay.node.storage;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.node.TestDisk;
import hearsay.node.TestNode;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Checks log lines of redis-server 7.2 that people and monitoring tools search for. Redis' own
/// test suite waits for many of them. Our lines may append more text.
@DisplayName("Persistence log lines match Redis'")
class LogLinesTest {

    private static final String DATA_DIR = "/home/redis/";
    private static final String INCR_FILE = DATA_DIR + "appendonlydir/appendonly.aof.1.incr.aof";

    private static final Pattern HEX_ESCAPE = Pattern.compile("%(..)");

    private final TestDisk disk = new TestDisk();

    @ParameterizedTest(name = "{1}: {2}")
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    # appendonly | commands, of which START starts the node again | a line
                    yes |                                  | Creating AOF base file appendonly.aof.1.base.rdb on server start
                    yes |                                  | Creating AOF incr file appendonly.aof.1.incr.aof on server start
                    yes | SET a 1, START                   | Reading RDB base file on AOF loading...
                    yes | SET a 1, START                   | Loading RDB produced by version 7.2.11
                    yes | SET a 1, START                   | RDB age 0 seconds
                    yes | SET a 1, START                   | RDB memory usage when created 0.
                    yes | SET a 1, START                   | RDB is base AOF
                    yes | SET a 1, START                   | Done loading RDB, keys loaded: 0, keys expired: 0.
                    yes | SET a 1, START                   | DB loaded from base file appendonly.aof.1.base.rdb: 0.000 seconds
                    yes | SET a 1, START                   | DB loaded from incr file appendonly.aof.1.incr.aof: 0.000 seconds
                    yes | SET a 1, START                   | DB loaded from append only file: 0.000 seconds
                    yes | SET a 1, START                   | Opening AOF incr file appendonly.aof.1.incr.aof on server start
                    yes | BGREWRITEAOF                     | Creating AOF incr file appendonly.aof.2.incr.aof on background rewrite
                    yes | BGREWRITEAOF                     | Background append only file rewriting started by pid
                    yes | BGREWRITEAOF                     | Background AOF rewrite terminated with success
                    yes | BGREWRITEAOF                     | Removing the history file appendonly.aof.1.base.rdb in the background
                    yes | BGREWRITEAOF                     | Background AOF rewrite finished successfully
                    yes | DEBUG LOADAOF                    | Append Only File loaded by DEBUG LOADAOF
                    yes | BGREWRITEAOF, SHUTDOWN           | Calling fsync() on the AOF file.
                    yes | BGREWRITEAOF, CONFIG SET appendonly no  | Killing running AOF rewrite child
                    no  | BGREWRITEAOF, CONFIG SET appendonly yes | AOF was enabled but there is already an AOF rewriting in background.
                    no  | BGSAVE, CONFIG SET appendonly yes       | AOF was enabled but there is already another background operation.
                    no  | MULTI, CONFIG SET appendonly yes, EXEC  | AOF was enabled during a transaction. An AOF background was scheduled
                    no  | CONFIG SET appendonly yes, CONFIG SET appendonly no | Removing the temp incr aof file
                    no  | BGSAVE                           | Background saving started by pid
                    no  | BGSAVE                           | DB saved on disk
                    no  | BGSAVE                           | Background saving terminated with success
                    no  | SAVE, START                      | DB loaded from disk: 0.000 seconds
                    no  | SHUTDOWN SAVE                    | User requested shutdown...
                    no  | SHUTDOWN SAVE                    | Saving the final RDB snapshot before exiting.
                    no  | SHUTDOWN SAVE                    | Redis is now ready to exit, bye bye...
                    no  | BGSAVE, SHUTDOWN                 | There is a child saving an .rdb. Killing it!
                    """)
    void logs_redis_lines_in_normal_operation(String appendOnly, String commands, String line) {
        var node = startNode(appendOnly);
        var client = node.connect();
        for (var command : commands == null ? List.<String>of() : List.of(commands.split(", "))) {
            if (command.equals("START")) {
                node = startNode(appendOnly);
                client = node.connect();
            } else {
                client.request(command.split(" "));
            }
        }
        node.advance(200);
        assertThat(node.log()).anyMatch(logLine -> logLine.startsWith(line));
    }

    @ParameterizedTest(name = "{1}: {2}")
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    # file | content, ~ is the end of a line, %FF a byte | expected log message
                    dump.rdb | color,red                    | Wrong signature trying to load DB from file
                    dump.rdb | REDIS0099                    | Can't handle RDB format version 99. Repair it
                    dump.rdb | REDIS0012                    | Can't handle RDB format version 12. To load it, set hearsay-version to one of: redis-7.4, redis-8.4. Terminating
                    dump.rdb | VALKEY080                    | Wrong signature trying to load DB from file. To load it, set hearsay-version to one of: valkey-9.0, valkey-9.1. Terminating
                    dump.rdb | REDIS0011                    | Internal error in RDB reading offset 9 -> Unexpected EOF reading RDB file
                    dump.rdb | REDIS0011                    | Terminating server after rdb file reading failure
                    dump.rdb | REDIS0011%FFchecksum      | RDB CRC error
                    dump.rdb | REDIS0011%02%01k%00%FF%00%00%00%00%00%00%00%00 | rdbLoadObject skipping empty key: k
                    dump.rdb | REDIS0011%02%01k%00%FF%00%00%00%00%00%00%00%00 | empty keys skipped: 1.
                    incr.aof | nonsense~                    | Bad file format reading the append only file
                    incr.aof | *1~$3~bla~                   | Unknown command 'bla' reading the append only file
                    incr.aof | *1~$4~PI                     | !!! Warning: short read while loading the AOF file
                    incr.aof | *1~$4~PI                     | !!! Truncating the AOF
                    incr.aof | *1~$4~PI                     | loaded anyway because aof-load-truncated is enabled
                    """)
    void logs_redis_lines_for_damaged_files(String file, String content, String expectedText) {
        boolean isSnapshot = file.equals("dump.rdb");
        var appendOnly = isSnapshot ? "no" : "yes";
        if (!isSnapshot) startNode(appendOnly);
        disk.withFile(isSnapshot ? DATA_DIR + file : INCR_FILE, unescape(content));

        assertThat(startNode(appendOnly).log()).anyMatch(logLine -> logLine.contains(expectedText));
    }

    private static String unescape(String content) {
        return HEX_ESCAPE
                .matcher(content.replace("~", "\r\n"))
                .replaceAll(match ->
                        Matcher.quoteReplacement(
                                Character.toString(Integer.parseInt(match.group(1), 16))));
    }

    private TestNode startNode(String appendOnly) {
        var node =
                new TestNode(
                        disk,
                        "--save",
                        "",
                        "--appendonly",
                        appendOnly,
                        "--enable-debug-command",
                        "yes");
        node.components().shutdown().onReadyToExit(() -> {});
        return node;
    }
}
