package hearsay.simulations.virtual.jvm;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/// The command line of another JVM with the class path of the tests.
final class ForkedJvm {

    private ForkedJvm() {}

    /// Returns a mutable list, to which the caller adds the program's arguments.
    static List<String> command(Class<?> mainClass, String... options) {
        var command = new ArrayList<String>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.add("-XX:+EnableDynamicAgentLoading");
        command.addAll(List.of(options));
        command.addAll(List.of("-cp", System.getProperty("java.class.path"), mainClass.getName()));
        return command;
    }
}
