package hearsay.node.tls;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import hearsay.node.certificate.Identity;
import hearsay.node.certificate.Pem;
import hearsay.node.certificate.TrustedCertificate;
import hearsay.node.config.ByteStrings;
import hearsay.node.config.TlsSettings;
import hearsay.node.config.TlsSettings.ClientAuth;
import hearsay.node.config.TlsSettings.KeyFiles;
import hearsay.node.disk.Disk;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Reads the files named by the `tls-…` directives. Files that redis-server loads are loaded too,
/// with a warning if peers will refuse them.
///
/// Source: `tlsConfigure` and `createSSLContext` in tls.c of Redis 7.2.
public final class TlsProfileLoader {

    /// File names by which OpenSSL looks up a CA certificate in a directory: a hash of the subject
    /// name.
    private static final Pattern HASHED_NAME = Pattern.compile("[0-9a-f]{8}\\.[0-9]+");

    private static final List<String> PROTOCOLS = List.of("TLSv1", "TLSv1.1", "TLSv1.2", "TLSv1.3");
    private static final List<String> DEFAULT_PROTOCOLS = List.of("TLSv1.2", "TLSv1.3");

    /// The TLS 1.3 cipher suites, which have the same names in OpenSSL and the JDK.
    private static final List<String> TLS13_SUITES =
            List.of(
                    "TLS_AES_256_GCM_SHA384",
                    "TLS_CHACHA20_POLY1305_SHA256",
                    "TLS_AES_128_GCM_SHA256");

    private final Disk disk;
    private final InstantSource clock;

    /// @param clock the clock used to complete chains and to warn of expired certificates
    public TlsProfileLoader(Disk disk, InstantSource clock) {
        this.disk = disk;
        this.clock = clock;
    }

    /// @throws TlsConfigException if a file or setting is unusable; the message says which and why
    public TlsProfile read(TlsSettings settings) throws TlsConfigException {
        if (settings.server().certificateFile().isEmpty())
            throw new TlsConfigException("No tls-cert-file configured!");
        if (settings.server().keyFile().isEmpty())
            throw new TlsConfigException("No tls-key-file configured!");
        if (needsAuthority(settings) && !hasAuthority(settings)) {
            throw new TlsConfigException(
                    "Either tls-ca-cert-file or tls-ca-cert-dir must be specified when tls-cluster,"
                            + " tls-replication or tls-auth-clients are enabled!");
        }
        var cipherList = parseCipherList(settings);
        var level = cipherList.securityLevel();
        var protocols = parseProtocols(settings.protocols(), level);
        var ciphers = new ArrayList<>(tls13Suites(settings.ciphersuites()));
        ciphers.addAll(cipherList.javaNames());
        var warnings = new ArrayList<String>();
        var store = loadAuthorities(settings, warnings);
        var server = loadIdentity(settings.server(), store, level, warnings);
        var client =
                settings.client().isComplete()
                        ? loadIdentity(settings.client(), store, level, warnings)
                        : server;
        checkDhParameters(settings.dhParamsFile());
        return new TlsProfile(server, client, store, level, protocols, ciphers, settings, warnings);
    }

    private static boolean needsAuthority(TlsSettings settings) {
        return settings.authClients() != ClientAuth.NO
                || settings.cluster()
                || settings.replication();
    }

    private static boolean hasAuthority(TlsSettings settings) {
        return !settings.caCertFile().isEmpty() || !settings.caCertDirectory().isEmpty();
    }

    private static List<String> parseProtocols(String configured, SecurityLevel level)
            throws TlsConfigException {
        if (configured.isEmpty()) return DEFAULT_PROTOCOLS;
        var protocols = new ArrayList<String>();
        for (var name : configured.split(" ")) {
            var match = PROTOCOLS.stream().filter(name::equalsIgnoreCase).findFirst();
            if (match.isEmpty()) {
                throw new TlsConfigException(
                        "Invalid tls-protocols specified. Use a combination of 'TLSv1', 'TLSv1.1',"
                                + " 'TLSv1.2' and 'TLSv1.3'.");
            }
            protocols.add(match.get());
        }
        // OpenSSL 3 negotiates the older protocols only at level 0.
        if (level.level() > 0) protocols.retainAll(DEFAULT_PROTOCOLS);
        if (!protocols.isEmpty()) return protocols;
        throw new TlsConfigException(
                "No client could connect with tls-protocols '%s': add TLSv1.2, or @SECLEVEL=0 to tls-ciphers."
                        .formatted(configured));
    }

    private static CipherList parseCipherList(TlsSettings settings) throws TlsConfigException {
        var list = CipherList.parse(settings.ciphers().isEmpty() ? "DEFAULT" : settings.ciphers());
        if (list.isValid()) return list;
        throw new TlsConfigException("Failed to configure ciphers: " + settings.ciphers());
    }

    private static List<String> tls13Suites(String configured) throws TlsConfigException {
        if (configured.isEmpty()) return TLS13_SUITES;
        var suites =
                Stream.of(configured.split(":"))
                        .map(String::strip)
                        .filter(TLS13_SUITES::contains)
                        .distinct()
                        .toList();
        if (!suites.isEmpty()) return suites;
        throw new TlsConfigException("Failed to configure ciphersuites: " + configured);
    }

    private Identity loadIdentity(
            KeyFiles files, TrustStore store, SecurityLevel level, List<String> warnings)
            throws TlsConfigException {
        var name = ByteStrings.toText(files.certificateFile());
        var chain = loadChain(files.certificateFile(), store);
        level.findWeakness(chain)
                .ifPresent(reason ->
                        warnings.add("Handshakes with %s will fail: %s".formatted(name, reason)));
        if (!chain.stream()
                .allMatch(each -> Issuers.isSelfSigned(each) || level.permitsSignature(each)))
            warnings.add(
                    name
                            + " has a weak signature: peers may refuse it, and so does a redis-server with OpenSSL 3.0");
        try {
            var identity =
                    new Identity(
                            chain,
                            Pem.parsePrivateKey(readText(files.keyFile()), files.password()));
            if (!identity.keyMatchesCertificate())
                throw new GeneralSecurityException("the key does not match " + name);
            if (identity.isExpired(clock.instant())) {
                var expiry = identity.certificate().getNotAfter().toInstant();
                warnings.add(
                        "The certificate %s expired on %s: peers will refuse it"
                                .formatted(name, expiry));
            }
            return identity;
        } catch (IOException | GeneralSecurityException e) {
            throw new TlsConfigException(
                    "Failed to load private key: %s: %s"
                            .formatted(ByteStrings.toText(files.keyFile()), e.getMessage()));
        }
    }

    /// Loads a certificate chain at the default security level, because Redis loads the file before
    /// it applies `tls-ciphers`.
    private List<X509Certificate> loadChain(String file, TrustStore store)
            throws TlsConfigException {
        try {
            var chain = Pem.parseCertificates(readText(file));
            var weakness = SecurityLevel.DEFAULT.findWeakness(chain);
            if (weakness.isPresent()) throw new GeneralSecurityException(weakness.get());
            // OpenSSL completes the chain from the CA certificates only if the file has just the
            // leaf.
            return chain.size() > 1 ? chain : store.buildChain(chain, _ -> false, clock.instant());
        } catch (IOException | GeneralSecurityException | IllegalArgumentException e) {
            throw new TlsConfigException(
                    "Failed to load certificate: %s: %s"
                            .formatted(ByteStrings.toText(file), e.getMessage()));
        }
    }

    /// Loads the CA certificates. Problems with the directory are only warnings, because OpenSSL
    /// reads it only during handshakes.
    private TrustStore loadAuthorities(TlsSettings settings, List<String> warnings)
            throws TlsConfigException {
        var entries = new ArrayList<TrustedCertificate>();
        if (!settings.caCertFile().isEmpty())
            entries.addAll(readAuthorities(settings.caCertFile()));
        var directory = settings.caCertDirectory();
        for (var file :
                directory.isEmpty() ? List.<String>of() : hashedFiles(directory, warnings)) {
            try {
                entries.addAll(readAuthorities(file));
            } catch (TlsConfigException e) {
                warnings.add(e.getMessage());
            }
        }
        return new TrustStore(entries);
    }

    private List<TrustedCertificate> readAuthorities(String file) throws TlsConfigException {
        try {
            return Pem.parseTrustedCertificates(readText(file));
        } catch (IOException | GeneralSecurityException e) {
            throw new TlsConfigException(
                    "Failed to configure CA certificate(s) file/directory: %s: %s"
                            .formatted(ByteStrings.toText(file), e.getMessage()));
        }
    }

    private List<String> hashedFiles(String directory, List<String> warnings) {
        var prefix = "No CA certificates in " + ByteStrings.toText(directory) + ": ";
        try {
            var names =
                    disk.list(directory).stream().filter(HASHED_NAME.asMatchPredicate()).toList();
            if (names.isEmpty())
                warnings.add(
                        prefix
                                + "no file is named by a subject hash: run openssl rehash on the directory");
            return names.stream().map(name -> directory + "/" + name).toList();
        } catch (IOException e) {
            warnings.add(prefix + e.getMessage());
            return List.of();
        }
    }

    /// Validates `tls-dh-params-file` as Redis does. The parameters are not used, because the JDK
    /// chooses its own.
    private void checkDhParameters(String file) throws TlsConfigException {
        if (file.isEmpty()) return;
        try {
            if (!readText(file).contains("DH PARAMETERS-----"))
                throw new TlsConfigException(
                        ByteStrings.toText(file) + ": failed to read DH params.");
        } catch (IOException e) {
            throw new TlsConfigException(
                    "Failed to load %s: %s".formatted(ByteStrings.toText(file), e.getMessage()));
        }
    }

    private String readText(String file) throws IOException {
        return new String(disk.read(file), ISO_8859_1);
    }
}
