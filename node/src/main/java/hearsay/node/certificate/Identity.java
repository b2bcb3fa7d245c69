package hearsay.node.certificate;

import java.security.GeneralSecurityException;
import java.security.InvalidKeyException;
import java.security.PrivateKey;
import java.security.Signature;
import java.security.SignatureException;
import java.security.cert.X509Certificate;
import java.security.interfaces.RSAKey;
import java.time.Instant;
import java.util.List;

/// A TLS identity: a certificate chain, leaf first, and the leaf's private key.
public record Identity(List<X509Certificate> chain, PrivateKey key) {

    public Identity {
        chain = List.copyOf(chain);
    }

    /// Parses a certificate chain and its unencrypted key.
    ///
    /// @throws IllegalArgumentException if either is malformed, or the key does not match the
    ///   certificate
    public static Identity parse(String certificatePem, String keyPem) {
        try {
            var identity =
                    new Identity(
                            Pem.parseCertificates(certificatePem), Pem.parsePrivateKey(keyPem, ""));
            if (identity.keyMatchesCertificate()) return identity;
            throw new IllegalArgumentException("the key does not match the certificate");
        } catch (GeneralSecurityException malformed) {
            throw new IllegalArgumentException(malformed.getMessage(), malformed);
        }
    }

    /// Returns the leaf certificate.
    public X509Certificate certificate() {
        return chain.getFirst();
    }

    /// Returns the leaf certificate in the format of `tls-cert-file`.
    public String certificatePem() {
        try {
            return Pem.encode("CERTIFICATE", certificate().getEncoded());
        } catch (GeneralSecurityException impossible) {
            throw new IllegalStateException(impossible);
        }
    }

    /// Returns the unencrypted key in the format of `tls-key-file`.
    public String keyPem() {
        return Pem.encode("PRIVATE KEY", key.getEncoded());
    }

    public boolean isExpired(Instant now) {
        return now.isAfter(certificate().getNotAfter().toInstant());
    }

    public boolean keyMatchesCertificate() throws GeneralSecurityException {
        var publicKey = certificate().getPublicKey();
        if (key instanceof RSAKey rsa)
            return publicKey instanceof RSAKey other && rsa.getModulus().equals(other.getModulus());
        var algorithm = key.getAlgorithm().equals("EC") ? "SHA256withECDSA" : key.getAlgorithm();
        var signature = Signature.getInstance(algorithm);
        signature.initSign(key);
        var signatureBytes = signature.sign();
        try {
            signature.initVerify(publicKey);
            return signature.verify(signatureBytes);
        } catch (InvalidKeyException | SignatureException _) {
            return false;
        }
    }

    /// Returns the subject name, never the key.
    @Override
    public String toString() {
        return certificate().getSubjectX500Principal().toString();
    }
}
