package hearsay.simulations.review.oracle;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.simulations.launcher.command.CommandLines;
import hearsay.simulations.review.ReviewCommand;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SplittableRandom;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// Runs one experiment: builds a deployment, reviews it, captures its outputs, and fails a machine
/// or zone.
final class DeploymentRecorder {

    /// Long enough for one split vote and its retry.
    private static final Duration RECOVERY_TIMEOUT = Duration.ofSeconds(15);

    /// Used only when the review predicts a recovery. Waiting longer can only turn "no recovery"
    /// into a recovery, and it would double the time of all other cases.
    private static final Duration EXTENDED_RECOVERY_TIMEOUT = Duration.ofSeconds(60);

    private DeploymentRecorder() {}

    static Recording record(DeploymentSpec spec, Path program, Path directory) throws Exception {
        var random = new SplittableRandom(~spec.seed());
        try (var deployment =
                new RealDeployment(spec, program, Files.createDirectories(directory))) {
            deployment.start();
            var canary = new CanaryClient(deployment);
            List<RealServer> candidates =
                    RealDeployment.running(
                            spec.isCluster() ? deployment.servers() : deployment.sentinels);
            RealServer target = candidates.get(random.nextInt(candidates.size()));
            Optional<String> places = placesText(spec);
            SortedMap<String, String> outputs = OutputCapture.capture(deployment, target);
            var json = new StringWriter();
            int exitCode = review(deployment, target, places, directory, json);
            outputs.put(
                    Recording.LIVE_FILE,
                    OutputCapture.withoutPaths(
                            Files.readString(directory.resolve("saved/replies.txt"))));

            // Usually fail the master of the shard with the defect, because a false "safe" is most
            // likely there.
            List<RealServer> running = RealDeployment.running(deployment.allProcesses());
            int machine =
                    (random.nextInt(3) > 0
                                    ? deployment.masterOf(0)
                                    : running.get(random.nextInt(running.size())))
                            .machine;
            boolean isZone = spec.zoneCount() > 0 && random.nextBoolean();
            String name = isZone ? spec.zone(machine) : DeploymentSpec.ip(machine);
            for (RealServer server : running) {
                if (!name.equals(isZone ? spec.zone(server.machine) : server.address.host()))
                    continue;
                if (spec.freezes()) server.freeze();
                else server.kill();
            }
            boolean expectsRecovery =
                    Pattern.compile("\"name\": \"" + name + "\",\\s+\"stops\": false")
                            .matcher(json.toString())
                            .find();
            CanaryClient.Outcome outcome =
                    canary.observe(expectsRecovery ? EXTENDED_RECOVERY_TIMEOUT : RECOVERY_TIMEOUT);
            assertThat(running)
                    .as("frozen servers that resumed, which invalidates the experiment")
                    .noneMatch(RealServer::hasResumed);
            return new Recording(
                    "%03d-%s-%s"
                            .formatted(
                                    spec.seed(),
                                    spec.isCluster() ? "cluster" : "sentinel",
                                    spec.defect())
                            .toLowerCase(Locale.ROOT)
                            .replace('_', '-'),
                    spec.version(),
                    spec.defect(),
                    outputs,
                    places,
                    (isZone ? "zone " : "machine ") + name,
                    exitCode,
                    outcome);
        }
    }

    private static Optional<String> placesText(DeploymentSpec spec) {
        if (spec.zoneCount() == 0) return Optional.empty();
        return Optional.of(
                IntStream.range(0, spec.machineCount())
                        .mapToObj(machine ->
                                "%s - %s\n"
                                        .formatted(DeploymentSpec.ip(machine), spec.zone(machine)))
                        .collect(Collectors.joining()));
    }

    private static int review(
            RealDeployment deployment,
            RealServer target,
            Optional<String> places,
            Path directory,
            StringWriter json)
            throws IOException {
        List<String> arguments =
                new ArrayList<>(List.of("--json", "--save", directory.resolve("saved").toString()));
        Collections.addAll(
                arguments, "--host", target.address.host(), "--port", "" + target.address.port());
        deployment.certificates.ifPresent(files ->
                Collections.addAll(
                        arguments, "--tls", "--cacert", files.caCertificatePath().toString()));
        if (places.isPresent())
            Collections.addAll(
                    arguments,
                    "--places",
                    Files.writeString(directory.resolve("places.txt"), places.get()).toString());
        var errors = new StringWriter();
        int exitCode =
                CommandLines.of(new ReviewCommand())
                        .setOut(new PrintWriter(json))
                        .setErr(new PrintWriter(errors))
                        .execute(arguments.toArray(String[]::new));
        assertThat(exitCode).as(errors.toString()).isIn(0, 1, 4);
        return exitCode;
    }
}
