package hearsay.node.tls;

import java.io.IOException;
import java.security.AlgorithmParameters;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.security.interfaces.DSAPublicKey;
import java.security.interfaces.ECPublicKey;
import java.security.interfaces.EdECPublicKey;
import java.security.interfaces.RSAPublicKey;
import java.security.spec.PSSParameterSpec;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/// OpenSSL's security level, which sets the minimum strength of keys and signatures. `@SECLEVEL=n`
/// in `tls-ciphers` changes it.
///
/// Source: OpenSSL's manual of `SSL_CTX_set_security_level`; NIST SP 800-57, part 1, table 2.
public record SecurityLevel(int level) {

    /// The default of OpenSSL 3.2 and newer, and of Debian's and Ubuntu's earlier builds.
    public static final SecurityLevel DEFAULT = new SecurityLevel(2);

    /// Minimum bits of security, by level.
    private static final int[] BITS = {0, 80, 112, 128, 192, 256};

    /// Minimum length of an RSA or DSA modulus, by level.
    private static final int[] MODULUS_BITS = {0, 1024, 2048, 3072, 7680, 15360};

    private static final Pattern SHA2_OR_SHA3 = Pattern.compile("SHA.*(224|256|384|512)");

    /// Returns why OpenSSL would refuse to present this chain, or empty if it would present it.
    Optional<String> findWeakness(List<X509Certificate> chain) {
        return chain.stream()
                .filter(certificate -> !permitsKey(certificate))
                .findFirst()
                .map(weak ->
                        "the key of '%s' is too small for %s"
                                .formatted(weak.getSubjectX500Principal(), this));
    }

    boolean permitsKey(X509Certificate certificate) {
        return switch (certificate.getPublicKey()) {
            case RSAPublicKey rsa -> rsa.getModulus().bitLength() >= MODULUS_BITS[level];
            case DSAPublicKey dsa -> dsa.getParams().getP().bitLength() >= MODULUS_BITS[level];
            case ECPublicKey ec -> permitsBits(ec.getParams().getOrder().bitLength() / 2);
            case EdECPublicKey ed -> permitsBits(edwardsBits(ed.getParams().getName()));
            default -> level == 0;
        };
    }

    /// Returns whether the signature is strong enough. A digest provides half its length in bits of
    /// security; MD5 and SHA-1 are broken and count as 0.
    boolean permitsSignature(X509Certificate certificate) {
        var algorithm = certificate.getSigAlgName().toUpperCase(Locale.ROOT);
        if (algorithm.startsWith("ED")) return permitsBits(edwardsBits(algorithm));
        var digest =
                SHA2_OR_SHA3.matcher(
                        algorithm.endsWith("PSS") ? pssDigest(certificate) : algorithm);
        return permitsBits(digest.find() ? Integer.parseInt(digest.group(1)) / 2 : 0);
    }

    boolean permitsBits(int bits) {
        return bits >= BITS[level];
    }

    private static int edwardsBits(String curve) {
        return curve.endsWith("448") ? 224 : 128;
    }

    private static String pssDigest(X509Certificate certificate) {
        try {
            var parameters = AlgorithmParameters.getInstance("RSASSA-PSS");
            parameters.init(certificate.getSigAlgParams());
            return parameters.getParameterSpec(PSSParameterSpec.class).getDigestAlgorithm();
        } catch (GeneralSecurityException | IOException _) {
            return "";
        }
    }

    @Override
    public String toString() {
        return "security level " + level;
    }
}
