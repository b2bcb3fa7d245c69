package hearsay.node.fuzz;

import static hearsay.node.version.ServerVersion.REDIS_7_4_7;
import static hearsay.node.version.ServerVersion.REDIS_8_4_0;
import static hearsay.node.version.ServerVersion.VALKEY_9_0_3;
import static hearsay.node.version.ServerVersion.VALKEY_9_1_0;

import hearsay.node.DifferentialTranscript;
import hearsay.node.fuzz.lua.BitGenerator;
import hearsay.node.fuzz.lua.JsonGenerator;
import hearsay.node.fuzz.lua.LuaGenerator;
import hearsay.node.fuzz.lua.MessagePackGenerator;
import hearsay.node.fuzz.lua.ScriptedCommandsGenerator;
import hearsay.node.fuzz.lua.StructGenerator;
import java.util.List;
import java.util.stream.Stream;

/// The registry of generators. A new generator must be added here.
final class Generators {

    // spotless:off
    static final List<Generator> ALL = List.of(
            new KeysGenerator(),
            new StringsGenerator(),
            new ListsGenerator(),
            new SortGenerator(),
            new HashesGenerator(),
            new SetsGenerator(),
            new SortedSetsGenerator(),
            new LexGenerator(),
            new GeoGenerator(),
            new StreamsGenerator(),
            new BitmapGenerator(),
            new HyperLogLogGenerator(),
            new ValuesGenerator(),
            new KeyPositionsGenerator(),
            new AclGenerator(),
            new LuaGenerator(),
            new JsonGenerator(),
            new MessagePackGenerator(),
            new StructGenerator(),
            new BitGenerator(),
            new ScriptedCommandsGenerator());
    // spotless:on

    /// Generators for features newer than Redis 7.2, one per version.
    static final List<Generator> NEWER =
            DifferentialTranscript.newerVersions().stream()
                    .<Generator>map(NewerCommandsGenerator::new)
                    .toList();

    /// Generators for expired hash fields, one per version with field TTLs.
    static final List<Generator> EXPIRED_FIELDS =
            Stream.of(REDIS_7_4_7, REDIS_8_4_0, VALKEY_9_0_3, VALKEY_9_1_0)
                    .<Generator>map(ExpiredFieldsGenerator::new)
                    .toList();

    private Generators() {}

    static Stream<Generator> all() {
        return Stream.of(ALL, NEWER, EXPIRED_FIELDS).flatMap(List::stream);
    }

    static Generator byName(String name) {
        return all().filter(g -> g.name().equals(name)).findFirst().orElseThrow();
    }

    /// Returns the generators selected by `-Dhearsay.fuzz.type=list,set`, or all of them.
    static Stream<Generator> selected() {
        var names = System.getProperty("hearsay.fuzz.type", "");
        return ALL.stream()
                .filter(generator ->
                        names.isEmpty() || List.of(names.split(",")).contains(generator.name()));
    }

    /// Returns the names of the selected generators whose commands touch keys.
    static Stream<String> typesWithKeys() {
        return selected().filter(Generator::touchesKeys).map(Generator::name);
    }
}
