package hearsay.node.certificate;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.bouncycastle.asn1.pkcs.PKCSObjectIdentifiers.id_PBES2;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.InvalidKeyException;
import java.security.spec.InvalidKeySpecException;
import javax.crypto.EncryptedPrivateKeyInfo;
import javax.crypto.SecretKeyFactory;
import javax.crypto.spec.PBEKeySpec;
import org.bouncycastle.asn1.misc.MiscObjectIdentifiers;
import org.bouncycastle.asn1.misc.ScryptParams;
import org.bouncycastle.asn1.pkcs.KeyDerivationFunc;
import org.bouncycastle.asn1.pkcs.PBES2Parameters;
import org.bouncycastle.asn1.pkcs.PBKDF2Params;
import org.bouncycastle.asn1.pkcs.PrivateKeyInfo;
import org.bouncycastle.asn1.x509.AlgorithmIdentifier;
import org.bouncycastle.crypto.BufferedBlockCipher;
import org.bouncycastle.crypto.CipherParameters;
import org.bouncycastle.crypto.generators.PKCS5S2ParametersGenerator;
import org.bouncycastle.crypto.generators.SCrypt;
import org.bouncycastle.crypto.io.CipherInputStream;
import org.bouncycastle.crypto.params.KeyParameter;
import org.bouncycastle.crypto.util.CipherFactory;
import org.bouncycastle.crypto.util.DigestFactory;
import org.bouncycastle.openssl.PEMEncryptedKeyPair;
import org.bouncycastle.openssl.bc.BcPEMDecryptorProvider;
import org.bouncycastle.operator.DefaultSecretKeySizeProvider;
import org.bouncycastle.pkcs.PKCS8EncryptedPrivateKeyInfo;

/// Decrypts private keys. Passwords are byte strings (ISO-8859-1).
///
/// This class avoids Bouncy Castle's JCA provider, which takes half a second to load and which
/// Oracle's JDK accepts only from a signed jar.
///
/// Source: RFC 8018 (PBES1, PBES2), RFC 7914 (scrypt).
final class EncryptedKeys {

    private EncryptedKeys() {}

    /// Decrypts a key in OpenSSL's traditional format, which has a `DEK-Info` header.
    static PrivateKeyInfo decrypt(PEMEncryptedKeyPair key, String password)
            throws GeneralSecurityException {
        requirePassword(password);
        try {
            return key.decryptKeyPair(new BcPEMDecryptorProvider(password.toCharArray()))
                    .getPrivateKeyInfo();
        } catch (IOException e) {
            throw wrongPassword(e);
        }
    }

    static PrivateKeyInfo decrypt(PKCS8EncryptedPrivateKeyInfo key, String password)
            throws GeneralSecurityException {
        requirePassword(password);
        var scheme = key.getEncryptionAlgorithm();
        try {
            return PrivateKeyInfo.getInstance(
                    scheme.getAlgorithm().equals(id_PBES2)
                            ? decryptPbes2(key, password)
                            : decryptPbes1(key, password));
        } catch (IOException
                | InvalidKeyException
                | InvalidKeySpecException
                | IllegalArgumentException e) {
            throw wrongPassword(e);
        }
    }

    private static byte[] decryptPbes1(PKCS8EncryptedPrivateKeyInfo key, String password)
            throws GeneralSecurityException, IOException {
        var info = new EncryptedPrivateKeyInfo(key.getEncoded());
        var secret =
                SecretKeyFactory.getInstance(info.getAlgName())
                        .generateSecret(new PBEKeySpec(password.toCharArray()));
        return info.getKeySpec(secret).getEncoded();
    }

    private static byte[] decryptPbes2(PKCS8EncryptedPrivateKeyInfo key, String password)
            throws GeneralSecurityException, IOException {
        var scheme = PBES2Parameters.getInstance(key.getEncryptionAlgorithm().getParameters());
        var algorithm = AlgorithmIdentifier.getInstance(scheme.getEncryptionScheme());
        int keyBits = DefaultSecretKeySizeProvider.INSTANCE.getKeySize(algorithm);
        if (keyBits < 0) throw unsupported(algorithm);
        var secret =
                deriveKey(scheme.getKeyDerivationFunc(), password.getBytes(ISO_8859_1), keyBits);
        Object cipher;
        try {
            cipher = CipherFactory.createContentCipher(false, secret, algorithm);
        } catch (IllegalArgumentException _) {
            throw unsupported(algorithm);
        }
        if (!(cipher instanceof BufferedBlockCipher blockCipher)) throw unsupported(algorithm);
        var encrypted = new ByteArrayInputStream(key.getEncryptedData());
        try (var decrypted = new CipherInputStream(encrypted, blockCipher)) {
            return decrypted.readAllBytes();
        }
    }

    private static CipherParameters deriveKey(
            KeyDerivationFunc function, byte[] password, int keyBits)
            throws GeneralSecurityException {
        if (function.getAlgorithm().equals(MiscObjectIdentifiers.id_scrypt)) {
            var scrypt = ScryptParams.getInstance(function.getParameters());
            return new KeyParameter(
                    SCrypt.generate(
                            password,
                            scrypt.getSalt(),
                            scrypt.getCostParameter().intValue(),
                            scrypt.getBlockSize().intValue(),
                            scrypt.getParallelizationParameter().intValue(),
                            keyBits / Byte.SIZE));
        }
        var pbkdf2 = PBKDF2Params.getInstance(function.getParameters());
        // The OIDs of hmacWithSHA1 to hmacWithSHA512-256 (RFC 8018, appendix B.1).
        var digest =
                switch (pbkdf2.getPrf().getAlgorithm().getId()) {
                    case "1.2.840.113549.2.7" -> DigestFactory.createSHA1();
                    case "1.2.840.113549.2.8" -> DigestFactory.createSHA224();
                    case "1.2.840.113549.2.9" -> DigestFactory.createSHA256();
                    case "1.2.840.113549.2.10" -> DigestFactory.createSHA384();
                    case "1.2.840.113549.2.11" -> DigestFactory.createSHA512();
                    case "1.2.840.113549.2.12" -> DigestFactory.createSHA512_224();
                    case "1.2.840.113549.2.13" -> DigestFactory.createSHA512_256();
                    default -> throw unsupported(pbkdf2.getPrf());
                };
        var generator = new PKCS5S2ParametersGenerator(digest);
        generator.init(password, pbkdf2.getSalt(), pbkdf2.getIterationCount().intValue());
        return generator.generateDerivedParameters(keyBits);
    }

    private static void requirePassword(String password) throws GeneralSecurityException {
        if (password.isEmpty())
            throw new GeneralSecurityException("the key is encrypted, but no password was given");
    }

    private static GeneralSecurityException wrongPassword(Exception cause) {
        return new GeneralSecurityException("wrong password for the encrypted key", cause);
    }

    private static GeneralSecurityException unsupported(AlgorithmIdentifier algorithm) {
        return new GeneralSecurityException(
                "unsupported encryption algorithm %s: convert the key with openssl pkey -aes256"
                        .formatted(algorithm.getAlgorithm()));
    }
}
