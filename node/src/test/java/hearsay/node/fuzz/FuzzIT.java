package hearsay.node.fuzz;

import hearsay.node.RealRedis;
import hearsay.tiers.Randomized;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/// Random commands of each type to our node and to a real redis-server: the replies are the same,
/// byte for byte, and so is the data.
///
/// More of it, in sequences of two thousand that begin with empty servers, each with a seed of its
/// own:
///
/// ```
/// -Dtest=FuzzIT -Dhearsay.fuzz=1000000 -Dhearsay.fuzz.type=list -Dhearsay.fuzz.seed=7 -Dhearsay.fuzz.protocol=3
/// ```
///
/// Scripts are interpreted, as most are that a node runs. With `-Dhearsay.lua.hot=2` their
/// functions become classes of the JVM at the second call.
@Randomized
class FuzzIT {

    private static final int PROTOCOL = Integer.getInteger("hearsay.fuzz.protocol", 0);

    static Stream<Arguments> everything() {
        return Generators.selected()
                .flatMap(generator ->
                        protocols(generator)
                                .map(protocol -> Arguments.of(generator.name(), protocol)));
    }

    private static Stream<Integer> protocols(Generator generator) {
        if (PROTOCOL != 0) return Stream.of(PROTOCOL);
        return generator.touchesKeys() ? Stream.of(2, 3) : Stream.of(2);
    }

    @ParameterizedTest(name = "{0}, RESP{1}")
    @MethodSource("everything")
    void any_sequence_of_commands_goes_as_it_does_with_redis(String type, int protocol) {
        var generator = Generators.named(type);
        try (var redis = RealRedis.startOrSkip(FuzzCommands.arguments(generator))) {
            new FuzzRun(getClass(), generator, protocol).against(redis);
        }
    }
}
