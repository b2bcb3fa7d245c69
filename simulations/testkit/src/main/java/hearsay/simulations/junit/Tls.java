package hearsay.simulations.junit;

import hearsay.simulations.testkit.hosting.ClientKeys;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import javax.net.ssl.KeyManager;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import org.jspecify.annotations.Nullable;

/// The TLS configuration for clients of a test's nodes, as an [SSLContext] or as files in the
/// formats that different clients need.
///
/// ```
/// new Jedis(redis.host(), redis.port(),
///         DefaultJedisClientConfig.builder().ssl(true)
///                 .sslSocketFactory(redis.tls().context().getSocketFactory()).build())
/// ```
///
/// Nodes request a client certificate only with `redisConf = "tls-auth-clients yes"`.
public final class Tls {

    private static final String STORE_PASSWORD = "hearsay";

    private final ClientKeys keys;
    private @Nullable ClientTlsFiles files;

    Tls(ClientKeys keys) {
        this.keys = keys;
    }

    /// Returns a context that trusts the nodes and presents a client certificate on request.
    public SSLContext context() {
        return context(keyStore(keys));
    }

    /// Returns a context that trusts the nodes and has no client certificate.
    public SSLContext contextWithoutCertificate() {
        return context(null);
    }

    /// Returns a PKCS #12 file with the authority that signed the nodes' certificates.
    public Path trustStore() {
        return files().trustStore();
    }

    /// Returns a PKCS #12 file with a client certificate and its key.
    public Path keyStore() {
        return files().keyStore();
    }

    /// Returns the password of [#trustStore] and [#keyStore].
    public String storePassword() {
        return STORE_PASSWORD;
    }

    /// Returns the authority's certificate as a PEM file, for `redis-cli --tls --cacert`.
    public Path authority() {
        return files().authority();
    }

    /// Returns a client certificate as a PEM file, for `redis-cli --cert`.
    public Path certificate() {
        return files().certificate();
    }

    /// Returns the key of [#certificate] as a PEM file, for `redis-cli --key`.
    public Path key() {
        return files().key();
    }

    /// Returns the files, which are created on first use and deleted when the nodes stop.
    private synchronized ClientTlsFiles files() {
        if (files != null) return files;
        try {
            files =
                    ClientTlsFiles.write(
                            keys, loadTrustStore(), keyStore(keys), STORE_PASSWORD.toCharArray());
            return files;
        } catch (IOException failed) {
            throw new UncheckedIOException("cannot write the client's TLS files", failed);
        } catch (GeneralSecurityException e) {
            throw tlsUnavailable(e);
        }
    }

    synchronized void deleteFiles() {
        if (files != null) files.delete();
        files = null;
    }

    KeyStore loadTrustStore() {
        try {
            var store = emptyStore();
            store.setCertificateEntry("authority", keys.authority());
            return store;
        } catch (GeneralSecurityException e) {
            throw tlsUnavailable(e);
        }
    }

    KeyStore clientKeyStore() {
        return keyStore(keys);
    }

    private static KeyStore keyStore(ClientKeys keys) {
        try {
            var store = emptyStore();
            store.setKeyEntry(
                    "client",
                    keys.key(),
                    STORE_PASSWORD.toCharArray(),
                    new Certificate[] {keys.certificate()});
            return store;
        } catch (GeneralSecurityException e) {
            throw tlsUnavailable(e);
        }
    }

    private static KeyStore emptyStore() throws GeneralSecurityException {
        try {
            var store = KeyStore.getInstance("PKCS12");
            store.load(null, null);
            return store;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private SSLContext context(@Nullable KeyStore clientKeyStore) {
        try {
            var trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
            trust.init(loadTrustStore());
            KeyManager[] keyManagers = {};
            if (clientKeyStore != null) {
                var factory =
                        KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
                factory.init(clientKeyStore, STORE_PASSWORD.toCharArray());
                keyManagers = factory.getKeyManagers();
            }
            var context = SSLContext.getInstance("TLS");
            context.init(keyManagers, trust.getTrustManagers(), null);
            return context;
        } catch (GeneralSecurityException e) {
            throw tlsUnavailable(e);
        }
    }

    private static IllegalStateException tlsUnavailable(GeneralSecurityException e) {
        return new IllegalStateException("this JDK does not support TLS: " + e.getMessage(), e);
    }
}
