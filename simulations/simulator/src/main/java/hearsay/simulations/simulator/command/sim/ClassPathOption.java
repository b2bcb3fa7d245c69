package hearsay.simulations.simulator.command.sim;

import hearsay.simulations.simulator.load.usercode.UserClasses;
import java.io.File;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import picocli.CommandLine.Option;

/// The option `--class-path`.
public final class ClassPathOption {

    @Option(
            names = "--class-path",
            paramLabel = "PATH",
            description =
                    "Directories and jars with your classes: rules, and workloads of kind = class.")
    private String classPath = "";

    /// Makes the classes visible to the scenarios that are read from now on.
    public void install() {
        if (!classPath.isEmpty()) UserClasses.install(classPath);
    }

    String text() {
        return classPath;
    }

    public List<Path> entries() {
        return classPath.isEmpty()
                ? List.of()
                : Stream.of(classPath.split(File.pathSeparator)).map(Path::of).toList();
    }

    public List<String> toArguments() {
        return classPath.isEmpty() ? List.of() : List.of("--class-path", classPath);
    }
}
