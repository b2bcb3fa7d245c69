package hearsay.simulations.launcher.command;

import hearsay.simulations.console.ShellQuoting;
import hearsay.simulations.launcher.process.ClusterCertificates;
import java.nio.file.Path;
import java.util.List;
import java.util.function.IntFunction;

/// Builds a ready-to-paste redis-cli command for a newly launched cluster.
///
/// @param clusterOption the cluster's directory, as the user specified it
/// @param hostOf returns each node's address, by port
record RedisCliCommand(ClusterDirectoryOption clusterOption, IntFunction<String> hostOf) {

    /// @param directives the directives of all nodes, which may require a user and a password
    String forNodes(int port, boolean clusterMode, List<List<String>> directives) {
        return to(port, clusterMode ? " -c" : "") + authOptions(directives);
    }

    String forSentinel(int port, List<List<String>> directives) {
        return to(port, "")
                + (ClusterLaunch.lastValue(directives, "requirepass").isEmpty()
                        ? ""
                        : " --askpass");
    }

    private String to(int port, String mode) {
        String address = hostOf.apply(port);
        return "redis-cli%s%s -p %s%s"
                .formatted(
                        tlsOptions(),
                        mode,
                        port,
                        address.equals("127.0.0.1") ? "" : " -h " + address);
    }

    private String tlsOptions() {
        return ClusterCertificates.of(clusterOption.directory())
                .map(certificates ->
                        " --tls --cacert " + displayPath(certificates.caCertificatePath()))
                .orElse("");
    }

    /// Returns the file's shell-quoted path, under the directory as the user specified it.
    private String displayPath(Path file) {
        Path path = clusterOption.displayPath().resolve(clusterOption.directory().relativize(file));
        return ShellQuoting.quote(path);
    }

    /// Returns the login options: the default user if it can log in, otherwise the first other
    /// user. redis-cli prompts for the password.
    private static String authOptions(List<List<String>> directives) {
        var users = directives.stream().filter(line -> line.getFirst().equals("user")).toList();
        var defaultUserRules =
                users.stream()
                        .filter(line -> line.get(1).equals("default"))
                        .flatMap(line -> line.stream().skip(2))
                        .toList();
        boolean isOff = defaultUserRules.lastIndexOf("off") > defaultUserRules.lastIndexOf("on");
        boolean hasPassword = !ClusterLaunch.lastValue(directives, "requirepass").isEmpty();
        if (hasPassword && !isOff) return " --askpass";
        if (defaultUserRules.isEmpty()) return "";
        return users.stream()
                .map(line -> line.get(1))
                .filter(name -> !name.equals("default") && !name.equals(LauncherUser.NAME))
                .findFirst()
                .map(name -> " --user " + ShellQuoting.quote(name) + " --askpass")
                .orElse(" --askpass");
    }
}
