package hearsay.simulations.simulator.world;

import hearsay.node.config.Directive;
import hearsay.node.config.Directives;
import hearsay.simulations.simulator.world.doubt.Doubt;
import hearsay.simulations.simulator.world.doubt.Doubt.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.Pattern;

/// The part that each directive plays in the simulator's model. One that is not known to act, or to
/// be harmless, is named in the answer as ignored.
public final class ModelledDirectives {

    public enum Role {
        /// The node's production code reads it, and that code runs in the simulator.
        ACTS,

        /// It changes only logs, speed or the operating system's view of the process.
        CANNOT_MATTER,

        /// It could change the answer on a real server.
        IGNORED
    }

    /// Matches the directives that only a node's sockets and threads read, which the simulator
    /// replaces.
    private static final Pattern OF_REAL_PROCESSES =
            Pattern.compile(
                    "tls-.*|hearsay-(tls-library|cluster-bus|cut-off)|tcp-(keepalive|backlog)|bind-source-addr|repl-disable-tcp-nodelay");

    private static final Pattern HARMLESS =
            Pattern.compile(
                    "unixsocket.*|io-threads.*|syslog-.*|.*_cpulist|.*proc-title.*|oom-score-adj.*|supervised|daemonize|pidfile|logfile|always-show-logo|ignore-warnings"
                            + "|hearsay-log-.*|crash-.*|watchdog-period|use-exit-on-panic|activedefrag|active-defrag-.*|jemalloc-bg-thread|disable-thp|dynamic-hz");

    private ModelledDirectives() {}

    public static Role roleOf(Directive<?> directive) {
        if (HARMLESS.matcher(directive.name()).matches()) return Role.CANNOT_MATTER;
        // A real node leaves freeing to the garbage collector, but declared data takes time to
        // free.
        if (directive.name().equals("replica-lazy-flush")) return Role.ACTS;
        return directive.feature().isSupported()
                        && !OF_REAL_PROCESSES.matcher(directive.name()).matches()
                ? Role.ACTS
                : Role.IGNORED;
    }

    /// Returns doubts about the directives that the model ignores, and those that the simulator
    /// adds.
    public static List<Doubt> doubts(WorldPlan plan) {
        List<Doubt> doubts = new ArrayList<>();
        SortedSet<String> ignored = new TreeSet<>(plan.directives().keySet());
        plan.observedNodes()
                .forEach(node -> ignored.addAll(node.overrides().directives().keySet()));
        ignored.removeIf(name -> !isIgnored(name, plan));
        if (!ignored.isEmpty())
            doubts.add(
                    Kind.IGNORED_DIRECTIVE.about(
                            String.join(", ", ignored),
                            "The model ignores %s, so real servers may behave differently. Check on real servers."
                                    .formatted(String.join(", ", ignored))));
        if (plan.isCluster()
                && plan.platform().kubernetes().isPresent()
                && !plan.directives().containsKey("cluster-announce-ip"))
            doubts.add(
                    Kind.ADDITION.about(
                            "cluster-announce-ip",
                            "The simulator added cluster-announce-ip with each pod's address, as most charts do."));
        return doubts;
    }

    /// Returns whether a directive is left out of redis.conf. The model has no TLS, but with these
    /// directives its nodes would announce a TLS port, at which nobody could reach them.
    static boolean isWithheld(String name, WorldPlan plan) {
        return name.startsWith("tls-") && isIgnored(name, plan);
    }

    /// Returns whether some node of a world is modelled, and ignores a directive.
    public static boolean isIgnored(String name, WorldPlan plan) {
        if (plan.platform().capacity().hasCosts()
                && (name.equals("tcp-backlog") || name.equals(SimulatedCpu.ACCEPTS_DIRECTIVE)))
            return false;
        Directive<?> directive = Directives.find(name);
        return directive != null
                && roleOf(directive) == Role.IGNORED
                && plan.servers().initial().contains(Optional.empty());
    }
}
