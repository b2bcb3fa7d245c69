package hearsay.node.tls;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.node.InProcessNode;
import hearsay.node.RealRedis;
import hearsay.node.TestCertificates;
import hearsay.node.host.FreePorts;
import hearsay.node.tls.CertificateSpec.Variation;
import hearsay.node.tls.TlsCombination.Role;
import hearsay.tiers.ExternalTools;
import hearsay.tiers.Randomized;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.function.Function;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Gives our node and a redis-server the same generated certificate chains, keys and validity
/// dates, and checks that both accept or reject them alike. `-Dhearsay.tls.combinations` sets the
/// number of cases.
@Randomized
@Timeout(1800)
class TlsMatrixIT {

    private static final int COMBINATION_COUNT = Integer.getInteger("hearsay.tls.combinations", 60);

    private enum Verdict {
        CONFIGURATION_REFUSED,
        HANDSHAKE_FAILED,
        SERVED
    }

    /// @param connection sends a command over the plain port and returns the raw reply
    private record Server(Function<String[], String> connection, int tlsPort) {

        boolean accepts(String... command) {
            return connection.apply(command).equals("+OK\r\n");
        }
    }

    @TempDir private Path directory;

    private final List<AutoCloseable> startedServers = new ArrayList<>();
    private TestCertificates validCertificates;
    private Server nodeServer;
    private Server redisServer;
    private Server remoteServer;

    @BeforeEach
    void startServers() throws Exception {
        ExternalTools.require("openssl");
        validCertificates = TestCertificates.create(directory);
        redisServer = startRedis();
        remoteServer = startRedis();
        int port = FreePorts.reserve();
        var node = new InProcessNode(directory, serverArguments(port));
        startedServers.add(node);
        nodeServer = new Server(node::call, port);
    }

    private Server startRedis() {
        int port = FreePorts.reserve();
        var redis = RealRedis.startOrSkip(serverArguments(port));
        startedServers.add(redis);
        return new Server(redis::callRaw, port);
    }

    /// `tls-cluster` makes MIGRATE use TLS.
    private String[] serverArguments(int port) {
        var log = validCertificates.pathOf(port + ".log");
        return validCertificates.arguments(
                "--tls-port", "" + port, "--tls-cluster", "yes", "--logfile", log);
    }

    @AfterEach
    void stopServers() throws Exception {
        for (var server : startedServers) server.close();
    }

    @Test
    void accepts_and_rejects_same_combinations_as_redis() throws Exception {
        var agreedCounts = new EnumMap<Verdict, Integer>(Verdict.class);
        var differences = new ArrayList<String>();
        int knownLimitationCount = 0;
        for (int seed = 1; seed <= COMBINATION_COUNT; seed++) {
            var combination = TlsCombination.generate(seed);
            var caseDirectory = Files.createDirectory(directory.resolve("seed-" + seed));
            combination.write(caseDirectory);
            if (combination.role() == Role.REMOTE_SERVER && !configureRemote(caseDirectory))
                continue;
            var expected = tryCombination(redisServer, combination, caseDirectory);
            var actual = tryCombination(nodeServer, combination, caseDirectory);
            if (actual == expected) agreedCounts.merge(expected, 1, Integer::sum);
            else if (expected == Verdict.SERVED && isKnownLimitation(combination))
                knownLimitationCount++;
            else
                differences.add(
                        "seed %s: Redis %s, ours %s: %s\n"
                                .formatted(seed, expected, actual, combination));
        }
        System.out.printf("agreed: %s; known limits: %s%n", agreedCounts, knownLimitationCount);

        assertThat(differences).isEmpty();
        assertThat(agreedCounts).containsOnlyKeys(Verdict.values());
        assertThat(agreedCounts.get(Verdict.SERVED)).isGreaterThan(COMBINATION_COUNT / 4);
        assertThat(agreedCounts.get(Verdict.HANDSHAKE_FAILED)).isGreaterThan(COMBINATION_COUNT / 4);
        assertThat(knownLimitationCount).isLessThanOrEqualTo(COMBINATION_COUNT / 50);
    }

    /// Returns whether we may reject a peer that Redis accepts. The JDK cannot parse some
    /// certificates with empty names; BoringSSL can, but supports fewer key types.
    private static boolean isKnownLimitation(TlsCombination combination) {
        return combination.role() != Role.SERVER_UNDER_TEST
                && combination.chain().stream().anyMatch(spec -> spec.has(Variation.EMPTY_SUBJECT));
    }

    /// Makes the remote server present the chain. Returns false if it refuses to load it.
    private boolean configureRemote(Path caseDirectory) {
        return configure(
                remoteServer,
                caseDirectory.resolve("leaf"),
                validCertificates.pathOf("authority.crt"),
                "no",
                "",
                0);
    }

    private Verdict tryCombination(Server server, TlsCombination combination, Path caseDirectory)
            throws Exception {
        var role = combination.role();
        var identity =
                role == Role.SERVER_UNDER_TEST
                        ? caseDirectory.resolve("leaf")
                        : directory.resolve("node");
        boolean isLoaded =
                configure(
                        server,
                        identity,
                        caseDirectory.resolve("ca.crt").toString(),
                        role == Role.CLIENT ? "yes" : "no",
                        combination.protocol(),
                        combination.securityLevel());
        if (!isLoaded) return Verdict.CONFIGURATION_REFUSED;
        boolean isServed =
                switch (role) {
                    case CLIENT ->
                            canPing(server, caseDirectory, clientCertificateOptions(caseDirectory));
                    case SERVER_UNDER_TEST ->
                            canPing(server, caseDirectory, "-CAfile root.crt -verify_return_error");
                    case REMOTE_SERVER -> canMigrate(server);
                };
        return isServed ? Verdict.SERVED : Verdict.HANDSHAKE_FAILED;
    }

    private static boolean configure(
            Server server,
            Path identity,
            String caFile,
            String authClients,
            String protocol,
            int securityLevel) {
        var command = new ArrayList<>(List.of("CONFIG", "SET"));
        command.addAll(
                List.of("tls-cert-file", identity + ".crt", "tls-key-file", identity + ".key"));
        command.addAll(List.of("tls-ca-cert-file", caFile, "tls-auth-clients", authClients));
        command.addAll(
                List.of(
                        "tls-protocols",
                        protocol,
                        "tls-ciphers",
                        "DEFAULT@SECLEVEL=" + securityLevel));
        return server.accepts(command.toArray(String[]::new));
    }

    private static String clientCertificateOptions(Path caseDirectory) throws IOException {
        boolean hasIssuers = Files.size(caseDirectory.resolve("issuers.crt")) > 0;
        return "-cert leaf.crt -key leaf.key" + (hasIssuers ? " -cert_chain issuers.crt" : "");
    }

    /// The client runs at security level 0, so that only the server judges the strength of keys.
    private static boolean canPing(Server server, Path caseDirectory, String options)
            throws Exception {
        var command =
                "openssl s_client -quiet -no-CApath -no-CAstore -cipher ALL@SECLEVEL=0 -connect 127.0.0.1:%s %s"
                        .formatted(
                                server.tlsPort(),
                                options + (options.contains("-CAfile") ? "" : " -no-CAfile"));
        var request = Files.writeString(caseDirectory.resolve("request"), "PING\r\nQUIT\r\n");
        var client =
                new ProcessBuilder(command.split(" "))
                        .directory(caseDirectory.toFile())
                        .redirectInput(request.toFile())
                        .redirectErrorStream(true)
                        .start();
        var output = new String(client.getInputStream().readAllBytes(), ISO_8859_1);
        client.waitFor();
        return output.contains("+PONG");
    }

    private boolean canMigrate(Server server) {
        // MIGRATE would otherwise reuse the connection of an earlier combination.
        remoteServer.accepts("CLIENT", "KILL", "TYPE", "normal");
        assertThat(server.accepts("SET", "key", "value")).isTrue();
        return server.accepts(
                "MIGRATE",
                "127.0.0.1",
                "" + remoteServer.tlsPort(),
                "key",
                "0",
                "10000",
                "REPLACE");
    }
}
