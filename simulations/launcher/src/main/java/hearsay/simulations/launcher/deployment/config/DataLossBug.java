package hearsay.simulations.launcher.deployment.config;

import hearsay.gossip.version.Release;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/// A known bug through which servers with some configuration lose data.
///
/// @param redis the releases that have its fix, as for [Release#isIn]; so is `valkey`
/// @param text as for [Flaw]
public record DataLossBug(
        String redis, String valkey, Predicate<Configuration> isExposed, String text) {
    private static final List<DataLossBug> TABLE =
            List.of(
                    new DataLossBug(
                            "8.6",
                            "9.2",
                            server ->
                                    server.get("appendonly", "no").equals("yes")
                                            && !Login.mayDefaultUserWrite(server),
                            "with an AOF and a default user that may not write every key, a restart drops all transactions and scripts that wrote twice (redis#14541, valkey#3983). Add '~* +@all' to that user, which may stay off, or use Redis 8.6 or Valkey 9.2."));

    /// An application may avoid a bug, and a patch release may have its fix, so none is certain.
    ///
    /// @param release empty if it may be any
    public static List<Flaw> find(List<Configuration> servers, Optional<Release> release) {
        return TABLE.stream()
                .filter(bug -> release.filter(known -> known.isIn(bug.redis, bug.valkey)).isEmpty())
                .filter(bug -> servers.stream().anyMatch(bug.isExposed))
                .map(bug -> Flaw.possible(bug.text))
                .toList();
    }
}
