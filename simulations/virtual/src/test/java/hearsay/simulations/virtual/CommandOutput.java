package hearsay.simulations.virtual;

import java.nio.file.Files;
import java.io.IOException;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.nio.file.Path;
import java.io.PrintWriter;
import java.util.stream.Stream;
import java.io.StringWriter;
import hearsay.simulations.launch.CommandLines;
import com.fasterxml.jackson.databind.JsonNode;

/// All that a command has given its user.
record CommandOutput(int exitCode, String text, JsonNode json) {

    static CommandOutput of(Object command, Object... arguments) throws IOException {
        var out = new StringWriter();
        var text = new StringWriter();
        int exitCode = CommandLines.of(command).setOut(new PrintWriter(out, true)).setErr(new PrintWriter(text, true))
                .execute(Stream.concat(Stream.of(arguments), Stream.of("--json")).map(String::valueOf).toArray(String[]::new));
        return new CommandOutput(exitCode, text.toString(), new ObjectMapper().readTree(out.toString()));
    }

    static JsonNode readFigures(Path directory) throws IOException {
        return new ObjectMapper().readTree(directory.resolve("figures.json").toFile());
    }

    static JsonNode readPage(Path file) throws IOException {
        String html = Files.readString(file);
        return new ObjectMapper().readTree(html.substring(html.indexOf("{\"format\"")));
    }
}
