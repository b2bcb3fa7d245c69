package hearsay.simulations.clients.servers;

import hearsay.node.proxy.OldConnections;
import hearsay.simulations.clients.driver.Driver;
import hearsay.simulations.clients.driver.Installer;
import hearsay.simulations.clients.driver.Manifests;
import hearsay.simulations.clients.driver.Settings;
import hearsay.simulations.clients.run.Cell;
import hearsay.simulations.clients.run.CellResult;
import hearsay.simulations.clients.run.Client;
import hearsay.simulations.clients.run.Limits;
import hearsay.simulations.clients.run.TableRun;
import hearsay.simulations.clients.situation.Situations;
import hearsay.simulations.clients.verdict.Judgement;
import hearsay.simulations.faults.testbed.LiveTestbed;
import hearsay.simulations.faults.testbed.Operator;
import hearsay.simulations.testkit.embedded.EmbeddedHosting;
import hearsay.simulations.testkit.group.Groups;
import hearsay.simulations.testkit.hosting.Hosting;
import hearsay.simulations.testkit.hosting.ManagedGroup;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Runs `managed-failover-dropped` with a router that drops the route to the old host, in place of
/// the socket filter. Must be started in a network namespace of its own.
///
/// ```
/// drivers 10.0.1.2 ── router ── servers 10.0.2.2 (old host) and 10.0.2.3 (new host)
/// ```
///
/// The harness knows only 127.0.0.1, so NAT translates that address at both ends. A connection
/// keeps the host that it was opened with.
final class DroppedRoute {

    private static final String SETUP =
            """
            ip link set lo up
            ip link add s0 type veth peer name s1 netns $ROUTER
            router ip link add c1 type veth peer name c0 netns $DRIVERS
            ip addr add 10.0.2.2/24 dev s0
            ip addr add 10.0.2.3/24 dev s0
            ip link set s0 up
            ip route add default via 10.0.2.1
            echo 1 >/proc/sys/net/ipv4/conf/all/route_localnet
            nft 'add table nat; add chain nat in { type nat hook prerouting priority -100; }; add rule nat in iif s0 dnat to 127.0.0.1'
            router sh -ec 'ip addr add 10.0.2.1/24 dev s1; ip addr add 10.0.1.1/24 dev c1; ip link set s1 up; ip link set c1 up
                echo 1 >/proc/sys/net/ipv4/ip_forward'
            drivers sh -ec 'ip link set lo up; ip addr add 10.0.1.2/24 dev c0; ip link set c0 up; ip route add default via 10.0.1.1
                echo 1 >/proc/sys/net/ipv4/conf/all/route_localnet'
            drivers nft 'add table nat; add chain nat out { type nat hook output priority -100; }; add rule nat out dnat to 10.0.2.2
                add chain nat post { type nat hook postrouting priority 100; }; add rule nat post masquerade'
            """;

    private static final String DROP =
            """
            router sh -ec 'ip route add blackhole 10.0.2.2; ip rule add from 10.0.2.2 blackhole'
            """;

    private static final String MOVE =
            """
            drivers nft 'flush chain nat out; add rule nat out dnat to 10.0.2.3'
            """;

    private final Process router = startNamespace();
    private final Process drivers = startNamespace();

    private DroppedRoute() throws IOException {}

    /// Prints the id and the verdict of each cell, and the time to recover.
    ///
    /// @param arguments the seconds to recover in, and the libraries
    public static void main(String[] arguments) throws Exception {
        var network = new DroppedRoute();
        network.run(SETUP);
        var situation = Situations.select(List.of("managed-failover-dropped")).getFirst();
        var cells = new ArrayList<Cell>();
        for (String library : List.of(arguments).subList(1, arguments.length)) {
            Driver installed =
                    new Installer(Installer.defaultCache(), System.err::println)
                            .install(Manifests.builtIn(library));
            var driver = new Driver(installed.manifest(), () -> network.start(installed));
            for (Settings settings : Settings.values())
                cells.add(new Cell(new Client(driver, settings), situation));
        }
        var watch = Duration.ofSeconds(Long.parseLong(arguments[0]));
        new TableRun(
                        network.factory(),
                        false,
                        new Limits(Duration.ofSeconds(90), watch, cells.size(), 2),
                        System.err::println,
                        result -> System.out.println(describe(result)))
                .run(cells);
        // The other processes exit when their input ends.
        System.exit(0);
    }

    static String describe(CellResult result) {
        Judgement judgement = result.judgement();
        return "%s %s %s"
                .formatted(
                        result.cell().id(),
                        judgement.verdict(),
                        judgement.recoveryMillis().orElse(-1));
    }

    private static Process startNamespace() throws IOException {
        Process holder = new ProcessBuilder("unshare", "-n", "sh", "-c", "echo; cat").start();
        if (holder.getInputStream().read() < 0) throw new IOException("unshare has failed");
        return holder;
    }

    private Process start(Driver driver) {
        var shell =
                new ProcessBuilder(
                        "nsenter",
                        "-n",
                        "-t",
                        "" + drivers.pid(),
                        "sh",
                        "-c",
                        driver.manifest().run());
        shell.environment().put("JAVA", System.getProperty("java.home") + "/bin/java");
        try {
            return shell.directory(driver.directory().toFile()).start();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void run(String script) throws IOException, InterruptedException {
        String prelude =
                """
                ROUTER=%s DRIVERS=%s
                router() { nsenter -n -t $ROUTER "$@"; }
                drivers() { nsenter -n -t $DRIVERS "$@"; }
                """
                        .formatted(router.pid(), drivers.pid());
        if (new ProcessBuilder("sh", "-ec", prelude + script).inheritIO().start().waitFor() != 0)
            throw new IOException("this script has failed: " + script);
    }

    private SituationGroup.Factory factory() {
        return (topology, users) -> {
            var common = new Hosting.Common(List.of(), 0, 0, users, null);
            var group = Groups.start(new EmbeddedHosting(), topology, "", "close", common);
            return new SituationGroup(
                    topology,
                    withDroppedRoute(group.testbed()),
                    group.testbed().ports(),
                    ((ManagedGroup) group).primaryPort(),
                    group.backend().clientFaults().log(),
                    group::close);
        };
    }

    /// The old connections are closed, so a client would notice at once if a packet got through.
    private LiveTestbed withDroppedRoute(LiveTestbed testbed) {
        Operator operator =
                proxy(
                        Operator.class,
                        (_, method, arguments) -> {
                            if (!method.getName().equals("replaceManagedMaster"))
                                return method.invoke(testbed.operator(), arguments);
                            run(DROP);
                            testbed.operator()
                                    .replaceManagedMaster(
                                            Optional.of(OldConnections.CLOSE),
                                            (Runnable) arguments[1]);
                            run(MOVE);
                            return null;
                        });
        return proxy(
                LiveTestbed.class,
                (_, method, arguments) ->
                        method.getName().equals("operator")
                                ? operator
                                : method.invoke(testbed, arguments));
    }

    private static <T> T proxy(Class<T> type, InvocationHandler handler) {
        return type.cast(
                Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler));
    }
}
