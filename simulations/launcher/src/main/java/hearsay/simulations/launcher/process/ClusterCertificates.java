package hearsay.simulations.launcher.process;

import hearsay.node.certificate.CertificateAuthority;
import hearsay.node.certificate.CertificateDirectory;
import hearsay.node.certificate.Identity;
import hearsay.node.certificate.Validity;
import hearsay.simulations.console.CommandFailedException;
import hearsay.simulations.console.FileException;
import hearsay.simulations.launcher.program.TlsFiles;
import java.io.IOException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.CertificateParsingException;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// The certificates of a TLS cluster, in the `tls` subdirectory of the cluster directory: the
/// certificate authority (`ca`), one certificate for all nodes and Sentinels (`redis`), and one for
/// clients (`client`).
public final class ClusterCertificates {

    /// The subdirectory with the certificate authority of the Akka cluster.
    public static final String AKKA_AUTHORITY = "authority";

    private static final String DIRECTORY = "tls";
    private static final String AUTHORITY = "ca";
    private static final String NODE_CERT = "redis";
    private static final String CLIENT_CERT = "client";

    private static final Duration CA_VALIDITY = Duration.ofDays(3650);
    private static final Duration CERTIFICATE_VALIDITY = Duration.ofDays(365);

    /// Minimum remaining validity at startup. With less, the certificates might expire while the
    /// cluster runs.
    private static final Duration MIN_REMAINING_VALIDITY = Duration.ofDays(7);

    private static final DateTimeFormatter DATE_FORMAT =
            DateTimeFormatter.ISO_LOCAL_DATE.withZone(ZoneOffset.UTC);

    private final CertificateDirectory files;

    private ClusterCertificates(Path clusterDirectory) {
        files = new CertificateDirectory(clusterDirectory.resolve(DIRECTORY));
    }

    /// Returns the certificates of the cluster in that directory; empty if it uses plain TCP.
    public static Optional<ClusterCertificates> of(Path clusterDirectory) {
        var certificates = new ClusterCertificates(clusterDirectory);
        return Files.exists(certificates.caCertificatePath())
                ? Optional.of(certificates)
                : Optional.empty();
    }

    /// Creates a certificate authority, and certificates for nodes that listen on these addresses.
    ///
    /// @param binds bind addresses; a wildcard stands for all addresses of this machine
    public static ClusterCertificates create(
            Path clusterDirectory, Collection<String> binds, Instant now) {
        var certificates = new ClusterCertificates(clusterDirectory);
        Set<String> hosts = new LinkedHashSet<>();
        for (String bind : binds) hosts.addAll(hosts(bind));
        certificates.generate(hosts, now);
        return certificates;
    }

    /// Returns the CA certificate that clients must trust: the value of `redis-cli --cacert`.
    public Path caCertificatePath() {
        return files.certificatePath(AUTHORITY);
    }

    /// Returns the TLS files that the launcher connects with.
    public TlsFiles client() {
        return new TlsFiles(
                Optional.of(caCertificatePath()),
                Optional.of(files.certificatePath(CLIENT_CERT)),
                Optional.of(files.keyPath(CLIENT_CERT)),
                false);
    }

    /// Returns the directives that make a node or Sentinel of the cluster listen on that port.
    public static List<List<String>> portDirectives(Path clusterDirectory, int port) {
        String number = Integer.toString(port);
        return of(clusterDirectory)
                .map(certificates -> certificates.directives(number))
                .orElseGet(() -> List.of(List.of("port", number)));
    }

    private List<List<String>> directives(String port) {
        return List.of(
                List.of("port", "0"),
                List.of("tls-port", port),
                List.of("tls-cert-file", files.certificatePath(NODE_CERT).toString()),
                List.of("tls-key-file", files.keyPath(NODE_CERT).toString()),
                List.of("tls-ca-cert-file", caCertificatePath().toString()),
                // Override Redis' default of requiring a client certificate, so that clients need
                // only `--cacert`.
                List.of("tls-auth-clients", "no"),
                List.of("tls-replication", "yes"));
    }

    /// Renews the certificates if any has expired or expires soon.
    ///
    /// @return a message for the user; empty if nothing was renewed
    public Optional<String> renewIfExpiring(Instant now) {
        try {
            Instant earliestExpiry = Instant.MAX;
            for (String name : List.of(AUTHORITY, NODE_CERT, CLIENT_CERT))
                earliestExpiry = earlier(earliestExpiry, expiry(read(name)));
            if (earliestExpiry.isAfter(now.plus(MIN_REMAINING_VALIDITY))) return Optional.empty();
            Set<String> hosts = hosts(read(NODE_CERT));
            Identity authority = read(AUTHORITY);
            boolean renewAuthority = !expiry(authority).isAfter(now.plus(CERTIFICATE_VALIDITY));
            if (renewAuthority) generate(hosts, now);
            else issue(new CertificateAuthority(authority), hosts, now);
            return Optional.of(
                    "The certificates in %s were valid until %s and have been renewed%s."
                            .formatted(
                                    files.path(),
                                    DATE_FORMAT.format(earliestExpiry),
                                    renewAuthority
                                            ? ", including their authority: clients must trust the new "
                                                    + caCertificatePath().getFileName()
                                            : ""));
        } catch (IOException | CertificateParsingException e) {
            throw certificateFailure(e);
        }
    }

    /// Reissues the certificates if the node certificate does not cover the address of a newly
    /// added machine.
    public void addHost(String host, Instant now) {
        try {
            Set<String> hosts = hosts(read(NODE_CERT));
            if (hosts.add(host)) issue(new CertificateAuthority(read(AUTHORITY)), hosts, now);
        } catch (IOException | CertificateParsingException e) {
            throw certificateFailure(e);
        }
    }

    public static void delete(Path clusterDirectory) throws IOException {
        var certificates = new ClusterCertificates(clusterDirectory);
        for (String name : List.of(AUTHORITY, NODE_CERT, CLIENT_CERT)) {
            Files.deleteIfExists(certificates.files.certificatePath(name));
            Files.deleteIfExists(certificates.files.keyPath(name));
        }
        Files.deleteIfExists(certificates.files.path());
    }

    private void generate(Collection<String> hosts, Instant now) {
        var authority =
                CertificateAuthority.create("Hearsay authority", Validity.of(now, CA_VALIDITY));
        try {
            files.write(AUTHORITY, authority.identity());
            issue(authority, hosts, now);
        } catch (IOException e) {
            throw certificateFailure(e);
        }
    }

    private void issue(CertificateAuthority authority, Collection<String> hosts, Instant now)
            throws IOException {
        var validity = Validity.of(now, CERTIFICATE_VALIDITY);
        files.write(NODE_CERT, authority.issue("Hearsay node", List.copyOf(hosts), validity));
        files.write(CLIENT_CERT, authority.issue("Hearsay client", List.of(), validity));
    }

    private Identity read(String name) throws IOException {
        return files.read(name)
                .orElseThrow(() -> new IOException(files.certificatePath(name) + " is missing"));
    }

    private CommandFailedException certificateFailure(Exception e) {
        if (FileException.findIn(e).isPresent()) return CommandFailedException.ofIo(e);
        return new CommandFailedException(
                "Cannot use the certificates in %s: %s".formatted(files.path(), e.getMessage()));
    }

    private static Instant expiry(Identity identity) {
        return identity.certificate().getNotAfter().toInstant();
    }

    private static Instant earlier(Instant a, Instant b) {
        return a.isBefore(b) ? a : b;
    }

    /// Returns the host names and addresses that a certificate is valid for.
    private static Set<String> hosts(Identity identity) throws CertificateParsingException {
        Set<String> hosts = new LinkedHashSet<>();
        for (List<?> name : identity.certificate().getSubjectAlternativeNames())
            hosts.add(String.valueOf(name.get(1)));
        return hosts;
    }

    private static Set<String> hosts(String bind) {
        Set<String> hosts = new LinkedHashSet<>(List.of("localhost", "127.0.0.1", "::1"));
        if (!List.of("0.0.0.0", "*", "::", "::*").contains(bind)) {
            hosts.add(bind);
            return hosts;
        }
        try {
            hosts.add(InetAddress.getLocalHost().getHostName());
            for (InetAddress address : localAddresses())
                hosts.add(address.getHostAddress().replaceFirst("%.*", ""));
        } catch (IOException _) {
            // Other machines then cannot verify the host name and must rely on the CA alone.
        }
        return hosts;
    }

    private static List<InetAddress> localAddresses() throws IOException {
        List<InetAddress> addresses = new ArrayList<>();
        for (NetworkInterface networkInterface : NetworkInterface.networkInterfaces().toList())
            networkInterface.inetAddresses().forEach(addresses::add);
        return addresses;
    }
}
