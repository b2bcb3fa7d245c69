package hearsay.simulations.launcher.command;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.simulations.Launcher;
import hearsay.simulations.launcher.process.NodeStatus;
import hearsay.simulations.launcher.process.StateFile;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/// Runs commands for the cluster in one directory, and returns their output followed by `exit N`.
record ClusterCommands(Path directory) {
    String run(String line, Object... values) {
        return run(List.of(line.formatted(values).split(" ", -1)));
    }

    /// @param lastArgument may contain spaces
    String runWithArgument(String line, String lastArgument) {
        return run(Stream.concat(Stream.of(line.split(" ", -1)), Stream.of(lastArgument)).toList());
    }

    private String run(List<String> words) {
        var output = new StringWriter();
        var commandLine = Launcher.commandLine();
        commandLine.setOut(new PrintWriter(output, true)).setErr(new PrintWriter(output, true));
        List<String> args = new ArrayList<>(words);
        args.add("--dir=" + directory);
        int exitCode = commandLine.execute(args.toArray(String[]::new));
        return output + "exit " + exitCode;
    }

    String require(String line, Object... values) {
        String output = run(line, values);
        assertThat(output).endsWith("exit 0");
        return output;
    }

    List<NodeStatus> probe() {
        return NodeStatus.probeAll(directory, StateFile.read(directory).orElseThrow());
    }
}
