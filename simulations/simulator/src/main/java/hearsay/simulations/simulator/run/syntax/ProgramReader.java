package hearsay.simulations.simulator.run.syntax;

import com.typesafe.config.ConfigUtil;
import hearsay.client.demonstration.Demonstration;
import hearsay.simulations.faults.fault.Quantities;
import hearsay.simulations.faults.syntax.ScenarioSection;
import hearsay.simulations.simulator.load.pattern.Demonstrations;
import hearsay.simulations.simulator.load.workload.Program;
import hearsay.simulations.simulator.load.workload.SandboxLocator;
import hearsay.simulations.simulator.world.WorldPlan;
import hearsay.simulations.simulator.world.scheduler.SocketGuard;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/// Parses an entry of `workloads` that runs code: a built-in pattern or a user's class.
///
/// ```
/// { kind = lock, clients = 5, pause = 100ms, with { time = 10s }, timeout = 2s, from = 0s, until = 60s }
/// { kind = class, name = shop.StockLock, clients = 5 }
/// { kind = class, name = shop.JedisLock, sandbox = yes }
/// ```
final class ProgramReader {

    /// The workload kind that runs a user's class.
    static final String CLASS_KIND = "class";

    private static final String NO_SUCH_CLASS =
            "there is no class '%s'; expected one on the class path: --class-path target/classes";

    private static final Duration DEFAULT_PAUSE = Duration.ofMillis(100);
    private static final Duration DEFAULT_TIMEOUT = Duration.ofSeconds(2);

    private ProgramReader() {}

    static boolean isProgram(String kind) {
        return kind.equals(CLASS_KIND) || Demonstrations.BY_KIND.containsKey(kind);
    }

    static Optional<Program> read(
            ScenarioSection section, WorldPlan world, Duration scenarioDuration) {
        String kind = section.text("kind", CLASS_KIND);
        var code = resolveCode(section, kind);
        int workers = section.integer("clients", 5);
        Duration pause = section.duration("pause", DEFAULT_PAUSE);
        Duration timeout = section.duration("timeout", DEFAULT_TIMEOUT);
        var start = section.duration("from", Duration.ZERO);
        var end = WorkloadReader.readEnd(section, scenarioDuration);
        var connection = ConnectionReader.read(section, world, true);
        SortedMap<String, String> settings = new TreeMap<>();
        for (var entry : section.section("with").entries()) settings.put(entry.key(), entry.text());
        section.close();
        if (code.isEmpty()) return Optional.empty();
        return section.build(() -> {
            var program =
                    new Program(
                            kind,
                            code.get(),
                            settings,
                            workers,
                            pause,
                            timeout,
                            start,
                            end,
                            connection);
            if (program.code() instanceof Program.Loaded) {
                var _ = program.instantiate();
            }
            return program;
        });
    }

    private static Optional<Program.Code> resolveCode(ScenarioSection section, String kind) {
        var pattern = Demonstrations.BY_KIND.get(kind);
        if (pattern != null) return Optional.of(new Program.Loaded(pattern));
        if (!section.flag("sandbox", false))
            return section.required(
                    "name",
                    Optional.empty(),
                    name -> Optional.of(new Program.Loaded(loadClass(name))));
        for (String key : List.of("timeout", "connection"))
            if (section.has(key))
                section.errors()
                        .add(
                                section.originOf(key),
                                key
                                        + " configures Hearsay's client, which sandbox = yes does not use; expected it in the settings of your own client");
        return section.required("name", Optional.empty(), name -> Optional.of(sandboxed(name)));
    }

    private static Program.Code sandboxed(String name) {
        ClassLoader loader = Thread.currentThread().getContextClassLoader();
        if (loader.getResource(name.replace('.', '/') + ".class") == null)
            throw new IllegalArgumentException(NO_SUCH_CLASS.formatted(name));
        if (name.startsWith("hearsay."))
            throw new IllegalArgumentException(
                    "classes in the package hearsay cannot run in a sandbox; expected another package");
        return new Program.Sandboxed(name, SandboxLocator.find(loader));
    }

    /// Loads a class from the class path of the process that reads the scenario.
    private static Class<? extends Demonstration> loadClass(String name) {
        try {
            // Do not initialize the class here. Program.instantiate does that under SocketGuard,
            // which keeps static initializers from connecting to real servers.
            Class<?> type =
                    Class.forName(name, false, Thread.currentThread().getContextClassLoader());
            if (Demonstration.class.isAssignableFrom(type))
                return type.asSubclass(Demonstration.class);
            throw new IllegalArgumentException(
                    "%s does not implement %s".formatted(name, Demonstration.class.getName()));
        } catch (SocketGuard.RealSocketError e) {
            throw new IllegalArgumentException(e.getMessage(), e);
        } catch (ClassNotFoundException missing) {
            throw new IllegalArgumentException(NO_SUCH_CLASS.formatted(name), missing);
        } catch (LinkageError broken) {
            Throwable cause = broken.getCause() == null ? broken : broken.getCause();
            throw new IllegalArgumentException(
                    "%s cannot be loaded: %s".formatted(name, cause), broken);
        }
    }

    /// Formats a program in the syntax that [#read] parses.
    static String format(Program program, Duration scenarioDuration) {
        var text = new StringBuilder("{ kind = ").append(program.kind());
        if (program.kind().equals(CLASS_KIND))
            text.append(", name = ").append(ConfigUtil.quoteString(program.code().className()));
        text.append(", clients = ").append(program.workerCount());
        text.append(", pause = ").append(Quantities.of(program.pause()));
        if (program.code() instanceof Program.Sandboxed) text.append(", sandbox = yes");
        else text.append(", timeout = ").append(Quantities.of(program.timeout()));
        if (!program.settings().isEmpty()) {
            var settings =
                    program.settings().entrySet().stream()
                            .map(entry ->
                                    ConfigUtil.quoteString(entry.getKey())
                                            + " = "
                                            + ConfigUtil.quoteString(entry.getValue()))
                            .toList();
            text.append(", with { ").append(String.join(", ", settings)).append(" }");
        }
        if (!program.start().isZero())
            text.append(", from = ").append(Quantities.of(program.start()));
        if (program.end().compareTo(scenarioDuration) < 0)
            text.append(", until = ").append(Quantities.of(program.end()));
        return text.append(ConnectionReader.format(program.connection())).append(" }").toString();
    }
}
