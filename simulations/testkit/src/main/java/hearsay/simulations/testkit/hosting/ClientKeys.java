package hearsay.simulations.testkit.hosting;

import java.security.PrivateKey;
import java.security.cert.X509Certificate;

/// The TLS credentials of a client.
///
/// @param authority the certificate authority that the client trusts
/// @param certificate the client certificate, presented to nodes that request one
/// @param key the private key of the client certificate
public record ClientKeys(X509Certificate authority, X509Certificate certificate, PrivateKey key) {}
