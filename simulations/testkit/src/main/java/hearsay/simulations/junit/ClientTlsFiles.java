package hearsay.simulations.junit;

import static java.nio.charset.StandardCharsets.US_ASCII;

import hearsay.simulations.testkit.hosting.ClientKeys;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.util.Base64;
import java.util.List;

/// A client's certificate files, in a directory that only its owner can read.
record ClientTlsFiles(Path directory) {

    private static final int PEM_LINE_LENGTH = 64;

    static ClientTlsFiles write(
            ClientKeys keys, KeyStore trusted, KeyStore clientKeyStore, char[] password)
            throws IOException, GeneralSecurityException {
        var tlsFiles = new ClientTlsFiles(Files.createTempDirectory("hearsay-tls-"));
        writeStore(trusted, tlsFiles.trustStore(), password);
        writeStore(clientKeyStore, tlsFiles.keyStore(), password);
        writePem("CERTIFICATE", keys.authority().getEncoded(), tlsFiles.authority());
        writePem("CERTIFICATE", keys.certificate().getEncoded(), tlsFiles.certificate());
        writePem("PRIVATE KEY", keys.key().getEncoded(), tlsFiles.key());
        // An application may use the files until the JVM exits. They are deleted in reverse order
        // of registration.
        tlsFiles.directory.toFile().deleteOnExit();
        for (var file : tlsFiles.files()) file.toFile().deleteOnExit();
        return tlsFiles;
    }

    private static void writeStore(KeyStore store, Path file, char[] password)
            throws IOException, GeneralSecurityException {
        try (var out = Files.newOutputStream(file)) {
            store.store(out, password);
        }
    }

    private static void writePem(String label, byte[] encoded, Path file) throws IOException {
        var lines =
                Base64.getMimeEncoder(PEM_LINE_LENGTH, new byte[] {'\n'}).encodeToString(encoded);
        var text = "-----BEGIN " + label + "-----\n" + lines + "\n-----END " + label + "-----\n";
        Files.write(file, text.getBytes(US_ASCII));
    }

    Path trustStore() {
        return directory.resolve("truststore.p12");
    }

    Path keyStore() {
        return directory.resolve("client.p12");
    }

    Path authority() {
        return directory.resolve("ca.crt");
    }

    Path certificate() {
        return directory.resolve("client.crt");
    }

    Path key() {
        return directory.resolve("client.key");
    }

    private List<Path> files() {
        return List.of(trustStore(), keyStore(), authority(), certificate(), key());
    }

    void delete() {
        try {
            for (var file : files()) Files.deleteIfExists(file);
            Files.deleteIfExists(directory);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
