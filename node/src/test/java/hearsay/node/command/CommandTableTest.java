package hearsay.node.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.SoftAssertions.assertSoftly;

import hearsay.node.command.server.CommandDocs;
import hearsay.node.command.server.CommandHistory;
import hearsay.node.dispatch.Command;
import hearsay.node.dispatch.Flag;
import hearsay.node.dispatch.KeySpec;
import hearsay.node.version.ServerVersion;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/// Compares our command table with Redis 7.2's command metadata, stored in `commands-7.2.tsv`.
class CommandTableTest {

    @Test
    void sentinel_table_contains_only_sentinel_subcommands() {
        var table = Commands.sentinelTable(ServerVersion.DEFAULT, List.of(), List.of());
        assertThat(table.findByFullName("client|no-evict")).isNotNull();
        assertThat(table.findByFullName("client|no-touch")).isNull();
        assertThat(Commands.table().findByFullName("client|no-touch")).isNotNull();
    }

    @Test
    void command_metadata_matches_redis() {
        var redisCommands = RedisCommands.all();
        assertSoftly(softly -> {
            for (var command : CommandCommandsTest.allCommands()) {
                var name = command.fullName();
                var expected = redisCommands.get(name);
                softly.assertThat(expected).describedAs("%s is a command", name).isNotNull();
                if (expected == null) continue;
                softly.assertThat(command.arity())
                        .describedAs("arity of %s", name)
                        .isEqualTo(expected.arity());
                softly.assertThat(command.group())
                        .describedAs("group of %s", name)
                        .isEqualTo(expected.group());
                softly.assertThat(flags(command))
                        .describedAs("flags of %s", name)
                        .isEqualTo(expected.flags());
                softly.assertThat(command.categories())
                        .describedAs("categories of %s", name)
                        .isEqualTo(expected.categories());
                softly.assertThat(
                                command.keySpecs().stream()
                                        .map(CommandTableTest::formatKeySpec)
                                        .toList())
                        .describedAs("keys of %s", name)
                        .isEqualTo(expected.keySpecs());
                softly.assertThat(CommandDocs.of(command).tips())
                        .describedAs("tips of %s", name)
                        .isEqualTo(expected.tips());
                softly.assertThat(CommandHistory.of(command, ServerVersion.DEFAULT))
                        .describedAs("versions that changed %s", name)
                        .extracting(CommandHistory.Change::version)
                        .isEqualTo(expected.history());
            }
        });
    }

    @Test
    void implements_every_redis_7_2_command() {
        var table = Commands.table();
        assertThat(RedisCommands.all().keySet())
                .hasSize(370)
                .allSatisfy(name -> assertThat(table.findByFullName(name)).isNotNull());
    }

    private static TreeSet<String> flags(Command command) {
        return command.flags().stream()
                .filter(flag -> flag != Flag.MOVABLEKEYS && !flag.isHearsaySpecific())
                .map(Flag::name)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /// Formats a key specification as in `commands-7.2.tsv`: `index:1 range:0,1,0 [RO ACCESS]`.
    private static String formatKeySpec(KeySpec spec) {
        var beginSearch =
                switch (spec.begin()) {
                    case KeySpec.Begin.Index(int position) -> "index:" + position;
                    case KeySpec.Begin.Keyword(String keyword, int from) ->
                            "keyword:" + keyword + "," + from;
                    case KeySpec.Begin.Unknown _ -> "unknown";
                };
        var findKeys =
                switch (spec.find()) {
                    case KeySpec.Find.Range(int last, int step, int limit) ->
                            "range:" + last + "," + step + "," + limit;
                    case KeySpec.Find.KeyCount(int number, int first, int step) ->
                            "keynum:" + number + "," + first + "," + step;
                    case KeySpec.Find.Unknown _ -> "unknown";
                    case KeySpec.Find.SortStore _ -> "unknown";
                };
        var flags = spec.flags().stream().sorted().collect(Collectors.joining(" "));
        return String.format(Locale.ROOT, "%s %s [%s]", beginSearch, findKeys, flags);
    }

    static String sortedFlags(String spec) {
        int bracket = spec.indexOf('[');
        var flags = spec.substring(bracket + 1, spec.length() - 1).split(" ");
        Arrays.sort(flags);
        return spec.substring(0, bracket + 1) + String.join(" ", flags) + "]";
    }
}
