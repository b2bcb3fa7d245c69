package hearsay.node.tls;

import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x500.style.BCStyle;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.asn1.x509.NameConstraintValidatorException;
import org.bouncycastle.asn1.x509.NameConstraints;
import org.bouncycastle.asn1.x509.PKIXNameConstraintValidator;

/// Checks the names in a chain against the name constraints of its CAs, including the root.
///
/// Source: RFC 5280, section 4.2.1.10; `check_name_constraints` in x509_vfy.c of OpenSSL 3.
final class NameConstraintCheck {

    private static final Pattern HOST_NAME = Pattern.compile("\\w[\\w-]*(\\.\\w[\\w-]*)+");

    private NameConstraintCheck() {}

    static void check(List<X509Certificate> chain) throws CertificateException {
        for (int issuer = 1; issuer < chain.size(); issuer++) {
            var extension = Issuers.extension(chain.get(issuer), Extension.nameConstraints);
            if (extension.isEmpty()) continue;
            var validator = createValidator(NameConstraints.getInstance(extension.get()));
            for (int depth = 0; depth < issuer; depth++) {
                if (depth > 0 && Issuers.isSelfIssued(chain.get(depth))) continue;
                try {
                    for (var name : names(chain.get(depth), depth == 0)) {
                        validator.checkPermitted(name);
                        validator.checkExcluded(name);
                    }
                } catch (NameConstraintValidatorException _) {
                    throw ChainVerifier.failure("name constraint violation", chain.get(depth));
                }
            }
        }
    }

    private static PKIXNameConstraintValidator createValidator(NameConstraints constraints) {
        var validator = new PKIXNameConstraintValidator();
        if (constraints.getPermittedSubtrees() != null)
            validator.intersectPermittedSubtree(constraints.getPermittedSubtrees());
        if (constraints.getExcludedSubtrees() != null)
            for (var subtree : constraints.getExcludedSubtrees())
                validator.addExcludedSubtree(subtree);
        return validator;
    }

    /// Returns the constrained names. In a leaf without DNS names, a common name that looks like a
    /// host name counts as one.
    private static List<GeneralName> names(X509Certificate certificate, boolean isLeaf) {
        var names = new ArrayList<GeneralName>();
        Issuers.extension(certificate, Extension.subjectAlternativeName)
                .ifPresent(
                        value -> names.addAll(List.of(GeneralNames.getInstance(value).getNames())));
        boolean usesCommonName =
                isLeaf && names.stream().noneMatch(name -> name.getTagNo() == GeneralName.dNSName);
        var subject = X500Name.getInstance(certificate.getSubjectX500Principal().getEncoded());
        if (subject.size() > 0) names.add(new GeneralName(subject));
        for (var part : subject.getRDNs()) {
            for (var attribute : part.getTypesAndValues()) {
                var value = attribute.getValue().toString();
                if (attribute.getType().equals(BCStyle.EmailAddress))
                    names.add(new GeneralName(GeneralName.rfc822Name, value));
                if (attribute.getType().equals(BCStyle.CN)
                        && usesCommonName
                        && HOST_NAME.matcher(value).matches())
                    names.add(new GeneralName(GeneralName.dNSName, value));
            }
        }
        return names;
    }
}
