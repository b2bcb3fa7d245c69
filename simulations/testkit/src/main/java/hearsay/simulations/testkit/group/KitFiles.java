package hearsay.simulations.testkit.group;

import hearsay.node.version.ServerVersion;
import hearsay.simulations.faults.syntax.FileLine;
import hearsay.simulations.faults.syntax.ServerFiles;
import hearsay.simulations.faults.testbed.OwnDefaults;
import hearsay.simulations.faults.text.InputException;
import hearsay.simulations.testkit.hosting.IncludedFiles;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Reads a test's redis.conf and sentinel.conf.
public final class KitFiles implements IncludedFiles {

    @Override
    public Settings read(List<String> redisConf, boolean isForRealServers) {
        try {
            List<FileLine> own =
                    redisConf.stream()
                            .flatMap(String::lines)
                            .filter(line -> !line.isBlank() && !line.strip().startsWith("#"))
                            .map(line -> FileLine.parse(line, "redisConf", 0))
                            .toList();
            var files =
                    new ServerFiles(
                            own.stream()
                                    .filter(KitFiles::isInclude)
                                    .map(line -> Path.of(line.value()))
                                    .toList());
            return merge(
                    files,
                    own.stream().filter(line -> !isInclude(line)).toList(),
                    isForRealServers);
        } catch (InputException e) {
            throw new IllegalArgumentException(e.getMessage(), e);
        }
    }

    private static boolean isInclude(FileLine line) {
        return line.name().equals("include");
    }

    private static Settings merge(ServerFiles files, List<FileLine> own, boolean isForRealServers) {
        List<String> lines = new ArrayList<>();
        Optional<ServerVersion> chosen =
                own.stream()
                        .filter(line -> line.name().equals("hearsay-version"))
                        .findFirst()
                        .flatMap(line -> ServerVersion.fromId(line.value()));
        ServerVersion version =
                isForRealServers ? ServerVersion.DEFAULT : files.requireVersion(chosen);
        if (chosen.isEmpty() && version != ServerVersion.DEFAULT)
            lines.add("hearsay-version " + version.id());
        int timeoutMillis = 0;
        for (FileLine line : files.ofServers(own.stream().map(FileLine::words).toList())) {
            if (line.name().equals(OwnDefaults.NODE_TIMEOUT) && line.value().matches("\\d{1,9}"))
                timeoutMillis = Integer.parseInt(line.value());
            else lines.add(line.text());
        }
        own.forEach(line -> lines.add(line.text()));
        return new Settings(
                lines,
                timeoutMillis,
                files.monitor().map(KitFiles::toMonitor).orElse(null),
                files.describeChangesWithOwnSentinels().orElse(""));
    }

    private static Monitor toMonitor(ServerFiles.Monitor monitor) {
        List<String> options = new ArrayList<>();
        options.add("failover-timeout " + monitor.failoverTimeout().toMillis());
        options.add("parallel-syncs " + monitor.parallelSyncs());
        for (FileLine line : monitor.options())
            if (!line.name().startsWith("sentinel auth-"))
                options.add(line.text().replaceFirst("sentinel (\\S+) \\S+", "$1"));
        return new Monitor(
                monitor.name(), monitor.quorum(), (int) monitor.downAfter().toMillis(), options);
    }
}
