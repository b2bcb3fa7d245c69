package hearsay.simulations.launcher.hosts;

import hearsay.node.certificate.MutualTls;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import javax.net.ssl.SSLContext;
import javax.net.ssl.X509TrustManager;

/// Trusts an agent whose certificate is signed by the certificate authority that a token
/// identifies. Validity periods are not checked, because clock skew is reported later with a
/// clearer message.
final class PinningTrustManager implements X509TrustManager {

    private final JoinToken token;

    private PinningTrustManager(JoinToken token) {
        this.token = token;
    }

    static SSLContext createSslContext(JoinToken token) {
        return MutualTls.createJoinContext(new PinningTrustManager(token));
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String algorithm)
            throws CertificateException {
        if (chain.length < 2 || !token.matches(chain[1]))
            throw new CertificateException("signed by another authority");
        try {
            chain[0].verify(chain[1].getPublicKey());
        } catch (GeneralSecurityException e) {
            throw new CertificateException(e);
        }
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String algorithm)
            throws CertificateException {
        throw new CertificateException("this trust manager verifies only servers");
    }

    @Override
    public X509Certificate[] getAcceptedIssuers() {
        return new X509Certificate[0];
    }
}
