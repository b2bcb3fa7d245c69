package hearsay.simulations.faults.syntax;

import hearsay.node.command.Commands;
import hearsay.node.config.ByteStrings;
import hearsay.node.config.CommandLine;
import hearsay.node.config.ConfigException;
import hearsay.node.config.ConfigFiles;
import hearsay.node.config.RedisConf;
import hearsay.node.version.ServerVersion;
import hearsay.simulations.faults.text.InputException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/// The reason for which the node's or the Sentinel's reader refuses some lines.
///
/// @param index the position of the refused line; the number of lines if they contradict each other
record Refusal(ServerVersion version, List<FileLine> lines, int index, String reason) {

    static Optional<Refusal> ofServer(List<FileLine> lines, ServerVersion version) {
        try {
            var _ =
                    RedisConf.read(
                            commandLine(lines, version), ConfigFiles.NONE, Commands::isKnown);
            return Optional.empty();
        } catch (ConfigException e) {
            return Optional.of(of(e, lines, version));
        }
    }

    static Refusal of(ConfigException error, List<FileLine> lines, ServerVersion version) {
        int index = error.line().map(line -> line.numberInFile() - 2).orElse(lines.size());
        return new Refusal(version, lines, index, ByteStrings.toText(error.reason()));
    }

    /// Returns the lines as options of a server, after one line with its version.
    static CommandLine commandLine(List<FileLine> lines, ServerVersion version) {
        return new CommandLine(
                Optional.empty(),
                false,
                lines.stream()
                        .map(FileLine::text)
                        .collect(
                                Collectors.joining(
                                        "\n", "hearsay-version " + version.id() + "\n", "\n")));
    }

    /// Returns the first version that accepts the lines.
    ///
    /// @throws InputException with the refusal of the version that accepts the most of them
    static ServerVersion requireAccepted(
            List<ServerVersion> versions, Function<ServerVersion, Optional<Refusal>> check) {
        List<Refusal> refusals = new ArrayList<>();
        for (ServerVersion version : versions) {
            Optional<Refusal> refusal = check.apply(version);
            if (refusal.isEmpty()) return version;
            refusals.add(refusal.get());
        }
        throw Collections.max(refusals, Comparator.comparingInt(Refusal::index)).toException();
    }

    InputException toException() {
        String cause = reason.replaceFirst("\\.$", "");
        if (index == lines.size())
            return new InputException(
                    lines.getFirst().file(), "%s refuses it: %s".formatted(version.id(), cause));
        FileLine line = lines.get(index);
        boolean hasComment =
                line.words().stream().skip(1).anyMatch(word -> word.matches("#\\p{L}*"));
        return line.error(
                "%s refuses %s: %s. %s"
                        .formatted(
                                version.id(),
                                line.name(),
                                cause,
                                hasComment
                                        ? "A comment needs a line of its own"
                                        : "Correct or remove the line"));
    }
}
