package hearsay.simulations.launcher.deployment.input;

import hearsay.simulations.launcher.deployment.Address;
import hearsay.simulations.launcher.deployment.Deployment;
import hearsay.simulations.launcher.deployment.Health;
import hearsay.simulations.launcher.deployment.Member;
import hearsay.simulations.launcher.deployment.config.ConfigLine;
import hearsay.simulations.launcher.deployment.config.Configuration;
import hearsay.simulations.launcher.deployment.config.Flaw;
import hearsay.simulations.launcher.deployment.config.ProcessRules;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;
import java.util.stream.Stream;

/// Applies the [ProcessRules] to the directives of files and of CONFIG GET, and compares them with
/// the members that the input lists. A file may be an excerpt, or one of several, so no flaw is
/// certain.
final class MemberConfigCheck {
    private final Deployment deployment;
    private final List<ConfigLine> lines;
    private final Configuration values;
    private final List<Address> addresses;
    private final ProcessRules rules;
    private final boolean isSentinel;

    MemberConfigCheck(
            Deployment deployment,
            boolean isSentinel,
            List<ConfigLine> lines,
            Configuration values,
            Consumer<Flaw> flaws) {
        this.deployment = deployment;
        this.lines = lines;
        this.values = values;
        this.isSentinel = isSentinel;
        addresses =
                deployment.members(member -> member.isSentinel() == isSentinel).stream()
                        .map(Member::address)
                        .toList();
        rules =
                new ProcessRules(
                        values,
                        isSentinel ? "a Sentinel" : "a server",
                        "machine",
                        flaw -> flaws.accept(Flaw.possible(flaw.text())));
    }

    void run() {
        if (deployment.members().stream()
                        .map(member -> member.address().host())
                        .filter(host -> !ProcessRules.isLoopback(host))
                        .distinct()
                        .count()
                > 1) checkReachability();
        // A server that has reported its settings has started with them.
        if (lines.stream().allMatch(ConfigLine::isReported)) return;
        if (values.values().containsKey("tls-port") || values.get("tls-cluster", "").equals("yes"))
            rules.checkTls(name -> !valuesOf(name).isEmpty());
        checkPorts();
        if (isSentinel) checkSentinel();
        else checkServer();
    }

    private void checkReachability() {
        for (String bind : valuesOf("bind"))
            rules.checkBind(bind, address -> !ProcessRules.isLoopback(address), bind);
        // Before Redis 7, a bind switches the protection off. Replicas that are connected show that
        // it has.
        boolean areLinksUp =
                !isSentinel
                        && deployment.members(Member::isReplica).stream()
                                .allMatch(replica -> replica.health().link() == Health.Link.UP);
        if (valuesOf("protected-mode").contains("yes")
                && !(areLinksUp && (values.values().containsKey("bind") || !values.isComplete())))
            rules.checkProtectedMode(false);
        if (!deployment.isCluster()
                && addresses.stream().map(Address::host).distinct().count() == addresses.size())
            rules.checkMasterAddress();
        for (String name :
                List.of(
                        "cluster-announce-ip",
                        "cluster-announce-client-ipv4",
                        "replica-announce-ip",
                        "sentinel announce-ip"))
            if (valuesOf(name).stream().anyMatch(ProcessRules::isLoopback))
                rules.add(
                        false,
                        "has a loopback address as its %s, where other machines cannot reach it."
                                .formatted(name));
    }

    private void checkPorts() {
        List<String> listening =
                Stream.of("port", "tls-port")
                        .flatMap(name -> valuesOf(name).stream())
                        .filter(port -> port.matches("\\d{1,5}"))
                        .toList();
        List<String> known =
                addresses.stream()
                        .filter(address -> address.port() > 0)
                        .map(address -> Integer.toString(address.port()))
                        .toList();
        boolean announces = false;
        for (String name :
                List.of("cluster-announce-port", "replica-announce-port", "sentinel announce-port"))
            for (String port : valuesOf(name)) {
                if (!port.matches("[1-9]\\d{0,4}")) continue;
                announces = true;
                // A Sentinel's own entry among the members comes from this very line.
                if (!listening.contains(port)
                        && (isSentinel ? !port.equals("26379") : !known.contains(port)))
                    rules.addWrongPort(name, port);
            }
        if (!announces
                && !listening.isEmpty()
                && !known.isEmpty()
                && Collections.disjoint(listening, known))
            rules.add(
                    false,
                    "has port %s, which no member in the input has. Unless something forwards their ports, they cannot reach it."
                            .formatted(listening.getFirst()));
        if (!deployment.isCluster() || known.isEmpty()) return;
        rules.checkBusPort(Long.parseLong(known.getFirst()));
        for (String port : valuesOf("cluster-announce-bus-port"))
            if (!announces
                    && port.matches("[1-9]\\d{0,4}")
                    && known.stream()
                            .noneMatch(each ->
                                    rules.busPort(Long.parseLong(each)) == Long.parseLong(port)))
                rules.addWrongPort("cluster-announce-bus-port", port);
    }

    private void checkSentinel() {
        rules.checkHostNames();
        for (String name :
                List.of("sentinel notification-script", "sentinel client-reconfig-script"))
            if (!valuesOf(name).isEmpty()) rules.addUnseenFile(name);
    }

    private void checkServer() {
        String nodesFile = values.get("cluster-config-file", "nodes.conf");
        rules.checkFileNames(
                List.of(
                        values.get("dbfilename", "dump.rdb"),
                        values.get("appenddirname", "appendonlydir"),
                        nodesFile));
        if (valuesOf("cluster-enabled").contains(deployment.isCluster() ? "no" : "yes"))
            rules.add(
                    false, "has a cluster-enabled line that contradicts the members in the input.");
        if (deployment.isCluster()
                && lines.stream()
                        .anyMatch(line ->
                                !line.isReported()
                                        && line.name().matches("replicaof|slaveof")
                                        && !line.text().matches("(?i).* no one")))
            rules.addRefusal("replicaof is not allowed in a cluster");
        if (values.get("cluster-preferred-endpoint-type", "").equals("hostname")
                && valuesOf("cluster-announce-hostname").isEmpty())
            rules.add(
                    false,
                    "prefers host names, but the input shows no cluster-announce-hostname, without which clients are redirected to '?'.");
        if (values.get("dir", "").matches("/tmp/?") || nodesFile.matches("/tmp/[^/]*"))
            rules.add(
                    false,
                    "keeps its files in /tmp, which a reboot or a new container may empty. Use a lasting directory.");
    }

    /// Returns the value of each line, because the lines may come from the files of several
    /// members.
    private List<String> valuesOf(String name) {
        return lines.stream()
                .map(line ->
                        (line.name() + " " + String.join(" ", line.arguments()))
                                .toLowerCase(Locale.ROOT))
                .filter(text -> text.startsWith(name + " "))
                .map(text -> text.substring(name.length()).strip())
                .filter(value -> !value.isEmpty())
                .distinct()
                .toList();
    }
}
