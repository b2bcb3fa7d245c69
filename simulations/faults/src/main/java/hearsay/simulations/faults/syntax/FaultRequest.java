package hearsay.simulations.faults.syntax;

import com.typesafe.config.ConfigException;
import hearsay.node.proxy.OldConnections;
import hearsay.simulations.faults.fault.ClientFaultSyntax;
import hearsay.simulations.faults.fault.Fault;
import hearsay.simulations.faults.fault.InvalidFaultException;
import hearsay.simulations.faults.fault.LiveTargetResolver;
import hearsay.simulations.faults.fault.Quantities;
import hearsay.simulations.faults.fault.TargetSelector;
import hearsay.simulations.syntax.InvalidScenarioException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;

/// A fault that a test or a command injects at once, in the words of the scenario language.
///
/// @param options the options of the keyword
/// @param duration the time after which it ends by itself
public record FaultRequest(
        String keyword,
        Optional<String> target,
        Map<String, String> options,
        Optional<Duration> duration) {

    private static final String FAILOVER = "failover";
    private static final String OLD_CONNECTIONS = "old-connections";

    /// The keywords that apply to all nodes unless they have a target, besides client faults.
    private static final Set<String> TARGET_IS_OPTIONAL =
            Set.of("heal", "release", "ring", "halves", "clock-jump", "clock-drift");

    public FaultRequest {
        keyword = KeywordAliases.keywordOf(keyword);
    }

    /// Parses a line such as `pause = master of slot 0, for = 2s`.
    ///
    /// @throws InvalidFaultException if it does not have that form
    public static FaultRequest parse(String line) {
        var values = new TreeMap<String, String>();
        try {
            HoconReader.parseInline(line, "fault")
                    .root()
                    .forEach((key, value) -> values.put(key, String.valueOf(value.unwrapped())));
        } catch (ConfigException _) {
            throw new InvalidFaultException(
                    "fault",
                    "expected a keyword with its target and options, as in 'pause = master, for = 2s'; quote a value that has a comma or a colon");
        }
        String keyword = line.strip().split("[\\s=:]", 2)[0];
        var target = Optional.ofNullable(values.remove(keyword));
        try {
            var duration = Optional.ofNullable(values.remove("for")).map(Quantities::parseDuration);
            return new FaultRequest(keyword, target, values, duration);
        } catch (IllegalArgumentException e) {
            throw new InvalidFaultException("for", String.valueOf(e.getMessage()));
        }
    }

    /// @throws InvalidFaultException if the keyword, an option or the duration is invalid
    public Fault fault() {
        Fault fault = parseFault();
        if (duration.isPresent() && !fault.isRevertible())
            throw new InvalidFaultException(
                    "for", "expected none, because " + keyword + " cannot be reverted");
        return fault;
    }

    private Fault parseFault() {
        if (keyword.equals("latency"))
            throw new InvalidFaultException(
                    "fault",
                    "unknown fault 'latency'; to slow clients down, use delay-reply or delay-command with the option 'by' (delay acts only between nodes)");
        try {
            // The value of this keyword is not a node, so only a scenario can read it.
            if (keyword.equals(FaultKeywords.PAUSE_WORKER))
                return new Fault.PauseWorker(Fault.PauseWorker.ANY);
            if (ClientFaultSyntax.isKeyword(keyword))
                return new Fault.Client(ClientFaultSyntax.parse(keyword, options));
            if (keyword.equals(FAILOVER) && options.keySet().equals(Set.of(OLD_CONNECTIONS)))
                return new Fault.ManagedFailover(
                        OldConnections.parse(options.getOrDefault(OLD_CONNECTIONS, "")));
            return ImmediateFault.parse(keyword, options);
        } catch (IllegalArgumentException e) {
            String message = String.valueOf(e.getMessage());
            String prefix = message.split(": ", 2)[0];
            if (prefix.matches("[\\w-]+"))
                throw new InvalidFaultException(prefix, message.substring(prefix.length() + 2));
            throw new InvalidFaultException(
                    keyword.equals(FAILOVER) ? OLD_CONNECTIONS : "fault", message);
        } catch (InvalidScenarioException e) {
            // A misspelt option says more than the error that the right one is missing.
            var error =
                    e.problems().stream()
                            .filter(problem -> options.containsKey(problem.where()))
                            .findFirst()
                            .orElse(e.problems().getFirst());
            var missing = Pattern.compile("'(.+)' is missing").matcher(error.text());
            throw missing.matches()
                    ? new InvalidFaultException(
                            missing.group(1),
                            "is missing; expected a value, which " + keyword + " needs")
                    : new InvalidFaultException(error.where(), error.text());
        }
    }

    /// Returns the target, or the keyword's default.
    ///
    /// @throws InvalidFaultException if it is invalid, or missing and has no default
    public TargetSelector selector(int nodeCount) {
        String text = target.orElseGet(() -> defaultTarget(nodeCount));
        try {
            return LiveTargetResolver.parseWithLinks(text);
        } catch (IllegalArgumentException e) {
            throw new InvalidFaultException("target", String.valueOf(e.getMessage()));
        }
    }

    private String defaultTarget(int nodeCount) {
        if (keyword.equals(FAILOVER)) return "master of slot 0";
        if (keyword.equals("lose-writes")) return "master";
        if (nodeCount == 1
                || TARGET_IS_OPTIONAL.contains(keyword)
                || ClientFaultSyntax.isKeyword(keyword)) return "all";
        throw new InvalidFaultException(
                "target",
                "is missing; expected nodes such as 'master', 'master of key user:1', a port or 'all'");
    }

    /// Returns the fault on one line, as in `drop-reply = all, command = INCR, times = 1`.
    public String format(UnaryOperator<String> formatValue) {
        var text = new StringBuilder(keyword);
        target.ifPresent(nodes -> text.append(" = ").append(nodes));
        options.forEach((name, value) ->
                text.append(", ").append(name).append(" = ").append(formatValue.apply(value)));
        duration.ifPresent(time -> text.append(", for = ").append(Quantities.of(time)));
        return text.toString();
    }
}
