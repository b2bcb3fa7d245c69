package hearsay.node.certificate;

import static org.bouncycastle.asn1.x509.KeyPurposeId.id_kp_clientAuth;
import static org.bouncycastle.asn1.x509.KeyPurposeId.id_kp_serverAuth;

import hearsay.gossip.model.Ip;
import java.io.IOException;
import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.MessageDigest;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.cert.X509Certificate;
import java.security.spec.ECGenParameterSpec;
import java.util.Arrays;
import java.util.Date;
import java.util.List;
import javax.security.auth.x500.X500Principal;
import org.bouncycastle.asn1.x509.AuthorityKeyIdentifier;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.ExtendedKeyUsage;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.bouncycastle.asn1.x509.KeyUsage;
import org.bouncycastle.asn1.x509.SubjectKeyIdentifier;
import org.bouncycastle.cert.X509v3CertificateBuilder;
import org.bouncycastle.cert.jcajce.JcaX509CertificateConverter;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;

/// A certificate authority that issues X.509 certificates with P-256 keys, which every TLS library
/// supports.
///
/// ```
/// var authority = CertificateAuthority.create("Hearsay", Validity.of(now, Duration.ofDays(365)));
/// var node = authority.issue("node", List.of("127.0.0.1", "localhost"), validity);
/// ```
///
/// Source: RFC 5280, sections 4.1 and 4.2.
///
/// @param identity the authority's self-signed certificate and its signing key
public record CertificateAuthority(Identity identity) {

    /// Maximum length of a common name (RFC 5280, appendix A.1).
    private static final int MAX_NAME_LENGTH = 64;

    /// Creates an authority with a new key.
    public static CertificateAuthority create(String name, Validity validity) {
        try {
            var keyPair = generateKeyPair();
            var usage = new KeyUsage(KeyUsage.keyCertSign | KeyUsage.cRLSign);
            var certificate =
                    newCertificateBuilder(toPrincipal(name), name, keyPair.getPublic(), validity)
                            .addExtension(
                                    Extension.basicConstraints, true, new BasicConstraints(true))
                            .addExtension(Extension.keyUsage, true, usage);
            return new CertificateAuthority(sign(certificate, keyPair.getPrivate(), keyPair));
        } catch (GeneralSecurityException | IOException | OperatorCreationException e) {
            throw new IllegalStateException("Cannot create a certificate: " + e.getMessage(), e);
        }
    }

    /// Issues a new key and certificate for both server and client authentication, since a Redis
    /// node acts as both.
    ///
    /// @param name the common name
    /// @param hosts the IP addresses and host names that it is valid for, including wildcards such
    ///   as `*.example.org`; empty for a client
    /// @throws IllegalArgumentException if a host is neither an address nor a name
    public Identity issue(String name, List<String> hosts, Validity validity) {
        try {
            var keyPair = generateKeyPair();
            var issuer = identity.certificate();
            var issuerKey = new AuthorityKeyIdentifier(fingerprint(issuer.getPublicKey()));
            var usage = new KeyUsage(KeyUsage.digitalSignature);
            var purposes = new KeyPurposeId[] {id_kp_serverAuth, id_kp_clientAuth};
            var certificate =
                    newCertificateBuilder(
                                    issuer.getSubjectX500Principal(),
                                    name,
                                    keyPair.getPublic(),
                                    validity)
                            .addExtension(Extension.keyUsage, true, usage)
                            .addExtension(
                                    Extension.extendedKeyUsage,
                                    false,
                                    new ExtendedKeyUsage(purposes))
                            .addExtension(Extension.authorityKeyIdentifier, false, issuerKey);
            var names = hosts.stream().map(host -> toGeneralName(host)).toArray(GeneralName[]::new);
            if (names.length > 0)
                certificate.addExtension(
                        Extension.subjectAlternativeName, false, new GeneralNames(names));
            return sign(certificate, identity.key(), keyPair);
        } catch (GeneralSecurityException | IOException | OperatorCreationException e) {
            throw new IllegalStateException("Cannot create a certificate: " + e.getMessage(), e);
        }
    }

    /// Returns whether this authority signed the certificate.
    public boolean hasIssued(X509Certificate certificate) {
        try {
            certificate.verify(identity.certificate().getPublicKey());
            return true;
        } catch (GeneralSecurityException _) {
            return false;
        }
    }

    /// Creates a certificate builder. Each certificate has its own key, so the key's fingerprint
    /// also serves as the serial number.
    private static X509v3CertificateBuilder newCertificateBuilder(
            X500Principal issuer, String name, PublicKey key, Validity validity)
            throws GeneralSecurityException, IOException {
        byte[] id = fingerprint(key);
        return new JcaX509v3CertificateBuilder(
                        issuer,
                        new BigInteger(id),
                        Date.from(validity.from()),
                        Date.from(validity.until()),
                        toPrincipal(name),
                        key)
                .addExtension(Extension.subjectKeyIdentifier, false, new SubjectKeyIdentifier(id));
    }

    private static Identity sign(
            X509v3CertificateBuilder certificate, PrivateKey issuerKey, KeyPair subjectKeyPair)
            throws GeneralSecurityException, OperatorCreationException {
        var signed =
                certificate.build(new JcaContentSignerBuilder("SHA256withECDSA").build(issuerKey));
        return new Identity(
                List.of(new JcaX509CertificateConverter().getCertificate(signed)),
                subjectKeyPair.getPrivate());
    }

    private static GeneralName toGeneralName(String host) {
        String address = Ip.normalise(host);
        if (address != null) return new GeneralName(GeneralName.iPAddress, address);
        if (host.matches("(\\*\\.)?[A-Za-z0-9_-]+(\\.[A-Za-z0-9_-]+)*"))
            return new GeneralName(GeneralName.dNSName, host);
        throw new IllegalArgumentException("'" + host + "' is neither an address nor a name");
    }

    private static X500Principal toPrincipal(String name) {
        if (name.matches("[A-Za-z0-9 ._-]{1," + MAX_NAME_LENGTH + "}"))
            return new X500Principal("CN=" + name);
        throw new IllegalArgumentException(
                "a certificate name must have 1 to 64 letters, digits, spaces, dots or dashes, but was '%s'"
                        .formatted(name));
    }

    /// Returns a 20-byte fingerprint of a key. The top bit is cleared so that it is also a positive
    /// 20-byte integer.
    private static byte[] fingerprint(PublicKey key) throws GeneralSecurityException {
        byte[] digest = MessageDigest.getInstance("SHA-256").digest(key.getEncoded());
        digest[0] &= 0x7F;
        return Arrays.copyOf(digest, 20);
    }

    private static KeyPair generateKeyPair() throws GeneralSecurityException {
        var generator = KeyPairGenerator.getInstance("EC");
        generator.initialize(new ECGenParameterSpec("secp256r1"));
        return generator.generateKeyPair();
    }
}
