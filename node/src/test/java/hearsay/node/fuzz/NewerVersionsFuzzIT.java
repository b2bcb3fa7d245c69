package hearsay.node.fuzz;

import static hearsay.node.version.ServerVersion.REDIS_7_4_7;
import static hearsay.node.version.ServerVersion.REDIS_8_4_0;
import static hearsay.node.version.ServerVersion.VALKEY_8_0_1;
import static hearsay.node.version.ServerVersion.VALKEY_9_0_3;
import static hearsay.node.version.ServerVersion.VALKEY_9_1_0;

import hearsay.node.DifferentialTranscript;
import hearsay.node.RealRedis;
import hearsay.node.version.ServerVersion;
import hearsay.tiers.Randomized;
import hearsay.tiers.Soak;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Sends random commands, old and new, to nodes that emulate versions after Redis 7.2 and to the
/// real servers of those versions, if they are configured (see [RealRedis#programFor]):
///
/// ```
/// -Dtest=NewerVersionsFuzzIT -Dhearsay.servers=valkey-9.0=/opt/valkey/bin/valkey-server -Dhearsay.fuzz=1000000
/// ```
///
/// Without real servers, [PropagationFuzzTest] still runs the new commands and checks their
/// propagation.
@Randomized
class NewerVersionsFuzzIT {

    /// Few by default, because there are a hundred combinations of version and type.
    private static final int OLD_COMMAND_COUNT = Integer.getInteger("hearsay.fuzz", 150);

    static Stream<Arguments> everything() {
        return DifferentialTranscript.newerVersions().stream()
                .flatMap(version -> Stream.of(2, 3).map(resp -> Arguments.of(version, resp)));
    }

    @ParameterizedTest(name = "{0}, RESP{1}")
    @MethodSource("everything")
    void newer_commands_match_real_server_of_that_version(String version, int protocol) {
        runAgainstItsVersion(new FuzzRun(getClass(), Generators.byName(version), protocol));
    }

    static Stream<Arguments> oldCommands() {
        return Stream.of(REDIS_7_4_7, REDIS_8_4_0, VALKEY_8_0_1, VALKEY_9_0_3, VALKEY_9_1_0)
                .flatMap(version ->
                        Generators.selected()
                                .map(Generator::name)
                                .filter(type -> !reachesVulnerability(version, type))
                                .map(type -> Arguments.of(version, type)));
    }

    /// Valkey 8.0.1 overflows a counter on damaged HyperLogLogs, and accepts an ACL rule that later
    /// crashes it. We reproduce neither.
    private static boolean reachesVulnerability(ServerVersion version, String type) {
        return version == VALKEY_8_0_1 && List.of("hyperloglog", "acl").contains(type);
    }

    @ParameterizedTest(name = "{0}, {1}")
    @MethodSource("oldCommands")
    @Soak
    void old_commands_match_real_server_of_each_version(ServerVersion version, String type) {
        var generator = new VersionedGenerator(Generators.byName(type), version);
        int protocol = Integer.getInteger("hearsay.fuzz.protocol", generator.touchesKeys() ? 3 : 2);
        runAgainstItsVersion(new FuzzRun(getClass(), generator, protocol, OLD_COMMAND_COUNT));
    }

    static Stream<Generator> expiredFields() {
        return Generators.EXPIRED_FIELDS.stream();
    }

    @ParameterizedTest
    @MethodSource("expiredFields")
    void expired_hash_fields_match_real_server_of_each_version(Generator generator) {
        runAgainstItsVersion(new FuzzRun(getClass(), generator, 2));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "redis-7.2.11", "redis-7.4.7", "redis-8.4",
                "valkey-8.0.1", "valkey-9.0.3", "valkey-9.1.0"
            })
    void consumer_lag_matches_real_server_of_each_version(String version) {
        var generator = new ConsumerLagGenerator(ServerVersion.fromId(version).orElseThrow());
        runAgainstItsVersion(new FuzzRun(getClass(), generator, 2));
    }

    private static void runAgainstItsVersion(FuzzRun run) {
        var program = RealRedis.programFor(run.generator().version().lineId());
        try (var server = RealRedis.start(program, FuzzCommands.redisArguments(run.generator()))) {
            run.runAgainst(server);
        }
    }
}
