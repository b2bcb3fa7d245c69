package hearsay.node.tls;

import static org.bouncycastle.asn1.misc.MiscObjectIdentifiers.netscapeCertType;

import hearsay.node.certificate.Pem;
import java.net.Socket;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.X509ExtendedTrustManager;
import org.bouncycastle.asn1.ASN1ObjectIdentifier;
import org.bouncycastle.asn1.misc.NetscapeCertType;
import org.bouncycastle.asn1.ocsp.OCSPObjectIdentifiers;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.KeyUsage;

/// Verifies a peer's certificate chain by OpenSSL's rules, as redis-server does.
///
/// Java treats every certificate of a CA file as a trust anchor, and checks nothing about it.
/// OpenSSL requires the chain to end at a self-signed root, and applies dates, purposes and
/// constraints to that root too. Host names, policies and revocation are not checked.
///
/// Source: `X509_verify_cert` in x509_vfy.c of OpenSSL 3, whose error texts are used here.
public final class ChainVerifier extends X509ExtendedTrustManager {

    /// The extensions that may be critical: `X509_supported_extension`.
    private static final Set<String> SUPPORTED_EXTENSIONS =
            Stream.of(
                            netscapeCertType,
                            Extension.keyUsage,
                            Extension.subjectAlternativeName,
                            Extension.basicConstraints,
                            Extension.certificatePolicies,
                            Extension.cRLDistributionPoints,
                            Extension.extendedKeyUsage,
                            Extension.policyConstraints,
                            Extension.nameConstraints,
                            Extension.policyMappings,
                            Extension.inhibitAnyPolicy,
                            OCSPObjectIdentifiers.id_pkix_ocsp_nocheck)
                    .map(ASN1ObjectIdentifier::getId)
                    .collect(Collectors.toUnmodifiableSet());

    private final TrustStore store;
    private final SecurityLevel level;
    private final InstantSource clock;

    public ChainVerifier(TrustStore store, SecurityLevel level, InstantSource clock) {
        this.store = store;
        this.level = level;
        this.clock = clock;
    }

    private void verify(X509Certificate[] presented, Purpose purpose) throws CertificateException {
        // Reparse the certificates, because Netty's lazy wrappers fail only on first use if the JDK
        // cannot parse them.
        var parsed = new ArrayList<X509Certificate>();
        for (var certificate : presented)
            parsed.add(Pem.parseCertificate(certificate.getEncoded()));
        var now = clock.instant();
        try {
            var chain = store.buildChain(parsed, purpose::isTrustedBy, now);
            checkTrust(chain, purpose);
            checkExtensions(chain, purpose);
            checkSignaturesAndDates(chain, now);
            NameConstraintCheck.check(chain);
        } catch (IllegalArgumentException | IllegalStateException _) {
            throw failure("invalid certificate extension", parsed.getFirst());
        }
    }

    private void checkTrust(List<X509Certificate> chain, Purpose purpose)
            throws CertificateException {
        var top = chain.getLast();
        boolean isRoot = Issuers.isSelfSigned(top);
        // A leaf counts as an entry of the store only if it is its own root.
        for (var certificate : chain.subList(isRoot && chain.size() == 1 ? 0 : 1, chain.size())) {
            var entry = store.find(certificate);
            if (entry.isEmpty()) continue;
            if (purpose.isRejectedBy(entry.get()))
                throw failure("certificate rejected", certificate);
            if (purpose.isTrustedBy(entry.get()) || Issuers.isSelfSigned(certificate)) return;
        }
        throw failure(isRoot ? "self-signed certificate" : "unable to get issuer certificate", top);
    }

    private void checkExtensions(List<X509Certificate> chain, Purpose purpose)
            throws CertificateException {
        int intermediateCount = 0;
        for (int depth = 0; depth < chain.size(); depth++) {
            var certificate = chain.get(depth);
            boolean isTop = depth == chain.size() - 1;
            var critical = certificate.getCriticalExtensionOIDs();
            if (critical != null && !SUPPORTED_EXTENSIONS.containsAll(critical))
                throw failure("unhandled critical extension", certificate);
            boolean isSuitable =
                    depth == 0
                            ? purpose.permitsLeaf(certificate)
                            : purpose.permitsExtendedUsage(certificate);
            if (!isSuitable && !(isTop && isExplicitlyTrusted(certificate, purpose)))
                throw failure("unsuitable certificate purpose", certificate);
            if (depth == 0) continue;
            if (!isCa(certificate, isTop)) throw failure("invalid CA certificate", certificate);
            int maxIntermediates = certificate.getBasicConstraints();
            if (maxIntermediates >= 0 && intermediateCount > maxIntermediates)
                throw failure("path length constraint exceeded", certificate);
            if (!Issuers.isSelfIssued(certificate)) intermediateCount++;
        }
    }

    private boolean isExplicitlyTrusted(X509Certificate certificate, Purpose purpose) {
        return store.find(certificate).filter(purpose::isTrustedBy).isPresent();
    }

    /// Returns whether the certificate is a CA. Only the top of a chain may lack basic constraints,
    /// if something else marks it as a CA.
    private static boolean isCa(X509Certificate certificate, boolean isTop) {
        var signsCertificates =
                Purpose.hasAnyBit(certificate, Extension.keyUsage, KeyUsage.keyCertSign);
        if (!signsCertificates.orElse(true)) return false;
        if (Issuers.extension(certificate, Extension.basicConstraints).isPresent())
            return certificate.getBasicConstraints() >= 0;
        boolean isVersion1Root = certificate.getVersion() == 1 && Issuers.isSelfSigned(certificate);
        boolean isNetscapeAuthority =
                Purpose.hasAnyBit(certificate, netscapeCertType, NetscapeCertType.sslCA)
                        .orElse(false);
        return isTop && (isVersion1Root || signsCertificates.isPresent() || isNetscapeAuthority);
    }

    /// Checks keys, signatures and validity dates. The signature of the top certificate is not
    /// checked; its dates are, unless it is an explicitly trusted intermediate.
    private void checkSignaturesAndDates(List<X509Certificate> chain, Instant now)
            throws CertificateException {
        for (int depth = 0; depth < chain.size(); depth++) {
            var certificate = chain.get(depth);
            if (!level.permitsKey(certificate))
                throw failure("certificate key too weak", certificate);
            if (depth < chain.size() - 1) checkSignature(certificate, chain.get(depth + 1));
            else if (!Issuers.isSelfSigned(certificate)) continue;
            if (now.isBefore(certificate.getNotBefore().toInstant()))
                throw failure("certificate is not yet valid", certificate);
            if (!now.isBefore(certificate.getNotAfter().toInstant()))
                throw failure("certificate has expired", certificate);
        }
    }

    private void checkSignature(X509Certificate certificate, X509Certificate issuer)
            throws CertificateException {
        if (!level.permitsSignature(certificate))
            throw failure("signature digest algorithm too weak", certificate);
        try {
            certificate.verify(issuer.getPublicKey());
        } catch (GeneralSecurityException _) {
            throw failure("certificate signature failure", certificate);
        }
    }

    static CertificateException failure(String reason, X509Certificate certificate) {
        // Replace control characters, because the name is controlled by the peer and is logged.
        var name = certificate.getSubjectX500Principal().getName().replaceAll("\\p{Cntrl}", "?");
        return new CertificateException("certificate verify failed: " + reason + ": " + name);
    }

    /// Returns no CAs for the certificate request, like redis-server, so that a client always
    /// presents its certificate.
    @Override
    public X509Certificate[] getAcceptedIssuers() {
        return new X509Certificate[0];
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String authType)
            throws CertificateException {
        verify(chain, Purpose.CLIENT);
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String authType, Socket socket)
            throws CertificateException {
        verify(chain, Purpose.CLIENT);
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String authType, SSLEngine engine)
            throws CertificateException {
        verify(chain, Purpose.CLIENT);
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String authType)
            throws CertificateException {
        verify(chain, Purpose.SERVER);
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String authType, Socket socket)
            throws CertificateException {
        verify(chain, Purpose.SERVER);
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String authType, SSLEngine engine)
            throws CertificateException {
        verify(chain, Purpose.SERVER);
    }
}
