package hearsay.node.certificate;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.StringReader;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.bouncycastle.asn1.ASN1InputStream;
import org.bouncycastle.asn1.ASN1Sequence;
import org.bouncycastle.asn1.ASN1TaggedObject;
import org.bouncycastle.asn1.pkcs.PrivateKeyInfo;
import org.bouncycastle.openssl.PEMEncryptedKeyPair;
import org.bouncycastle.openssl.PEMKeyPair;
import org.bouncycastle.openssl.PEMParser;
import org.bouncycastle.pkcs.PKCS8EncryptedPrivateKeyInfo;
import org.bouncycastle.util.encoders.DecoderException;
import org.bouncycastle.util.io.pem.PemReader;

/// Reads and writes certificates and private keys in the PEM formats of `openssl`. A file can have
/// several blocks, with any text between them.
///
/// Source: RFC 7468.
public final class Pem {

    private static final Pattern CERTIFICATE_HEADER =
            Pattern.compile("-----BEGIN (TRUSTED |X509 )?CERTIFICATE-----");
    private static final Pattern KEY_HEADER =
            Pattern.compile("-----BEGIN (\\w+ )?PRIVATE KEY-----");
    private static final int LINE_LENGTH = 64;

    private Pem() {}

    /// Returns all certificates in the text.
    ///
    /// @throws GeneralSecurityException if there is none, or one is malformed
    public static List<X509Certificate> parseCertificates(String text)
            throws GeneralSecurityException {
        return parseTrustedCertificates(text).stream()
                .map(TrustedCertificate::certificate)
                .toList();
    }

    /// Returns all certificates in the text, with their trust settings.
    ///
    /// @throws GeneralSecurityException if there is none, or one is malformed
    public static List<TrustedCertificate> parseTrustedCertificates(String text)
            throws GeneralSecurityException {
        var certificates = new ArrayList<TrustedCertificate>();
        for (var block = CERTIFICATE_HEADER.matcher(text); block.find(); ) {
            try (var reader = new PemReader(new StringReader(text.substring(block.start())))) {
                certificates.add(parseWithTrustSettings(reader.readPemObject().getContent()));
            } catch (IOException | IllegalStateException | IllegalArgumentException e) {
                throw malformed(e);
            }
        }
        if (!certificates.isEmpty()) return certificates;
        throw new GeneralSecurityException(
                "no certificate found: expected PEM, -----BEGIN CERTIFICATE-----");
    }

    /// Parses a certificate that may be followed by OpenSSL's `X509_CERT_AUX`: a sequence that
    /// starts with the trusted purposes, and has the rejected ones under tag 0.
    private static TrustedCertificate parseWithTrustSettings(byte[] content)
            throws IOException, CertificateException {
        var rest = new ByteArrayInputStream(content);
        var objects = new ASN1InputStream(rest);
        if (objects.readObject() == null) throw new IOException("empty block");
        var certificate =
                parseCertificate(Arrays.copyOf(content, content.length - rest.available()));
        var trusted = new TreeSet<String>();
        var rejected = new TreeSet<String>();
        if (objects.readObject() instanceof ASN1Sequence settings) {
            for (var field : settings) {
                if (field instanceof ASN1Sequence purposes)
                    purposes.forEach(oid -> trusted.add(oid.toString()));
                if (field instanceof ASN1TaggedObject tagged && tagged.getTagNo() == 0)
                    ASN1Sequence.getInstance(tagged, false)
                            .forEach(oid -> rejected.add(oid.toString()));
            }
        }
        return new TrustedCertificate(certificate, trusted, rejected);
    }

    /// Parses the DER content of a certificate block, even if its issuer or subject is empty.
    public static X509Certificate parseCertificate(byte[] encoded) throws CertificateException {
        try {
            var factory = CertificateFactory.getInstance("X.509");
            return (X509Certificate) factory.generateCertificate(new ByteArrayInputStream(encoded));
        } catch (CertificateException parseError) {
            try {
                return new UnnamedCertificate(encoded);
            } catch (IOException | RuntimeException _) {
                throw parseError;
            }
        }
    }

    /// Returns the first private key in the text.
    ///
    /// @param password a byte string (ISO-8859-1); empty if there is none
    /// @throws GeneralSecurityException if there is no usable key; the message gives the reason
    public static PrivateKey parsePrivateKey(String text, String password)
            throws GeneralSecurityException {
        var block = KEY_HEADER.matcher(text);
        if (!block.find()) {
            throw new GeneralSecurityException(
                    "no private key found: expected PEM, -----BEGIN PRIVATE KEY-----");
        }
        try (var parser = new PEMParser(new StringReader(text.substring(block.start())))) {
            PrivateKeyInfo key =
                    switch (parser.readObject()) {
                        case PEMKeyPair legacy -> legacy.getPrivateKeyInfo();
                        case PEMEncryptedKeyPair legacy -> EncryptedKeys.decrypt(legacy, password);
                        case PKCS8EncryptedPrivateKeyInfo pkcs8 ->
                                EncryptedKeys.decrypt(pkcs8, password);
                        case Object pkcs8 -> (PrivateKeyInfo) pkcs8;
                    };
            return KeyFactory.getInstance(key.getPrivateKeyAlgorithm().getAlgorithm().getId())
                    .generatePrivate(new PKCS8EncodedKeySpec(key.getEncoded()));
        } catch (IOException | DecoderException | IllegalArgumentException e) {
            throw malformed(e);
        }
    }

    static String encode(String label, byte[] content) {
        var base64 = Base64.getMimeEncoder(LINE_LENGTH, new byte[] {'\n'}).encodeToString(content);
        return "-----BEGIN %1$s-----\n%2$s\n-----END %1$s-----\n".formatted(label, base64);
    }

    private static GeneralSecurityException malformed(Exception cause) {
        return new GeneralSecurityException("malformed PEM: " + cause.getMessage(), cause);
    }
}
