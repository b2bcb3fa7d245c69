package hearsay.simulations.review.shell;

import hearsay.simulations.review.shell.Syntax.AndOr;
import hearsay.simulations.review.shell.Syntax.Assignment;
import hearsay.simulations.review.shell.Syntax.Case;
import hearsay.simulations.review.shell.Syntax.CaseArm;
import hearsay.simulations.review.shell.Syntax.Command;
import hearsay.simulations.review.shell.Syntax.Conditional;
import hearsay.simulations.review.shell.Syntax.For;
import hearsay.simulations.review.shell.Syntax.FunctionDefinition;
import hearsay.simulations.review.shell.Syntax.If;
import hearsay.simulations.review.shell.Syntax.Pipeline;
import hearsay.simulations.review.shell.Syntax.Redirected;
import hearsay.simulations.review.shell.Syntax.Redirection;
import hearsay.simulations.review.shell.Syntax.Sequence;
import hearsay.simulations.review.shell.Syntax.Simple;
import hearsay.simulations.review.shell.Syntax.Subshell;
import hearsay.simulations.review.shell.Syntax.While;
import hearsay.simulations.review.shell.Syntax.Word;
import hearsay.simulations.review.shell.TestExpression.Operand;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntSupplier;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/// One shell process. Subshells and scripts that it starts are further instances.
public final class Shell {

    private static final int MAX_STEPS = 50_000;
    private static final int MAX_DEPTH = 200;

    /// `exit`, `return`, `break` or `continue`.
    private static final class Jump extends RuntimeException {

        private static final long serialVersionUID = 1L;

        final String keyword;
        final int status;

        Jump(String keyword, int status) {
            super(null, null, false, false);
            this.keyword = keyword;
            this.status = status;
        }
    }

    /// The effort so far, of all processes together.
    private static final class Effort {
        int steps;
        int depth;
    }

    private final ScriptHost host;
    private final Effort effort;
    private final Variables variables;
    private final WordExpander expander;
    private final Map<String, Command> functions = new HashMap<>();

    /// The values that the running function's `local` variables have outside it.
    private Map<String, List<String>> shadowed = new HashMap<>();

    private StringBuilder out = new StringBuilder();
    private StringBuilder err = new StringBuilder();
    private String input = "";

    private boolean isBash;
    private boolean exitsOnError;
    private boolean hasPipefail;

    /// True while a command's status is tested, which suspends `set -e`.
    private boolean isInCondition;

    private int substitutionStatus;

    /// True if this shell is the process that the kubelet has started, and not a child of it.
    private boolean isFirstProcess;

    /// True if the next program replaces that process.
    private boolean replacesFirstProcess;

    private Shell(ScriptHost host, Effort effort, Variables variables) {
        this.host = host;
        this.effort = effort;
        this.variables = variables;
        expander = new WordExpander(variables, this::substitute);
    }

    /// Runs a command as the kubelet does: directly, without a shell around it.
    ///
    /// @return the exit status
    /// @throws UnsupportedScriptException if the status cannot be determined
    public static int run(List<String> command, Map<String, String> environment, ScriptHost host) {
        var shell = new Shell(host, new Effort(), new Variables(host, environment, List.of("sh")));
        shell.replacesFirstProcess = true;
        try {
            return shell.runProgram(command, environment);
        } catch (StackOverflowError _) {
            // Java's regular expressions recurse on the length of their input.
            throw new UnsupportedScriptException("it is nested too deeply");
        }
    }

    private int execute(Command command) {
        if (++effort.steps > MAX_STEPS || ++effort.depth > MAX_DEPTH)
            throw new UnsupportedScriptException("it does not finish");
        try {
            variables.lastStatus = dispatch(command);
            return variables.lastStatus;
        } finally {
            effort.depth--;
        }
    }

    private int dispatch(Command command) {
        return switch (command) {
            case Simple simple -> runSimple(simple);
            case Redirected redirected -> runRedirected(redirected);
            case Pipeline pipeline -> runPipeline(pipeline);
            case AndOr(Command left, boolean isAnd, Command right) ->
                    isTrue(left) == isAnd ? execute(right) : variables.lastStatus;
            case Sequence(List<Command> commands) -> {
                commands.forEach(this::execute);
                yield commands.isEmpty() ? 0 : variables.lastStatus;
            }
            case Subshell(Command body) -> fork().runToExit(body);
            case If(Command condition, Command then, Command otherwise) ->
                    execute(isTrue(condition) ? then : otherwise);
            case While(Command condition, boolean isUntil, Command body) ->
                    loop(() -> isTrue(condition) != isUntil, body);
            case For(String name, List<Word> words, Command body) -> {
                List<String> values = expander.fields(words);
                yield loop(
                        () -> {
                            if (values.isEmpty()) return false;
                            variables.set(name, List.of(values.removeFirst()));
                            return true;
                        },
                        body);
            }
            case Case caseCommand -> runCase(caseCommand);
            case FunctionDefinition(String name, Command body) -> {
                functions.put(name, body);
                yield 0;
            }
            case Conditional(List<Word> words) -> {
                if (!host.hasBusyBox() || mayMatchPattern(words)) requireBash("[[");
                yield test(words.stream().map(this::operand).toList());
            }
        };
    }

    /// BusyBox has `[[`, but only its newer versions match patterns in it.
    private static boolean mayMatchPattern(List<Word> words) {
        for (int i = 0; i + 1 < words.size(); i++) {
            String operator = words.get(i).keyword();
            boolean isPlainText =
                    words.get(i + 1).parts().stream()
                            .allMatch(part ->
                                    part instanceof Syntax.Literal literal
                                            && literal.text().matches("[\\w :-]*"));
            if (operator.equals("=~") || (operator.matches("[=!]?=") && !isPlainText)) return true;
        }
        return false;
    }

    /// `sh` is bash, BusyBox or dash, depending on the image, and dash fails on these.
    private void requireBash(String syntax) {
        if (!isBash)
            throw new UnsupportedScriptException(
                    "it uses %s without bash, which only some images' sh supports"
                            .formatted(syntax));
    }

    private boolean isTrue(Command condition) {
        return asCondition(() -> execute(condition)) == 0;
    }

    private int asCondition(IntSupplier action) {
        boolean wasInCondition = isInCondition;
        isInCondition = true;
        try {
            return action.getAsInt();
        } finally {
            isInCondition = wasInCondition;
        }
    }

    private int runPipeline(Pipeline pipeline) {
        if (pipeline.isNegated())
            return asCondition(() -> runStages(pipeline.stages())) == 0 ? 1 : 0;
        int status = runStages(pipeline.stages());
        // The status of a compound command does not trigger `set -e`; the commands inside it do.
        Command last = pipeline.stages().getLast();
        if (last instanceof Redirected redirected) last = redirected.command();
        boolean isChecked =
                pipeline.stages().size() > 1
                        || last instanceof Simple
                        || last instanceof Subshell
                        || last instanceof Conditional;
        if (status != 0 && isChecked && exitsOnError && !isInCondition)
            throw new Jump("exit", status);
        return status;
    }

    private int runStages(List<Command> stages) {
        if (stages.size() == 1) return execute(stages.getFirst());
        String piped = input;
        int result = 0;
        for (Command stage : stages) {
            Shell child = fork();
            child.input = piped;
            child.out = new StringBuilder();
            int status = child.runToExit(stage);
            if (status != 0 || !hasPipefail) result = status;
            piped = child.out.toString();
        }
        return finish(new ProgramResult(result, piped, ""));
    }

    private int loop(Supplier<Boolean> continues, Command body) {
        int status = 0;
        while (continues.get()) {
            try {
                status = execute(body);
            } catch (Jump jump) {
                if (jump.keyword.equals("break")) return 0;
                if (!jump.keyword.equals("continue")) throw jump;
                status = 0;
            }
        }
        return status;
    }

    private int runCase(Case command) {
        String subject = expander.text(command.subject());
        for (CaseArm arm : command.arms())
            for (Word pattern : arm.patterns())
                if (Patterns.matcher(expander.glob(pattern), subject).matches())
                    return execute(arm.body());
        return 0;
    }

    private int runRedirected(Redirected redirected) {
        StringBuilder savedOut = out;
        StringBuilder savedErr = err;
        String savedInput = input;
        try {
            redirected.redirections().forEach(this::redirect);
            // `$(< file)` is bash's short form of `$(cat file)`.
            if (redirected.command() instanceof Simple simple
                    && simple.words().isEmpty()
                    && simple.assignments().isEmpty()) return finish(ProgramResult.success(input));
            return execute(redirected.command());
        } finally {
            out = savedOut;
            err = savedErr;
            input = savedInput;
        }
    }

    /// Output may only be discarded or logged, because a file could carry state to the next run.
    private void redirect(Redirection redirection) {
        String operator = redirection.operator();
        String target = expander.text(redirection.target());
        boolean isDiscarded = target.matches("/dev/(null|stderr)|/proc/1/fd/[12]");
        if (operator.matches("<<<|&>>?")) requireBash(operator);
        if (operator.equals("<<<")) input = target + "\n";
        else if (operator.equals("<")) input = isDiscarded ? "" : host.readFile(target);
        else if ((operator + target).equals("2>&1")) err = out;
        else if ((operator + target).matches("1?>&2")) out = err;
        else if (isDiscarded && operator.matches("[12&]?>>?")) {
            if (!operator.startsWith("2")) out = new StringBuilder();
            if (operator.matches("[2&].*")) err = new StringBuilder();
        } else throw UnsupportedScriptException.uses("the redirection " + operator + target);
    }

    private int runSimple(Simple command) {
        substitutionStatus = 0;
        List<String> words = expander.fields(command.words());
        if (words.isEmpty()) {
            command.assignments().forEach(this::assign);
            return substitutionStatus;
        }
        String name = words.getFirst();
        List<String> arguments = words.subList(1, words.size());
        if (name.matches("export|local|readonly")) {
            declare(name, arguments, command.assignments());
            return 0;
        }
        Map<String, String> environment = variables.environment();
        for (Assignment assignment : command.assignments())
            environment.put(assignment.name(), expander.text(assignment.values().getFirst()));
        Command function = functions.get(name);
        if (function != null && !command.assignments().isEmpty())
            throw UnsupportedScriptException.uses("an assignment before the function " + name);
        if (function != null) return call(function, arguments);
        return switch (name) {
            case "exit", "return" ->
                    throw new Jump(
                            name,
                            arguments.isEmpty()
                                    ? variables.lastStatus
                                    : (int) TestExpression.parseInteger(arguments.getFirst())
                                            & 255);
            case "break", "continue" -> {
                if (!arguments.isEmpty()) throw UnsupportedScriptException.uses(name + " N");
                throw new Jump(name, 0);
            }
            case "exec" -> {
                replacesFirstProcess = isFirstProcess;
                throw new Jump("exit", runProgram(arguments, environment));
            }
            case "set" -> {
                if (!applyOptions(arguments).isEmpty())
                    throw UnsupportedScriptException.uses(String.join(" ", words));
                yield 0;
            }
            case "unset" -> {
                arguments.forEach(variable -> variables.set(variable, List.of()));
                yield 0;
            }
            case ".", "source" -> {
                if (arguments.size() != 1) throw UnsupportedScriptException.uses(name);
                if (name.equals("source")) requireBash(name);
                yield call(
                        ScriptParser.parse(host.readFile(arguments.getFirst())),
                        variables.positional.subList(1, variables.positional.size()));
            }
            default -> runProgram(words, environment);
        };
    }

    private void declare(String keyword, List<String> names, List<Assignment> assignments) {
        for (String name : names) {
            if (!name.matches("\\w+")) throw UnsupportedScriptException.uses(keyword + " " + name);
            if (keyword.equals("local")) shadowed.putIfAbsent(name, variables.array(name));
            if (keyword.equals("export")) variables.export(name);
        }
        assignments.forEach(this::assign);
    }

    private void assign(Assignment assignment) {
        if (assignment.isArray() || assignment.appends()) requireBash("an array or +=");
        List<String> values =
                new ArrayList<>(
                        assignment.appends() ? variables.array(assignment.name()) : List.of());
        if (assignment.isArray()) values.addAll(expander.fields(assignment.values()));
        else {
            String prefix = values.isEmpty() ? "" : values.removeFirst();
            values.addFirst(
                    WordExpander.limited(prefix + expander.text(assignment.values().getFirst())));
        }
        variables.set(assignment.name(), values);
    }

    private int call(Command function, List<String> arguments) {
        List<String> savedPositional = variables.positional;
        Map<String, List<String>> savedShadowed = shadowed;
        variables.positional = new ArrayList<>(arguments);
        variables.positional.addFirst(savedPositional.getFirst());
        shadowed = new HashMap<>();
        try {
            return execute(function);
        } catch (Jump jump) {
            if (!jump.keyword.equals("return")) throw jump;
            return jump.status;
        } finally {
            shadowed.forEach(variables::set);
            shadowed = savedShadowed;
            variables.positional = savedPositional;
        }
    }

    private int runProgram(List<String> command, Map<String, String> environment) {
        if (command.isEmpty()) throw UnsupportedScriptException.uses("an empty command");
        String path = UnknownText.requireKnown(command.getFirst());
        String name = path.replaceFirst("^(/usr(/local)?)?/bin/", "");
        host.requireExecutable(path);
        List<String> arguments = command.subList(1, command.size());
        List<String> normalized = new ArrayList<>(command);
        normalized.set(0, name);
        if (name.matches("test|\\[") && arguments.contains("==")) requireBash("==");
        return switch (name) {
            case "true", ":" -> 0;
            case "false" -> 1;
            case "sh", "bash", "ash", "dash" -> startShell(name, arguments, environment);
            case "test" -> test(arguments.stream().map(Shell::operand).toList());
            case "[" -> {
                if (arguments.isEmpty() || !arguments.getLast().equals("]"))
                    throw UnsupportedScriptException.uses("[ without ]");
                yield test(
                        arguments.stream()
                                .limit(arguments.size() - 1)
                                .map(Shell::operand)
                                .toList());
            }
            case "timeout" -> runProgram(withoutTimeout(arguments), environment);
            case "cat" ->
                    finish(
                            ProgramResult.success(
                                    arguments.isEmpty() ? input : host.readFile(only(normalized))));
            case "touch" -> {
                host.touch(only(normalized));
                yield 0;
            }
            case "sleep" -> {
                String seconds = only(normalized);
                if (!seconds.matches("\\d{1,6}(\\.\\d+)?s?"))
                    throw UnsupportedScriptException.uses("sleep " + seconds);
                host.sleep(Math.round(1000 * Double.parseDouble(seconds.replace("s", ""))));
                yield 0;
            }
            default -> {
                if (name.contains("/") && !name.endsWith("-cli"))
                    yield startScript(path, arguments, environment);
                if (replacesFirstProcess) host.onFirstProcess();
                Optional<ProgramResult> filtered = TextFilters.run(normalized, input);
                yield finish(filtered.orElseGet(() -> host.run(normalized, environment)));
            }
        };
    }

    /// The host's programs answer at once, so `timeout` never expires around one; the host is told
    /// how long it would wait. It could expire around a script that sleeps.
    private List<String> withoutTimeout(List<String> arguments) {
        int index = 0;
        while (index < arguments.size() && arguments.get(index).matches("-[sk]")) index += 2;
        if (index < arguments.size() && arguments.get(index).equals("-t")) index++;
        if (index + 1 >= arguments.size()
                || !arguments.get(index).matches("\\d{1,6}(\\.\\d+)?s?")
                || !arguments.get(index + 1).endsWith("-cli"))
            throw UnsupportedScriptException.uses("timeout " + String.join(" ", arguments));
        double seconds = Double.parseDouble(arguments.get(index).replace("s", ""));
        if (seconds > 0) host.onTimeLimit(Math.round(1000 * seconds));
        return arguments.subList(index + 1, arguments.size());
    }

    private static String only(List<String> command) {
        if (command.size() != 2) throw UnsupportedScriptException.uses(String.join(" ", command));
        return command.getLast();
    }

    /// A script without an interpreter line runs in `sh`.
    private int startScript(String path, List<String> arguments, Map<String, String> environment) {
        String firstLine = host.readFile(path).lines().findFirst().orElse("");
        String interpreter = firstLine.startsWith("#!") ? firstLine.substring(2).strip() : "sh";
        List<String> command =
                new ArrayList<>(
                        List.of(interpreter.replaceFirst("^\\S*/env\\s+", "").split("\\s+", -1)));
        if (!command.getFirst().matches("((/usr)?/bin/)?(ba|da|a)?sh"))
            throw UnsupportedScriptException.uses(command.getFirst());
        command.add(path);
        command.addAll(arguments);
        return runProgram(command, environment);
    }

    private int startShell(String name, List<String> arguments, Map<String, String> environment) {
        var child = new Shell(host, effort, new Variables(host, environment, List.of(name)));
        child.isBash = name.equals("bash");
        child.out = out;
        child.err = err;
        child.input = input;
        List<String> operands = child.applyOptions(arguments);
        if (operands.isEmpty()) throw UnsupportedScriptException.uses(name + " without a script");
        boolean isInline =
                arguments.subList(0, arguments.size() - operands.size()).stream()
                        .anyMatch(option -> option.matches("-\\w*c\\w*"));
        if (!isInline) child.variables.positional = operands;
        else if (operands.size() > 1)
            child.variables.positional = operands.subList(1, operands.size());
        String script = isInline ? operands.getFirst() : host.readFile(operands.getFirst());
        child.isFirstProcess = replacesFirstProcess;
        // Bash and BusyBox run a lone command of -c by exec. Debian's dash does not.
        child.replacesFirstProcess =
                replacesFirstProcess
                        && isInline
                        && (child.isBash || host.hasBusyBox())
                        && script.strip().matches("[^;&|<>()`\\n]*");
        return child.runToExit(ScriptParser.parse(script));
    }

    /// Applies the options of `set` or of a new shell, and returns the remaining arguments.
    private List<String> applyOptions(List<String> arguments) {
        int index = 0;
        while (index < arguments.size() && arguments.get(index).matches("[-+].+")) {
            String option = arguments.get(index++);
            if (!option.matches("[-+][ceuxvo]+")) throw UnsupportedScriptException.uses(option);
            String longName =
                    option.contains("o") && index < arguments.size() ? arguments.get(index++) : "";
            if (!longName.matches("|errexit|pipefail|nounset|xtrace"))
                throw UnsupportedScriptException.uses("set -o " + longName);
            boolean isOn = option.startsWith("-");
            if (option.contains("e") || longName.equals("errexit")) exitsOnError = isOn;
            if (option.contains("u") || longName.equals("nounset")) variables.mustBeSet = isOn;
            if (longName.equals("pipefail")) hasPipefail = isOn;
        }
        return arguments.subList(index, arguments.size());
    }

    private String substitute(Command command) {
        Shell child = fork();
        child.out = new StringBuilder();
        if (isBash) child.exitsOnError = false;
        substitutionStatus = child.runToExit(command);
        return child.out.toString();
    }

    private Shell fork() {
        var child = new Shell(host, effort, variables.copy());
        child.functions.putAll(functions);
        child.out = out;
        child.err = err;
        child.input = input;
        child.isBash = isBash;
        child.exitsOnError = exitsOnError;
        child.hasPipefail = hasPipefail;
        child.isInCondition = isInCondition;
        return child;
    }

    private int runToExit(Command command) {
        try {
            return execute(command);
        } catch (Jump jump) {
            if (!jump.keyword.equals("exit"))
                throw UnsupportedScriptException.uses(jump.keyword + " outside a function or loop");
            return jump.status;
        }
    }

    private int finish(ProgramResult result) {
        WordExpander.limited(err.append(result.err()).toString());
        WordExpander.limited(out.append(result.out()).toString());
        return result.status();
    }

    private int test(List<Operand> operands) {
        return TestExpression.evaluate(operands, host) ? 0 : 1;
    }

    private Operand operand(Word word) {
        return new Operand(
                word.keyword(),
                () -> expander.text(word),
                () -> expander.glob(word),
                () -> expander.regex(word));
    }

    private static Operand operand(String text) {
        return new Operand(
                text,
                () -> text,
                () -> Pattern.quote(text),
                () -> {
                    throw UnsupportedScriptException.uses("=~ in [ ]");
                });
    }
}
