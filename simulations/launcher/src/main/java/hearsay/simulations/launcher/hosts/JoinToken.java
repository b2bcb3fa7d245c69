package hearsay.simulations.launcher.hosts;

import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Optional;

/// The token with which a joining machine authenticates itself and verifies that it has reached the
/// right hosts.
///
/// @param secret a single-use secret known to the agent, in hex
/// @param authority a prefix of the fingerprint of the hosts' certificate authority, in hex
record JoinToken(String secret, String authority) {

    /// A 96-bit secret cannot be guessed over the network, and it is infeasible to create a key
    /// whose fingerprint matches 128 given bits.
    private static final int SECRET_BYTES = 12;

    private static final int AUTHORITY_BYTES = 16;

    private static final SecureRandom RANDOM = new SecureRandom();

    static JoinToken create(X509Certificate authority) {
        byte[] secret = new byte[SECRET_BYTES];
        RANDOM.nextBytes(secret);
        return new JoinToken(HexFormat.of().formatHex(secret), fingerprint(authority));
    }

    /// Parses a token, returning empty if the text is malformed or truncated.
    static Optional<JoinToken> parse(String text) {
        int length = 2 * SECRET_BYTES;
        if (!text.matches("[0-9a-f]{" + (length + 2 * AUTHORITY_BYTES) + "}"))
            return Optional.empty();
        return Optional.of(new JoinToken(text.substring(0, length), text.substring(length)));
    }

    boolean matches(X509Certificate certificate) {
        return fingerprint(certificate).equals(authority);
    }

    private static String fingerprint(X509Certificate certificate) {
        try {
            byte[] digest = MessageDigest.getInstance("SHA-256").digest(certificate.getEncoded());
            return HexFormat.of().formatHex(Arrays.copyOf(digest, AUTHORITY_BYTES));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }

    @Override
    public String toString() {
        return secret + authority;
    }
}
