package hearsay.simulations.evidence;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/// A fenced code block of a Markdown page.
///
/// @param fileName the name under which the reader is told to save the block; never for commands,
///   whose introduction may name their input
record CodeBlock(String language, String text, Optional<String> fileName) {

    private static final Pattern BLOCK =
            Pattern.compile("(?ms)(?:as `([\\w.-]+)`:\\s+)?^```(\\w*)\\n(.*?)^```$");

    static List<CodeBlock> readAll(Path page) throws IOException {
        return BLOCK.matcher(Files.readString(page))
                .results()
                .map(block ->
                        new CodeBlock(
                                block.group(2),
                                block.group(3),
                                Optional.ofNullable(block.group(1))
                                        .filter(_ -> !block.group(2).equals("sh"))))
                .toList();
    }

    /// Returns the shell commands, with their comments: all lines of an `sh` block, and the lines
    /// after a prompt in a `console` block.
    List<String> commands() {
        return switch (language) {
            case "sh" -> text.lines().filter(line -> !line.isBlank()).toList();
            case "console" ->
                    text.lines()
                            .filter(line -> line.startsWith("$ "))
                            .map(line -> line.substring(2))
                            .toList();
            default -> List.of();
        };
    }
}
