package hearsay.simulations.launcher.command;

import hearsay.simulations.console.CommandFailedException;
import hearsay.simulations.console.CommandOptions;
import hearsay.simulations.console.FileException;
import hearsay.simulations.console.InterruptHook;
import hearsay.simulations.console.JsonObject;
import hearsay.simulations.console.JsonOption;
import hearsay.simulations.console.JsonReport;
import hearsay.simulations.console.ProgramName;
import hearsay.simulations.console.StandardOutput;
import hearsay.simulations.console.TerminalWriter;
import hearsay.simulations.console.ValueConverter;
import hearsay.simulations.faults.text.ByteSizes;
import hearsay.simulations.faults.text.InputException;
import hearsay.simulations.simulator.run.HeapExhaustedError;
import hearsay.simulations.simulator.world.binary.ServerException;
import hearsay.simulations.simulator.world.scheduler.SimulationBlockedException;
import hearsay.simulations.syntax.InvalidScenarioException;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Help;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.UnmatchedArgumentException;

/// Shared setup for all `hearsay` commands: output streams, help format, error messages and exit
/// codes.
public final class CommandLines {

    private static final int HELP_WIDTH = 100;

    private CommandLines() {}

    /// Creates a standalone command line for one `hearsay` command, so that another command can run
    /// it.
    public static CommandLine of(Object command) {
        var commandLine = new CommandLine(command);
        commandLine.setCommandName(ProgramName.NAME + " " + commandLine.getCommandName());
        return configure(commandLine);
    }

    /// Runs one command and returns its output.
    ///
    /// @throws CommandFailedException if the command fails, with its output and exit code
    static String run(Object command, List<String> args) {
        var output = new StringWriter();
        CommandLine commandLine = of(command);
        commandLine.setOut(new PrintWriter(output, true)).setErr(new PrintWriter(output, true));
        int exitCode = commandLine.execute(args.toArray(String[]::new));
        String text = output.toString().strip();
        if (exitCode != 0) throw new CommandFailedException(exitCode, text);
        return text;
    }

    /// @param commandLine a command line whose subcommands have all been added
    public static CommandLine configure(CommandLine commandLine) {
        commandLine.setOut(new StandardOutput());
        commandLine.setErr(new TerminalWriter(System.err));
        commandLine.setColorScheme(Help.defaultColorScheme(Help.Ansi.OFF));
        commandLine.setUsageHelpWidth(HELP_WIDTH);
        addCommonOptions(commandLine);
        commandLine.setExecutionStrategy(CommandLines::executeAndCheckOutput);
        commandLine.setExecutionExceptionHandler(CommandLines::handleExecutionError);
        commandLine.setParameterExceptionHandler(CommandLines::handleUsageError);
        return commandLine;
    }

    private static void addCommonOptions(CommandLine commandLine) {
        CommandSpec command = commandLine.getCommandSpec().versionProvider(new VersionProvider());
        command.exitCodeOnExecutionException(CommandFailedException.INTERNAL_ERROR);
        // In a subcommand's help, --version means the version of Redis.
        OptionSpec version = command.findOption("--version");
        if (command.parent() != null && version != null && version.versionHelp())
            command.remove(version).addOption(version.toBuilder().hidden(true).build());
        commandLine.getSubcommands().values().forEach(CommandLines::addCommonOptions);
    }

    /// A `PrintWriter` throws nothing, so a lost report would otherwise go unnoticed.
    private static int executeAndCheckOutput(ParseResult parsed) {
        CommandLine command = parsed.asCommandLineList().getLast();
        PrintWriter out = command.getOut();
        int exitCode = execute(parsed);
        if (!out.checkError()) return exitCode;
        command.getErr()
                .println(
                        "Cannot write to standard output. Check the free space, or redirect it to another place.");
        return CommandFailedException.INTERNAL_ERROR;
    }

    /// Runs the selected command; with `--json`, its output is a [JsonReport].
    private static int execute(ParseResult parsed) {
        parsed.asCommandLineList().forEach(CommandOptions::check);
        Integer helpExitCode = printHelp(parsed);
        if (helpExitCode != null) return helpExitCode;
        List<CommandLine> path = parsed.asCommandLineList();
        CommandLine command = path.getLast();
        if (path.stream().noneMatch(CommandLines::hasMatchedJsonOption)) return runCommand(parsed);
        var report = new JsonReport(command.getOut(), command.getErr());
        command.setOut(report);
        try (var _ = InterruptHook.open(() -> JsonReport.finish(report))) {
            int exitCode = runCommand(parsed);
            JsonReport.finish(report);
            return exitCode;
        }
    }

    /// Picocli passes only exceptions to its handler, so an error would leave no JSON.
    private static int runCommand(ParseResult parsed) {
        try {
            return new CommandLine.RunLast().execute(parsed);
        } catch (OutOfMemoryError e) {
            CommandLine command = parsed.asCommandLineList().getLast();
            return report(asFailure(e), command, parsed);
        }
    }

    private static CommandFailedException asFailure(OutOfMemoryError e) {
        if (e instanceof HeapExhaustedError)
            return new CommandFailedException(
                    CommandFailedException.INVALID_FILE, String.valueOf(e.getMessage()));
        // Commands that launch nodes pass HEARSAY_JAVA_OPTS on, and do not use it themselves.
        String variable = System.getProperty("hearsay.options.variable", "_JAVA_OPTIONS");
        long heapBytes = Runtime.getRuntime().maxMemory();
        return new CommandFailedException(
                CommandFailedException.INTERNAL_ERROR,
                "Out of memory: the command filled its heap of %s. Give it more with %s=-Xmx%sg."
                        .formatted(
                                ByteSizes.format(heapBytes),
                                variable,
                                Math.ceilDiv(4 * heapBytes, 1L << 30)));
    }

    /// Prints the help if it was asked for. Only this text of picocli may have colours, because its
    /// errors quote the input.
    private static @Nullable Integer printHelp(ParseResult parsed) {
        for (CommandLine command : parsed.asCommandLineList()) {
            if (!command.isUsageHelpRequested()) continue;
            TerminalWriter.printControl(command.getOut(), command.getUsageMessage(Help.Ansi.AUTO));
            command.getOut().flush();
            return command.getCommandSpec().exitCodeOnUsageHelp();
        }
        return CommandLine.executeHelpRequest(parsed);
    }

    private static boolean hasMatchedJsonOption(CommandLine command) {
        return command.getCommandSpec().mixins().values().stream()
                .anyMatch(CommandLines::isRequestedJsonOption);
    }

    private static boolean isRequestedJsonOption(CommandSpec mixin) {
        return mixin.userObject() instanceof JsonOption option
                ? option.isRequested()
                : mixin.mixins().values().stream().anyMatch(CommandLines::isRequestedJsonOption);
    }

    /// Reports a usage error and points to the correct usage.
    private static int handleUsageError(ParameterException error, String[] arguments) {
        CommandLine command = error.getCommandLine();
        PrintWriter err = command.getErr();
        String name = command.getCommandSpec().qualifiedName();
        if (arguments.length == 0) {
            err.println(
                    "No command was given. %1$s up launches a cluster; %1$s --help lists all commands."
                            .formatted(ProgramName.NAME));
        } else if (error instanceof UnmatchedArgumentException unmatched
                && isUnknownCommand(unmatched)) {
            err.println(describeUnknownCommand(unmatched.getUnmatched().getFirst(), command));
        } else {
            err.println(messageOf(error));
            Optional<String> hint = hintForOption(error);
            if (hint.isPresent()) err.println("Did you mean: " + hint.get());
            else if (command.getCommand() instanceof DownCommand
                    && List.of(arguments).contains("--keep-data"))
                err.println("Leave it out: down keeps the data, and only down --purge deletes it.");
            else if (!UnmatchedArgumentException.printSuggestions(error, err))
                err.println(name + " --help lists the options.");
        }
        int exitCode = command.getCommandSpec().exitCodeOnInvalidInput();
        printJsonError(command, List.of(arguments), messageOf(error), exitCode);
        return exitCode;
    }

    private static Optional<String> hintForOption(ParameterException error) {
        if (!(error instanceof UnmatchedArgumentException unmatched)) return Optional.empty();
        CommandSpec command = error.getCommandLine().getCommandSpec();
        return unmatched.getUnmatched().stream()
                .flatMap(word -> CommandHints.suggestOption(word, command).stream())
                .findFirst();
    }

    private static boolean isUnknownCommand(UnmatchedArgumentException error) {
        CommandSpec command = error.getCommandLine().getCommandSpec();
        return !command.subcommands().isEmpty()
                && command.positionalParameters().isEmpty()
                && !error.getUnmatched().isEmpty()
                && !error.isUnknownOption();
    }

    private static String describeUnknownCommand(String word, CommandLine parent) {
        CommandSpec command = parent.getCommandSpec();
        String hint =
                CommandHints.suggest(word, command.root().commandLine())
                        .map(meant -> "Did you mean: " + ProgramName.NAME + " " + meant + "\n")
                        .orElse("");
        return "There is no command '%s'. %s%s --help lists the commands."
                .formatted(word, hint, command.qualifiedName());
    }

    /// Shortens picocli's introduction of a wrong time, size or seed to the name of the option.
    private static String messageOf(ParameterException error) {
        String message = String.valueOf(error.getMessage());
        if (error.getArgSpec() instanceof OptionSpec option
                && Stream.of(option.converters()).anyMatch(ValueConverter.class::isInstance))
            return message.replaceFirst("^Invalid value for [^:]*", option.longestName());
        return message;
    }

    private static int handleExecutionError(
            Exception e, CommandLine command, CommandLine.ParseResult parsed) throws Exception {
        Optional<CommandFailedException> failure = asFailure(e);
        if (failure.isEmpty()) {
            int exitCode = command.getCommandSpec().exitCodeOnExecutionException();
            printJsonError(command, parsed.originalArgs(), e.toString(), exitCode);
            throw e;
        }
        return report(failure.get(), command, parsed);
    }

    private static int report(
            CommandFailedException failure, CommandLine command, ParseResult parsed) {
        command.getErr().println(failure.text());
        printJsonError(command, parsed.originalArgs(), failure.text(), failure.exitCode());
        return failure.exitCode();
    }

    /// Returns the message and exit code for an exception, or empty if it is a bug.
    private static Optional<CommandFailedException> asFailure(Exception e) {
        String message = String.valueOf(e.getMessage());
        if (e instanceof CommandFailedException failure) return Optional.of(failure);
        if (e instanceof InputException)
            return Optional.of(
                    new CommandFailedException(CommandFailedException.INVALID_FILE, message));
        if (e instanceof InvalidScenarioException invalid)
            return Optional.of(
                    new CommandFailedException(
                            invalid.isAboutOptions()
                                    ? CommandFailedException.USAGE
                                    : CommandFailedException.INVALID_FILE,
                            invalid.text()));
        if (e instanceof SimulationBlockedException || e instanceof ServerException)
            return Optional.of(
                    new CommandFailedException(CommandFailedException.INVALID_FILE, message));
        if (e instanceof IOException || FileException.findIn(e).isPresent())
            return Optional.of(CommandFailedException.ofIo(e));
        return Optional.empty();
    }

    /// Adds the error to the command's report and prints it. A command has no report yet if its
    /// arguments could not be parsed.
    private static void printJsonError(
            CommandLine command, List<String> arguments, String message, int exitCode) {
        PrintWriter out = command.getOut();
        if (!JsonReport.isRequested(out) && arguments.contains(JsonOption.NAME))
            out = new JsonReport(out, command.getErr());
        JsonReport.put(
                out, "error", new JsonObject().put("message", message).put("exitCode", exitCode));
        JsonReport.finish(out);
    }
}
