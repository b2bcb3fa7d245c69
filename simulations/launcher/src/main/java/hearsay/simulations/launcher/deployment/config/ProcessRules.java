package hearsay.simulations.launcher.deployment.config;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;

/// Finds the settings with which one server or Sentinel does not start, or cannot be reached. They
/// apply to a manifest, a file and CONFIG GET alike.
public final class ProcessRules {
    private static final int BUS_PORT_OFFSET = 10_000;
    private static final String LOOPBACK = "(127\\.[\\d.]+|localhost|::1)";

    private final Configuration values;
    private final String subject;
    private final String place;
    private final Consumer<Flaw> flaws;

    /// @param subject for example `a server of redis`
    /// @param place what each member runs on: `pod` or `machine`
    public ProcessRules(Configuration values, String subject, String place, Consumer<Flaw> flaws) {
        this.values = values;
        this.subject = subject;
        this.place = place;
        this.flaws = flaws;
    }

    /// Checks the `bind` of a process whose peers are elsewhere.
    ///
    /// @param isOwn tests whether an address is known to be that of a member
    /// @param shown the value as the answer may quote it
    public void checkBind(String bind, Predicate<String> isOwn, String shown) {
        List<String> addresses = List.of(bind.split(" +", -1));
        if (addresses.stream()
                .anyMatch(address ->
                        address.matches("-?(\\*|0\\.0\\.0\\.0|::\\*?)") || isOwn.test(address)))
            return;
        add(
                addresses.stream().allMatch(ProcessRules::isLoopback),
                "binds to %s, where the other %ss cannot reach it. Remove bind, or set it to *."
                        .formatted(shown, place));
    }

    public static boolean isLoopback(String address) {
        return address.matches("|-?" + LOOPBACK);
    }

    /// Checks a process that is in protected mode, and whose peers are elsewhere.
    public void checkProtectedMode(boolean isCertain) {
        if (new Login("", "").mayRun(values, List.of()) == Login.Access.GRANTED)
            add(
                    isCertain,
                    "is in protected mode without a password, and so refuses the other %ss. Set requirepass and masterauth, or protected-mode no."
                            .formatted(place));
    }

    /// Checks a server that has no other on its own machine or pod.
    public void checkMasterAddress() {
        if (values.get("replicaof", "").matches(LOOPBACK + " \\d+"))
            add(
                    false,
                    "has a replicaof line with a loopback address, where a %s has no other server. Remove that line."
                            .formatted(place));
    }

    /// @param isSet tests whether the input sets a directive
    public void checkTls(Predicate<String> isSet) {
        boolean needsAuthority =
                !values.get("tls-auth-clients", "").equals("no")
                        || values.get("tls-cluster", "").equals("yes")
                        || values.get("tls-replication", "").equals("yes");
        if (!isSet.test("tls-cert-file") || !isSet.test("tls-key-file"))
            addRefusal("TLS needs tls-cert-file and tls-key-file");
        else if (needsAuthority
                && !isSet.test("tls-ca-cert-file")
                && !isSet.test("tls-ca-cert-dir")) addRefusal("TLS needs tls-ca-cert-file");
    }

    public void checkFileNames(List<String> paths) {
        if (paths.stream().distinct().count() < paths.size())
            add(
                    true,
                    "uses one name for two of dbfilename, appenddirname and cluster-config-file.");
    }

    public long busPort(long port) {
        return values.getLong("cluster-port", port + BUS_PORT_OFFSET);
    }

    public void checkBusPort(long port) {
        if (busPort(port) > 65_535 || busPort(port) == port)
            addRefusal("the cluster bus cannot use port " + busPort(port));
    }

    /// Checks a Sentinel's use of host names.
    public void checkHostNames() {
        String resolves =
                values.sentinelOption("resolve-hostnames", Optional.empty())
                        .orElse("")
                        .toLowerCase(Locale.ROOT);
        if (resolves.equals("yes")) return;
        for (List<String> monitor : values.sentinelLines("monitor"))
            if (monitor.size() > 1 && monitor.get(1).matches("[a-z][\\w.-]*"))
                add(
                        resolves.equals("no"),
                        "monitors a host name, and refuses to start without sentinel resolve-hostnames yes.");
        if (values.sentinelOption("announce-hostnames", Optional.empty())
                .orElse("")
                .equalsIgnoreCase("yes"))
            add(
                    false,
                    "announces host names, but accepts none, not even its master's. Set sentinel resolve-hostnames yes.");
    }

    public void addWrongPort(String name, String port) {
        add(
                false,
                "has %s %s, and does not listen there. Unless something forwards that port, other members cannot reach it."
                        .formatted(name, port));
    }

    public void addUnseenFile(String name) {
        add(
                false,
                "does not start without the file of its %s, which the input does not show."
                        .formatted(name));
    }

    public void addRefusal(String reason) {
        add(true, "refuses to start: " + reason + ".");
    }

    /// @param predicate completes a sentence about the process
    public void add(boolean isCertain, String predicate) {
        flaws.accept(new Flaw(isCertain, subject + " " + predicate));
    }
}
