package hearsay.simulations.virtual;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import hearsay.simulations.launcher.command.CommandLines;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/// All that a command has given its user.
record CommandOutput(int exitCode, String text, JsonNode json) {

    static CommandOutput of(Object command, Object... arguments) throws IOException {
        var out = new StringWriter();
        var text = new StringWriter();
        int exitCode =
                CommandLines.of(command)
                        .setOut(new PrintWriter(out, true))
                        .setErr(new PrintWriter(text, true))
                        .execute(
                                Stream.concat(Stream.of(arguments), Stream.of("--json"))
                                        .map(String::valueOf)
                                        .toArray(String[]::new));
        return new CommandOutput(
                exitCode, text.toString(), new ObjectMapper().readTree(out.toString()));
    }

    static JsonNode readFigures(Path directory) throws IOException {
        return new ObjectMapper().readTree(directory.resolve("figures.json").toFile());
    }

    static JsonNode readPage(Path file) throws IOException {
        String html = Files.readString(file);
        return new ObjectMapper().readTree(html.substring(html.indexOf("{\"format\"")));
    }
}
