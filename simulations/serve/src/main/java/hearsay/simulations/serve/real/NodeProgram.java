package hearsay.simulations.serve.real;

import hearsay.gossip.version.Difference;
import hearsay.gossip.version.Release;
import hearsay.node.version.ServerVersion;
import hearsay.simulations.faults.testbed.RuntimeKind;
import hearsay.simulations.launcher.command.LaunchPlan;
import hearsay.simulations.launcher.command.TemporaryCluster;
import hearsay.simulations.launcher.program.NodeKind;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Set;

/// The program that the processes of a group run.
sealed interface NodeProgram {
    RuntimeKind runtime();

    /// Selects the program, and adds the directives that only it has.
    void configure(LaunchPlan plan, TemporaryCluster cluster) throws IOException;

    Set<Difference> differencesOf(RealNode node);

    /// A real redis-server or valkey-server.
    record Server(Path path, Release release) implements NodeProgram {
        @Override
        public RuntimeKind runtime() {
            return RuntimeKind.PROXIED;
        }

        @Override
        public void configure(LaunchPlan plan, TemporaryCluster cluster) throws IOException {
            cluster.useServer(path.toString());
            plan.program(NodeKind.REDIS_SERVER);
            if (release.isIn("7.0", "7.2")) plan.directive("enable-debug-command", "local");
        }

        @Override
        public Set<Difference> differencesOf(RealNode node) {
            return Difference.of(release);
        }

        @Override
        public String toString() {
            return path.toString();
        }
    }

    /// Hearsay's nodes, spread over some JVMs.
    record Jvms(int count, boolean overAkka) implements NodeProgram {
        @Override
        public RuntimeKind runtime() {
            return RuntimeKind.PROXIED_JVMS;
        }

        @Override
        public void configure(LaunchPlan plan, TemporaryCluster cluster) {
            plan.jvms(count)
                    .whileStarting(ProxyPreloader::runOnce)
                    .directive("enable-debug-command", "local");
            if (overAkka) plan.directive("cluster-bus", "akka");
        }

        @Override
        public Set<Difference> differencesOf(RealNode node) {
            return ServerVersion.fromId(node.setting("hearsay-version").orElseThrow())
                    .orElseThrow()
                    .differences();
        }

        @Override
        public String toString() {
            return "The JVMs";
        }
    }
}
