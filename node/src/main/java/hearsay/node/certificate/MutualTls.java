package hearsay.node.certificate;

import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.time.Instant;
import java.util.List;
import javax.net.ssl.KeyManager;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;

/// Mutual TLS between processes that share a certificate authority. Each process issues itself a
/// certificate at startup and trusts only that authority. The certificate names no address, because
/// membership depends only on having the authority's key.
public final class MutualTls {

    private static final String MEMBER_ALIAS = "member";
    private static final String AUTHORITY_ALIAS = "authority";
    private static final char[] NO_PASSWORD = {};

    private MutualTls() {}

    public static SSLContext of(CertificateAuthority authority) {
        try {
            var keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
            keys.init(createKeyStore(authority), NO_PASSWORD);
            var trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
            trust.init(createTrustStore(authority));
            return newSslContext(keys.getKeyManagers(), trust.getTrustManagers());
        } catch (GeneralSecurityException | IOException cause) {
            throw new IllegalStateException("cannot create a key store", cause);
        }
    }

    /// Returns a context without a certificate, for a joining process that does not have the
    /// authority's key yet.
    public static SSLContext createJoinContext(TrustManager trust) {
        return newSslContext(new KeyManager[0], trust);
    }

    private static SSLContext newSslContext(KeyManager[] keys, TrustManager... trust) {
        try {
            var context = SSLContext.getInstance("TLS");
            context.init(keys, trust, null);
            return context;
        } catch (GeneralSecurityException cause) {
            throw new IllegalStateException("this JDK does not support TLS", cause);
        }
    }

    /// Issues a member's identity. Its chain includes the authority's certificate, for peers that
    /// know only its fingerprint.
    public static Identity issueMember(CertificateAuthority authority) {
        var signer = authority.identity().certificate();
        var notAfter = signer.getNotAfter().toInstant();
        var identity =
                authority.issue(MEMBER_ALIAS, List.of(), new Validity(Instant.EPOCH, notAfter));
        return new Identity(List.of(identity.certificate(), signer), identity.key());
    }

    private static KeyStore createKeyStore(CertificateAuthority authority)
            throws GeneralSecurityException, IOException {
        var identity = issueMember(authority);
        var store = emptyStore();
        store.setKeyEntry(
                MEMBER_ALIAS,
                identity.key(),
                NO_PASSWORD,
                identity.chain().toArray(Certificate[]::new));
        return store;
    }

    private static KeyStore createTrustStore(CertificateAuthority authority)
            throws GeneralSecurityException, IOException {
        var store = emptyStore();
        store.setCertificateEntry(AUTHORITY_ALIAS, authority.identity().certificate());
        return store;
    }

    private static KeyStore emptyStore() throws GeneralSecurityException, IOException {
        var store = KeyStore.getInstance("PKCS12");
        store.load(null, null);
        return store;
    }
}
